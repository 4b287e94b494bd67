import type { Books, JournalProblem, Part } from "../../bank/books.ts";
import { addToTotals } from "../../bank/comparison.ts";
import { OPENING_DAY } from "../../bank/days.ts";
import { Journal } from "../../bank/journal.ts";
import { Target } from "../../bank/journal-fields.ts";
import { type Entry, type Posting, sumOf } from "../../bank/journal-state.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { isReversed } from "../ledger/ledger-payment.ts";
import { isSameAccount } from "../ledger/refund-accounts.ts";
import type { Office } from "../office/office.ts";
import { encoders, RejectionCode } from "../ticketing-messages.ts";
import { byTransfer, isFor, isReceivedTransfer } from "./expectations.ts";
import { ORDER_TARGET } from "./order-target.ts";
import { PLAIN_DUPLICATES } from "../ticketing-versions.ts";

export type BankOffice = Pick<
  Office,
  | "limits"
  | "legacy"
  | "bank"
  | "expectations"
  | "ledgerBook"
  | "incoming"
  | "orderTransfers"
  | "payouts"
  | "refundAccounts"
>;

const REJECTIONS: Readonly<Record<JournalProblem, number>> = {
  unknownEntry: RejectionCode.UnknownTransfer,
  badEntry: RejectionCode.BankEntryIncomplete,
  wrongAmount: RejectionCode.TooMuchAssigned,
  nothingToUndo: RejectionCode.BankEntryNotPosted,
  stillPosted: RejectionCode.BankEntryStillPosted,
  overtaken: RejectionCode.BankUploadOvertaken,
  full: RejectionCode.LimitReached,
};

/** What a match means in the ticket office, during one request. A posting's `bookingId` is its order. Cold path. */
export class OfficeBooks implements Books<Rejection> {
  readonly journal: Journal<Rejection>;
  readonly now: number;
  readonly principalId: number;
  readonly limits: Books<Rejection>["limits"];
  /** True once this request has paid for seats that are gone. */
  isLate = false;

  constructor(
    private readonly office: BankOffice,
    private readonly context: Context,
  ) {
    const { knownTransfersMax: entriesMax, openTransfersMax: waitingMax } = office.limits;
    ({ now: this.now, principalId: this.principalId } = context);
    this.limits = { entriesMax, waitingMax, keptFromDay: OPENING_DAY };
    this.journal =
      context.version < PLAIN_DUPLICATES
        ? new office.legacy.GuessingJournal(office.bank, this)
        : new Journal(office.bank, this);
  }

  expected(entry: Entry): Part[][] {
    return this.office.expectations.of(entry);
  }

  unconfirmedFiles(assetId: number, fileId: number): Part[][] {
    return [...this.office.expectations.files(assetId, fileId).values()];
  }

  post(entryId: number, entry: Entry, part: Part): number | Rejection {
    const orderId = this.book(entryId, entry, part);
    if (!(orderId instanceof Rejection)) this.settle(entry, part.amount);
    return orderId;
  }

  undo(entryId: number, entry: Entry, posting: Posting): Rejection | undefined {
    const rejection = this.unbook(entryId, entry, posting);
    if (rejection === undefined) this.settle(entry, -posting.amount);
    return rejection;
  }

  erase(entryId: number, { payer, purpose, iban }: Pick<Entry, "payer" | "purpose" | "iban">): void {
    if (payer !== "" || purpose !== "") {
      this.context.erase?.({ entryId });
      this.context.erase?.({ transferId: entryId }); // As RecordTransfer names it.
    }
    this.office.refundAccounts.release({ iban }, this.context);
  }

  dropTextsAt(entryId: number, timeUs: number): void {
    new encoders.BankTextsExpire().schedule(this.context, timeUs, entryId);
  }

  rejectionOf(problem: JournalProblem, value?: number): Rejection {
    return new Rejection(REJECTIONS[problem], value);
  }

