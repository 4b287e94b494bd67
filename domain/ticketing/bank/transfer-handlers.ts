import { isDay, OPENING_DAY } from "../../bank/days.ts";
import { EntryState, Target } from "../../bank/journal-fields.ts";
import { findByFingerprints } from "../../bank/journal-queries.ts";
import { type Entry, isWaiting, type Posting, postingsInForce, sumOf } from "../../bank/journal-state.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import { isOpen, type Payment } from "../payments/payment-book.ts";
import { AssignedAs, type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { listedMax } from "./bank-part.ts";
import { type BankOffice, OfficeBooks } from "./office-books.ts";

interface Fingerprints {
  readonly transferId: number;
  readonly contentId: number;
}
type Assignment = ReturnType<Decoder<"AssignTransfer">["toObject"]>;

/** A transfer's two fingerprints are equal if the bank has given it no reference. */
export const fingerprintsOf = ({
  transferId,
  contentId,
}: Fingerprints): Pick<Entry, "contentId" | "bankId"> => ({
  contentId,
  bankId: transferId === contentId ? 0 : transferId,
});

/** Reads a date whose order is certain. An entry without a day gets one from the next statement that has it. */
export function dayIn(bookedOn: string): string {
  const day = bookedOn.slice(0, 10).replace(/^(\d\d)\.(\d\d)\.(\d{4})$/, "$3-$2-$1");
  return isDay(day) ? day : OPENING_DAY;
}

/** Incoming transfers and the invoices that they pay. A transfer is an entry of the bank journal, with the same id. Cold path. */
export class TransferHandlers {
  constructor(protected readonly office: BankOffice & Pick<Office, "ledger" | "formerTransfers">) {}

  onRecordTransfer(command: Decoder<"RecordTransfer">, context: Context): void {
    const { transferId, invoices, iban = "", holder = "", ...arrived } = command.toObject();
    const [books, knownId] = [new OfficeBooks(this.office, context), this.find(command)];
    const named = invoices.map(({ paymentId }) => ({ target: Target.Payment, targetId: paymentId }));
    const entry = {
      ...arrived,
      ...fingerprintsOf(command),
      day: dayIn(arrived.bookedOn),
      named,
      iban,
      holder,
    };
    if (knownId !== undefined) this.reply(knownId, { wasKnown: true }, context);
    else if (arrived.amount === 0) context.reject(RejectionCode.AmountOutOfRange, 0);
    else if (transferId === 0) context.reject(RejectionCode.UnknownTransfer, 0);
    else {
      const rejection = books.journal.add(transferId, entry);
      if (rejection) reject(rejection, context);
      else this.reply(transferId, { wasKnown: false, isLate: books.isLate }, context);
    }
    // The log has the payer of a known or rejected transfer, too.
    const { payer = "", purpose = "" } = this.office.bank.journal.get(transferId) ?? {};
    if (payer === "" && purpose === "") context.erase?.({ transferId });
    this.office.refundAccounts.release({ iban }, context);
  }

  onAssignTransfer(command: Decoder<"AssignTransfer">, context: Context): void {
    const assignment = command.toObject();
    const { transferId, paymentId } = assignment;
    const [entry, invoice] = [
      this.office.bank.journal.get(transferId),
      this.office.expectations.invoiceOf(paymentId),
    ];
    if (entry === undefined || entry.amount <= 0) {
      return context.reject(RejectionCode.UnknownTransfer, transferId);
    }
    if (invoice === undefined) return context.reject(RejectionCode.InvoiceNotOpen, paymentId);
    const books = new OfficeBooks(this.office, context);
    const rejection =
      assignment.assignedAs === AssignedAs.Recorded
        ? this.confirm(books, assignment, invoice)
        : this.pay(books, assignment, entry, invoice);
    if (rejection) return reject(rejection, context);
    this.reply(transferId, { wasKnown: true, isLate: books.isLate }, context);
  }

  onDismissTransfer(command: Decoder<"DismissTransfer">, context: Context): void {
    const { transferId } = command;
    const entry = this.office.bank.journal.get(transferId);
    if (entry === undefined || !this.isListed(entry)) {
      return context.reject(RejectionCode.UnknownTransfer, transferId);
    }
    const { journal } = new OfficeBooks(this.office, context);
    const own = { target: Target.Own, targetId: 0, amount: entry.openAmount };
    const rejection = own.amount === 0 ? undefined : journal.assign(transferId, [own]);
    if (rejection) return reject(rejection, context);
    this.reply(transferId, { wasKnown: true }, context);
  }

  onTransfer(query: Decoder<"Transfer">, context: Context): void {
    const knownId = this.find(query);
    this.reply(knownId ?? query.transferId, { wasKnown: knownId !== undefined }, context);
  }

  onOpenTransfers(query: Decoder<"OpenTransfers">, context: Context): void {
    const { bank, expectations, incoming } = this.office;
    const asked = query.toObject().transferId;
    const all = bank.journal
      .find("byState", { state: { lte: EntryState.Decided } })
      .filter(([, entry]) => entry.amount > 0 && this.isListed(entry))
      .map(([transferId, entry]) => ({ ...entry, transferId, bookedOn: entry.bookedOn || entry.day }))
      .sort((one, other) => one.number - other.number);
    const parts = all.flatMap((entry) =>
      this.partPaymentsOf(entry).map(({ targetId, amount }) => ({
        transferId: entry.transferId,
        paymentId: targetId,
        amount,
      })),
    );
    const expected = [...new Set(incoming.unconfirmed().map(({ paymentId }) => paymentId))]
      .sort((one, other) => other - one)
      .flatMap((paymentId) => expectations.invoiceOf(paymentId) ?? [])
      .map((invoice) => ({ ...invoice, amount: sumOf(expectations.claimsOn(invoice)) }));
    const transfers = all.filter(({ transferId }) => transferId === (asked ?? transferId));
    new encoders.TransferList().reply(context).set({
      transferCount: all.length,
      transfers: within(TRANSFERS_BYTES_MAX, transfers, ({ payer, purpose }) => payer + purpose),
      parts: parts.slice(0, listedMax),
      expected: within(EXPECTED_BYTES_MAX, expected, ({ recipient }) => recipient),
    });
  }

  private confirm(
    { journal }: OfficeBooks,
    { transferId, amount }: Assignment,
    invoice: Payment,
  ): Rejection | undefined {
    const parts = this.office.expectations.confirming(invoice, amount);
    if (sumOf(parts) < amount) return new Rejection(RejectionCode.TooMuchAssigned, sumOf(parts));
    return amount === 0 ? undefined : journal.assign(transferId, parts);
  }

  /** Replaces what the transfer has paid on this invoice so far. */
  private pay(
    { journal }: OfficeBooks,
    assignment: Assignment,
    entry: Entry,
    invoice: Payment,
  ): Rejection | undefined {
    const { ledger, incoming } = this.office;
    const { transferId, paymentId, amount, assignedAs } = assignment;
    const isFormer = ({ target, targetId }: Posting): boolean =>
      target === Target.Payment && targetId === paymentId;
    // Only UndoBankEntry takes back a payment that has issued tickets.
    const replaced = sumOf(this.partPaymentsOf(entry).filter(isFormer));
    const due = assignedAs === AssignedAs.Overpayment ? Infinity : ledger.dueOn(invoice);
    if (!this.isListed(entry)) return new Rejection(RejectionCode.UnknownTransfer, transferId);
    if (due === 0) return new Rejection(RejectionCode.InvoiceNotOpen, paymentId);
    const amountMax = invoice.assetId === entry.assetId ? Math.min(entry.openAmount, due) + replaced : 0;
    if (amount > amountMax) return new Rejection(RejectionCode.TooMuchAssigned, amountMax);
    if (amount === replaced) return undefined;
    return (
      (amount === 0 ? undefined : incoming.check(invoice, amount)) ??
      (replaced === 0 ? undefined : journal.undo(transferId, isFormer)) ??
      (amount === 0
        ? undefined
        : journal.assign(transferId, [{ target: Target.Payment, targetId: paymentId, amount }]))
    );
  }

  private isListed(entry: Entry): boolean {
    return isWaiting(entry) || this.partPaymentsOf(entry).length > 0;
  }

  private partPaymentsOf(entry: Entry): Posting[] {
    return postingsInForce(entry).filter(({ target, targetId }) => {
      const invoice = target === Target.Payment ? this.office.expectations.invoiceOf(targetId) : undefined;
      return invoice !== undefined && isOpen(invoice);
    });
  }

  private find(fingerprints: Fingerprints): number | undefined {
    const [{ bank }, { transferId }] = [this.office, fingerprints];
    return bank.journal.get(transferId) === undefined
      ? findByFingerprints(bank, fingerprintsOf(fingerprints))
      : transferId;
  }

  private reply(transferId: number, facts: { wasKnown: boolean; isLate?: boolean }, context: Context): void {
    const entry = this.office.bank.journal.get(transferId);
    const openAmount = entry !== undefined && isWaiting(entry) ? Math.abs(entry.openAmount) : 0;
    new encoders.TransferState().reply(context).set({ transferId, openAmount, isLate: false, ...facts });
  }
}

/** Shares of the 64 KiB of a reply. The part payments take at most 12. */
const [TRANSFERS_BYTES_MAX, EXPECTED_BYTES_MAX] = [38_000, 14_000];
const ROW_BYTES = 70;

function within<Row>(bytesMax: number, rows: readonly Row[], textOf: (row: Row) => string): Row[] {
  let left = bytesMax;
  return rows.slice(0, listedMax).filter((row) => (left -= ROW_BYTES + textOf(row).length) >= 0);
}
