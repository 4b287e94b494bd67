// Orders in snapshots: open and recently closed ones by sequence, then the free ids, then the older ones that have traded.
import { invariant } from "../contract/values/invariant.ts";
import type { StateReader, StateWriter } from "../contract/context.ts";
import { wants } from "../contract/services/state/stored-state.ts";
import { NAMED_ORDERS, WHOLE_REPLIES, WIDER_STATE } from "./exchange-versions.ts";
import { isShown } from "./markets/shown-book.ts";
import { triggersOf } from "./markets/triggers.ts";
import type { ClosedRecords } from "./orders/closed-records.ts";
import { inRow, type OrderFields } from "./orders/order-fields.ts";
import { rowNames } from "./orders/order-record.ts";
import type { OrderPool } from "./orders/order-pool.ts";
import { terms } from "./orders/order-terms.ts";
import { bySequence } from "./orders/sequence-order.ts";
import { maybe } from "./stored-markets.ts";
import type { Trading } from "./trading/trading.ts";

/** Writes a single order. */
export function writeOrderById(
  { orders: { pool, closed }, legacy }: Trading,
  orderId: number,
  to: StateWriter,
  version: number,
): void {
  const writer = version < WIDER_STATE ? legacy.orderWriterOf(to) : to;
  const slot = pool.find(orderId);
  if (slot !== 0) return writeOrder(pool, slot, writer, version);
  const { records } = closed;
  const record = closed.all().find((one) => records.idOf(one) === orderId);
  if (record !== undefined) writeOrder(records, record, writer, version);
}

