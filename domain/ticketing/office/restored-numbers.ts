import type { Context } from "../../contract/context.ts";
import { number, StoredEntity } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { clockId } from "../../contract/values/restored-ids.ts";
import { PARTITION_IDS } from "../../partitions/partition-numbers.ts";
import type { BoxOffice } from "./box-office.ts";
import type { TicketingState } from "./ticketing-state.ts";
import { ORDERS, PAYMENT_LEDGER } from "../ticketing-versions.ts";

/** Continues all numbers of the office at the time of the restore; those that people read, in milliseconds. */
export function numberAfterRestore(office: BoxOffice, context: Context): void {
  const { holds, tickets, payments, emails, orders } = office;
  const timeMs = clockId(context, 1_000);
  const idBefore = holds.lastId - (holds.lastId % PARTITION_IDS);
  const lastId = idBefore + timeMs;
  holds.skipTo(idBefore + clockId(context, 100_000)); // A turn of their ring is a good second on this clock.
  tickets.lastId = Math.max(tickets.lastId, lastId);
  payments.lastPaymentId = Math.max(payments.lastPaymentId, lastId);
  payments.lastRefundId = Math.max(payments.lastRefundId, lastId);
  emails.lastId = Math.max(emails.lastId, lastId);
  if (context.version >= ORDERS) orders.lastId = Math.max(orders.lastId, lastId);
  if (context.version >= PAYMENT_LEDGER) {
    office.ledgerBook.lastId = Math.max(office.ledgerBook.lastId, lastId);
  }
  continueSeries(office, timeMs);
}

/** Sets the least next number of the counters that each payee and each ticket has. */
function continueSeries({ payments, tickets }: BoxOffice, timeMs: number): void {
  payments.receiptNumbers.skippedThrough = timeMs;
  payments.invoiceNumbers.skippedThrough = timeMs;
  tickets.issuesSkippedThrough = Math.floor(timeMs / 1_000); // A code has 32 bits for it.
}

/** Time of the last restore. Only snapshots of restored clusters have it, whatever their version. */
export const restorePart: StatePart<TicketingState> = partOf(
  new StoredEntity("restore", { timeMs: number }),
  ({ office }) => {
    const timeMs = office.payments.receiptNumbers.skippedThrough;
    return timeMs === 0 ? [] : [{ timeMs }];
  },
  ({ office }, { timeMs }) => continueSeries(office, timeMs),
);
