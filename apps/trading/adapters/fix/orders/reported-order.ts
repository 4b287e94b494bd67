import { type exchange, type Market, readAmount } from "@lockstep/trading/client";
import { isClosed, type LivingOrder, type OrderStatusName } from "@lockstep/domain/exchange/order-life";
import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import type { MessageWriter } from "../codec/message-writer.ts";
import { wholeIn } from "../codec/wire.ts";
import { isPrivate, type PrivateTags, Tag } from "../dictionary/fields.ts";
import { ExecType, OrdStatus } from "../dictionary/values.ts";
import { type KnownTerms, termsBesidePrice } from "./order-terms.ts";

/** Beginning of an algo order's OrderID: the exchange counts these orders apart from others. */
export const ALGO_PREFIX = "W";

/** Converts an OrderID into a number, which is below 0 for an algo order. @returns NaN for any other text */
export function numberOf(orderId: string): number {
  const from = orderId[0] === ALGO_PREFIX ? 1 : 0;
  const number = wholeIn(orderId, from);
  if (number > Number.MAX_SAFE_INTEGER || (orderId[from] === "0" && orderId.length > 1)) return NaN;
  return from === 0 ? number : -number;
}

/** An order as its last report describes it. Its quantities leave out busted trades, which the exchange's include. */
export interface ReportedOrder extends LivingOrder {
  readonly orderId: string;
  readonly market: Market;
  /** ClOrdID of the last request that placed or changed the order; undefined if its client gave none. */
  readonly clientId: string | undefined;
  /** Id of the list in which the client placed the order. */
  readonly listId?: string | undefined;
  readonly quantityLots: number;
  /** Sum of its trades, in minor units of the quote asset. */
  readonly quoteAmount: number;
  /** Limit; 0 for none. */
  readonly priceTicks: number;
  /** Other terms, in the form of reports. */
  readonly terms: readonly Field[];
  /** Quantity of its busted trades. */
  readonly bustedLots?: number | undefined;
}

/** Makes an order of a state, or of the event of its acceptance. */
export function reportedOrder(
  known: KnownTerms & Pick<exchange.OrderState, "orderId" | "quantityLots"> & Partial<exchange.OrderState>,
  market: Market,
  clientId: string | undefined,
  listId?: string,
  givenTimeInForce?: string,
): ReportedOrder {
  const { orderId, quantityLots, status = "open", executedLots = 0, quoteAmount = 0 } = known;
  const { remainingLots = quantityLots, priceTicks = 0 } = known;
  const terms = termsBesidePrice(known, market, givenTimeInForce);
  return {
    orderId,
    market,
    clientId,
    listId,
    status,
    quantityLots,
    executedLots,
    remainingLots,
    quoteAmount,
    priceTicks,
    terms,
    bustedLots: 0,
  };
}

export const termOf = ({ terms }: ReportedOrder, tag: number): string | undefined =>
  terms.find((term) => term[0] === tag)?.[1];

/**
 * Adds trades to an order, or takes busted ones off. The exchange does not trade a busted quantity again, so an open order
 * gets smaller, and a filled one counts as cancelled. OrderQty is CumQty plus LeavesQty while an order is open.
 */
export function withFills(
  order: ReportedOrder,
  lots: number,
  amount: number,
  remainingLots: number,
): ReportedOrder {
  const executedLots = Math.max(0, order.executedLots + lots);
  const quoteAmount = Math.max(0, order.quoteAmount + amount);
  const quantityLots = isClosed(order) ? order.quantityLots : executedLots + remainingLots;
  let status: OrderStatusName = executedLots > 0 ? "partlyFilled" : "open";
  if (executedLots >= quantityLots) status = "filled";
  else if (isClosed(order)) status = order.status === "filled" ? "cancelled" : order.status;
  // Not a spread, which takes several times as long. Hot path.
  const { orderId, market, clientId, listId, priceTicks, terms, bustedLots } = order;
  return {
    orderId,
    market,
    clientId,
    listId,
    status,
    quantityLots,
    executedLots,
    remainingLots,
    quoteAmount,
    priceTicks,
    terms,
    bustedLots,
  };
}

