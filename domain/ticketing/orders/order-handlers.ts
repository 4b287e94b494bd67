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
  TicketStatus,
} from "../ticketing-messages.ts";
import { TicketFlag } from "../tickets/ticket-table.ts";
import { buyerOrdersMax, orderTicketsMax } from "./orders-part.ts";
import type { Office } from "../office/office.ts";
import { ORDER_LEDGER, PAYMENT_LEDGER } from "../ticketing-versions.ts";
import { payWholeOrder } from "../legacy/before-ledger.ts";
import { depositsMax, paymentMax, type Unpaid } from "../ledger/order-ledger.ts";
import { BY_TRANSFER } from "../ledger/deposits.ts";
import { paidAmong } from "../payments/ticket-charges.ts";

/** Handles the office's commands for one order, and the queries of orders. Cold path. */
export class OrderHandlers {
  constructor(
    private readonly office: Pick<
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
    >,
  ) {}

  onChangeOrder(command: Decoder<"ChangeOrder">, context: Context): void {
    const { orderId, ...buyer } = command.toObject();
    const { tickets, placement, timeline } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const showIds = this.ticketsOf(orderId).map((ticketId) => tickets.showOf(ticketId));
    const order = placement.stored(orderId, accountId, showIds);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    placement.setBuyer(order, buyer, context);
    timeline.note(order, OrderStep.BuyerChanged, {}, context);
  }