/** Writes open and remembered orders, merged by sequence, and the free ids. */
export function writeOrders(
  { orders: { closed, pool }, legacy }: Trading,
  to: StateWriter,
  version: number,
): void {
  if (to.only !== undefined && to.only.kind !== "freeOrder") return; // The reader looks for another kind.
  const writer = version < WIDER_STATE ? legacy.orderWriterOf(to) : to;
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

/** Writes the orders of `TradedOrders`, in its order. */
export function writeTradedOrders({ orders }: Trading, writer: StateWriter, version: number): void {
  if (!wants(writer, "tradedOrder")) return;
  orders.traded.forEach((records, record, nth) => {
    writer.entity("tradedOrder", nth);
    writeFields(records, record, writer, version);
  });
}

export function readTradedOrders({ orders }: Trading, reader: StateReader, version: number): void {
  while (reader.entity("tradedOrder") !== undefined) {
    readRow(reader);
    orders.noteHighest(row[inRow.account], row[inRow.clientOrderId]);
    orders.traded.add((records, record) => readClosedOrder(records, record, reader, version));
  }
}

const row = new Float64Array(rowNames.length);

/** Writes an order; the links of its lists follow from the sequences. */
function writeOrder(pool: OrderFields, slot: number, writer: StateWriter, version: number): void {
  writer.entity("order", pool.sequence(slot));
  writeFields(pool, slot, writer, version);
}

function writeFields(pool: OrderFields, slot: number, writer: StateWriter, version: number): void {
  pool.toRow(slot, row);
  if (writer.numbers !== undefined) writer.numbers(rowNames, row);
  else for (const [nth, name] of rowNames.entries()) writer.number(name, row[nth]);
  if (hasFirstFee(pool, slot, version)) maybe.write(writer, "firstFee", pool.firstFee(slot), version);
  if (pool.hasTerms(slot) && version >= NAMED_ORDERS) writeRequest(pool, slot, writer);
  if (pool.remaining(slot) > 0) {
    if (!pool.hasTerms(slot)) return;
    for (const term of terms.all) {
      if (term.since <= version) writer.number(term.storedAs, (pool as OrderPool).term(slot, term));
    }
    return;
  }
  writer.number("closeReason", pool.closeReason(slot));
  writer.number("closedAt", pool.closedAt(slot));
  if (pool.hasTerms(slot)) writer.number("askedHash", pool.askedHash(slot));
}

function hasFirstFee(fields: OrderFields, slot: number, version: number): boolean {
  return version >= WHOLE_REPLIES && fields.keepsFirstFee(slot);
}

function writeRequest(fields: OrderFields, slot: number, writer: StateWriter): void {
  const { reference, cancelledLots } = fields.replaced(slot);
  writer.text("clientOrderName", String(fields.name(slot)));
  writer.number("replacedOrder", reference);
  writer.number("replacedLots", cancelledLots);
}

function readRequest(fields: OrderFields, slot: number, reader: StateReader): void {
  fields.setName(slot, reader.text("clientOrderName"));
  const reference = reader.number("replacedOrder");
  fields.setReplaced(slot, { reference, cancelledLots: reader.number("replacedLots") });
}

/**
 * Reads all orders into their slots, and then links the open ones. Each link misses the cache, and in a short loop the
 * processor waits for several of them at once.
 */
export function readOrders(trading: Trading, from: StateReader, version: number): void {
  const { closed, pool } = trading.orders;
  const reader = version < WIDER_STATE ? trading.legacy.orderReaderOf(from) : from;
  const open = new Int32Array(pool.unusedSlot);
  let openCount = 0;
  for (let key = reader.entity("order"); key !== undefined; key = reader.entity("order")) {
    readRow(reader);
    if (row[inRow.remaining] > 0) open[openCount++] = readOpenOrder(pool, key, reader, version);
    else {
      const record = trading.orders.restoreClosed(row[inRow.account], row[inRow.clientOrderId]);
      readClosedOrder(closed.records, record, reader, version);
      closed.records.setSequence(record, key);
    }
  }
  invariant(openCount <= open.length);
  for (let nth = 0; nth < openCount; nth++) linkOrder(trading, open[nth]);
  while (reader.entity("freeOrder") !== undefined) pool.restoreFree(reader.number("lastOrderId"));
}

function readRow(reader: StateReader): void {
  if (reader.numbers !== undefined) reader.numbers(rowNames, row);
  else for (const [nth, name] of rowNames.entries()) row[nth] = reader.number(name);
}

/** Restores the closed order in `row`, and reads its further fields. */
function readClosedOrder(records: ClosedRecords, record: number, reader: StateReader, version: number): void {
  records.fromRow(record, row);
  records.setId(record, row[inRow.orderId]);
  if (hasFirstFee(records, record, version)) {
    records.setFirstFee(record, maybe.read(reader, "firstFee", version));
  }
  if (records.hasTerms(record) && version >= NAMED_ORDERS) readRequest(records, record, reader);
  records.setCloseReason(record, reader.number("closeReason"));
  records.setClosedAt(record, reader.number("closedAt"));
  if (records.hasTerms(record)) records.setAskedHash(record, reader.number("askedHash"));
}

/** Restores the open order in `row`, and reads its terms. @returns its slot */
function readOpenOrder(pool: OrderPool, sequence: number, reader: StateReader, version: number): number {
  const slot = pool.restore(row[inRow.orderId]);
  pool.fromRow(slot, row);
  pool.setSequence(slot, sequence);
  if (hasFirstFee(pool, slot, version)) pool.setFirstFee(slot, maybe.read(reader, "firstFee", version));
  if (pool.hasTerms(slot)) {
    if (version >= NAMED_ORDERS) readRequest(pool, slot, reader);
    for (const term of terms.all) {
      if (term.since <= version) pool.setTerm(slot, term, reader.number(term.storedAs));
    }
  }
  return slot;
}

/** Puts an open order behind the others of its account, and of its price level or its triggers. */
function linkOrder({ markets, orders }: Trading, slot: number): void {
  const { pool } = orders;
  const market = markets.find(pool.market(slot));
  invariant(market !== undefined);
  orders.restore(slot);
  if (pool.hasTerms(slot)) {
    const order = pool.orderIn(slot)!;
    const triggers = triggersOf(market, pool); // Even a resting order may be linked to a waiting one.
    if (order.isWaiting) return triggers.add(order);
    if (order.visibleLots > 0) market.icebergsCount++;
  }
  market.book.add(slot);
}

/** Tells the books which orders they hide. That may depend on custom fields, which follow the orders in a snapshot. */
export function countUnshownOrders(trading: Trading): void {
  const { pool } = trading.orders;
  for (const slot of pool.all()) {
    const order = pool.orderIn(slot)!;
    if (!isShown(order) && !order.isWaiting) trading.marketOf(order).book.countUnshown();
  }
}
