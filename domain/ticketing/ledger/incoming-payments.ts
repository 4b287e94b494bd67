import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import type { Payment } from "../payments/payment-book.ts";
import {
  type Decoder,
  encoders,
  LedgerState,
  OrderStep,
  PaymentWay,
  RejectionCode,
} from "../ticketing-messages.ts";
import { BY_TRANSFER, depositOf } from "./deposits.ts";
import {
  type BankEntry,
  confirmedBy,
  isReversed,
  isUnconfirmed,
  type LedgerPayment,
  noAccount,
} from "./ledger-payment.ts";
import { depositsMax, paymentMax } from "./order-ledger.ts";

/** True for what a clerk has recorded, unless the bank has confirmed it. */
export function isReversible(payment: LedgerPayment): boolean {
  const isAtWindow = payment.method === PaymentWay.Cash || payment.method === PaymentWay.Terminal;
  return isUnconfirmed(payment) || (isAtWindow && payment.receivedAt !== 0 && !isReversed(payment));
}

/** Receives, confirms and reverses payments. A method that returns a `Rejection` has changed nothing. Cold path. */
export class IncomingPayments {
  constructor(
    private readonly office: Pick<
      Office,
      "ledgerBook" | "ledger" | "funding" | "refundAccounts" | "receipts" | "timeline"
    >,
  ) {}

  check(invoice: Payment, amount: number): Rejection | undefined {
    const { ledger } = this.office;
    if (invoice.orderId === 0) return new Rejection(RejectionCode.InvoiceNotOpen, invoice.paymentId);
    if (amount > 0 && amount === ledger.dueOn(invoice)) return undefined;
    if (amount === 0 || amount > paymentMax) return new Rejection(RejectionCode.AmountOutOfRange, amount);
    return ledger.hasRoom(invoice.orderId)
      ? undefined
      : new Rejection(RejectionCode.LimitReached, depositsMax);
  }

  /** Books a transfer that `check` has accepted. `isLate` is true if it completes the invoice too late for the seats. */
  receive(
    invoice: Payment,
    amount: number,
    entry: BankEntry,
    context: Context,
  ): { readonly ledgerId: number; readonly isLate: boolean } {
    const { ledger, ledgerBook } = this.office;
    const ledgerId = ledgerBook.lastId + 1;
    const received = { way: BY_TRANSFER, amount, transferId: 0, entry };
    return { ledgerId, isLate: ledger.payInvoice(invoice, received, `transfer ${entry.entryId}`, context) };
  }

  /** Lists the transfers that were recorded by hand and that no statement has shown, the oldest first. */
  unconfirmed(orderId?: number): LedgerPayment[] {
    const { ledgerBook } = this.office;
    return (orderId === undefined ? ledgerBook.open() : ledgerBook.of(orderId)).filter(isUnconfirmed);
  }

  /** @returns the confirmed payment. A part gets a new id, and the rest stays unconfirmed. */
  confirm(ledgerId: number, amount: number, entry: BankEntry, context: Context): number | Rejection {
    const { ledgerBook, funding } = this.office;
    const claim = ledgerBook.get(ledgerId);
    if (claim === undefined || !isUnconfirmed(claim)) {
      return new Rejection(RejectionCode.UnknownPayment, ledgerId);
    }
    if (amount === 0 || amount > claim.amount) {
      return new Rejection(RejectionCode.TooMuchAssigned, claim.amount);
    }
    const shown = amount === claim.amount ? claim : funding.split(claim, amount);
    this.change(shown, confirmedBy(entry), context);
    return shown.ledgerId;
  }

  unconfirm(ledgerId: number, context: Context): Rejection | undefined {
    const payment = this.office.ledgerBook.get(ledgerId);
    if (payment?.state !== LedgerState.Confirmed || payment.method !== PaymentWay.Transfer) {
      return new Rejection(RejectionCode.UnknownPayment, ledgerId);
    }
    this.change(
      payment,
      { ...noAccount, isAccountRefused: false, state: LedgerState.Unconfirmed, entryId: 0 },
      context,
    );
    return undefined;
  }

  /**
   * Takes a payment out of the books. Its tickets may be printed, given away or used, so they stay valid, as after a
   * chargeback. The order owes their price until another payment takes them over, or they are returned.
   */
  reverse(ledgerId: number, context: Context): Rejection | undefined {
    const { ledgerBook, receipts, timeline } = this.office;
    const payment = ledgerBook.get(ledgerId);
    if (payment === undefined || isReversed(payment)) {
      return new Rejection(RejectionCode.UnknownPayment, ledgerId);
    }
    const { assetId, amount, method: way, recordedBy } = payment;
    receipts.deposit(depositOf(payment, amount), true, context, way, recordedBy);
    timeline.note(payment, OrderStep.PaymentReversed, { assetId, amount, way }, context);
    this.change(
      payment,
      { ...noAccount, state: LedgerState.Reversed, reversedBy: context.principalId },
      context,
    );
    return undefined;
  }

  onReversePayment({ orderId, ledgerId }: Decoder<"ReversePayment">, context: Context): void {
    const payment = this.office.ledgerBook.get(ledgerId);
    if (payment?.orderId !== orderId) return context.reject(RejectionCode.UnknownPayment, ledgerId);
    const rejection = isReversible(payment)
      ? this.reverse(ledgerId, context)
      : new Rejection(RejectionCode.NotReversible);
    if (rejection) return reject(rejection, context);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
  }

  private change(payment: LedgerPayment, changes: Partial<LedgerPayment>, context: Context): void {
    const { ledgerBook, funding, refundAccounts } = this.office;
    ledgerBook.change(payment, { ...changes, changedAt: context.now });
    funding.settle(payment.orderId, context);
    refundAccounts.release(payment, context);
  }
}
