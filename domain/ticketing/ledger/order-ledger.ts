import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isOpen, type Payment } from "../payments/payment-book.ts";
import { type Booking, divide, isPrepaid, newPayment, sumOf } from "../payments/ticket-charges.ts";
import { showsPerSeriesMax } from "../ticketing-limits.ts";
import { OrderStep, PaymentStatus, PaymentWay, RefundWay } from "../ticketing-messages.ts";
import { BY_TRANSFER, type Deposit, depositOf } from "./deposits.ts";
import type { Purchase } from "../tickets/till.ts";
import { PAYMENT_LEDGER } from "../ticketing-versions.ts";
import { type BankEntry, confirmedBy, type LedgerPayment } from "./ledger-payment.ts";
import type { Hold } from "../holds/hold.ts";

/** Most deposits of one order. A payment that completes the order is always taken. */
export const depositsMax = 50;
/** Largest payment that differs from the amount due, so that the sums of an order stay exact. */
export const paymentMax: number = 2 ** 46;

/** The unpaid part of an order. */
export interface Unpaid {
  readonly holds: readonly Hold[];
  /** Its open invoice or card payment. */
  readonly payment: Payment | undefined;
  readonly dueAmount: number;
}

/** An unpaid order without an invoice. */
export interface Reservation {
  readonly orderId: number;
  readonly name: string;
  readonly assetId: number;
  readonly dueAmount: number;
  /** 0 for a debt. */
  readonly payBy: number;
}

/** Money that the office has received for an order. */
export type Received = Pick<Deposit, "way" | "amount" | "transferId"> & {
  readonly reference?: string;
  readonly entry?: BankEntry;
};

/**
 * Keeps the account of each order: its lines against its payments. Cold path.
 *
 * Invariants:
 * - Every amount that an order has paid is one payment in `LedgerBook`.
 * - What is due, and what is owed back, is the difference between the reserved seats and the deposits. Neither is stored, so
 *   nothing that ends, changes or sells a hold can leave them wrong.
 * - Money has a receipt from the day on which it comes. A sale reverses the receipts of its deposits, so each method's
 *   receipts add up to its drawer or account, and each tax rate's to its tickets.
 */
export class OrderLedger {
  constructor(
    protected readonly office: Pick<
      Office,
      | "holds"
      | "tickets"
      | "orders"
      | "payments"
      | "deposits"
      | "prepayments"
      | "charges"
      | "records"
      | "till"
      | "events"
      | "receipts"
      | "timeline"
      | "placement"
      | "paymentRequests"
      | "paymentHandlers"
      | "invoiceHandlers"
      | "emailHandlers"
      | "reservationNotices"
      | "ledgerBook"
      | "funding"
      | "refundAccounts"
      | "storedDeposits"
      | "depositLedger"
    >,
  ) {}

  unpaidOf(orderId: number, accountId: number): Unpaid {
    const { orders, payments } = this.office;
    const holds = this.holdsOf(orderId, accountId);
    const open = payments.open.get(orders.get(orderId)?.paymentId ?? 0);
    // An invoice stays due after its seats are free again, because a late transfer buys them if they still are.
    if (open !== undefined && open.invoiceNumber > 0) {
      return { holds, payment: open, dueAmount: this.dueOn(open) };
    }
    const dueAmount = this.dueFor(orderId, holds) + this.office.ledgerBook.debtOf(orderId);
    return { holds, payment: holds.length === 0 ? undefined : open, dueAmount };
  }

