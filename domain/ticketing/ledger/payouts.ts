import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { EmailKind } from "../emails/emails-part.ts";
import type { Office } from "../office/office.ts";
import { effects, OrderStep, PaymentWay, RefundState, RejectionCode } from "../ticketing-messages.ts";
import { depositOf } from "./deposits.ts";
import type { RefundEntry } from "./ledger-book.ts";
import {
  accountIn,
  isDue,
  isPaidOut,
  isUnconfirmed,
  type LedgerPayment,
  type LedgerRefund,
  noAccount,
  owedRefund,
  type PayerAccount,
} from "./ledger-payment.ts";

/** One attempt to transfer a refund. */
export type Payout = LedgerRefund & Pick<LedgerPayment, "orderId" | "assetId">;

const { Owed, Filed, Paid, Confirmed, Returned, Discarded } = RefundState;

/**
 * Pays the refunds that no payment service pays. A method that returns a `Rejection` has changed nothing. Cold path.
 *
 * A transfer goes from owed over filed and paid to confirmed, and may skip steps. Once it is filed or paid, its id, amount
 * and account are fixed. If it fails, the money is owed under a new id, so that the bank never sees one id twice.
 */
export class Payouts {
  constructor(
    private readonly office: Pick<
      Office,
      | "ledgerBook"
      | "refundFiles"
      | "ledger"
      | "funding"
      | "payments"
      | "shows"
      | "refundAccounts"
      | "receipts"
      | "timeline"
      | "emailHandlers"
    >,
  ) {}

  get(payoutId: number): Payout | undefined {
    const entry = this.find(payoutId);
    return entry && payoutOf(entry);
  }

  all(): Payout[] {
    return this.office.ledgerBook
      .all()
      .flatMap((payment) => this.refundsOf(payment))
      .filter(({ refund }) => refund.method === PaymentWay.Transfer || refund.fileId !== 0)
      .map(payoutOf)
      .sort((a, b) => a.payoutId - b.payoutId);
  }

  ofFile(fileId: number): Payout[] {
    return (this.office.refundFiles.get(fileId)?.payoutIds ?? []).flatMap(
      (payoutId) => this.get(payoutId) ?? [],
    );
  }

  /** Lists those that a clerk has recorded as paid, and no statement has shown. */
  unconfirmed(): Payout[] {
    return this.all().filter(({ state }) => state === Paid);
  }

  /** Lists the refunds of a payment, and as one more, the part of it that the order's seats do not need. */
  refundsOf(payment: LedgerPayment): RefundEntry[] {
    const { ledger, ledgerBook } = this.office;
    const { ledgerId, orderId, surplusId: refundId, method, showId, refunds } = payment;
    const surplus = (ledgerBook.balanceOf(payment) > 0 ? ledger.surplusOf(orderId) : [])
      .filter((deposit) => deposit.ledgerId === ledgerId)
      .map(({ amount }) => owedRefund({ refundId, amount, method, showId, isDeposit: true }));
    return [...refunds, ...surplus].map((refund) => ({ payment, refund }));
  }

  /** Finds a refund that the office may pay. The payment service pays the others, and the guest would get them twice. */
  payable(refundId: number, amount: number | undefined): RefundEntry | Rejection {
    const entry = this.around(refundId).find(({ refund }) => refund.refundId === refundId && isDue(refund));
    if (entry === undefined) return new Rejection(RejectionCode.UnknownPayment, refundId);
    const { payment, refund } = entry;
    if ((amount ?? refund.amount) !== refund.amount) {
      return new Rejection(RejectionCode.PriceChanged, refund.amount);
    }
    const mayPay = isOfOffice(refund) && !this.office.payments.reversals.isDisputed(payment);
    return mayPay || refund.state === Filed ? entry : new Rejection(RejectionCode.UnknownPayment, refundId);
  }

  /** True if a refund rests on a claim: it is of a transfer that the bank has not shown, or is a surplus beside one. */
  restsOnClaim({ payment, refund }: RefundEntry): boolean {
    return (refund.isDeposit ? this.office.ledgerBook.of(payment.orderId) : [payment]).some(isUnconfirmed);
  }

