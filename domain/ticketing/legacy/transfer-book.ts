import {
  key,
  list,
  number,
  since,
  StoredEntity,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { BANK_TRANSFERS, ORDER_LEDGER } from "../ticketing-versions.ts";

/** A transfer with money that has bought no seats yet. */
const storedTransfers = new StoredEntity("openTransfer", {
  number: key,
  transferId: number,
  assetId: number,
  amount: number,
  /** Money that has paid invoices in full, or that a clerk has dismissed. */
  usedAmount: number,
  bookedOn: text,
  payer: text,
  purpose: text,
  /** Part payments before version 5. */
  parts: list("partCount", { paymentId: number, amount: number }),
  iban: since(ORDER_LEDGER, text, ""),
  holder: since(ORDER_LEDGER, text, ""),
});
export type Transfer = Unchanged<StoredIn<typeof storedTransfers>>;

const storedMarks = new StoredEntity("knownTransfer", { number: key, transferId: number, contentId: number });
type Mark = Unchanged<StoredIn<typeof storedMarks>>;
export type TransferIdentity = Omit<Mark, "number">;

/** Transfers of bank statements in versions 4 and 5: the fingerprints of the latest ones, and the details of those that are not settled. */
export class TransferBook {
  /** Unsettled transfers by id, the oldest first. */
  readonly open: Map<number, Transfer> = new Map();
  readonly marks: Map<number, Mark> = new Map();
  /** Money that clerks have recorded by hand and no statement has shown yet, by invoice. */
  readonly expected: Map<number, number> = new Map();
  private readonly byContent = new Map<number, readonly Mark[]>();
  private lastNumber = 0;

  constructor(private readonly knownMax: number) {}

  /**
   * Finds a recorded transfer. Equal content is the same transfer in another file format, unless the bank has given the
   * two different references.
   *
   * @returns the id under which it was recorded
   */
  find({ transferId, contentId }: TransferIdentity): number | undefined {
    if (this.marks.has(transferId) || this.open.has(transferId)) return transferId;
    const alike = this.byContent.get(contentId) ?? [];
    return alike.find((mark) => transferId === contentId || mark.transferId === contentId)?.transferId;
  }

  /** @returns the number of the transfer, from 1 */
  remember({ transferId, contentId }: TransferIdentity, number: number = this.lastNumber + 1): number {
    const mark = { number, transferId, contentId };
    this.lastNumber = number;
    this.marks.set(transferId, mark);
    this.byContent.set(contentId, [...(this.byContent.get(contentId) ?? []), mark]);
    if (this.marks.size > this.knownMax) this.forget(this.marks.values().next().value!);
    return number;
  }

  /** @param change below 0 when a statement shows the money */
  expect(paymentId: number, change: number): void {
    const amount = (this.expected.get(paymentId) ?? 0) + change;
    if (amount > 0) this.expected.set(paymentId, amount);
    else this.expected.delete(paymentId);
  }

  keepExpected(isKept: (paymentId: number) => boolean): void {
    for (const paymentId of this.expected.keys()) if (!isKept(paymentId)) this.expected.delete(paymentId);
  }

  clear(): void {
    for (const map of [this.open, this.marks, this.byContent]) map.clear();
  }

  private forget(mark: Mark): void {
    const others = this.byContent.get(mark.contentId)!.filter((each) => each !== mark);
    this.marks.delete(mark.transferId);
    if (others.length > 0) this.byContent.set(mark.contentId, others);
    else this.byContent.delete(mark.contentId);
  }
}

const versions = { since: BANK_TRANSFERS };

export const transferParts: readonly StatePart<TicketingState>[] = [
  partOf(
    storedMarks,
    ({ office }) => office.transfers.marks.values(),
    ({ office }, mark) => office.transfers.remember(mark, mark.number),
    versions,
  ),
  partOf(
    storedTransfers,
    ({ office }) => office.transfers.open.values(),
    ({ office }, transfer) => office.transfers.open.set(transfer.transferId, transfer),
    versions,
  ),
];

export const expectedPart: StatePart<TicketingState> = partOf(
  new StoredEntity("expectedTransfer", { paymentId: key, amount: number }),
  ({ office }) => Array.from(office.transfers.expected, ([paymentId, amount]) => ({ paymentId, amount })),
  ({ office }, { paymentId, amount }) => office.transfers.expect(paymentId, amount),
  { since: ORDER_LEDGER },
);
