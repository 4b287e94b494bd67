import { key, number, StoredEntity } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { BOOKS } from "../ticketing-versions.ts";

/** Numbers of receipts or invoices. Each account that takes money has its own, from 1; only a restore leaves a gap. */
export class NumberSeries {
  readonly last: Map<number, number> = new Map();
  /** Last number that a restore has skipped; 0 before one. */
  skippedThrough = 0;

  next(payeeAccountId: number): number {
    const next = Math.max(this.last.get(payeeAccountId) ?? 0, this.skippedThrough) + 1;
    this.last.set(payeeAccountId, next);
    return next;
  }
}

const partFor = (kind: "receiptNumbers" | "invoiceNumbers"): StatePart<TicketingState> =>
  partOf(
    new StoredEntity(kind, { payeeAccountId: key, last: number }),
    ({ office: { payments } }) =>
      Array.from(payments[kind].last, ([payeeAccountId, last]) => ({ payeeAccountId, last })),
    ({ office: { payments } }, { payeeAccountId, last }) => payments[kind].last.set(payeeAccountId, last),
    { since: BOOKS },
  );

export const numberParts: readonly StatePart<TicketingState>[] = [
  partFor("receiptNumbers"),
  partFor("invoiceNumbers"),
];
