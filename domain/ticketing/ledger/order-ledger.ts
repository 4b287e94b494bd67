import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isOpen, type Payment } from "../payments/payment-book.ts";
import { type Charge, divide, isPrepaid, sumOf } from "../payments/ticket-charges.ts";
import { showsPerSeriesMax } from "../ticketing-limits.ts";
import { OrderStep, PaymentStatus, type PaymentWay, RefundWay } from "../ticketing-messages.ts";
import { BY_TRANSFER, type Deposit } from "./deposits.ts";
import type { Purchase } from "../tickets/till.ts";

/** Most deposits of one order. A payment that completes the order is always taken. */
export const depositsMax = 50;
/** Largest payment that differs from the amount due, so that the sums of an order stay exact. */
export const paymentMax: number = 2 ** 46;

/** The unpaid part of an order. */
export interface Unpaid {
  readonly slots: readonly number[];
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
  readonly payBy: number;
}

/** Money that the office has received for an order. */
export type Received = Pick<Deposit, "way" | "amount" | "transferId"> & Partial<Pick<Deposit, "reference">>;

/**
 * Keeps the account of each order: its lines against its payments. Cold path.
 *
 * Invariants:
 * - Every amount that an order has paid is in one place: a deposit, a charge of a ticket, or a refund.
 * - What is due, and what is owed back, is the difference between the reserved seats and the deposits. Neither is stored, so
 *   nothing that ends, changes or sells a hold can leave them wrong.
 * - Money has a receipt from the day on which it comes. A sale reverses the receipts of its deposits, so each method's
 *   receipts add up to its drawer or account, and each tax rate's to its tickets.
 */
export class OrderLedger {
  constructor(
    private readonly office: Pick<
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
      | "transferHandlers"
      | "emailHandlers"
      | "reservationNotices"
    >,
  ) {}

  unpaidOf(orderId: number, accountId: number): Unpaid {
    const { orders, payments } = this.office;
    const slots = this.slotsOf(orderId, accountId);
    const open = payments.open.get(orders.get(orderId)?.paymentId ?? 0);
    // An invoice stays due after its seats are free again, because a late transfer buys them if they still are.
    if (open !== undefined && open.invoiceNumber > 0) {
      return { slots, payment: open, dueAmount: this.dueOn(open) };
    }
    const dueAmount = this.dueFor(orderId, slots);
    return { slots, payment: slots.length === 0 ? undefined : open, dueAmount };
  }

  /** Lists the unpaid orders that have no invoice, the earliest deadline first. */
  reservations(context: Context): Reservation[] {
    const { holds, orders, payments, reservationNotices } = this.office;
    const byOrder = new Map<number, number[]>();
    for (const holdId of holds.notes.keys()) {
      const slot = holds.find(holdId);
      const orderId = reservationNotices.orderOf(slot, context);
      const { invoiceNumber = 0 } = payments.open.get(orders.get(orderId)?.paymentId ?? 0) ?? {};
      if (orderId !== 0 && invoiceNumber === 0) byOrder.set(orderId, [...(byOrder.get(orderId) ?? []), slot]);
    }
    return Array.from(byOrder, ([orderId, slots]) => ({
      orderId,
      name: orders.get(orderId)?.name ?? "",
      assetId: holds.showAt(slots[0]).terms.assetId,
      dueAmount: this.dueFor(orderId, slots),
      payBy: Math.min(...slots.map((slot) => holds.deadline[slot])),
    })).sort((a, b) => a.payBy - b.payBy || a.orderId - b.orderId);
  }

  dueFor(orderId: number, slots: readonly number[]): number {
    return Math.max(0, this.priceOf(slots) - this.depositedBy(orderId));
  }

  dueOn(invoice: Payment): number {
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
    const price = usable.length === 0 ? 0 : this.priceOf(this.slotsOf(orderId, usable[0]!.accountId));
    return [...deposits.filedOf(orderId), ...divide(usable, price).rest];
  }

  hasRoom(orderId: number): boolean {
    return this.office.deposits.of(orderId).length < depositsMax;
  }