  private book(entryId: number, entry: Entry, part: Part): number | Rejection {
    const { target, targetId, amount } = part;
    const { expectations, ledgerBook, incoming, payouts } = this.office;
    const { context } = this;
    const unknown = new Rejection(RejectionCode.UnknownPayment, targetId);
    if (target === Target.Payout) {
      const payout = payouts.get(targetId);
      if (payout?.amount !== Math.abs(amount) || !expectations.awaits(payout, entry)) return unknown;
      return (
        (amount < 0 ? payouts.confirm(targetId, entryId, context) : payouts.return(targetId, context)) ??
        payout.orderId
      );
    }
    if (target === Target.Claim) {
      const claim = ledgerBook.get(targetId);
      if (claim?.assetId !== entry.assetId || amount < 0) return unknown;
      const confirmed = incoming.confirm(targetId, amount, { ...entry, entryId }, context);
      return confirmed instanceof Rejection ? confirmed : claim.orderId;
    }
    if (amount > 0) return this.receive(entryId, entry, part);
    const equal = byTransfer(expectations.receivedFor(part, entry)).filter((each) => sumOf(each) === -amount);
    const recalled = equal.findLast(([first]) => isSameAccount(first!, entry)) ?? equal.at(-1) ?? [];
    for (const { ledgerId } of recalled) incoming.reverse(ledgerId, context);
    return recalled[0]?.orderId ?? unknown;
  }

  private unbook(entryId: number, entry: Entry, posting: Posting): Rejection | undefined {
    const { ledgerBook, incoming, payouts } = this.office;
    const [{ context }, { target, targetId, amount, bookingId }] = [this, posting];
    if (target === Target.Payout) {
      return amount < 0 ? payouts.unconfirm(targetId, context) : payouts.undoReturn(targetId, context);
    }
    if (amount < 0) return this.undoRecall(entry, posting);
    const payment = ledgerBook
      .of(bookingId)
      .findLast((each) => isReceivedTransfer(each) && each.entryId === entryId && each.amount === amount);
    if (payment === undefined) return new Rejection(RejectionCode.BankPaymentGone);
    return target === Target.Claim
      ? incoming.unconfirm(payment.ledgerId, context)
      : incoming.reverse(payment.ledgerId, context);
  }

  private undoRecall(entry: Entry, posting: Posting): Rejection | undefined {
    const { amount, bookingId, postedAtUs } = posting;
    const reversed = this.office.ledgerBook
      .of(bookingId)
      .filter((each) => isReversed(each) && isFor(posting, each) && each.changedAt === postedAtUs);
    const { entryId } = byTransfer(reversed).findLast((each) => sumOf(each) === -amount)?.[0] ?? {
      entryId: 0,
    };
    // The debit was somebody else's, and so is its account.
    const received = this.receive(
      entryId,
      { ...entry, iban: "", holder: "" },
      { ...posting, amount: -amount },
    );
    return received instanceof Rejection ? received : undefined;
  }

  private receive(entryId: number, entry: Entry, { target, targetId, amount }: Part): number | Rejection {
    if (target !== ORDER_TARGET) return this.payInvoice(entryId, entry, targetId, amount);
    const received = this.office.orderTransfers.receive(
      targetId,
      amount,
      { ...entry, entryId },
      this.context,
    );
    if (received instanceof Rejection) return received;
    this.isLate ||= received.isLate;
    return targetId;
  }

  private payInvoice(entryId: number, entry: Entry, paymentId: number, amount: number): number | Rejection {
    const { expectations, incoming } = this.office;
    const invoice = expectations.invoiceOf(paymentId);
    if (invoice?.assetId !== entry.assetId) return new Rejection(RejectionCode.InvoiceNotOpen, paymentId);
    const rejection = incoming.check(invoice, amount);
    if (rejection !== undefined) return rejection;
    if (incoming.receive(invoice, amount, { ...entry, entryId }, this.context).isLate) this.isLate = true;
    return invoice.orderId;
  }

  private settle({ assetId, day }: Entry, amount: number): void {
    addToTotals(this.office.bank, { assetId, day, bankAmount: amount, ledgerAmount: amount });
  }
}