  /** @param account the payer's, with the name as the bank gets it */
  file(entry: RefundEntry, fileId: number, account: PayerAccount, context: Context): void {
    this.change(entry, { state: Filed, fileId, ...accountIn(account) }, context);
  }

  /** Records that a clerk has paid a refund. One that is in a file goes by transfer. */
  pay(entry: RefundEntry, method: PaymentWay, context: Context): void {
    const { ledgerBook } = this.office;
    const { payment, refund } = entry;
    if (method === PaymentWay.Transfer || refund.state === Filed) {
      this.change(entry, { state: Paid, isRecorded: true }, context);
      return this.announce("money-back", entry, context);
    }
    this.issueReceipts(entry, method, context);
    ledgerBook.increase(payment, "repaidAmount", refund.amount);
    this.change(entry, { amount: 0 }, context);
    this.announce(method === PaymentWay.Cash ? "cash-back" : "money-back", entry, context);
  }

  confirm(payoutId: number, entryId: number, context: Context): Rejection | undefined {
    const entry = this.find(payoutId);
    if (entry?.refund.entryId !== 0) return new Rejection(RejectionCode.UnknownPayment, payoutId);
    const { state } = entry.refund;
    const rejection = state === Discarded ? this.withdrawRetry(entry) : undefined;
    if (rejection) return rejection;
    this.change(entry, { entryId, state: state === Returned ? Returned : Confirmed }, context);
    if (state !== Paid && state !== Returned) this.announce("money-back", entry, context);
    return undefined;
  }

  unconfirm(payoutId: number, context: Context): Rejection | undefined {
    const entry = this.find(payoutId);
    if (entry === undefined || entry.refund.entryId === 0) {
      return new Rejection(RejectionCode.UnknownPayment, payoutId);
    }
    const state = entry.refund.state === Returned ? Returned : progressOf({ ...entry.refund, entryId: 0 });
    this.change(entry, { entryId: 0, state }, context);
    return undefined;
  }

  /** Owes a refund again that the bank has sent back. No file takes it until someone saves an account. */
  return(payoutId: number, context: Context): Rejection | undefined {
    const entry = this.find(payoutId);
    if (entry?.refund.state === Returned) return undefined;
    if (entry === undefined || entry.refund.state === Owed || entry.refund.state === Discarded) {
      return new Rejection(RejectionCode.UnknownPayment, payoutId);
    }
    this.fail(entry, Returned, context);
    this.office.refundAccounts.setRefused(entry.payment.orderId, entry.refund, true);
    this.announce("refund-failed", entry, context);
    return undefined;
  }

  undoReturn(payoutId: number, context: Context): Rejection | undefined {
    const entry = this.find(payoutId);
    if (entry?.refund.state !== Returned) return new Rejection(RejectionCode.UnknownPayment, payoutId);
    const rejection = this.withdrawRetry(entry);
    if (rejection) return rejection;
    this.office.refundAccounts.setRefused(entry.payment.orderId, entry.refund, false);
    this.change(entry, { state: progressOf(entry.refund) }, context);
    return undefined;
  }

  /** Owes a filed refund again, because the bank has not got its file or has rejected it. */
  discard(payoutId: number, context: Context): void {
    this.fail(this.find(payoutId)!, Discarded, context);
  }

  private fail(entry: RefundEntry, state: RefundState, context: Context): void {
    const { ledgerBook, payments } = this.office;
    const { refundId, amount, method, showId, isDeposit, isRefused } = entry.refund;
    // A deposit is simply the payment's balance again.
    if (!isDeposit) {
      const retry = { refundId, payoutId: ++payments.lastRefundId, isForOffice: true, isRefused };
      ledgerBook.setRefund(entry.payment, owedRefund({ ...retry, amount, method, showId }));
    }
    this.change(entry, { state }, context);
  }

