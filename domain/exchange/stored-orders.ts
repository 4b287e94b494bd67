// Orders in snapshots: open and remembered ones by sequence, then the free ids.
import { invariant } from "../contract/values/invariant.ts";
import type { StateReader, StateWriter } from "../contract/context.ts";
import { OrderStatus } from "./exchange-messages.ts";
import { EXACT_BRACKET_LEGS } from "./exchange-versions.ts";
import { triggersOf } from "./markets/triggers.ts";
import type { ClosedRecords } from "./orders/closed-records.ts";
import type { OrderFields } from "./orders/order-fields.ts";
import { orderReaderOf, orderWriterOf } from "./legacy/old-state.ts";
import { hasTerms, statusOf } from "./orders/order-flags.ts";
import type { OrderPool } from "./orders/order-pool.ts";
import { type TermName, termNames, termNames3 } from "./orders/order-terms.ts";
import { bySequence } from "./orders/sequence-order.ts";
import type { Trading } from "./trading/trading.ts";

/** Writes a single order. */
export function writeOrderById(
  { orders: { pool, closed } }: Trading,
  orderId: number,
  to: StateWriter,
  version: number,
): void {
  const writer = orderWriterOf(version, to);
  const slot = pool.find(orderId);
  if (slot !== 0) return writeOrder(pool, slot, writer, version);
  const { records } = closed;
  const record = closed.all().find((one) => records.idOf(one) === orderId);
  if (record !== undefined) writeOrder(records, record, writer, version);
}

/** Writes open and remembered orders, merged by sequence, and the free ids. */
export function writeOrders({ orders: { closed, pool } }: Trading, to: StateWriter, version: number): void {
  if (to.only !== undefined && to.only.kind !== "freeOrder") return; // The reader looks for another kind.
  const writer = orderWriterOf(version, to);
  const { records } = closed;
  const slots = bySequence(pool, pool.all());
  let at = 0;
  for (const record of bySequence(records, closed.all())) {
    const sequence = records.sequence(record);
    while (at < slots.length && pool.sequence(slots[at]) < sequence) {
      writeOrder(pool, slots[at++], writer, version);
    }
    writeOrder(records, record, writer, version);
  }
  while (at < slots.length) writeOrder(pool, slots[at++], writer, version);
  pool.freeIds().forEach((lastId, depth) => {
    writer.entity("freeOrder", depth);
    writer.number("lastOrderId", lastId);
  });
}

const termNamesOf = (version: number): readonly TermName[] =>
  version >= EXACT_BRACKET_LEGS ? termNames3 : termNames;

/**
 * Writes an order; the links of its lists follow from the sequences. Here and in `readOrder`, each field has its own line: a
 * loop over their names looks up each one, millions of times.
 */
function writeOrder(pool: OrderFields, slot: number, writer: StateWriter, version: number): void {
  writer.entity("order", pool.sequence(slot));
  writer.number("orderId", pool.idOf(slot));
  writer.number("quantity", pool.quantity(slot));
  writer.number("remaining", pool.remaining(slot));
  writer.number("executed", pool.executed(slot));
  writer.number("account", pool.account(slot));
  writer.number("market", pool.market(slot));
  writer.number("flags", pool.flags(slot));
  writer.number("price", pool.price(slot));
  writer.number("feeResidual", pool.feeResidual(slot));
  writer.number("firstPrice", pool.firstPrice(slot));
  writer.number("firstQuantity", pool.firstQuantity(slot));
  writer.number("firstExecuted", pool.firstExecuted(slot));
  writer.number("firstRemaining", pool.firstRemaining(slot));
  writer.number("clientOrderId", pool.clientOrderId(slot));
  writer.number("held", pool.held(slot));
  writer.number("fee", pool.fee(slot));
  writer.number("notional", pool.notional(slot));
  writer.number("firstNotional", pool.firstNotional(slot));
  writer.number("expiresAt", pool.expiresAt(slot));
  writer.number("placedAt", pool.placedAt(slot));
  if (pool.remaining(slot) > 0) {
    if (!hasTerms(pool.flags(slot))) return;
    const { terms } = pool as OrderPool;
    for (const name of termNamesOf(version)) writer.number(name, terms.get(slot, name));
    return;
  }
  writer.number("closeReason", pool.closeReason(slot));
  writer.number("closedAt", (pool as ClosedRecords).closedAt(slot));
  if (hasTerms(pool.flags(slot))) writer.number("askedHash", (pool as ClosedRecords).askedHash(slot));
}

export function readOrders(trading: Trading, from: StateReader, version: number): void {
  const reader = orderReaderOf(version, from);
  for (let key = reader.entity("order"); key !== undefined; key = reader.entity("order")) {
    readOrder(trading, key, reader, version);
  }
  const { pool } = trading.orders;
  while (reader.entity("freeOrder") !== undefined) pool.restoreFree(reader.number("lastOrderId"));
}

/** Reads an order. An order with remaining lots is open. */
function readOrder(trading: Trading, sequence: number, reader: StateReader, version: number): void {
  const { closed, pool } = trading.orders;
  const orderId = reader.number("orderId");
  const order = {
    quantity: reader.number("quantity"),
    remaining: reader.number("remaining"),
    executed: reader.number("executed"),
    account: reader.number("account"),
    market: reader.number("market"),
    flags: reader.number("flags"),
    price: reader.number("price"),
    feeResidual: reader.number("feeResidual"),
    firstPrice: reader.number("firstPrice"),
    firstQuantity: reader.number("firstQuantity"),
    firstExecuted: reader.number("firstExecuted"),
    firstRemaining: reader.number("firstRemaining"),
    clientOrderId: reader.number("clientOrderId"),
    held: reader.number("held"),
    fee: reader.number("fee"),
    notional: reader.number("notional"),
    firstNotional: reader.number("firstNotional"),
    expiresAt: reader.number("expiresAt"),
  };
  const { account, market: marketId, clientOrderId, remaining, flags } = order;
  const isOpen = remaining > 0;
  const fields = isOpen ? pool : closed.records;
  const slot = isOpen ? pool.restore(orderId) : trading.orders.restoreClosed(account, clientOrderId);
  fields.place(slot, account, marketId, flags, order.price, order.quantity, clientOrderId, order.held);
  fields.setRemaining(slot, remaining);
  fields.setSequence(slot, sequence);
  fields.restoreDetails(slot, order);
  fields.setPlacedAt(slot, reader.number("placedAt"));
  if (!isOpen) {
    closed.records.setId(slot, orderId);
    fields.setCloseReason(slot, reader.number("closeReason"));
    closed.records.setClosedAt(slot, reader.number("closedAt"));
    if (hasTerms(flags)) closed.records.setAskedHash(slot, reader.number("askedHash"));
    return;
  }
  const market = trading.markets.find(marketId);
  invariant(market !== undefined);
  trading.orders.restore(slot);
  if (hasTerms(flags)) {
    pool.terms.begin(slot);
    for (const name of termNamesOf(version)) pool.terms.set(slot, name, reader.number(name));
  }
  if (statusOf(flags) === OrderStatus.Waiting) {
    return triggersOf(market, pool).add(slot);
  }
  if (hasTerms(flags)) triggersOf(market, pool); // The order may be linked to a waiting one.
  if (hasTerms(flags) && pool.terms.visible(slot) > 0) market.icebergsCount++;
  market.book.add(slot);
}
