import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import {
  CancelReason,
  type Decoder,
  decoders,
  encoders,
  IfCancelFails,
  type Message,
  OrderStatus,
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "../exchange-messages.ts";
import { rehearseQuote, rehearseReplace } from "../extensions/rehearsals.ts";
import type { InnerContext } from "./inner-context.ts";
import { InnerOrders } from "./inner-orders.ts";
import type { OrderChanges } from "./order-changes.ts";
import { BracketOrders } from "./bracket-orders.ts";
import { EXACT_BRACKET_LEGS, WHOLE_QUOTES } from "../exchange-versions.ts";
import { placeBracket2 } from "../legacy/old-orders.ts";
import type { OrderEntry } from "./order-entry.ts";
import { asQuote, isQuote } from "../orders/order-flags.ts";
import { PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import type { Trading } from "../trading/trading.ts";

/** Fields of the reply about an order that was rejected. */
const NOT_PLACED = {
  quoteAmount: 0,
  feeAmount: 0,
  executedLots: 0,
  remainingLots: 0,
  furtherFillCount: 0,
  fills: [],
};

/**
 * Handles commands that combine several commands for orders, with no other command in between. Each part has
 * the result that it would have by itself. Cold.
 */
export class JointOrders {
  private readonly parts: InnerOrders;
  private readonly inner: InnerContext;
  private readonly buffer = new MessageBuffer();

  constructor(
    private readonly trading: Trading,
    private readonly entry: OrderEntry,
    private readonly changes: OrderChanges,
  ) {
    this.parts = new InnerOrders(entry);
    this.inner = this.parts.context;
  }

  onReplaceOrder(command: Decoder<"ReplaceOrder">, context: Context): void {
    const { cancelOrderId, cancelClientOrderId, ifCancelFails, ...order } = command.toObject();
    if (this.isKnown(order, context)) return this.answerAgain(order, context);
    if (!rehearseReplace(this.trading, command, context)) return;
    const inner = this.inner.begin(context);
    const cancel = new encoders.CancelOrder().claim(this.buffer);
    cancel.accountId = order.accountId;
    if (cancelOrderId !== undefined) cancel.orderId = cancelOrderId;
    if (cancelClientOrderId !== undefined) cancel.clientOrderId = cancelClientOrderId;
    this.changes.onCancelOrder(new decoders.CancelOrder().wrap(this.buffer.view, 0), inner);
    const { rejection, value } = inner;
    const isClosed = rejection === RejectionCode.OrderClosed || rejection === RejectionCode.UnknownOrder;
    if (rejection !== 0 && !(isClosed && ifCancelFails === IfCancelFails.GoOn)) {
      return context.reject(rejection, value);
    }
    const cancelledLots =
      rejection === 0 ? new decoders.CancelConfirmed().wrap(inner.replies.view, 0).cancelledLots : 0;
    const placed = objectOf(this.parts.place("replace", order, context));
    // Neither part was done, so nothing has changed.
    if (rejection !== 0 && placed === undefined) return context.reject(inner.rejection, inner.value);
    new encoders.OrderReplaced().reply(context).set({
      cancelledLots,
      placedRejection: inner.rejection,
      ...(placed ?? NOT_PLACED),
    });
  }

  /** Repeats the reply for an order that is already placed. The repetition cancels nothing. */
  private answerAgain(order: Message<"PlaceOrder">, context: Context): void {
    const placed = objectOf(this.parts.place("replace", order, context));
    if (placed === undefined) return context.reject(this.inner.rejection, this.inner.value);
    new encoders.OrderReplaced().reply(context).set({ cancelledLots: 0, placedRejection: 0, ...placed });
  }

  private isKnown({ accountId, clientOrderId = 0 }: Message<"PlaceOrder">, context: Context): boolean {
    const { accounts, orders } = this.trading;
    if (clientOrderId === 0 || accounts.authorize(accountId, context.principalId, context.roles) !== 0) {
      return false;
    }
    return orders.findByClientOrderId(accountId, clientOrderId, context) !== 0;
  }

  onPlaceQuote(command: Decoder<"PlaceQuote">, context: Context): void {
    const { accounts, markets, orders } = this.trading;
    const { accountId, marketId } = command;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const market = markets.find(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const { bidPriceTicks, offerPriceTicks } = command;
    const isWhole = command.bidQuantityLots > 0 && command.offerQuantityLots > 0;
    if (isWhole && bidPriceTicks >= offerPriceTicks && context.version >= WHOLE_QUOTES) {
      return context.reject(RejectionCode.BadPrice, bidPriceTicks);
    }
    if (!rehearseQuote(this.trading, command, market, context)) return;
    const isLast = (slot: number): boolean => isQuote(orders.pool.flags(slot));
    this.changes.cancelOf(accountId, marketId, isLast, CancelReason.Replaced, context);
    const bid = this.placeSide(command, Side.Buy, command.bidPriceTicks, command.bidQuantityLots, context);
    const offer = this.placeSide(
      command,
      Side.Sell,
      command.offerPriceTicks,
      command.offerQuantityLots,
      context,
    );
    this.trading.finish(market, context);
    new encoders.QuotePlaced().reply(context).set({
      marketId,
      bidRejection: bid.rejection,
      offerRejection: offer.rejection,
      ...(bid.orderId === 0 ? {} : { bidOrderId: bid.orderId }),
      ...(offer.orderId === 0 ? {} : { offerOrderId: offer.orderId }),
    });
  }

  private placeSide(
    { accountId, marketId, customFields }: Decoder<"PlaceQuote">,
    side: Side,
    priceTicks: number,
    quantityLots: number,
    context: Context,
  ): { readonly orderId: number; readonly rejection: number } {
    if (quantityLots === 0) return { orderId: 0, rejection: 0 };
    const placed = this.parts.place(
      "quote",
      {
        accountId,
        marketId,
        side,
        type: OrderType.Limit,
        timeInForce: TimeInForce.GoodTillCancelled,
        selfTradePrevention: SelfTradePrevention.CancelNewest,
        postOnly: true,
        priceTicks: orderPrice(priceTicks),
        quantityLots,
        customFields,
      },
      context,
    );
    if (placed === undefined) return { orderId: 0, rejection: this.inner.rejection };
    const { pool } = this.trading.orders;
    const slot = pool.find(placed.orderId); // The order is post-only, but an order that was triggered since may have filled it.
    if (slot !== 0) pool.setFlags(slot, asQuote(pool.flags(slot)));
    return { orderId: placed.orderId, rejection: 0 };
  }

  /** Places an order and, behind it, two alternatives on the other side: all three, or none. */
  onPlaceBracket(command: Decoder<"PlaceBracket">, context: Context): void {
    if (context.version < EXACT_BRACKET_LEGS) {
      return placeBracket2(
        command,
        this.isKnown(command.toObject(), context),
        this.parts,
        this.inner,
        context,
      );
    }
    const {
      takeProfitPriceTicks,
      takeProfitClientOrderId,
      takeProfitClientOrderName,
      stopPriceTicks,
      stopClientOrderId,
      stopClientOrderName,
      stopTriggerSide,
      ...order
    } = command.toObject();
    const ids = {
      takeProfit: { clientOrderId: takeProfitClientOrderId, clientOrderName: takeProfitClientOrderName },
      stop: { clientOrderId: stopClientOrderId, clientOrderName: stopClientOrderName },
    };
    const exits = { takeProfitPriceTicks, stopPriceTicks, stopTriggerSide, ids };
    const behind = new BracketOrders(this.trading, this.entry, exits);
    const first = objectOf(this.parts.place("bracket", order, context, behind));
    if (first === undefined) return context.reject(this.inner.rejection, this.inner.value);
    const { orderId, executedLots, quoteAmount, feeAmount, status, furtherFillCount, fills } = first;
    const reply = { orderId, executedLots, quoteAmount, feeAmount, status, furtherFillCount, fills };
    const { takeProfitOrderId, stopOrderId } = behind;
    const isOver = takeProfitOrderId === 0 || (status === OrderStatus.Cancelled && executedLots === 0);
    new encoders.BracketPlaced().reply(context).set({
      ...reply,
      takeProfitRejection: 0,
      stopRejection: 0,
      ...(isOver ? {} : { takeProfitOrderId, stopOrderId }),
    });
  }
}

/**
 * Bounds a price, because the optional field of an order cannot hold the largest number. The bound is beyond
 * all valid prices, so the order is rejected all the same.
 */
const orderPrice = (ticks: number): number => Math.min(ticks, PRICE_TICKS_MAX + 1);

type Answer = Message<"OrderPlaced"> & { readonly fills: NonNullable<Message<"OrderPlaced">["fills"]> };

function objectOf(placed: Decoder<"OrderPlaced"> | undefined): Answer | undefined {
  if (placed === undefined) return undefined;
  const answer = placed.toObject();
  return { ...answer, fills: answer.fills ?? [] };
}