  /** Lists the unpaid orders that have no invoice, the earliest deadline first. */
  reservations(context: Context): Reservation[] {
    const { orders, payments, ledgerBook, reservationNotices } = this.office;
    const byOrder = new Map<number, Hold[]>();
    for (const holdId of this.office.holds.notes.keys()) {
      const hold = this.office.holds.get(holdId);
      const orderId = reservationNotices.orderOf(hold, context);
      const { invoiceNumber = 0 } = payments.open.get(orders.get(orderId)?.paymentId ?? 0) ?? {};
      if (hold === undefined || orderId === 0 || invoiceNumber !== 0) continue;
      byOrder.set(orderId, [...(byOrder.get(orderId) ?? []), hold]);
    }
    const reserved = Array.from(byOrder, ([orderId, holds]) => ({
      orderId,
      name: orders.get(orderId)?.name ?? "",
      assetId: holds[0].show.terms.assetId,
      dueAmount: this.dueFor(orderId, holds) + ledgerBook.debtOf(orderId),
      payBy: Math.min(...holds.map((hold) => hold.deadline)),
    }));
    const debtors = ledgerBook
      .debtorIds()
      .filter((orderId) => !byOrder.has(orderId) && this.invoiceOf(orderId) === undefined)
      .map((orderId) => ({
        orderId,
        name: orders.get(orderId)?.name ?? "",
        assetId: ledgerBook.of(orderId)[0].assetId,
        dueAmount: ledgerBook.debtOf(orderId),
        payBy: 0,
      }));
    return [...debtors, ...reserved].sort((a, b) => a.payBy - b.payBy || a.orderId - b.orderId);
  }

  dueFor(orderId: number, holds: readonly Hold[]): number {
    return Math.max(0, this.priceOf(holds) - this.depositedBy(orderId));
  }

  /** A paid invoice is due again after a reversal. */
  dueOn(invoice: Payment): number {
    return this.dueForSeats(invoice) + this.debtOn(invoice);
  }

  debtOn({ orderId, paymentId }: Payment): number {
    const { orders, ledgerBook } = this.office;
    return (orders.get(orderId)?.paymentId ?? paymentId) === paymentId ? ledgerBook.debtOf(orderId) : 0;
  }

  private dueForSeats(invoice: Payment): number {
    return isOpen(invoice) ? Math.max(0, invoice.amount - this.depositedBy(invoice.orderId)) : 0;
  }

  depositedBy(orderId: number): number {
    return sumOf(this.office.deposits.usableOf(orderId));
  }

  /** Lists the deposits that the office has to pay back. */
  surplusOf(orderId: number): Deposit[] {
    return this.unneededOf(orderId).filter((each) => !isPrepaid(each));
  }

  /** Lists the deposits that the order's seats do not need, and that the venue therefore owes. */
  unneededOf(orderId: number): Deposit[] {
    const { deposits } = this.office;
    const usable = deposits.usableOf(orderId);
    const price = usable.length === 0 ? 0 : this.priceOf(this.holdsOf(orderId, usable[0]!.accountId));
    return [
      // @before ticketing 6
      ...this.office.storedDeposits.filedOf(orderId),
      ...divide(usable, price).rest,
    ];
  }

  hasRoom(orderId: number): boolean {
    return this.office.deposits.of(orderId).length < depositsMax;
  }

  /** Books money for reserved seats without an invoice, which `checkPurchase` has accepted. */
  payHolds(orderId: number, holds: readonly Hold[], received: Received, context: Context): void {
    const { id: showId, payeeAccountId, assetId } = holds[0].show.terms;
    const payer = { orderId, accountId: holds[0].accountId, paymentId: 0, reference: "" };
    const paid = { ...payer, ...received, showId, payeeAccountId, assetId, refundId: 0, fileId: 0 };
    const isEnough = this.depositedBy(orderId) + paid.amount >= this.priceOf(holds);
    this.book(paid, isEnough ? holds : undefined, context);
    if (!isPrepaid(paid)) this.emailBuyer(paid, isEnough, context);
  }