  /** Books money for reserved seats without an invoice, which `checkPurchase` has accepted. */
  payHolds(orderId: number, slots: readonly number[], received: Received, context: Context): void {
    const { holds } = this.office;
    const { id: showId, payeeAccountId, assetId } = holds.showAt(slots[0]).terms;
    const payer = { orderId, accountId: holds.accountId[slots[0]], paymentId: 0, reference: "" };
    const paid = { ...payer, ...received, showId, payeeAccountId, assetId, refundId: 0, fileId: 0 };
    const isEnough = this.depositedBy(orderId) + paid.amount >= this.priceOf(slots);
    if (isEnough) this.sell(slots, paid, context);
    else this.deposit(paid, context);
    if (!isPrepaid(paid)) this.emailBuyer(paid, isEnough, context);
  }

  /**
   * Books money for an invoice, also one that is no longer open.
   *
   * @param reference names the payment that settles the invoice
   * @returns true if the money came too late for the seats
   */
  payInvoice(invoice: Payment, received: Received, reference: string, context: Context): boolean {
    const { holds, payments, records, paymentHandlers, paymentRequests, invoiceHandlers } = this.office;
    const paid = depositFor(invoice, received);
    const isEnough = isOpen(invoice) && paid.amount >= this.dueOn(invoice);
    const slots = isEnough ? paymentHandlers.takePlaces(invoice, context) : undefined;
    if (slots === undefined) this.deposit(paid, context);
    else {
      this.sell(slots, paid, context);
      const bought = {
        status: PaymentStatus.Bought,
        reference,
        firstTicketId: holds.firstTicketId[slots[0]],
      };
      paymentRequests.publish(payments.change(invoice, bought), context);
    }
    const isLate = isEnough && slots === undefined;
    if (isLate) invoiceHandlers.cancel({ ...invoice, reference }, context, PaymentStatus.Refunded);
    if (isEnough) records.payments.delete(invoice.paymentId);
    else if (!isOpen(invoice)) this.settleTransfers(invoice, context);
    this.emailBuyer(paid, slots !== undefined, context);
    return isLate;
  }

  /** Books a card payment for the rest of a partly paid order, whose seats are held. */
  payRestByCard(payment: Payment, slots: readonly number[], reference: string, context: Context): void {
    const paid = {
      ...depositFor(payment, { way: RefundWay.Card, amount: payment.amount, transferId: 0 }),
      reference,
    };
    this.sell(slots, paid, context);
    this.emailBuyer(paid, true, context);
  }

  deposit(paid: Deposit, context: Context): void {
    if (paid.amount === 0) return;
    const { deposits, payments, receipts } = this.office;
    deposits.set(paid.orderId, [
      ...deposits.of(paid.orderId),
      { ...paid, refundId: ++payments.lastRefundId },
    ]);
    receipts.deposit(paid, false, context);
    this.office.prepayments.review(paid.accountId, context);
  }

  /** Takes back a deposit that was booked on the wrong order. */
  undo(deposit: Deposit, context: Context): void {
    const { deposits, receipts } = this.office;
    deposits.set(
      deposit.orderId,
      deposits.of(deposit.orderId).filter((each) => each !== deposit),
    );
    receipts.deposit(deposit, true, context);
  }

  /** Records that the office has paid back an entry of `surplusOf`. */
  payBack(surplus: Deposit, way: PaymentWay, context: Context): void {
    const { receipts, timeline } = this.office;
    this.takeOut(surplus, context);
    receipts.deposit(surplus, true, context, way);
    timeline.note(
      surplus,
      OrderStep.RefundPaid,
      { assetId: surplus.assetId, amount: surplus.amount },
      context,
    );
  }

  /** Sets an entry of `surplusOf` aside for a file of transfers. */
  file(surplus: Deposit, fileId: number, context: Context): void {
    const { deposits } = this.office;
    this.takeOut(surplus, context);
    deposits.set(surplus.orderId, [...deposits.of(surplus.orderId), { ...surplus, fileId, transferId: 0 }]);
  }

