import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { noSlot } from "../holds/hold-table.ts";
import {
  type Decoder,
  encoders,
  HoldStatus,
  PaymentOutcome,
  PaymentStatus,
  RefundCause,
  RefundWay,
  RejectionCode,
  SalePhase,
} from "../ticketing-messages.ts";
import { checkOnePayer, checkPurchase } from "./held-together.ts";
import { isCaptured, isCardPayment, isOpen, isSettledBy, type Payment } from "./payment-book.ts";
import { noExtras } from "../extensions/extension-records.ts";
import { nameIn } from "../orders/order-placement.ts";
import { CHECKED_REFUNDS, PAYMENT_LEDGER, SHARED_CHECKOUT } from "../ticketing-versions.ts";
import { nameGuest } from "../legacy/before-orders.ts";
import { replacePrepayment } from "../legacy/replaced-prepayment.ts";
import type { Split } from "./checkouts.ts";
import type { Office } from "../office/office.ts";
import type { Purchase } from "../tickets/till.ts";

type Sale = Pick<Purchase, "amount" | "ticketCount" | "orderId">;

const listMax = 500;
/**
 * Shortest time for which an authorised payment keeps its seats, so that the payment service can capture the
 * money.
 */
const captureUs = 600_000_000;

/**
 * Handles purchases of several holds, and purchases with money from outside.
 *
 * Money that a payment service has taken always leads to tickets or to a refund. It buys the seats of its
 * holds. If a hold has ended, the payment buys the same places again at the same price, provided that all of
 * them are still free and within the customer's limit; otherwise all the money is refunded. A second charge and a
 * wrong amount are refunded, too.
 */