  /**
   * Books money for an invoice, also one that is no longer open.
   *
   * @param reference names the payment that settles the invoice
   * @returns true if the money came too late for the seats
   */
  payInvoice(invoice: Payment, received: Received, reference: string, context: Context): boolean {
    const { payments, records, paymentHandlers, paymentRequests, invoiceHandlers } = this.office;
    const paid = depositFor(invoice, received);
    const isEnough = isOpen(invoice) && paid.amount >= this.dueForSeats(invoice);
    const holds = isEnough ? paymentHandlers.holdPlacesOf(invoice, context) : undefined;
    this.book(paid, holds, context);
    if (holds !== undefined) {
      const bought = {
        status: PaymentStatus.Bought,
        reference,
        firstTicketId: holds[0].firstTicketId,
      };
      paymentRequests.publish(payments.change(invoice, bought), context);
    }
    const isLate = isEnough && holds === undefined;
    if (isLate) invoiceHandlers.cancel({ ...invoice, reference }, context, PaymentStatus.Refunded);
    if (isEnough) records.payments.delete(invoice.paymentId);
    // @before ticketing 6
    if (!isEnough && !isOpen(invoice)) this.office.depositLedger.settleTransfers(invoice, context);
    const isForDebt = !isOpen(invoice) && context.version >= PAYMENT_LEDGER;
    this.emailBuyer(paid, holds !== undefined || isForDebt, context);
    return isLate;
  }

  /** Books a reported payment for held seats: a card for the rest of a partly paid order, or the transfer of an invoice. */
  payRestByCard(payment: Payment, holds: readonly Hold[], reference: string, context: Context): void {
    const paid = {
      ...depositFor(payment, { way: RefundWay.Card, amount: payment.amount, transferId: 0 }),
      reference,
    };
    this.book(paid, holds, context);
    this.emailBuyer(paid, true, context);
  }

  /** Books money for tickets whose payment was reversed. */
  payDebt(orderId: number, received: Received, context: Context): void {
    const { funding, ledgerBook, prepayments } = this.office;
    const invoice = this.invoiceOf(orderId);
    const debtor = ledgerBook.of(orderId).find((each) => ledgerBook.balanceOf(each) < 0)!;
    const paid =
      invoice === undefined
        ? { ...depositOf(debtor, 0), paymentId: 0, reference: "", ...received }
        : depositFor(invoice, received);
    this.book(paid, undefined, context);
    if (isPrepaid(paid)) {
      prepayments.spend([paid]);
      funding.settle(orderId, context, ledgerBook.lastId);
    }
    this.emailBuyer(paid, true, context);
  }

  /** Books a transfer for an order that has no reserved seats. It pays the order's debt, and the rest is owed back. */
  payWithoutSeats(
    payer: Booking & Pick<Deposit, "orderId" | "accountId">,
    received: Received,
    context: Context,
  ): void {
    const paid = { paymentId: 0, reference: "", refundId: 0, fileId: 0, ...payer, ...received };
    this.book(paid, undefined, context);
    this.emailBuyer(paid, true, context);
  }

  /** Returns an order's latest invoice, also if it is paid or cancelled. */
  invoiceOf(orderId: number): Payment | undefined {
    const { orders, payments } = this.office;
    const payment = payments.get(orders.get(orderId)?.paymentId ?? 0);
    return payment?.invoiceNumber === 0 ? undefined : payment;
  }

  /** Records that prepaid money is back in its account. */
  releasePrepaid(deposit: Deposit, context: Context): void {
    const { ledgerBook, depositLedger, receipts, timeline } = this.office;
    const { ledgerId, assetId, amount } = deposit;
    // @before ticketing 6
    if (ledgerId === undefined) return depositLedger.payBack(deposit, PaymentWay.Prepaid, context);
    ledgerBook.increase({ ledgerId: deposit.ledgerId! }, "repaidAmount", amount);
    receipts.deposit(deposit, true, context);
    timeline.note(deposit, OrderStep.RefundPaid, { assetId, amount }, context);
  }

  /** Enters a payment. @param holds those that it buys together with the order's deposits; undefined if it buys none */
  protected book(paid: Deposit & Received, holds: readonly Hold[] | undefined, context: Context): void {
    const { deposits, funding, receipts, prepayments } = this.office;
    const earlier = deposits.of(paid.orderId);
    const payment = paid.amount === 0 ? undefined : this.enter(paid, context);
    let unused = payment === undefined ? [] : [depositOf(payment, paid.amount)];
    if (holds !== undefined) {
      for (const deposit of earlier) receipts.deposit(deposit, true, context);
      // The office cannot pay a card back, so a card's money is used first, and none of it is left over.
      const funds = payment?.method === PaymentWay.Card ? [...unused, ...earlier] : deposits.of(paid.orderId);
      unused = this.sell(holds, funds, paid, context);
    }
    for (const deposit of unused) receipts.deposit(deposit, false, context);
    funding.settle(paid.orderId, context);
    prepayments.review(paid.accountId, context);
  }