  private takeOut({ orderId, refundId, transferId, amount }: Deposit, context: Context): void {
    const { deposits, payments, transferHandlers } = this.office;
    const rest = deposits.of(orderId).flatMap((each) => {
      if (each.refundId !== refundId) return each;
      // The rest gets another id, so that a repeated command cannot pay it.
      return each.amount === amount
        ? []
        : { ...each, amount: each.amount - amount, refundId: ++payments.lastRefundId };
    });
    deposits.set(orderId, rest);
    transferHandlers.use(transferId, amount, context);
  }

  /** Makes the assignments to an invoice final, when it is no longer open. The money stays with the order. */
  settleTransfers({ orderId, paymentId }: Payment, context: Context): void {
    const { deposits, transferHandlers } = this.office;
    const settled = deposits.of(orderId).map((each) => {
      if (each.paymentId !== paymentId) return each;
      transferHandlers.use(each.transferId, each.amount, context);
      return { ...each, transferId: 0 };
    });
    deposits.set(orderId, settled);
  }

  /** Issues the tickets of holds for the order's deposits and its last payment. What is left over stays a deposit. */
  private sell(slots: readonly number[], last: Deposit, context: Context): void {
    const { holds, deposits, placement, events, receipts, transferHandlers } = this.office;
    const { orderId } = last;
    const earlier = deposits.usableOf(orderId);
    // The office cannot pay a card back, so a card's money is used first, and none of it is left over.
    const isCard = last.paymentId !== 0 && !this.office.payments.isInvoice(last.paymentId);
    let funds = isCard ? [last, ...earlier] : [...earlier, last];
    deposits.set(orderId, deposits.filedOf(orderId));
    for (const deposit of earlier) receipts.deposit(deposit, true, context);
    for (const { transferId, amount } of funds) transferHandlers.use(transferId, amount, context);
    for (const slot of slots) {
      const { taken, rest } = divide(funds, holds.amount[slot]);
      funds = rest;
      placement.assign(slot, orderId);
      const purchase = this.issue(slot, taken.length === 0 ? [{ ...last, amount: 0 }] : taken, context);
      events.purchase(purchase, context);
    }
    for (const surplus of funds) this.deposit({ ...surplus, transferId: 0 }, context);
  }

  /** Issues the tickets of a hold. With several methods, each ticket notes its share, so that a refund goes back the same way. */
  private issue(slot: number, paid: readonly Deposit[], context: Context): Purchase {
    const { holds, tickets, charges, till, prepayments } = this.office;
    const [{ way, paymentId }] = paid;
    prepayments.spend(paid);
    const purchase = till.sellOutside(slot, paymentId, way === RefundWay.Terminal, context);
    const hasPrepaid = paid.some(isPrepaid);
    if (!hasPrepaid && paid.every((each) => each.way === way && each.paymentId === paymentId)) {
      return purchase;
    }
    let funds = paid.map(chargeOf);
    for (let nth = 0; nth < holds.count[slot]; nth++) {
      const ticketId = holds.firstTicketId[slot] + nth;
      const { taken, rest } = divide(funds, tickets.pageOf(ticketId).price[tickets.rowOf(ticketId)]);
      charges.byTicket.set(ticketId, taken);
      if (way === RefundWay.Account) tickets.notePaymentMethod(ticketId, way, 0);
      funds = rest;
    }
    return hasPrepaid ? { ...purchase, charges: paid } : purchase;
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

  private slotsOf(orderId: number, accountId: number): number[] {
    const { holds } = this.office;
    return holds
      .pendingOf("accountId", accountId)
      .filter((slot) => holds.noteOf(slot).orderId === orderId)
      .sort((a, b) => holds.id[a] - holds.id[b])
      .slice(0, showsPerSeriesMax);
  }

  private priceOf(slots: readonly number[]): number {
    return slots.reduce((sum, slot) => sum + this.office.holds.amount[slot], 0);
  }
}

export function depositFor(invoice: Payment, received: Received): Deposit {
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

function chargeOf({ way, accountId, paymentId, reference, amount, orderId }: Deposit): Charge {
  return { way, accountId, paymentId, reference, amount, orderId };
}
