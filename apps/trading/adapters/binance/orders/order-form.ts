import { type exchange, type Market, writeAmount } from "@lockstep/trading/client";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { toBotOrderId } from "./order-ids.ts";

/** Binance's names for the exchange's enums. */
export const SIDES = { BUY: "buy", SELL: "sell" } as const;
export const TIMES_IN_FORCE = {
  GTC: "goodTillCancelled",
  IOC: "immediateOrCancel",
  FOK: "fillOrKill",
} as const;
export const SELF_TRADE_MODES = {
  NONE: "none",
  EXPIRE_TAKER: "cancelNewest",
  EXPIRE_MAKER: "cancelOldest",
  EXPIRE_BOTH: "cancelBoth",
  DECREMENT: "decrement",
} as const;

/** Terms of an order. The history no longer has all of them for some old orders. */
export interface OrderTerms {
  readonly clientOrderId?: string;
  readonly side?: exchange.Side;
  readonly type?: exchange.OrderType;
  readonly timeInForce?: exchange.TimeInForce;
  readonly selfTradePrevention?: exchange.SelfTradePrevention;
  readonly postOnly?: boolean;
  readonly priceTicks?: number;
  readonly quantityLots?: number;
  readonly trigger?: exchange.Trigger;
  readonly triggerPriceTicks?: number;
  readonly visibleLots?: number;
  readonly customFields?: CustomValues;
  /** Id of the list that contains the order. */
  readonly orderListId?: number;
}

/** An order's state at some moment. */
export interface OrderAt extends OrderTerms {
  readonly orderId: string;
  readonly marketId: number;
  readonly status: exchange.OrderStatus;
  /** True if another order must be filled before this one becomes active or waits for its price. */
  readonly isPending?: boolean;
  readonly reason?: exchange.CancelReason;
  readonly executedLots: number;
  readonly quoteAmount: number;
  /** Amount that an order by amount was to spend or to earn. */
  readonly wantedAmount?: number;
}

/** The members that orders have in every answer. */
export interface OrderBody {
  readonly symbol: string;
  readonly orderId: number;
  readonly orderListId: number;
  readonly clientOrderId: string;
  readonly price: string;
  readonly origQty: string | null;
  readonly executedQty: string;
  readonly origQuoteOrderQty: string;
  readonly cummulativeQuoteQty: string;
  readonly status: string;
  readonly timeInForce: string | null;
  readonly type: string | null;
  readonly side: string | null;
  readonly selfTradePreventionMode: string | null;
  /** Present for orders that wait, or have waited, for a price. */
  stopPrice?: string;
  /** Present for icebergs. */
  icebergQty?: string;
  /** Present for expired orders. */
  expiryReason?: string;
  /** Present for orders that self-trade prevention has ended. */
  preventedQuantity?: string;
  /** Present for orders with fields of extensions. Binance has no such member. */
  customFields?: CustomValues;
}

export function orderBody(order: OrderAt, market: Market, symbol: string): OrderBody {
  const body: OrderBody = {
    symbol,
    orderId: toBotOrderId(order.orderId),
    orderListId: order.orderListId ?? -1,
    clientOrderId: clientOrderIdOf(order),
    price: market.price(order.priceTicks ?? 0),
    origQty: order.quantityLots === undefined ? null : market.quantity(order.quantityLots),
    executedQty: market.quantity(order.executedLots),
    origQuoteOrderQty: writeAmount(market.quote, order.wantedAmount ?? 0),
    cummulativeQuoteQty: writeAmount(market.quote, order.quoteAmount), // Binance spells this member with two m.
    status: statusOf(order),
    timeInForce: timeInForceOf(order),
    type: typeOf(order),
    side: order.side?.toUpperCase() ?? null,
    selfTradePreventionMode: selfTradeModeOf(order),
  };
  const { triggerPriceTicks, visibleLots, reason } = order;
  if (triggerPriceTicks !== undefined) body.stopPrice = market.price(triggerPriceTicks);
  if (visibleLots !== undefined) body.icebergQty = market.quantity(visibleLots);
  if (reason !== undefined && body.status === "EXPIRED") body.expiryReason = expiryReasonOf(reason);
  if (reason === "selfTrade") body.preventedQuantity = market.quantity(preventedLotsOf(order));
  if (order.customFields !== undefined) body.customFields = order.customFields;
  return body;
}

