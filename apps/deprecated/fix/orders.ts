import { isClosed } from "@lockstep/domain/exchange/order-life";
import { readTime } from "@lockstep/fix/codec/fix-time";
import type { Field, FixMessage } from "@lockstep/fix/codec/message";
import { Tag } from "@lockstep/fix/dictionary/fields";
import { OrderRefusal } from "@lockstep/fix/orders/order-terms";
import { averagePrice, type ReportedOrder, STATUS } from "@lockstep/fix/orders/reported-order";
import { writeAmount } from "@lockstep/trading/client";

/** Value of OrdRejReason. */
const STALE = 8;
const REPEATED_MS_MAX = 300_000;

/** @throws OrderRefusal for a stale request */
export function checkAge(message: FixMessage, nowMs: number): void {
  if (isStale(message, nowMs)) {
    throw new OrderRefusal(STALE, "the request is older than 5 minutes: send a new one");
  }
}

/** True for a repeated request that the cluster may have carried out and forgotten since. */
export function isStale(message: FixMessage, nowMs: number): boolean {
  if (!message.is(Tag.PossDupFlag)) return false;
  return nowMs - (readTime(message.get(Tag.OrigSendingTime) ?? "") ?? 0) > REPEATED_MS_MAX;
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
  if (order.priceTicks > 0) fields.push([Tag.Price, market.price(order.priceTicks)]);
  for (const term of order.terms) fields.push(term);
  return fields;
}
