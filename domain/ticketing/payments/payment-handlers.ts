import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import {
  type Decoder,
  encoders,
  PaymentOutcome,
  PaymentStatus,
  RefundCause,
  RefundWay,
  RejectionCode,
  SalePhase,
} from "../ticketing-messages.ts";
import { GUARDED_ERASURES, ORDERS } from "../ticketing-versions.ts";
import { checkOnePayer, checkPurchase } from "./held-together.ts";
import { isCaptured, isCardPayment, isOpen, isSettledBy, type Payment } from "./payment-book.ts";
import { noExtras } from "../extensions/extension-records.ts";
import { nameIn } from "../orders/order-placement.ts";
import type { Split } from "./checkouts.ts";
import type { Office } from "../office/office.ts";
import type { Purchase } from "../tickets/till.ts";
import type { Hold } from "../holds/hold.ts";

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
    protected readonly office: Pick<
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
      | "retainedInvoices"
      | "legacy"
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
    const firstTicketId = holds.known(holdId).firstTicketId;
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
      const hold = holds.known(sold);
      const purchase = this.sell(hold, 0, isByCard, context);
      if (context.version < ORDERS) this.office.legacy.nameGuest(this.office, hold, guestName, context);
      amount += purchase.amount;
      ticketCount += purchase.ticketCount;
      orderId = purchase.orderId;
    }
    return { amount, ticketCount, orderId };
  }

  /** Sells holds of which cash or the terminal pays only a part. */
  private sellRest(split: Split, isByCard: boolean, guestName: string, context: Context): Sale | Rejection {
    const { checkouts, hooks, ledger, payments, placement } = this.office;
    const { holds, dueAmount: amount } = split;
    const holdIds = holds.map((hold) => hold.id);
    const open = [
      ...new Set(holdIds.flatMap((id) => payments.open.get(payments.underWayFor(id) ?? 0) ?? [])),
    ];
    const binding = open.find((each) => !isCardPayment(each) || each.status === PaymentStatus.Authorised);
    const rejection = binding
      ? new Rejection(RejectionCode.PaymentUnderWay, binding.paymentId)
      : checkOnePayer(holds);
    if (rejection) {
      hooks.drop();
      return rejection;
    }
    hooks.keep(context);
    for (const payment of open) this.abandon(payment, context);
    const orderId = placement.checkOut(holdIds, guestName, context);
    checkouts.prepay(orderId, split, context);
    const way = isByCard ? RefundWay.Terminal : RefundWay.Cash;
    if (amount > 0) ledger.payHolds(orderId, holds, { way, amount, transferId: 0 }, context);
    return { amount, orderId, ticketCount: holds.reduce((sum, hold) => sum + hold.seatCount, 0) };
  }

  /** Ends an open card payment. Money that still arrives for it is refunded once its seats are sold. */
  abandon(payment: Payment, context: Context): void {
    this.office.paymentRequests.publish(this.fail(payment, "", context), context);
  }

  onRequestPayment(command: Decoder<"RequestPayment">, context: Context): void {
    const { holdId, cardToken = "", minimumAmount, others } = command.toObject();
    const { hooks, payments, checkouts, paymentRequests } = this.office;
    const holdIds = [holdId, ...others.map((other) => other.holdId)];
    const asked = paymentRequests.ask(holdIds, context);
    if (asked instanceof Rejection) return reject(asked, context);
    const split = checkouts.split(holdIds, context, minimumAmount);
    if (split instanceof Rejection) return reject(split, context);
    const { holds } = split;
    hooks.keep(context);
    const deadline = Math.min(...holds.map((hold) => hold.deadline));
    const orderId = this.office.placement.checkOut(holdIds, "", context);
    const amount = this.prepay(orderId, split, context);
    const payment = paymentRequests.add({ ...asked, amount, cardToken, orderId });
    new encoders.PaymentRequested()
      .reply(context)
      .set({ paymentId: payment.paymentId, holdId, amount, deadline, orderId: orderId || undefined });
    if (amount > 0) return paymentRequests.announce(payment, context);
    const bought = { status: PaymentStatus.Bought, firstTicketId: holds[0].firstTicketId };
    paymentRequests.publish(payments.change(payment, bought), context);
  }

  /** Books the prepaid part of a card payment. @returns the amount that the payment service is asked for */
  protected prepay(orderId: number, split: Split, context: Context): number {
    this.office.checkouts.prepay(orderId, split, context);
    return split.dueAmount;
  }

  onReportPayment(command: Decoder<"ReportPayment">, context: Context): void {
    const { paymentId: namedId, outcome, reference, amount } = command.toObject();
    const { payments, paymentRequests } = this.office;
    const payment = payments.ofCharge(namedId, reference);
    if (payment === undefined) return this.answerPast(namedId, reference, context);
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

  /** A charge that the office does not know is refunded, so a late repeat of its report must not get that answer. */
  private answerPast(namedId: number, reference: string, context: Context): void {
    const past = this.office.payments.pastCharge(namedId, reference);
    if (past === undefined) return context.reject(RejectionCode.UnknownPayment, namedId);
    const { paymentId, status } = past.charge;
    new encoders.PaymentSettled().reply(context).set({ paymentId, status });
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
      const hold = holds.get(holdId);
      if (!hold?.isPending) continue;
      deadlines.keepUntil(hold, context.now + captureUs, context);
      events.hold(hold, context);
    }
    return authorised;
  }

  capture(payment: Payment, reference: string, taken: number, context: Context): Payment {
    const { payments, placement } = this.office;
    const { paymentId } = payment;
    if (isSettledBy(payment, reference)) return payment; // A repeated report.
    if (isCaptured(payment)) {
      this.refundSecondCharge(payment, reference, taken, context);
      return payment;
    }
    if (payment.exchangedIds.length > 0 || payment.offeredId !== 0) {
      return this.changeTickets(payment, reference, taken, context);
    }
    // Deposits pay the part of the price that the payment has not asked for, unless they were paid back meanwhile.
    const deposited = payment.places.reduce((sum, place) => sum + place.amount, 0) - payment.amount;
    const isEnough = taken === payment.amount && this.office.ledger.depositedBy(payment.orderId) >= deposited;
    const holds =
      isEnough && !this.isVoidInvoice(payment, context) ? this.holdPlacesOf(payment, context) : undefined;
    if (holds === undefined) {
      this.office.refundHandlers.giveBack(paymentId, taken, reference, context);
      return payments.change(payment, { status: PaymentStatus.Refunded, reference });
    }
    const holdIds = holds.map((hold) => hold.id);
    // A payment from before version 4 has no order yet.
    const orderId = payment.orderId || placement.checkOut(holdIds, nameIn(payment.recipient), context);
    if (deposited > 0 || this.needsConfirmation(payment, context)) {
      this.office.ledger.payRestByCard({ ...payment, orderId }, holds, reference, context);
    } else {
      for (const hold of holds) {
        placement.assign(hold, orderId);
        this.sell(hold, paymentId, false, context);
        if (context.version < ORDERS) {
          this.office.legacy.nameGuest(this.office, hold, nameIn(payment.recipient), context);
        }
      }
    }
    const firstTicketId = holds[0].firstTicketId;
    return payments.change(payment, { status: PaymentStatus.Bought, reference, firstTicketId, orderId });
  }

  /** True for a cancelled or erased invoice. No erasure keeps its recipient, so it must not become a paid one. */
  private isVoidInvoice(payment: Payment, { version }: Context): boolean {
    if (version < GUARDED_ERASURES || isCardPayment(payment) || isOpen(payment)) return false;
    return !this.office.retainedInvoices.byId.has(payment.paymentId);
  }

  protected refundSecondCharge(payment: Payment, reference: string, taken: number, context: Context): void {
    const { payments, refundHandlers } = this.office;
    refundHandlers.giveBack(payment.paymentId, taken, reference, context);
    const secondCharges = [...payment.secondCharges, { reference, refundId: payments.lastRefundId }];
    payments.change(payment, { secondCharges });
  }

  /** A transfer goes into the ledger, where it is a claim until the bank shows it. */
  protected needsConfirmation(payment: Payment, _context: Context): boolean {
    return !isCardPayment(payment);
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

  /** Holds all places of a payment. @returns the pending holds; undefined if a place is not available */
  holdPlacesOf(payment: Payment, context: Context): Hold[] | undefined {
    const { paymentId, places } = payment;
    const { holdLifecycle, records, hooks } = this.office;
    const holds: Hold[] = [];
    const heldAgain: Hold[] = [];
    for (const [nth, place] of places.entries()) {
      const paidFor = this.office.holds.get(place.holdId);
      const isPending = paidFor?.isPending === true;
      if (isPending && paidFor.show.phase !== SalePhase.Cancelled && paidFor.amount === place.amount) {
        holds.push(paidFor);
        continue;
      }
      const extras = records.payments.get(paymentId)?.[nth] ?? noExtras;
      const hold = isPending ? undefined : holdLifecycle.holdAgain(payment, place, extras, context);
      if (hold === undefined) {
        hooks.drop();
        for (const again of heldAgain) holdLifecycle.voidHold(again, context);
        return undefined;
      }
      holds.push(hold);
      heldAgain.push(hold);
    }
    hooks.keep(context);
    return holds;
  }

  private sell(hold: Hold, paymentId: number, isByTerminal: boolean, context: Context): Purchase {
    const { till, events } = this.office;
    const purchase = till.sellOutside(hold, paymentId, isByTerminal, context);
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