export class PaymentHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      | "holds"
      | "payments"
      | "guests"
      | "permissions"
      | "refundHandlers"
      | "events"
      | "checks"
      | "deadlines"
      | "holdLifecycle"
      | "till"
      | "paymentRequests"
      | "afterSaleHandlers"
      | "ticketExchange"
      | "records"
      | "hooks"
      | "placement"
      | "ledger"
      | "accounts"
      | "deposits"
      | "prepayments"
      | "checkouts"
      | "dueRefunds"
    >,
  ) {}

  onBuyHolds(command: Decoder<"BuyHolds">, context: Context): void {
    const { till, events } = this.office;
    const holdIds = command.toObject().holds.map(({ holdId }) => holdId);
    const rejection = checkPurchase(this.office, holdIds, context) ?? till.reserveAll(holdIds, context);
    if (rejection) return reject(rejection, context);
    this.office.placement.join(holdIds, "", context);
    const purchases = holdIds.map((holdId) => {
      const purchase = till.buyReserved(holdId, context);
      events.purchase(purchase, context);
      return purchase;
    });
    const amount = purchases.reduce((sum, purchase) => sum + purchase.amount, 0);
    new encoders.HoldsBought().reply(context).set({ amount, purchases });
  }

  onSellHold(command: Decoder<"SellHold">, context: Context): void {
    const { holdId, isByCard = false, dueAmount, guestName, others } = command.toObject();
    const holdIds = [holdId, ...others.map((other) => other.holdId)];
    const { holds, checkouts } = this.office;
    const split =
      checkPurchase(this.office, holdIds, context) ?? checkouts.splitSale(holdIds, dueAmount, context);
    if (split instanceof Rejection) return reject(split, context);
    const sold =
      split === undefined
        ? this.sellAtWindow(holdIds, isByCard, guestName, context)
        : this.sellRest(split, isByCard, guestName, context);
    if (sold instanceof Rejection) return reject(sold, context);
    const firstTicketId = holds.firstTicketId[holds.find(holdId)];
    const orderId = sold.orderId || undefined;
    new encoders.HoldBought().reply(context).set({ holdId, firstTicketId, ...sold, orderId });
  }

  /** Sells holds that `checkPurchase` has accepted, for cash or at the terminal. */
  sellAtWindow(holdIds: readonly number[], isByCard: boolean, guestName: string, context: Context): Sale {
    const { holds, placement } = this.office;
    placement.join(holdIds, guestName, context);
    let amount = 0;
    let ticketCount = 0;
    let orderId = 0;
    for (const sold of holdIds) {
      const slot = holds.find(sold);
      const purchase = this.sell(slot, 0, isByCard, context);
      nameGuest(this.office, slot, guestName, context);
      amount += purchase.amount;
      ticketCount += purchase.ticketCount;
      orderId = purchase.orderId;
    }
    return { amount, ticketCount, orderId };
  }

  /** Sells holds of which cash or the terminal pays only a part. */
  private sellRest(split: Split, isByCard: boolean, guestName: string, context: Context): Sale | Rejection {
    const { checkouts, holds, hooks, ledger, payments, placement } = this.office;
    const { slots, dueAmount: amount } = split;
    const holdIds = slots.map((slot) => holds.id[slot]);
    const open = [
      ...new Set(holdIds.flatMap((id) => payments.open.get(payments.underWayFor(id) ?? 0) ?? [])),
    ];
    const binding = open.find((each) => !isCardPayment(each) || each.status === PaymentStatus.Authorised);
    const rejection = binding
      ? new Rejection(RejectionCode.PaymentUnderWay, binding.paymentId)
      : checkOnePayer(this.office, slots);
    if (rejection) {
      hooks.drop();
      return rejection;
    }
    hooks.keep(context);
    for (const payment of open) this.abandon(payment, context);
    const orderId = placement.checkOut(holdIds, guestName, context);
    checkouts.prepay(orderId, split, context);
    const way = isByCard ? RefundWay.Terminal : RefundWay.Cash;
    if (amount > 0) ledger.payHolds(orderId, slots, { way, amount, transferId: 0 }, context);
    return { amount, orderId, ticketCount: slots.reduce((sum, slot) => sum + holds.count[slot], 0) };
  }

  /** Ends an open card payment. Money that still arrives for it is refunded once its seats are sold. */
  abandon(payment: Payment, context: Context): void {
    this.office.paymentRequests.publish(this.fail(payment, "", context), context);
  }

  onRequestPayment(command: Decoder<"RequestPayment">, context: Context): void {
    const { holdId, cardToken = "", minimumAmount, others } = command.toObject();
    const { holds, hooks, payments, checkouts, paymentRequests } = this.office;
    const holdIds = [holdId, ...others.map((other) => other.holdId)];
    const asked = paymentRequests.ask(holdIds, context);
    if (asked instanceof Rejection) return reject(asked, context);
    const split = checkouts.split(holdIds, context, minimumAmount);
    if (split instanceof Rejection) return reject(split, context);
    const { slots } = split;
    hooks.keep(context);
    const deadline = Math.min(...slots.map((slot) => holds.deadline[slot]));
    const orderId = this.office.placement.checkOut(holdIds, "", context);
    let amount = split.dueAmount;
    if (context.version >= SHARED_CHECKOUT) checkouts.prepay(orderId, split, context);
    else amount = replacePrepayment(this.office, orderId, split, context);
    const payment = paymentRequests.add({ ...asked, amount, cardToken, orderId });
    new encoders.PaymentRequested()
      .reply(context)
      .set({ paymentId: payment.paymentId, holdId, amount, deadline, orderId: orderId || undefined });
    if (amount > 0) return paymentRequests.announce(payment, context);
    const bought = { status: PaymentStatus.Bought, firstTicketId: holds.firstTicketId[slots[0]] };
    paymentRequests.publish(payments.change(payment, bought), context);
  }

  onReportPayment(command: Decoder<"ReportPayment">, context: Context): void {
    const { paymentId: namedId, outcome, reference, amount } = command.toObject();
    const { payments, paymentRequests } = this.office;
    const payment = payments.ofCharge(namedId, reference);
    if (payment === undefined) return context.reject(RejectionCode.UnknownPayment, namedId);
    const { paymentId } = payment;
    let settled = payment;
    let refundCause: RefundCause | undefined;
    if (outcome === PaymentOutcome.Captured) {
      const taken = amount ?? payment.amount;
      settled = this.capture(payment, reference, taken, context);
      refundCause = refundCauseOf(payment, settled, reference, taken);
      this.office.records.payments.delete(paymentId);
    } else if (isOpen(payment) && outcome === PaymentOutcome.Failed) {
      settled = this.fail(payment, reference, context);
      this.office.checkouts.undo(payment, context);
    } else if (payment.status === PaymentStatus.Requested) {
      settled = this.authorise(payment, reference, context);
    }
    const { status, firstTicketId } = settled;
    new encoders.PaymentSettled().reply(context).set({
      paymentId,
      status,
      ...(firstTicketId !== 0 && { firstTicketId }),
      ...(refundCause !== undefined && { refundCause }),
    });
    if (settled !== payment) paymentRequests.publish(settled, context);
    const replaced = paymentId === namedId ? undefined : payments.open.get(namedId);
    if (replaced !== undefined) this.abandon(replaced, context);
  }

  onPayment({ paymentId }: Decoder<"Payment">, context: Context): void {
    const { payments, permissions } = this.office;
    const payment = payments.get(paymentId);
    const mayRead = payment !== undefined && permissions.mayRead(payment.accountId, context) === 0;
    if (!mayRead) return context.reject(RejectionCode.UnknownPayment, paymentId);
    const { accountId, assetId, amount, status, firstTicketId, places, exchangedIds, offeredId } = payment;
    const isForTickets = exchangedIds.length > 0 || offeredId !== 0;
    const isRestored = payments.isBeforeRestore(paymentId);
    const orderId = payment.orderId || undefined;
    const answer = {
      paymentId,
      accountId,
      assetId,
      amount,
      status,
      isForTickets,
      isRestored,
      orderId,
      holds: places,
    };
    new encoders.PaymentDetails()
      .reply(context)
      .set(firstTicketId === 0 ? answer : { ...answer, firstTicketId });
  }

  onDuePayments(_query: Decoder<"DuePayments">, context: Context): void {
    const { open, reversals } = this.office.payments;
    // The office takes bank transfers and pays them back itself.
    new encoders.DuePaymentList().reply(context).set({
      usesEffects: true,
      payments: firstOf(open.values(), isCardPayment),
      refunds: firstOf(this.office.dueRefunds.all(), (due) => !due.isForOffice && !reversals.isDisputed(due)),
    });
  }

  private fail(payment: Payment, reference: string, context: Context): Payment {
    const failed = this.office.payments.change(payment, { status: PaymentStatus.Failed, reference });
    this.office.ticketExchange.giveUp(payment, context);
    return failed;
  }

  private authorise(payment: Payment, reference: string, context: Context): Payment {
    const { holds, payments, deadlines, events } = this.office;
    const authorised = payments.change(payment, { status: PaymentStatus.Authorised, reference });
    for (const { holdId } of payment.places) {
      const slot = holds.find(holdId);
      if (slot === noSlot || holds.status[slot] !== HoldStatus.Pending) continue;
      deadlines.keepUntil(slot, context.now + captureUs, context);
      events.hold(slot, context);
    }
    return authorised;
  }

  capture(payment: Payment, reference: string, taken: number, context: Context): Payment {
    const { payments, holds, placement } = this.office;
    const { paymentId } = payment;
    if (isSettledBy(payment, reference)) return payment; // A repeated report.
    if (isCaptured(payment)) {
      this.office.refundHandlers.giveBack(paymentId, taken, reference, context); // A second charge.
      if (context.version >= CHECKED_REFUNDS) {
        const secondCharges = [...payment.secondCharges, { reference, refundId: payments.lastRefundId }];
        payments.change(payment, { secondCharges });
      }
      return payment;
    }
    if (payment.exchangedIds.length > 0 || payment.offeredId !== 0) {
      return this.changeTickets(payment, reference, taken, context);
    }
    // Deposits pay the part of the price that the payment has not asked for, unless they were paid back meanwhile.
    const deposited = payment.places.reduce((sum, place) => sum + place.amount, 0) - payment.amount;
    const isEnough = taken === payment.amount && this.office.ledger.depositedBy(payment.orderId) >= deposited;
    const slots = isEnough ? this.takePlaces(payment, context) : undefined;
    if (slots === undefined) {
      this.office.refundHandlers.giveBack(paymentId, taken, reference, context);
      return payments.change(payment, { status: PaymentStatus.Refunded, reference });
    }
    const holdIds = slots.map((slot) => holds.id[slot]);
    // A payment from before version 4 has no order yet.
    const orderId = payment.orderId || placement.checkOut(holdIds, nameIn(payment.recipient), context);
    const isTransfer = !isCardPayment(payment) && context.version >= PAYMENT_LEDGER;
    if (deposited > 0 || isTransfer) {
      this.office.ledger.payRestByCard({ ...payment, orderId }, slots, reference, context);
    } else {
      for (const slot of slots) {
        placement.assign(slot, orderId);
        this.sell(slot, paymentId, false, context);
        nameGuest(this.office, slot, nameIn(payment.recipient), context);
      }
    }
    const firstTicketId = holds.firstTicketId[slots[0]];
    return payments.change(payment, { status: PaymentStatus.Bought, reference, firstTicketId, orderId });
  }

  /** Exchanges or resells the tickets that the payment is for, or returns the money. */
  private changeTickets(payment: Payment, reference: string, taken: number, context: Context): Payment {
    const { afterSaleHandlers, payments, ticketExchange } = this.office;
    const { paymentId, accountId, amount, offeredId, exchangedIds } = payment;
    const charge = { way: RefundWay.Card, accountId, paymentId, reference, amount, orderId: payment.orderId };
    ticketExchange.giveUp(payment, context);
    const isDone =
      taken === amount &&
      (offeredId === 0
        ? ticketExchange.carryOut(payment, charge, context)
        : afterSaleHandlers.resell(offeredId, charge, context));
    const status = isDone ? PaymentStatus.Bought : PaymentStatus.Refunded;
    if (!isDone) this.office.refundHandlers.giveBack(paymentId, taken, reference, context);
    const firstTicketId = isDone ? offeredId || exchangedIds[0] : 0;
    return payments.change(payment, { status, reference, firstTicketId });
  }

  /**
   * Holds all places of a payment. @returns the slots of the pending holds; undefined if a place is not
   * available
   */
  takePlaces(payment: Payment, context: Context): number[] | undefined {
    const { paymentId, places } = payment;
    const { holds, holdLifecycle, records, hooks } = this.office;
    const slots: number[] = [];
    const heldAgain: number[] = [];
    for (const [nth, place] of places.entries()) {
      const pending = holds.find(place.holdId);
      const isPending = pending !== noSlot && holds.status[pending] === HoldStatus.Pending;
      const isCancelled = isPending && holds.showAt(pending).phase === SalePhase.Cancelled;
      if (isPending && !isCancelled && holds.amount[pending] === place.amount) {
        slots.push(pending);
        continue;
      }
      const extras = records.payments.get(paymentId)?.[nth] ?? noExtras;
      const slot = isPending ? noSlot : holdLifecycle.holdAgain(payment, place, extras, context);
      if (slot === noSlot) {
        hooks.drop();
        for (const again of heldAgain) holdLifecycle.voidHold(again, context);
        return undefined;
      }
      slots.push(slot);
      heldAgain.push(slot);
    }
    hooks.keep(context);
    return slots;
  }

  private sell(slot: number, paymentId: number, isByTerminal: boolean, context: Context): Purchase {
    const { till, events } = this.office;
    const purchase = till.sellOutside(slot, paymentId, isByTerminal, context);
    events.purchase(purchase, context);
    return purchase;
  }
}

/** Explains the refund that the report of a charge has caused; undefined if it has caused none. */
function refundCauseOf(
  before: Payment,
  after: Payment,
  reference: string,
  taken: number,
): RefundCause | undefined {
  if (isCaptured(before)) return isSettledBy(before, reference) ? undefined : RefundCause.SecondCharge;
  if (after.status !== PaymentStatus.Refunded) return undefined;
  return taken === before.amount ? RefundCause.Unavailable : RefundCause.WrongAmount;
}

function firstOf<Entry>(entries: Iterable<Entry>, isWanted: (entry: Entry) => boolean): Entry[] {
  const first: Entry[] = [];
  for (const entry of entries) {
    if (first.length === listMax) break;
    if (isWanted(entry)) first.push(entry);
  }
  return first;
}
