// The reply to a placed order. The order keeps its figures, so that a retry gets the same one.
import type { Context } from "../../contract/context.ts";
import type { WithBytes } from "../../contract/wire/codec/flyweights.ts";
import { type Message, OrderStatus } from "../exchange-messages.ts";
import { WHOLE_REPLIES } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import type { KnownOrder, Order } from "../orders/order.ts";
import type { Execution } from "../trading/order-execution.ts";
import { type FillList, listFills, NO_FILLS } from "./order-fills.ts";
import type { RecentTrades } from "./recent-trades.ts";

export type PlacedReply = WithBytes<Message<"OrderPlaced">> & FillList;

/** Makes the reply to a new order, and notes its figures in the order. */
export function firstReplyTo(
  trades: RecentTrades,
  order: Order,
  { status, tradeCount }: Execution,
  market: Market,
  context: Context,
): PlacedReply {
  order.firstStatus = status;
  // A plain order that only rests has these figures by default, and needs no details.
  if (order.hasTermValues || order.isDetailed || order.remaining !== order.quantity) {
    order.firstExecuted = order.executed;
    order.firstRemaining = order.openLots;
    order.firstNotional = order.notional;
    order.firstFee = context.version >= WHOLE_REPLIES ? order.fee : undefined;
  }
  return replyOf(order, order.fee, listFills(trades, tradeCount, tradeCount, market, context));
}

/**
 * Makes the first reply again, without its trades if they are no longer remembered.
 * @param market undefined if it is delisted
 */
export function repeatedReplyTo(
  trades: RecentTrades,
  order: KnownOrder,
  fee: number,
  market: Market | undefined,
  context: Context,
): PlacedReply {
  if (market === undefined || order.firstExecuted === 0) return replyOf(order, fee, NO_FILLS);
  const { age, count } = trades.firstOf(order.id, order.firstExecuted);
  return replyOf(order, fee, listFills(trades, age, count, market, context));
}

function replyOf(order: KnownOrder, feeAmount: number, { fills, furtherFillCount }: FillList): PlacedReply {
  return {
    orderId: order.id,
    clientOrderId: order.clientOrderId || undefined,
    clientOrderName: order.nameBytes,
    quoteAmount: order.firstNotional,
    executedLots: order.firstExecuted,
    remainingLots: order.firstRemaining,
    status: order.firstStatus,
    reason: order.firstStatus === OrderStatus.Cancelled ? order.cancelReason : undefined,
    feeAmount,
    furtherFillCount,
    fills,
  };
}
