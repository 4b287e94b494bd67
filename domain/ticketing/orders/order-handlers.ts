import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { noSeat } from "../halls/show.ts";
import { checkPurchase } from "../payments/held-together.ts";
import { taxIn } from "../prices/share.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStep,
  PaymentStatus,
  PaymentWay,
  RefundWay,
  RejectionCode,
  SalePhase,
} from "../ticketing-messages.ts";
import { buyerOrdersMax, orderTicketsMax } from "./orders-part.ts";
import type { Office } from "../office/office.ts";
import { depositsMax, paymentMax, type Unpaid } from "../ledger/order-ledger.ts";
import { BY_TRANSFER } from "../ledger/deposits.ts";
import { paidAmong } from "../payments/ticket-charges.ts";
import type { Hold } from "../holds/hold.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { describeProduct } from "../products/line-replies.ts";

/** Handles the office's commands for one order, and the queries of orders. Cold path. */
export class OrderHandlers {
  constructor(
    protected readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "charges"
      | "receipts"
      | "orders"
      | "checks"
      | "permissions"
      | "timeline"
      | "placement"
      | "emailHandlers"
      | "invoiceHandlers"
      | "paymentHandlers"
      | "ledger"
      | "accounts"
      | "prepayments"
      | "transfers"
      | "ledgerHandlers"
      | "ledgerBook"
      | "owedMoneyHandlers"
      | "records"
      | "paymentRequests"
      | "holdLifecycle"
      | "events"
      | "waitingListHandlers"
      | "answers"
    >,
  ) {}

  onChangeOrder(command: Decoder<"ChangeOrder">, context: Context): void {
    const { orderId, ...buyer } = command.toObject();
    const { placement, timeline } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const showIds = this.ticketsOf(orderId).map(({ showId }) => showId);
    const order = placement.stored(orderId, accountId, showIds);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    placement.setBuyer(order, buyer, context);
    timeline.note(order, OrderStep.BuyerChanged, {}, context);
  }

