import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { type Decoder, encoders, OrderStatus } from "../exchange-messages.ts";
import { admittedTerms } from "../extensions/hook-subjects.ts";
import type { Bracket } from "../orders/brackets.ts";
import type { Order } from "../orders/order.ts";
import { type OrderRequest, readRequest } from "../orders/order-request.ts";
import { firstReplyTo, type PlacedReply } from "../output/order-answers.ts";
import type { Trading } from "../trading/trading.ts";
import { exitTerms, placeExits } from "./bracket-orders.ts";
import { acceptOrder } from "./order-acceptance.ts";
import { type Admission, admit, amountToHold } from "./order-admission.ts";
import { replyToRetry } from "./order-retries.ts";
import { WHOLE_MESSAGES } from "../exchange-versions.ts";

export interface Placement {
  readonly reply: PlacedReply;
  /** Of a new order with exits. */
  readonly bracket: Bracket | undefined;
}

/** Places orders: it checks every rule, holds the amount, accepts the order and executes it. */
export class OrderEntry {
  constructor(private readonly trading: Trading) {}

  onPlaceOrder(message: Decoder<"PlaceOrder">, context: Context): void {
    const placement = this.place(readRequest(message, context), context);
    if (placement instanceof Rejection) reject(placement, context);
  }

  /** Places an order and replies, or returns the rejection. */
  place(request: OrderRequest, context: Context): Placement | Rejection {
    const { trading } = this;
    const repeated =
      trading.rules.checkCaller(request.accountId, context) ?? replyToRetry(trading, request, context);
    if (repeated instanceof Rejection) return repeated;
    if (repeated !== undefined) return { reply: send(trading, repeated, context), bracket: undefined };

    trading.orders.traded.forgetOver(context.now);
    const admission = admit(trading, request, context);
    if (admission instanceof Rejection) return admission;
    const held = this.fund(admission, context);
    if (held instanceof Rejection) return held;

    const order = acceptOrder(trading, admission, held, context);
    const bracket = request.exits && placeExits(trading, order, request.exits, admission.market, context);
    const reply = admission.waits
      ? this.wait(order, admission, context)
      : this.execute(order, admission, context);
    return { reply, bracket };
  }

  private execute(order: Order, { cost, market }: Admission, context: Context): PlacedReply {
    const { trading } = this;
    const execution = trading.execution.execute(order, market, cost.limit, context);
    const reply = send(trading, firstReplyTo(trading.trades, order, execution, market, context), context);
    trading.lifecycle.closeIfDone(order, market, execution.status, context);
    trading.finish(market, context);
    return reply;
  }

  private wait(order: Order, { links, market }: Admission, context: Context): PlacedReply {
    const waiting = { status: OrderStatus.Waiting, tradeCount: 0 };
    const reply = send(
      this.trading,
      firstReplyTo(this.trading.trades, order, waiting, market, context),
      context,
    );
    if (links.parentLots > 0) {
      this.trading.lifecycle.release(order, links.parentLots, market, context);
      this.trading.finish(market, context);
    }
    return reply;
  }

  /** Holds the order's amount, and then asks the extensions. A rejection leaves all holds as they were. @returns the amount */
  private fund(admission: Admission, context: Context): number | Rejection {
    const { settlement } = this.trading;
    const { links, market, request, waits } = admission;
    // Of an OCO pair, the order in the book holds for both.
    const partner = waits ? undefined : links.partner;
    const partnerHeld = partner?.held ?? 0;
    if (partner !== undefined) settlement.release(partner, market);

    const hold = { accountId: request.accountId, side: request.side, held: 0 };
    const rejection =
      settlement.cover(hold, market, amountToHold(this.trading, admission, context)) ??
      this.askExtensions(admission, context);
    if (rejection === undefined) return hold.held;

    settlement.release(hold, market);
    if (partner !== undefined) settlement.coverPartly(partner, market, partnerHeld);
    return rejection;
  }

  private askExtensions(admission: Admission, context: Context): Rejection | undefined {
    const { hooks } = this.trading;
    if (!hooks.beforeOrder.isUsed) return undefined;
    const { customFields, market, request } = admission;
    const orders = [admittedTerms(admission), ...exitTerms(admission)];
    return hooks.checkNew(request.cause, orders, market, customFields, context);
  }
}

const orderPlaced = new encoders.OrderPlaced();

/** The reply has its place among the events: after the order's own, and before those of the orders that it triggers. */
function send(trading: Trading, reply: PlacedReply, context: Context): PlacedReply {
  orderPlaced
    .claim(
      context.replies,
      context.version < WHOLE_MESSAGES ? trading.legacy.placedVersionOf(reply, context) : context.version,
    )
    .set(reply);
  return reply;
}
