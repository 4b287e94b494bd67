import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { WithBytes } from "../../contract/wire/codec/flyweights.ts";
import {
  CancelReason,
  type Decoder,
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
import { InnerOrders } from "./inner-orders.ts";
import type { Cancellations } from "./cancellations.ts";
import { EXACT_BRACKET_LEGS, WHOLE_QUOTES, WHOLE_REPLIES } from "../exchange-versions.ts";
import type { OrderEntry } from "./order-entry.ts";
import type { Trading } from "../trading/trading.ts";
import type { Bracket } from "../orders/brackets.ts";
import type { FailedReplacement } from "../orders/failed-replacements.ts";
import type { KnownOrder, Order } from "../orders/order.ts";
import { type OrderRequest, requestOf } from "../orders/order-request.ts";
import { retryHashOf } from "../orders/requested-terms.ts";
import { findOpenOrder } from "./order-lookup.ts";

type ReplacedReply = WithBytes<Message<"OrderReplaced">>;

/**
 * Handles commands that combine several commands for orders, with no other command in between. Each part has
 * the result that it would have by itself. Cold.
 */
export class JointOrders {
  private readonly parts: InnerOrders;

  constructor(
    private readonly trading: Trading,
    entry: OrderEntry,
    private readonly cancellations: Cancellations,
  ) {
    this.parts = new InnerOrders(entry);
  }

  onReplaceOrder(command: Decoder<"ReplaceOrder">, context: Context): void {
    const reply =
      this.trading.rules.checkCaller(command.accountId, context) ?? this.replace(command.toObject(), context);
    if (reply instanceof Rejection) return reject(reply, context);
    new encoders.OrderReplaced().reply(context).set(reply);
  }

  private replace(command: Message<"ReplaceOrder">, context: Context): ReplacedReply | Rejection {
    const { failedReplacements } = this.trading;
    const request = requestOf("replace", command, context);
    const reference = command.cancelOrderId ?? -(command.cancelClientOrderId ?? 0);
    const isRemembered = context.version >= WHOLE_REPLIES && request.clientOrderId !== undefined;
    const retryText = isRemembered ? retryTextOf(request, reference) : "";
    const failedBefore = failedReplacements.find(retryText, context.now);
    if (failedBefore !== undefined) return replyToFailed(failedBefore);
    const known = this.findKnown(request, context);
    if (known !== undefined) return this.repeatReplace(request, reference, known, context);

    const cancelledLots =
      rehearseReplace(this.trading, command, context) ?? this.cancelReplaced(command, context);
    if (cancelledLots instanceof Rejection) return cancelledLots;
    const placed = this.parts.submit({ ...request, replaced: { reference, cancelledLots } }, context);
    if (!(placed instanceof Rejection)) return { cancelledLots, placedRejection: 0, ...placed.reply };
    if (cancelledLots === 0) return placed; // Neither part was done, so nothing has changed.
    const rejected = {
      rejection: placed.code,
      hasValue: placed.value !== undefined,
      value: placed.value ?? 0,
    };
    const failed = { request: retryText, atUs: context.now, cancelledLots, ...rejected };
    if (isRemembered) failedReplacements.add(failed);
    return replyToFailed(failed);
  }

  /** Answers a replacement whose client order id is in use. It cancels nothing, and a retry tells what the first one has. */
  private repeatReplace(
    request: OrderRequest,
    reference: number,
    { replaced }: KnownOrder,
    context: Context,
  ): ReplacedReply | Rejection {
    const placed = this.parts.submit(request, context);
    if (placed instanceof Rejection) return placed;
    const cancelledLots = replaced?.reference === reference ? replaced.cancelledLots : 0;
    return { cancelledLots, placedRejection: 0, ...placed.reply };
  }

  /** @returns the cancelled lots; 0 if the order is gone, and the command goes on without it */
  private cancelReplaced(command: Message<"ReplaceOrder">, context: Context): number | Rejection {
    const { accountId, cancelOrderId: orderId = 0, cancelClientOrderId: clientOrderId = 0 } = command;
    const order = findOpenOrder(this.trading, { accountId, orderId, clientOrderId }, context);
    if (order instanceof Rejection) {
      const isGone = order.code === RejectionCode.OrderClosed || order.code === RejectionCode.UnknownOrder;
      return isGone && command.ifCancelFails === IfCancelFails.GoOn ? 0 : order;
    }
    const { openLots } = order;
    this.cancellations.cancel(order, this.parts.context.begin(context));
    return openLots;
  }

  private findKnown(
    { accountId, clientOrderId = 0 }: OrderRequest,
    context: Context,
  ): KnownOrder | undefined {
    if (clientOrderId === 0) return undefined;
    return this.trading.orders.byClientOrderId(accountId, clientOrderId, context);
  }

  onPlaceQuote(command: Decoder<"PlaceQuote">, context: Context): void {
    const { accountId, marketId, bidPriceTicks, bidQuantityLots, offerPriceTicks, offerQuantityLots } =
      command;
    const market = this.trading.rules.checkCaller(accountId, context) ?? this.trading.findMarket(marketId);
    if (market instanceof Rejection) return reject(market, context);
    const isCrossed = bidQuantityLots > 0 && offerQuantityLots > 0 && bidPriceTicks >= offerPriceTicks;
    if (isCrossed && context.version >= WHOLE_QUOTES) {
      return context.reject(RejectionCode.BadPrice, bidPriceTicks);
    }
    const rejection = rehearseQuote(this.trading, command, market, context);
    if (rejection !== undefined) return reject(rejection, context);

    const isReplaced = (order: Order): boolean => order.isQuote && order.marketId === marketId;
    this.cancellations.cancelWhere(accountId, isReplaced, CancelReason.Replaced, context);
    const bid = this.placeSide(command, Side.Buy, bidPriceTicks, bidQuantityLots, context);
    const offer = this.placeSide(command, Side.Sell, offerPriceTicks, offerQuantityLots, context);
    this.trading.finish(market, context);
    new encoders.QuotePlaced().reply(context).set({
      marketId,
      bidOrderId: bid.orderId,
      bidRejection: bid.rejection,
      bidRejectionValue: bid.value,
      offerOrderId: offer.orderId,
      offerRejection: offer.rejection,
      offerRejectionValue: offer.value,
    });
  }

  private placeSide(
    { accountId, marketId, customFields }: Decoder<"PlaceQuote">,
    side: Side,
    priceTicks: number,
    quantityLots: number,
    context: Context,
  ): { readonly orderId?: number; readonly rejection: number; readonly value?: number | undefined } {
    if (quantityLots === 0) return { rejection: 0 };
    const fields = {
      accountId,
      marketId,
      side,
      type: OrderType.Limit,
      timeInForce: TimeInForce.GoodTillCancelled,
      selfTradePrevention: SelfTradePrevention.CancelNewest,
      postOnly: true,
      priceTicks,
      quantityLots,
      customFields,
    };
    const placed = this.parts.submit(requestOf("quote", fields, context), context);
    if (placed instanceof Rejection) return { rejection: placed.code, value: placed.value };
    const { orderId } = placed.reply;
    // The order is post-only, but an order that was triggered since may have filled it.
    const order = this.trading.orders.pool.byId(orderId);
    if (order !== undefined) order.isQuote = true;
    return { orderId, rejection: 0 };
  }

  /** Places an entry with a take profit and a stop loss on the other side: all three, or none. */
  onPlaceBracket(command: Decoder<"PlaceBracket">, context: Context): void {
    const fields = command.toObject();
    const entry = requestOf("bracket", fields, context);
    if (context.version < EXACT_BRACKET_LEGS) {
      return this.trading.legacy.placeBracket2(
        fields,
        this.findKnown(entry, context) !== undefined,
        this.parts,
        context,
      );
    }
    const { takeProfitPriceTicks, stopPriceTicks, stopTriggerSide } = fields;
    const ids = {
      takeProfit: {
        clientOrderId: fields.takeProfitClientOrderId,
        clientOrderName: fields.takeProfitClientOrderName,
      },
      stop: { clientOrderId: fields.stopClientOrderId, clientOrderName: fields.stopClientOrderName },
    };
    const exits = { takeProfitPriceTicks, stopPriceTicks, stopTriggerSide, ids };
    const placed = this.parts.submit({ ...entry, exits }, context);
    if (placed instanceof Rejection) return reject(placed, context);
    const { reply } = placed;
    const bracket = placed.bracket ?? this.repeatedBracket(reply.orderId, context);
    const isOver = reply.status === OrderStatus.Cancelled && reply.executedLots === 0;
    const [, takeProfitOrderId, stopOrderId] = isOver ? [] : (bracket?.orderIds ?? []);
    new encoders.BracketPlaced()
      .reply(context)
      .set({ ...reply, takeProfitOrderId, takeProfitRejection: 0, stopOrderId, stopRejection: 0 });
  }

  /** Finds the bracket of a repeated entry, unless its client has cancelled the legs, or it is over and forgotten. */
  private repeatedBracket(entryId: number, { version }: Context): Bracket | undefined {
    const bracket = this.trading.orders.pool.brackets.of(entryId);
    return version >= WHOLE_REPLIES && bracket?.orderIds[0] === entryId ? bracket : undefined;
  }
}

/** Describes a replacement by all that a retry must repeat. Snapshots have these texts, so the list keeps its order. */
function retryTextOf(request: OrderRequest, reference: number): string {
  const { accountId, clientOrderId, marketId, side, type, timeInForce, selfTradePrevention } = request;
  const { postOnly, priceTicks, quantityLots, expiresAtUs, clientOrderName } = request;
  const kind = [marketId, side, type, timeInForce, selfTradePrevention, postOnly];
  const terms = [priceTicks, quantityLots, expiresAtUs, retryHashOf(request)];
  return [accountId, clientOrderId, reference, ...kind, ...terms, clientOrderName].join();
}

function replyToFailed({
  cancelledLots,
  rejection,
  hasValue,
  value,
}: FailedReplacement): Message<"OrderReplaced"> {
  const notPlaced = {
    quoteAmount: 0,
    feeAmount: 0,
    executedLots: 0,
    remainingLots: 0,
    furtherFillCount: 0,
    fills: [],
  };
  return {
    cancelledLots,
    placedRejection: rejection,
    placedRejectionValue: hasValue ? value : undefined,
    ...notPlaced,
  };
}