  onResendOrder({ orderId }: Decoder<"ResendOrder">, context: Context): void {
    const { orders, shows, tickets, emailHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    if (!orders.get(orderId)?.mail) return context.reject(RejectionCode.OrderWithoutAddress, orderId);
    const hasTickets = this.ticketsOf(orderId).some((ticketId) => {
      const { startsAt } = shows.get(tickets.showOf(ticketId))!.terms;
      const isOver = startsAt !== 0 && startsAt + DAY_US <= context.now;
      return tickets.statusOf(ticketId) === TicketStatus.Valid && !isOver;
    });
    const { slots } = this.office.ledger.unpaidOf(orderId, accountId);
    if (!hasTickets && slots.length === 0) return context.reject(RejectionCode.NothingToSend, orderId);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    if (hasTickets) emailHandlers.note("tickets", accountId, 0, context, { orderId });
    if (slots.length > 0) emailHandlers.seatsHeld(slots[0], context);
  }

  onReservationStands({ key: orderId }: Decoder<"ReservationStands">, context: Context): void {
    const order = this.office.orders.get(orderId);
    const [slot] = order === undefined ? [] : this.office.ledger.unpaidOf(orderId, order.accountId).slots;
    if (slot !== undefined) this.office.emailHandlers.seatsHeld(slot, context);
  }

  onPayOrder(command: Decoder<"PayOrder">, context: Context): void {
    const paid = command.toObject();
    const { orderId, way, amount } = paid;
    const { ledger, transfers, paymentHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const unpaid = ledger.unpaidOf(orderId, accountId);
    const rejection = this.checkPayment(paid, unpaid, context);
    if (rejection) return reject(rejection, context);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    const { slots, payment } = unpaid;
    if (payment?.invoiceNumber === 0 && amount === unpaid.dueAmount) {
      paymentHandlers.abandon(payment, context);
    }
    if (context.version < ORDER_LEDGER) return payWholeOrder(this.office, unpaid, way, context);
    const atWindow = way === PaymentWay.Cash ? RefundWay.Cash : RefundWay.Terminal;
    const received =
      way === PaymentWay.Prepaid
        ? this.office.prepayments.receive(paid.prepaidAccountId!, this.assetOf(orderId, slots), amount)
        : { way: way === PaymentWay.Transfer ? BY_TRANSFER : atWindow, amount, transferId: 0 };
    if (isDebt(unpaid)) return ledger.payDebt(orderId, received, context);
    if (payment === undefined || payment.invoiceNumber === 0) {
      return ledger.payHolds(orderId, slots, received, context);
    }
    if (way === PaymentWay.Transfer && context.version < PAYMENT_LEDGER) {
      transfers.expect(payment.paymentId, amount);
    }
    ledger.payInvoice(payment, received, `recorded ${payment.paymentId}`, context);
  }

  onCancelOrder({ orderId }: Decoder<"CancelOrder">, context: Context): void {
    const { holds, ledger, holdLifecycle, events, invoiceHandlers, paymentHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { slots, payment } = ledger.unpaidOf(orderId, accountId);
    if (slots.length === 0 && payment === undefined) return context.reject(RejectionCode.NothingToPay);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    const showId = payment?.places[0].showId ?? holds.showId[slots[0]];
    if (payment?.invoiceNumber === 0) paymentHandlers.abandon(payment, context);
    else if (payment !== undefined) invoiceHandlers.cancel(payment, context);
    for (const slot of slots) {
      events.holdAndSeats(holdLifecycle.voidHold(slot, context), context);
      this.office.waitingListHandlers.offerFreed(holds.showAt(slot), context);
    }
    this.office.emailHandlers.note("order-cancelled", accountId, showId, context, { orderId });
  }

  onOrder(query: Decoder<"Order">, context: Context): void {
    const { orderId, afterTicketId = 0 } = query.toObject();
    const { orders, holds } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { name = "", mail = "" } = orders.get(orderId) ?? {};
    const { slots, payment, dueAmount } = this.office.ledger.unpaidOf(orderId, accountId);
    const all = this.ticketsOf(orderId);
    const ticketIds = all.filter((ticketId) => ticketId > afterTicketId);
    new encoders.OrderDetails().reply(context).set({
      orderId,
      accountId,
      dueAmount,
      ...this.balanceOf(orderId, all),
      paymentId: payment?.paymentId,
      invoiceNumber: payment?.invoiceNumber || undefined,
      isLast: ticketIds.length <= orderTicketsMax,
      holds: slots.map((slot) => ({
        holdId: holds.id[slot],
        showId: holds.showId[slot],
        deadline: holds.deadline[slot],
        amount: holds.amount[slot],
        seatCount: holds.count[slot],
      })),
      tickets: ticketIds.slice(0, orderTicketsMax).map((ticketId) => this.describe(ticketId)),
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
    const { slots, payment, dueAmount } = unpaid;
    const invoice = payment !== undefined && payment.invoiceNumber > 0 ? payment : undefined;
    const isTransfer =
      way === PaymentWay.Transfer && (isDebt(unpaid) ? ledger.invoiceOf(orderId) : invoice) !== undefined;
    const needsSeats = !isTransfer && !isDebt(unpaid);
    const isFit =
      prepaidAccountId === undefined
        ? isTransfer || way === PaymentWay.Cash || way === PaymentWay.Terminal
        : way === PaymentWay.Prepaid && accounts.ownerOf(prepaidAccountId) === context.principalId;
    if (!isFit) return new Rejection(RejectionCode.PaymentWayUnfit);
    const isWhole = invoice === undefined || invoice.places.length === slots.length;
    if (needsSeats && (slots.length === 0 || !isWhole)) return new Rejection(RejectionCode.NothingToPay);
    if ((paid.dueAmount ?? dueAmount) !== dueAmount) {
      return new Rejection(RejectionCode.PriceChanged, dueAmount);
    }
    if (amount !== dueAmount) {
      // The box office gives change. A transfer has arrived as it is.
      const mayDiffer = context.version >= ORDER_LEDGER && (isTransfer || amount < dueAmount);
      if (!mayDiffer) return new Rejection(RejectionCode.PriceChanged, dueAmount);
      if (amount === 0 || amount > paymentMax) return new Rejection(RejectionCode.AmountOutOfRange, amount);
      if (!ledger.hasRoom(orderId)) return new Rejection(RejectionCode.LimitReached, depositsMax);
    }
    const rejection = needsSeats ? this.checkSeats(unpaid, context) : undefined;
    if (rejection || prepaidAccountId === undefined) return rejection;
    return prepayments.check(prepaidAccountId, this.assetOf(orderId, slots), amount);
  }

  private checkSeats({ slots, payment }: Unpaid, context: Context): Rejection | undefined {
    if (payment?.status === PaymentStatus.Authorised) {
      return new Rejection(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    const holdIds = slots.map((slot) => this.office.holds.id[slot]);
    return checkPurchase(this.office, holdIds, context);
  }

  /** @param slots empty for a debt */
  private assetOf(orderId: number, slots: readonly number[]): number {
    const { holds, ledgerBook } = this.office;
    return slots.length === 0 ? ledgerBook.of(orderId)[0].assetId : holds.showAt(slots[0]).terms.assetId;
  }

  /** Describes what an order has paid without getting tickets, and what the venue owes it. */
  private balanceOf(orderId: number, ticketIds: readonly number[]) {
    const { orders, payments, ledger, ledgerBook, ledgerHandlers, owedMoneyHandlers } = this.office;
    const refunds = [
      ...owedMoneyHandlers.owedTo(orderId),
      ...ticketIds.flatMap((id) => this.uncollected(id)),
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
  private uncollected(ticketId: number): { way: PaymentWay; amount: number; assetId: number }[] {
    const { tickets, shows, charges, receipts } = this.office;
    const { phase, terms } = shows.get(tickets.showOf(ticketId))!;
    const isOwed = phase === SalePhase.Cancelled && tickets.statusOf(ticketId) === TicketStatus.Valid;
    if (!isOwed || !charges.isPaidAtWindow(ticketId)) return [];
    return paidAmong(charges.of(ticketId)).map(({ way, paymentId, amount }) => ({
      way: receipts.paymentMethodOf(way, paymentId),
      amount,
      assetId: terms.assetId,
    }));
  }

  /** Finds the account of an order that the caller may read; otherwise rejects the request. */
  private accountOf(orderId: number, context: Context): number | undefined {
    const { orders, tickets, permissions } = this.office;
    const order = orders.get(orderId);
    const ticketId = order !== undefined || orderId === 0 ? 0 : tickets.nextOf("orderId", orderId, 0);
    const accountId = ticketId === 0 ? order?.accountId : tickets.accountOf(ticketId);
    // Numbers are consecutive, so the orders of other customers look like unknown ones.
    if (accountId !== undefined && permissions.mayRead(accountId, context) === 0) return accountId;
    context.reject(RejectionCode.UnknownOrder, orderId);
    return undefined;
  }

  private ticketsOf(orderId: number): number[] {
    return this.office.tickets.allOf("orderId", orderId);
  }

  private describe(ticketId: number): Message<"OrderDetails">["tickets"][number] {
    const { tickets, shows, charges } = this.office;
    const [page, at] = [tickets.pageOf(ticketId), tickets.rowOf(ticketId)];
    const { terms, plan } = shows.get(page.showId[at])!;
    const seat = page.seat[at];
    const paidBy = charges.of(ticketId);
    return {
      ticketId,
      showId: terms.id,
      price: page.price[at],
      feeAmount: page.fee[at],
      taxAmount: taxIn(page.price[at] - page.fee[at], terms.taxPpm),
      priceType: page.priceType[at],
      status: page.status[at] as TicketStatus,
      issue: page.issue[at],
      isInside: (page.flags[at] & TicketFlag.Inside) !== 0,
      isSubscription: (page.flags[at] & TicketFlag.Subscription) !== 0,
      isPaidAtWindow: charges.isPaidAtWindow(ticketId),
      isGift: paidBy.some(({ orderId, amount }) => amount > 0 && orderId !== page.orderId[at]),
      sectionNumber: page.section[at] + 1,
      ...(seat === noSeat ? { rowName: "", label: "" } : { seat, ...seatNameOf(plan.chart, seat) }),
    };
  }
}

/** True if all that is due is for tickets or refunds of reversed payments. */
const isDebt = ({ slots, payment, dueAmount }: Unpaid): boolean =>
  slots.length === 0 && payment === undefined && dueAmount > 0;
