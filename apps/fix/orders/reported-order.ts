import { type exchange, type Market, readAmount, writeAmount } from "@lockstep/trading/client";
import { isClosed, type LivingOrder, type OrderStatusName } from "@lockstep/domain/exchange/order-life";
import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { type KnownTerms, termFields } from "./order-terms.ts";

/** An order as its last report describes it. */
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
  /** Terms in the form of reports. */
  readonly terms: readonly Field[];
}

/** Makes an order of a state, or of the event of its acceptance. */
export function reportedOrder(
  known: KnownTerms & Pick<exchange.OrderState, "orderId" | "quantityLots"> & Partial<exchange.OrderState>,
  market: Market,
  clientId: string | undefined,
  listId?: string,
): ReportedOrder {
  const { orderId, quantityLots, status = "open", executedLots = 0, quoteAmount = 0 } = known;
  const { remainingLots = quantityLots } = known;
  const terms = termFields(known, market);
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
    terms,
  };
}

/** Fields that describe an order in every report. @param clientId of the request that the report answers */
export function orderFields(order: ReportedOrder, clientId: string | undefined = order.clientId): Field[] {
  const { market, executedLots, listId, quoteAmount, quantityLots } = order;
  const fields: Field[] = [
    [Tag.OrderID, order.orderId],
    [Tag.OrdStatus, STATUS[order.status]],
    [Tag.Symbol, market.terms.symbol],
    [Tag.OrderQty, market.quantity(quantityLots)],
    [Tag.LeavesQty, market.quantity(isClosed(order) ? 0 : order.remainingLots)],
    [Tag.CumQty, market.quantity(executedLots)],
    [Tag.AvgPx, averagePrice(order)],
    [Tag.GrossTradeAmt, writeAmount(market.quote, quoteAmount)],
  ];
  if (clientId !== undefined) fields.push([Tag.ClOrdID, clientId]);
  if (listId !== undefined) fields.push([Tag.ListID, listId]);
  for (const term of order.terms) fields.push(term);
  return fields;
}

/** Values of OrdStatus. */
export const STATUS: Readonly<Record<OrderStatusName, string>> = {
  open: "0",
  waiting: "0",
  partlyFilled: "1",
  filled: "2",
  cancelled: "4",
  expired: "C",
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
  const amount = message.get(Tag.GrossTradeAmt)!;
  const executedLots = lots(Tag.CumQty);
  return {
    orderId: message.get(Tag.OrderID)!,
    market,
    clientId: message.get(Tag.ClOrdID),
    listId: message.get(Tag.ListID),
    status: STATUS_BY_VALUE.get(message.get(Tag.OrdStatus)!) ?? "open",
    quantityLots: lots(Tag.OrderQty),
    executedLots,
    remainingLots: lots(Tag.LeavesQty),
    quoteAmount: Number(amount) === 0 ? 0 : readAmount(market.quote, amount),
    terms: message.fields.filter(([tag]) => TERMS.has(tag)),
  };
}

const TERMS: ReadonlySet<number> = new Set([
  Tag.Side,
  Tag.OrdType,
  Tag.Price,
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
]);

/** Places of an average price, behind the zeros with which a small price begins. */
const AVERAGE_PLACES = 8;

function averagePrice({ market, executedLots, quoteAmount }: ReportedOrder): string {
  if (executedLots === 0) return "0";
  const amount = Number(writeAmount(market.quote, quoteAmount));
  const average = amount / Number(market.quantity(executedLots));
  if (average === 0) return "0";
  const zeros = Math.max(0, -Math.ceil(Math.log10(average)));
  return withoutTrailingZeros(average.toFixed(Math.min(AVERAGE_PLACES + zeros, 20)));
}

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
    [Tag.ExecType, "4"],
    [Tag.OrdStatus, "4"],
    [Tag.LeavesQty, "0"],
    [Tag.TransactTime, writeTime(nowMs)],
    [Tag.Text, "the market was delisted; the account's fills have its last trades"],
  ];
}
