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
 * Fields of every order. `writeOrder` and `readOrder` have a line for each, in this order: a loop over the names would look up
 * each one, millions of times.
 */
// prettier-ignore
const FIELDS = [
  "orderId", "quantity", "remaining", "executed", "account", "market", "flags", "price", "feeResidual", "firstPrice",
  "firstQuantity", "firstExecuted", "firstRemaining", "clientOrderId", "held", "fee", "notional",
  "firstNotional", "expiresAt", "placedAt",
];
const values = new Float64Array(FIELDS.length);

/** Writes an order; the links of its lists follow from the sequences. */
function writeOrder(pool: OrderFields, slot: number, writer: StateWriter, version: number): void {
  writer.entity("order", pool.sequence(slot));
  let at = 0;
  values[at++] = pool.idOf(slot);
  values[at++] = pool.quantity(slot);
  values[at++] = pool.remaining(slot);
  values[at++] = pool.executed(slot);
  values[at++] = pool.account(slot);
  values[at++] = pool.market(slot);
  values[at++] = pool.flags(slot);
  values[at++] = pool.price(slot);
  values[at++] = pool.feeResidual(slot);
  values[at++] = pool.firstPrice(slot);
  values[at++] = pool.firstQuantity(slot);
  values[at++] = pool.firstExecuted(slot);
  values[at++] = pool.firstRemaining(slot);
  values[at++] = pool.clientOrderId(slot);
  values[at++] = pool.held(slot);
  values[at++] = pool.fee(slot);
  values[at++] = pool.notional(slot);
  values[at++] = pool.firstNotional(slot);
  values[at++] = pool.expiresAt(slot);
  values[at++] = pool.placedAt(slot);
  invariant(at === FIELDS.length);
  if (writer.numbers !== undefined) writer.numbers(FIELDS, values);
  else for (const [nth, name] of FIELDS.entries()) writer.number(name, values[nth]);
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
  if (reader.numbers !== undefined) reader.numbers(FIELDS, values);
  else for (const [nth, name] of FIELDS.entries()) values[nth] = reader.number(name);
  let at = 0;
  const order = {
    orderId: values[at++],
    quantity: values[at++],
    remaining: values[at++],
    executed: values[at++],
    account: values[at++],
    market: values[at++],
    flags: values[at++],
    price: values[at++],
    feeResidual: values[at++],
    firstPrice: values[at++],
    firstQuantity: values[at++],
    firstExecuted: values[at++],
    firstRemaining: values[at++],
    clientOrderId: values[at++],
    held: values[at++],
    fee: values[at++],
    notional: values[at++],
    firstNotional: values[at++],
    expiresAt: values[at++],
    placedAt: values[at++],
  };
  invariant(at === FIELDS.length);
  const { orderId, account, market: marketId, clientOrderId, remaining, flags } = order;
  const isOpen = remaining > 0;
  const fields = isOpen ? pool : closed.records;
  const slot = isOpen ? pool.restore(orderId) : trading.orders.restoreClosed(account, clientOrderId);
  fields.place(slot, account, marketId, flags, order.price, order.quantity, clientOrderId, order.held);
  fields.setRemaining(slot, remaining);
  fields.setSequence(slot, sequence);
  fields.restoreDetails(slot, order);
  fields.setPlacedAt(slot, order.placedAt);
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