/** Returns the lots that an order lost when self-trade prevention ended it. */
export const preventedLotsOf = ({ quantityLots = 0, executedLots }: OrderAt): number =>
  quantityLots - executedLots;

/** Returns the client's id of an order, or the exchange's if the client gave none. */
export function clientOrderIdOf({
  clientOrderId,
  orderId,
}: Pick<OrderAt, "clientOrderId" | "orderId">): string {
  return clientOrderId ?? String(toBotOrderId(orderId));
}

/** Members that only queries for orders return. */
export function listedOrderBody(
  order: OrderAt & { readonly placedAtUs?: number; readonly changedAtUs?: number | undefined },
  market: Market,
  symbol: string,
): object {
  const time = order.placedAtUs === undefined ? null : toMs(order.placedAtUs);
  const body = orderBody(order, market, symbol);
  return Object.assign(body, {
    stopPrice: body.stopPrice ?? market.price(0),
    icebergQty: body.icebergQty ?? market.quantity(0),
    time,
    updateTime: order.changedAtUs === undefined ? time : toMs(order.changedAtUs),
    isWorking: order.status !== "waiting",
    workingTime: order.status === "waiting" ? NOT_WORKING : time,
  });
}

/** `workingTime` of an order that waits. */
export const NOT_WORKING = -1;

export const isOpen = (status: exchange.OrderStatus): boolean =>
  status === "open" || status === "partlyFilled" || status === "waiting";

export const toMs = (us: number): number => Math.floor(us / 1_000);

export function typeOf({ type, postOnly, trigger }: OrderTerms): string | null {
  if (trigger !== undefined) return `${TRIGGERS[trigger]}${type === "limit" ? "_LIMIT" : ""}`;
  if (type !== "limit") return type?.toUpperCase() ?? null;
  return postOnly === true ? "LIMIT_MAKER" : "LIMIT";
}

const TRIGGERS = { stop: "STOP_LOSS", takeProfit: "TAKE_PROFIT" } as const;

export function timeInForceOf({ type, timeInForce }: OrderTerms): string | null {
  if (type === "market") return "GTC"; // Binance's value for market orders.
  return timeInForce === undefined ? null : (keyOf(TIMES_IN_FORCE, timeInForce) ?? "GTD");
}

export function selfTradeModeOf({ selfTradePrevention }: OrderTerms): string | null {
  return selfTradePrevention === undefined ? null : keyOf(SELF_TRADE_MODES, selfTradePrevention)!;
}

/** Returns Binance's status: only cancels by owner or operator count as cancelled; all other ends are expiries. */
export function statusOf({
  status,
  reason,
  isPending,
}: Pick<OrderAt, "status" | "reason" | "isPending">): string {
  if (status === "waiting" && isPending === true) return "PENDING_NEW";
  if (status !== "cancelled") return STATUSES[status];
  if (reason === "selfTrade") return "EXPIRED_IN_MATCH";
  return reason === undefined || CANCELS.has(reason) ? "CANCELED" : "EXPIRED";
}

const CANCELS: ReadonlySet<exchange.CancelReason> = new Set(["requested", "operator", "amended", "replaced"]);

export const expiryReasonOf = (reason: exchange.CancelReason): string =>
  EXPIRY_REASONS[reason] ?? "EXCHANGE_CANCELED";

const EXPIRY_REASONS: Partial<Record<exchange.CancelReason, string>> = {
  immediateOrCancel: "UNFILLED_IOC_QUANTITY_EXPIRED",
  fillOrKill: "UNFILLED_FOK_ORDER_EXPIRED",
  noLiquidity: "INSUFFICIENT_LIQUIDITY",
  refused: "REJECTED",
  linked: "OCO_TRIGGER",
};

const STATUSES = {
  open: "NEW",
  waiting: "NEW",
  partlyFilled: "PARTIALLY_FILLED",
  filled: "FILLED",
  expired: "EXPIRED",
} as const;

function keyOf(words: Readonly<Record<string, string>>, value: string): string | undefined {
  return Object.keys(words).find((key) => words[key] === value);
}