  private enter({ entry, ledgerId: _other, ...paid }: Deposit & Received, context: Context): LedgerPayment {
    const { ledgerBook, charges, refundAccounts } = this.office;
    const method = entry === undefined ? charges.methodOf(paid) : PaymentWay.Transfer;
    const mayNeedAccount = paid.way === RefundWay.Card && (entry?.iban ?? "") === "";
    return ledgerBook.add({
      ...newPayment(paid, method, paid),
      ...(mayNeedAccount && refundAccounts.take(paid.orderId)),
      ...(entry && confirmedBy(entry)),
      receivedAt: context.now,
      changedAt: method === PaymentWay.Transfer ? context.now : 0,
      recordedBy: context.principalId,
    });
  }

  /**
   * Issues the tickets of holds.
   *
   * @param last the payment that completes the order
   * @returns what is left of the funds
   */
  sell(holds: readonly Hold[], funds: readonly Deposit[], last: Deposit, context: Context): Deposit[] {
    const { placement, events } = this.office;
    let left = [...funds];
    for (const hold of holds) {
      const { taken, rest } = divide(left, hold.amount);
      left = rest;
      placement.assign(hold, last.orderId);
      const purchase = this.issue(hold, taken.length === 0 ? [{ ...last, amount: 0 }] : taken, context);
      events.purchase(purchase, context);
    }
    return left;
  }

  /** Issues the tickets of a hold. Each notes its shares, so that a refund goes back to whoever paid. */
  protected issue(hold: Hold, paid: readonly Deposit[], context: Context): Purchase {
    const { tickets, charges, till, prepayments } = this.office;
    const [{ way, paymentId }] = paid;
    prepayments.spend(paid);
    const purchase = till.sellOutside(hold, paymentId, way === RefundWay.Terminal, context);
    let funds = paid;
    for (let nth = 0; nth < hold.seatCount; nth++) {
      const ticket = tickets.known(hold.firstTicketId + nth);
      const { taken, rest } = divide(funds, ticket.price);
      charges.set(ticket.id, taken, context.version);
      if (way === RefundWay.Account) ticket.notePayment(way, 0);
      funds = rest;
    }
    return paid.some(isPrepaid) ? { ...purchase, charges: paid } : purchase;
  }

  /** Tells the buyer of money that has not, or not all, become tickets. */
  private emailBuyer(
    { orderId, accountId, showId, amount }: Deposit,
    isSold: boolean,
    context: Context,
  ): void {
    const isOwed = this.surplusOf(orderId).length > 0;
    if (isSold && !isOwed) return;
    this.office.emailHandlers.note(isOwed ? "refund-due" : "part-paid", accountId, showId, context, {
      orderId,
      amount,
    });
  }

  private holdsOf(orderId: number, accountId: number): Hold[] {
    const { holds } = this.office;
    return holds
      .listPending("accountId", accountId)
      .filter((hold) => hold.note.orderId === orderId)
      .sort((a, b) => a.id - b.id)
      .slice(0, showsPerSeriesMax);
  }

  private priceOf(holds: readonly Hold[]): number {
    return holds.reduce((sum, hold) => sum + hold.amount, 0);
  }
}

export function depositFor(invoice: Payment, received: Received): Deposit & Received {
  const { orderId, accountId, payeeAccountId, assetId, places } = invoice;
  const paymentId = received.way === BY_TRANSFER ? invoice.paymentId : 0;
  const reference = paymentId === 0 ? (received.reference ?? "") : `invoice ${paymentId}`;
  return {
    ...received,
    orderId,
    accountId,
    paymentId,
    reference,
    showId: places[0].showId,
    payeeAccountId,
    assetId,
    refundId: 0,
    fileId: 0,
  };
}