/** Returns an order with another status. Hot path. */
export function withStatus(order: ReportedOrder, status: OrderStatusName): ReportedOrder {
  const {
    orderId,
    market,
    clientId,
    listId,
    quantityLots,
    executedLots,
    remainingLots,
    quoteAmount,
    priceTicks,
    terms,
    bustedLots,
  } = order;
  return {
    orderId,
    market,
    clientId,
    listId,
    status,
    quantityLots,
    executedLots,
    remainingLots,
    quoteAmount,
    priceTicks,
    terms,
    bustedLots,
  };
}

/** Returns an order that was replaced by no more than its CumQty. The exchange has cancelled it, and FIX calls it filled. */
export function replacedDown(order: ReportedOrder): ReportedOrder {
  const { executedLots } = order;
  return { ...order, status: executedLots > 0 ? "filled" : "cancelled", quantityLots: executedLots };
}

/** Returns the value of OrdStatus. */
export function ordStatusOf({ status, executedLots, orderId }: ReportedOrder): string {
  if (status === "open" || status === "waiting") {
    return executedLots > 0 ? OrdStatus.PartiallyFilled : OrdStatus.New;
  }
  return status === "expired" && orderId.startsWith(ALGO_PREFIX) ? OrdStatus.DoneForDay : STATUS[status];
}

/** Writes the fields that describe an order in every report. Hot path. */
export function writeOrder(
  writer: MessageWriter,
  order: ReportedOrder,
  clientId: string | undefined,
  hasPrivateTags: PrivateTags,
): void {
  const { market, listId, priceTicks } = order;
  const { quantityGrid } = market;
  writer
    .field(Tag.OrderID, order.orderId)
    .field(Tag.OrdStatus, ordStatusOf(order))
    .field(Tag.Symbol, market.symbol)
    .multiple(Tag.OrderQty, quantityGrid, order.quantityLots)
    .multiple(Tag.LeavesQty, quantityGrid, isClosed(order) ? 0 : order.remainingLots)
    .multiple(Tag.CumQty, quantityGrid, order.executedLots)
    .field(Tag.AvgPx, averagePrice(order))
    .decimal(Tag.GrossTradeAmt, order.quoteAmount, market.quote.decimals);
  if (priceTicks !== 0) writer.multiple(Tag.Price, market.priceGrid, priceTicks);
  if (clientId !== undefined) writer.field(Tag.ClOrdID, clientId);
  if (listId !== undefined) writer.field(Tag.ListID, listId);
  for (const term of order.terms) {
    const tag = term[0];
    const isSent =
      !isPrivate(tag) || (typeof hasPrivateTags === "function" ? hasPrivateTags(tag) : hasPrivateTags);
    if (isSent) writer.field(tag, term[1]);
  }
}

/** Values of OrdStatus. */
export const STATUS: Readonly<Record<OrderStatusName, string>> = {
  open: OrdStatus.New,
  waiting: OrdStatus.New,
  partlyFilled: OrdStatus.PartiallyFilled,
  filled: OrdStatus.Filled,
  cancelled: OrdStatus.Canceled,
  expired: OrdStatus.Expired,
};

/** An order that waits is restored as open. */
const STATUS_BY_VALUE: ReadonlyMap<string, OrderStatusName> = new Map(
  Object.entries(STATUS).flatMap(([name, value]) =>
    name === "waiting" ? [] : [[value, name as OrderStatusName] as const],
  ),
);