  onResendOrder({ orderId }: Decoder<"ResendOrder">, context: Context): void {
    const { orders, shows, emailHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    if (!orders.get(orderId)?.mail) return context.reject(RejectionCode.OrderWithoutAddress, orderId);
    const hasTickets = this.ticketsOf(orderId).some(({ showId, isValid }) => {
      const { endsAt } = shows.get(showId)!;
      const isOver = endsAt !== 0 && endsAt + DAY_US <= context.now;
      return isValid && !isOver;
    });
    const { holds } = this.office.ledger.unpaidOf(orderId, accountId);
    if (!hasTickets && holds.length === 0) return context.reject(RejectionCode.NothingToSend, orderId);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    if (hasTickets) emailHandlers.note("tickets", accountId, 0, context, { orderId });
    if (holds.length > 0) emailHandlers.seatsHeld(holds[0], context);
  }

  onReservationStands({ key: orderId }: Decoder<"ReservationStands">, context: Context): void {
    const order = this.office.orders.get(orderId);
    const [hold] = order === undefined ? [] : this.office.ledger.unpaidOf(orderId, order.accountId).holds;
    if (hold !== undefined) this.office.emailHandlers.seatsHeld(hold, context);
  }

  onPayOrder(command: Decoder<"PayOrder">, context: Context): void {
    const paid = command.toObject();
    const { orderId, amount } = paid;
    const { ledger, paymentHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const unpaid = ledger.unpaidOf(orderId, accountId);
    const rejection = this.checkPayment(paid, unpaid, context);
    if (rejection) return reject(rejection, context);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    const { payment } = unpaid;
    if (payment?.invoiceNumber === 0 && amount === unpaid.dueAmount) {
      paymentHandlers.abandon(payment, context);
    }
    this.book(paid, unpaid, context);
  }

  protected book(paid: Message<"PayOrder">, unpaid: Unpaid, context: Context): void {
    const { orderId, way, amount } = paid;
    const { holds, payment } = unpaid;
    const { ledger } = this.office;
    const atWindow = way === PaymentWay.Cash ? RefundWay.Cash : RefundWay.Terminal;
    const received =
      way === PaymentWay.Prepaid
        ? this.office.prepayments.receive(paid.prepaidAccountId!, this.assetOf(orderId, holds), amount)
        : { way: way === PaymentWay.Transfer ? BY_TRANSFER : atWindow, amount, transferId: 0 };
    if (isDebt(unpaid)) return ledger.payDebt(orderId, received, context);
    if (payment === undefined || payment.invoiceNumber === 0) {
      return ledger.payHolds(orderId, holds, received, context);
    }
    ledger.payInvoice(payment, received, `recorded ${payment.paymentId}`, context);
  }

  onCancelOrder({ orderId }: Decoder<"CancelOrder">, context: Context): void {
    const { ledger, holdLifecycle, events, invoiceHandlers, paymentHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { holds, payment } = ledger.unpaidOf(orderId, accountId);
    if (holds.length === 0 && payment === undefined) return context.reject(RejectionCode.NothingToPay);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    const showId = payment?.places[0].showId ?? holds[0].showId;
    if (payment?.invoiceNumber === 0) paymentHandlers.abandon(payment, context);
    else if (payment !== undefined) invoiceHandlers.cancel(payment, context);
    for (const hold of holds) {
      events.holdAndSeats(holdLifecycle.voidHold(hold, context), context);
      this.office.waitingListHandlers.offerFreed(hold.show, context);
    }
    this.office.emailHandlers.note("order-cancelled", accountId, showId, context, { orderId });
  }

  onOrder(query: Decoder<"Order">, context: Context): void {
    const { orderId, afterTicketId = 0 } = query.toObject();
    const { orders } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { name = "", mail = "" } = orders.get(orderId) ?? {};
    const { holds, payment, dueAmount } = this.office.ledger.unpaidOf(orderId, accountId);
    const all = this.ticketsOf(orderId);
    const listed = all.filter(({ id }) => id > afterTicketId);
    new encoders.OrderDetails().reply(context).set({
      orderId,
      accountId,
      dueAmount,
      ...this.balanceOf(orderId, all),
      paymentId: payment?.paymentId,
      invoiceNumber: payment?.invoiceNumber || undefined,
      isLast: listed.length <= orderTicketsMax,
      holds: holds.map((hold) => ({
        holdId: hold.id,
        showId: hold.showId,
        deadline: hold.deadline,
        amount: hold.amount,
        seatCount: hold.seatCount,
      })),
      tickets: listed.slice(0, orderTicketsMax).map((ticket) => this.describe(ticket)),
      name,
      mail,
    });
  }

  onBuyerOrders({ orderId }: Decoder<"BuyerOrders">, context: Context): void {
    const { orders } = this.office;
    const orderIds = orders.withAddress(orders.get(orderId)?.mail ?? "").slice(0, buyerOrdersMax);
    new encoders.BuyerOrderList().reply(context).set({ orders: orderIds.map((id) => ({ orderId: id })) });
  }

  private checkPayment(paid: Message<"PayOrder">, unpaid: Unpaid, context: Context): Rejection | undefined {
    const { accounts, ledger, prepayments } = this.office;
    const { orderId, way, amount, prepaidAccountId } = paid;
    const { holds, payment, dueAmount } = unpaid;
    const invoice = payment !== undefined && payment.invoiceNumber > 0 ? payment : undefined;
    const isTransfer =
      way === PaymentWay.Transfer && (isDebt(unpaid) ? ledger.invoiceOf(orderId) : invoice) !== undefined;
    const needsSeats = !isTransfer && !isDebt(unpaid);
    const isFit =
      prepaidAccountId === undefined
        ? isTransfer || way === PaymentWay.Cash || way === PaymentWay.Terminal
        : way === PaymentWay.Prepaid && accounts.ownerOf(prepaidAccountId) === context.principalId;
    if (!isFit) return new Rejection(RejectionCode.PaymentWayUnfit);
    const isWhole = invoice === undefined || invoice.places.length === holds.length;
    if (needsSeats && (holds.length === 0 || !isWhole)) return new Rejection(RejectionCode.NothingToPay);
    if ((paid.dueAmount ?? dueAmount) !== dueAmount) {
      return new Rejection(RejectionCode.PriceChanged, dueAmount);
    }
    if (amount !== dueAmount) {
      if (!this.mayDiffer(amount, dueAmount, isTransfer, context)) {
        return new Rejection(RejectionCode.PriceChanged, dueAmount);
      }
      if (amount === 0 || amount > paymentMax) return new Rejection(RejectionCode.AmountOutOfRange, amount);
      if (!ledger.hasRoom(orderId)) return new Rejection(RejectionCode.LimitReached, depositsMax);
    }
    const rejection = needsSeats ? this.checkSeats(unpaid, context) : undefined;
    if (rejection || prepaidAccountId === undefined) return rejection;
    return prepayments.check(prepaidAccountId, this.assetOf(orderId, holds), amount);
  }

  /** The box office gives change. A transfer has arrived as it is. */
  protected mayDiffer(amount: number, dueAmount: number, isTransfer: boolean, _context: Context): boolean {
    return isTransfer || amount < dueAmount;
  }

  private checkSeats({ holds, payment }: Unpaid, context: Context): Rejection | undefined {
    if (payment?.status === PaymentStatus.Authorised) {
      return new Rejection(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    const holdIds = holds.map((hold) => hold.id);
    return checkPurchase(this.office, holdIds, context);
  }

  /** @param holds empty for a debt */
  private assetOf(orderId: number, holds: readonly Hold[]): number {
    const { ledgerBook } = this.office;
    return holds.length === 0 ? ledgerBook.of(orderId)[0].assetId : holds[0].show.terms.assetId;
  }

  /** Describes what an order has paid without getting tickets, and what the venue owes it. */
  private balanceOf(orderId: number, tickets: readonly Ticket[]) {
    const { orders, payments, ledger, ledgerBook, ledgerHandlers, owedMoneyHandlers } = this.office;
    const refunds = [
      ...owedMoneyHandlers.owedTo(orderId),
      ...tickets.flatMap((ticket) => this.uncollected(ticket)),
    ];
    const owedBy = (...ways: PaymentWay[]): number =>
      refunds.reduce((sum, { way, amount }) => sum + (ways.includes(way) ? amount : 0), 0);
    const { paymentId = 0 } = orders.get(orderId) ?? {};
    return {
      ...ledgerHandlers.accountOf(orderId),
      debtAmount: ledgerBook.debtOf(orderId) || undefined,
      depositAmount: ledger.depositedBy(orderId),
      owedAmount: refunds.reduce((sum, { amount }) => sum + amount, 0),
      owedTransferAmount: owedBy(PaymentWay.Transfer),
      owedCashAmount: owedBy(PaymentWay.Cash, PaymentWay.Terminal),
      assetId: refunds[0]?.assetId,
      invoicePaymentId: payments.isInvoice(paymentId) ? paymentId : undefined,
    };
  }

  /** Lists the payments of a ticket of a cancelled show that waits for its refund at the box office; nothing for any other. */
  private uncollected({
    id: ticketId,
    showId,
    isValid,
  }: Ticket): { way: PaymentWay; amount: number; assetId: number }[] {
    const { shows, charges, receipts } = this.office;
    const { phase, terms } = shows.get(showId)!;
    const isOwed = phase === SalePhase.Cancelled && isValid;
    if (!isOwed || !charges.isPaidAtWindow(ticketId)) return [];
    return paidAmong(charges.of(ticketId)).map((charge) => ({
      way: charge.way === RefundWay.Card ? charges.methodOf(charge) : receipts.paymentMethodOf(charge.way, 0),
      amount: charge.amount,
      assetId: terms.assetId,
    }));
  }

  /** Finds the account of an order that the caller may read; otherwise rejects the request. */
  private accountOf(orderId: number, context: Context): number | undefined {
    const { orders, tickets, permissions } = this.office;
    const order = orders.get(orderId);
    const [ticket] = order !== undefined || orderId === 0 ? [] : tickets.of("orderId", orderId);
    const accountId = ticket?.accountId ?? order?.accountId;
    // Numbers are consecutive, so the orders of other customers look like unknown ones.
    if (accountId !== undefined && permissions.mayRead(accountId, context) === 0) return accountId;
    context.reject(RejectionCode.UnknownOrder, orderId);
    return undefined;
  }

  private ticketsOf(orderId: number): Ticket[] {
    return [...this.office.tickets.of("orderId", orderId)];
  }

  private describe(ticket: Ticket): Message<"OrderDetails">["tickets"][number] {
    const { shows, charges } = this.office;
    const { id: ticketId, seat } = ticket;
    const show = shows.get(ticket.showId)!;
    const { terms, plan } = show;
    const paidBy = charges.of(ticketId);
    return {
      ticketId,
      showId: terms.id,
      price: ticket.price,
      feeAmount: ticket.fee,
      taxAmount: taxIn(ticket.priceWithoutFee, show.taxOf(ticket.priceType)),
      ...describeProduct(show, ticket),
      ...this.office.answers.describe(ticket, show),
      priceType: ticket.priceType,
      status: ticket.status,
      issue: ticket.issue,
      isInside: ticket.isInside,
      isSubscription: ticket.isSubscription,
      isPaidAtWindow: charges.isPaidAtWindow(ticketId),
      isGift: paidBy.some(({ orderId, amount }) => amount > 0 && orderId !== ticket.orderId),
      exchangeNoticeMinutes: ticket.exchangeNoticeMinutes,
      voucherCode: this.office.tickets.voucherCodes.get(ticketId),
      sectionNumber: ticket.section + 1,
      ...(seat === noSeat ? { rowName: "", label: "" } : { seat, ...seatNameOf(plan.chart, seat) }),
    };
  }
}

/** True if all that is due is for tickets or refunds of reversed payments. */
const isDebt = ({ holds, payment, dueAmount }: Unpaid): boolean =>
  holds.length === 0 && payment === undefined && dueAmount > 0;
