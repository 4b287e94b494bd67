import { type exchange as contract, type Market, writeAmount } from "@lockstep/trading/client";
import { withoutFill } from "../markets/standing-executions.ts";
import {
  clientOrderIdOf,
  expiryReasonOf,
  type OrderAt,
  selfTradeModeOf,
  statusOf,
  timeInForceOf,
  toMs,
  typeOf,
} from "../orders/order-form.ts";
import { notionalOf } from "../markets/trades.ts";
import { toBotOrderId, toEventId } from "../orders/order-ids.ts";
import type { EventOf } from "../streams/channel-feed.ts";

/** An order's state, as its events report it. */
export type TrackedOrder = OrderAt & {
  readonly remainingLots: number;
  readonly feeAmount: number;
  readonly placedAtUs?: number;
  /** Time at which an order that waited became active. */
  readonly workingAtUs?: number;
  /** Quantity that self-trade prevention has taken off the order. */
  readonly preventedLots?: number;
};

/** A trade with another order of the account that was prevented. */
export interface PreventedMatch {
  readonly matchId: number;
  readonly otherOrderId: string;
  readonly priceTicks: number;
  readonly quantityLots: number;
}

/** Effect of an event on an order. */
export interface Execution {
  readonly order: TrackedOrder;
  readonly type: "NEW" | "TRADE" | "CANCELED" | "EXPIRED" | "TRADE_PREVENTION" | "REPLACED";
  readonly fill?: contract.OrderFilled;
  /** The client's id of the cancel. */
  readonly cancelId?: string;
  /** Quantity that the order has lost by `match`. */
  readonly preventedLots?: number;
  readonly match?: PreventedMatch;
}

/**
 * @param order as it is after the event
 * @returns undefined for an event that others explain
 */
export function executionOf(
  { event, body, timeUs }: EventOf<"exchange.orders">,
  order: TrackedOrder,
): Execution | undefined {
  switch (event) {
    case "order-accepted":
      return { order, type: "NEW" };
    case "order-filled":
      return { order, type: "TRADE", fill: body };
    case "order-cancelled":
      if (body.reason === "selfTrade") return preventionOf(order, body.cancelledLots);
      return { order, type: statusOf(order) === "CANCELED" ? "CANCELED" : "EXPIRED" };
    case "order-expired":
      return { order, type: "EXPIRED" };
    case "order-amended":
      return body.reason === "amended" ? undefined : { order, type: "REPLACED" }; // Its cancellation follows.
    case "fill-busted":
      // Binance has no busts. This is its only report that changes an open order without a trade.
      return { order: withoutFill(order, body), type: "REPLACED" };
    case "order-triggered":
      return { order: { ...order, workingAtUs: timeUs }, type: "NEW" };
    default:
      return undefined;
  }
}

export function preventionOf(order: TrackedOrder, lostLots: number): Execution {
  const preventedLots = (order.preventedLots ?? 0) + lostLots;
  return { order: { ...order, preventedLots }, type: "TRADE_PREVENTION", preventedLots: lostLots };
}

/** Place of an execution: its market, and its position in the log. */
export interface ExecutionPlace {
  readonly market: Market;
  readonly symbol: string;
  readonly position: number;
  readonly step: number;
}

/** Formats an `executionReport`, with Binance's one-letter members. */
export function executionReport(
  execution: Execution,
  { market, symbol, position, step }: ExecutionPlace,
  nowMs: number,
): object {
  const { order, type, fill, cancelId } = execution;
  const E = Math.floor(nowMs);
  const id = clientOrderIdOf(order);
  const noQuantity = market.quantity(0);
  const noAmount = writeAmount(market.quote, 0);
  const placedMs = order.placedAtUs === undefined ? null : toMs(order.placedAtUs);
  const isCancel = type === "CANCELED";
  return {
    e: "executionReport",
    E,
    s: symbol,
    c: isCancel ? (cancelId ?? id) : id,
    S: order.side?.toUpperCase() ?? null,
    o: typeOf(order),
    f: timeInForceOf(order),
    q: market.quantity(order.quantityLots ?? 0),
    p: market.price(order.priceTicks ?? 0),
    P: market.price(order.triggerPriceTicks ?? 0),
    F: market.quantity(order.visibleLots ?? 0),
    g: order.orderListId ?? -1,
    C: isCancel ? id : "",
    x: type,
    X: statusOf(order),
    r: "NONE",
    i: toBotOrderId(order.orderId),
    l: fill === undefined ? noQuantity : market.quantity(fill.quantityLots),
    z: market.quantity(order.executedLots),
    L: market.price(fill?.priceTicks ?? 0),
    n: fill === undefined ? "0" : writeAmount(market.quote, fill.feeAmount),
    N: fill === undefined ? null : market.quote.code,
    T: fill === undefined || fill.timeUs === 0 ? E : toMs(fill.timeUs),
    t: fill === undefined ? -1 : Number(fill.tradeId),
    I: toEventId({ position, step }),
    w: order.status === "open" || order.status === "partlyFilled",
    m: fill?.liquidity === "maker",
    M: fill !== undefined,
    O: placedMs,
    Z: writeAmount(market.quote, order.quoteAmount),
    Y: fill === undefined ? noAmount : writeAmount(market.quote, fill.quoteAmount),
    Q: writeAmount(market.quote, order.wantedAmount ?? 0),
    ...(order.status === "waiting"
      ? {}
      : { W: order.workingAtUs === undefined ? placedMs : toMs(order.workingAtUs) }),
    V: selfTradeModeOf(order),
    ...matchMembers(execution, market),
    ...(order.customFields && { customFields: order.customFields }),
    ...(type === "EXPIRED" && order.reason !== undefined ? { eR: expiryReasonOf(order.reason) } : {}),
  };
}

/** Formats the members that only reports about a prevented trade have. */
function matchMembers({ order, preventedLots, match }: Execution, market: Market): object {
  if (preventedLots === undefined || match === undefined) return {};
  return {
    v: match.matchId,
    A: market.quantity(order.preventedLots ?? 0),
    B: market.quantity(preventedLots),
    u: -1, // Accounts have no trade groups.
    U: toBotOrderId(match.otherOrderId),
    pl: market.quantity(match.quantityLots),
    pL: market.price(match.priceTicks),
    pY: writeAmount(market.quote, notionalOf(match, market)),
  };
}