/** Reads the order of a report that another gateway recorded. */
export function orderInReport(message: FixMessage, market: Market): ReportedOrder {
  const lots = (tag: number): number => (Number(message.get(tag)) === 0 ? 0 : market.lots(message.get(tag)!));
  const amount = message.get(Tag.GrossTradeAmt) ?? "0";
  const ordStatus = message.get(Tag.OrdStatus)!;
  const executedLots = lots(Tag.CumQty);
  return {
    orderId: message.get(Tag.OrderID)!,
    market,
    clientId: message.get(Tag.ClOrdID),
    listId: message.get(Tag.ListID),
    status: STATUS_BY_VALUE.get(ordStatus) ?? (ordStatus === OrdStatus.DoneForDay ? "expired" : "open"),
    quantityLots: lots(Tag.OrderQty),
    executedLots,
    remainingLots: lots(Tag.LeavesQty),
    quoteAmount: Number(amount) === 0 ? 0 : readAmount(market.quote, amount),
    priceTicks: nearestTicks(message.get(Tag.Price) ?? "0", market),
    terms: message.fields.filter(([tag]) => TERMS.has(tag)),
    bustedLots: Number(message.get(BUSTED_LOTS) ?? 0),
  };
}

/** Reads a reported price, which is rounded if no decimal is the market's tick. */
function nearestTicks(price: string, market: Market): number {
  const manyTicks = 2 ** 40;
  return Math.round((Number(price) * manyTicks) / Number(market.price(manyTicks)));
}

/** Tag of a report's memo, which the client does not get. */
export const BUSTED_LOTS = 5_999;

const TERMS: ReadonlySet<number> = new Set([
  Tag.SecondaryOrderID,
  Tag.ClOrdLinkID,
  Tag.TargetStrategy,
  Tag.PartCount,
  Tag.DurationSeconds,
  Tag.LastPartPx,
  Tag.Side,
  Tag.OrdType,
  Tag.StopPx,
  Tag.PegOffsetValue,
  Tag.TimeInForce,
  Tag.ExpireTime,
  Tag.ExecInst,
  Tag.MaxFloor,
  Tag.TrailsFromPx,
  Tag.TriggerPriceType,
  Tag.SelfTradePrevention,
  Tag.CashOrderQty,
  Tag.CustomFields,
]);

/** Places of an average price, behind the zeros with which a small price begins. */
const AVERAGE_PLACES = 8;
/** Price from which these places have more digits than a number holds. */
const ROUNDED_EXACTLY_END = 10_000_000;

export function averagePrice({ market, executedLots, quoteAmount }: ReportedOrder): string {
  if (executedLots === 0) return "0";
  const { quantityGrid, quote } = market;
  const quantity = quantityGrid.unitsOf(executedLots) / powerOfTen(quantityGrid.places);
  const average =
    quoteAmount / powerOfTen(quote.decimals) / (quantity || Number(market.quantity(executedLots)));
  if (average === 0) return "0";
  if (average <= 0.1 || average >= ROUNDED_EXACTLY_END) {
    const zeros = Math.max(0, -Math.ceil(Math.log10(average)));
    return withoutTrailingZeros(average.toFixed(Math.min(AVERAGE_PLACES + zeros, 20)));
  }
  // `toFixed` takes as long as the rest of a report. Hot path.
  let units = Math.round(average * powerOfTen(AVERAGE_PLACES));
  let places = AVERAGE_PLACES;
  for (; places > 0 && Number.isInteger(units / 10); places--) units /= 10;
  return writeDecimal(units, places);
}

const POWERS_OF_TEN = Array.from({ length: 23 }, (_, places) => Number(`1e${places}`));
const powerOfTen = (places: number): number => POWERS_OF_TEN[places] ?? 10 ** places;

/** Describes the end of an order whose market's ticks and lots the exchange no longer has, from its last report. */
export function delistedFields(last: FixMessage, nowMs: number): Field[] {
  const same = [
    Tag.OrderID,
    Tag.ClOrdID,
    Tag.Account,
    Tag.Symbol,
    Tag.Side,
    Tag.OrderQty,
    Tag.CumQty,
    Tag.AvgPx,
  ];
  return [
    ...last.fields.filter(([tag]) => same.includes(tag)),
    [Tag.ExecID, `D${last.get(Tag.OrderID)}`],
    [Tag.ExecType, ExecType.Canceled],
    [Tag.OrdStatus, OrdStatus.Canceled],
    [Tag.LeavesQty, "0"],
    [Tag.TransactTime, writeTime(nowMs)],
    [Tag.Text, "the market was delisted; the account's fills have its last trades"],
  ];
}