  /** Takes back what `fail` has owed again, unless that money has been used since. */
  private withdrawRetry({ payment, refund: failed }: RefundEntry): Rejection | undefined {
    const retry = this.refundsOf(payment).find(({ refund }) => {
      const isSame = failed.isDeposit
        ? refund.isDeposit
        : refund.refundId === failed.refundId && refund.method === failed.method;
      return isSame && refund.state === Owed && refund.amount >= failed.amount;
    });
    if (retry === undefined) return new Rejection(RejectionCode.RefundNotOwed, failed.refundId);
    this.office.ledgerBook.setRefund(payment, { ...retry.refund, amount: 0 });
    return undefined;
  }

  /** Every step goes through here, so that the receipts follow the money in both directions. */
  private change(entry: RefundEntry, changes: Partial<LedgerRefund>, context: Context): void {
    const { ledgerBook, receipts, funding, refundAccounts } = this.office;
    const { payment, refund: before } = entry;
    let after = { ...before, ...changes, isForOffice: true, effectId: 0, changedAt: context.now };
    effects.RefundCard.cancel(context, before.effectId);
    if (after.state === Owed) after = { ...after, ...noAccount, ...(after.isDeposit && { amount: 0 }) };
    else if (before.state === Owed && after.state !== Filed) after = { ...after, ...accountIn(payment) };
    if (isPaidOut(after) && !isPaidOut(before)) {
      this.issueReceipts(entry, PaymentWay.Transfer, context);
      after = { ...after, method: PaymentWay.Transfer };
    } else if (isPaidOut(before) && !isPaidOut(after) && before.isDeposit) {
      receipts.deposit(depositOf(payment, before.amount), false, context, PaymentWay.Transfer);
    }
    // What is left gets another id, so that a repeated command cannot pay it.
    if (payment.surplusId === before.payoutId) ledgerBook.change(payment, { surplusId: 0 });
    ledgerBook.setRefund(payment, after);
    funding.settle(payment.orderId, context);
    refundAccounts.release(before, context);
  }

  private issueReceipts({ payment, refund }: RefundEntry, method: PaymentWay, context: Context): void {
    const { receipts, shows } = this.office;
    const deposit = depositOf(payment, refund.amount);
    if (refund.isDeposit) return receipts.deposit(deposit, true, context, method);
    if (method === refund.method) return;
    const show = shows.get(refund.showId || payment.showId);
    if (show !== undefined) {
      return receipts.paymentMethodChanged(show, payment, refund.amount, refund.method, method, context);
    }
    receipts.deposit(deposit, false, context, refund.method);
    receipts.deposit(deposit, true, context, method);
  }

  private announce(
    kind: EmailKind,
    { payment, refund: { amount, showId } }: RefundEntry,
    context: Context,
  ): void {
    const { timeline, emailHandlers } = this.office;
    const { orderId, accountId, assetId } = payment;
    timeline.note(
      payment,
      kind === "refund-failed" ? OrderStep.RefundFailed : OrderStep.RefundPaid,
      { assetId, amount },
      context,
    );
    emailHandlers.note(kind, accountId, showId, context, {
      amount,
      orderId,
      assetId: showId === 0 ? assetId : 0,
    });
  }

  private find(payoutId: number): RefundEntry | undefined {
    return this.around(payoutId).find(({ refund }) => refund.payoutId === payoutId && isOfOffice(refund));
  }

  private around(id: number): RefundEntry[] {
    const payment = this.office.ledgerBook.withRefund(id);
    return payment === undefined ? [] : this.refundsOf(payment);
  }
}

const isOfOffice = ({ isForOffice, isRefused }: LedgerRefund): boolean => isForOffice || isRefused;

/** Derives the state of an attempt that has not failed. */
function progressOf({ entryId, isRecorded, fileId }: LedgerRefund): RefundState {
  if (entryId !== 0) return Confirmed;
  if (isRecorded) return Paid;
  return fileId === 0 ? Owed : Filed;
}

export function payoutOf({ payment, refund }: RefundEntry): Payout {
  const { orderId, assetId } = payment;
  return { ...refund, ...(refund.state === Owed && accountIn(payment)), orderId, assetId };
}
