import type { Context } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { noSeat } from "../halls/show.ts";
import { checkHolds } from "../payments/held-together.ts";
import type { Payment } from "../payments/payment-book.ts";
import { taxIn } from "../prices/share.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import { showsPerSeriesMax } from "../ticketing-limits.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStep,
  PaymentStatus,
  PaymentWay,
  RejectionCode,
  TicketStatus,
} from "../ticketing-messages.ts";
import { TicketFlag } from "../tickets/ticket-table.ts";
import { buyerOrdersMax, orderTicketsMax } from "./orders-part.ts";
import type { Office } from "../office/office.ts";

/** The unpaid part of an order. */
interface Unpaid {
  readonly slots: readonly number[];
  readonly payment: Payment | undefined;
  readonly dueAmount: number;
}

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
      | "orders"
      | "change"
      | "checks"
      | "permissions"
      | "timeline"
      | "placement"
      | "emailHandlers"
      | "invoiceHandlers"
      | "paymentHandlers"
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
    const { slots } = this.unpaidOf(orderId, accountId);
    if (!hasTickets && slots.length === 0) return context.reject(RejectionCode.NothingToSend, orderId);
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    if (hasTickets) emailHandlers.note("tickets", accountId, 0, context, { orderId });
    if (slots.length > 0) emailHandlers.seatsHeld(slots[0], context);
  }

  onReservationStands({ key: orderId }: Decoder<"ReservationStands">, context: Context): void {
    const order = this.office.orders.get(orderId);
    const [slot] = order === undefined ? [] : this.unpaidOf(orderId, order.accountId).slots;
    if (slot !== undefined) this.office.emailHandlers.seatsHeld(slot, context);
  }

  onPayOrder({ orderId, way, amount }: Decoder<"PayOrder">, context: Context): void {
    const { holds, change, invoiceHandlers, paymentHandlers } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { slots, payment, dueAmount } = this.unpaidOf(orderId, accountId);
    const invoice = payment !== undefined && payment.invoiceNumber > 0 ? payment : undefined;
    const isTransfer = way === PaymentWay.Transfer && invoice !== undefined;
    if (!isTransfer && way !== PaymentWay.Cash && way !== PaymentWay.Terminal) {
      return context.reject(RejectionCode.PaymentWayUnfit);
    }
    const isWhole = invoice === undefined || invoice.places.length === slots.length;
    if (!isTransfer && (slots.length === 0 || !isWhole)) return context.reject(RejectionCode.NothingToPay);
    if (amount !== dueAmount) return context.reject(RejectionCode.PriceChanged, dueAmount);
    if (isTransfer) {
      new encoders.OrderUpdated().reply(context).orderId = orderId;
      return void paymentHandlers.captureWhole(invoice, `recorded ${invoice.paymentId}`, context);
    }
    if (payment?.status === PaymentStatus.Authorised) {
      return context.reject(RejectionCode.PaymentUnderWay, payment.paymentId);
    }
    const holdIds = slots.map((slot) => holds.id[slot]);
    if (change.isRefused(checkHolds(this.office, holdIds, context), context)) return;
    new encoders.OrderUpdated().reply(context).orderId = orderId;
    if (invoice !== undefined) invoiceHandlers.cancel(invoice, context);
    else if (payment !== undefined) paymentHandlers.abandon(payment, context);
    paymentHandlers.sellAtWindow(holdIds, way === PaymentWay.Terminal, "", context);
  }

  onOrder(query: Decoder<"Order">, context: Context): void {
    const { orderId, afterTicketId = 0 } = query.toObject();
    const { orders, holds } = this.office;
    const accountId = this.accountOf(orderId, context);
    if (accountId === undefined) return;
    const { name = "", mail = "" } = orders.get(orderId) ?? {};
    const { slots, payment, dueAmount } = this.unpaidOf(orderId, accountId);
    const ticketIds = this.ticketsOf(orderId).filter((ticketId) => ticketId > afterTicketId);
    new encoders.OrderDetails().reply(context).set({
      orderId,
      accountId,
      dueAmount,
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

  private unpaidOf(orderId: number, accountId: number): Unpaid {
    const { holds, orders, payments } = this.office;
    const slots = holds
      .pendingOf("accountId", accountId)
      .filter((slot) => holds.noteOf(slot).orderId === orderId)
      .sort((a, b) => holds.id[a] - holds.id[b])
      .slice(0, showsPerSeriesMax);
    const open = payments.open.get(orders.get(orderId)?.paymentId ?? 0);
    // An invoice stays due after its seats are free again, because a late transfer buys them if they still are.
    if (open !== undefined && open.invoiceNumber > 0) return { slots, payment: open, dueAmount: open.amount };
    const dueAmount = slots.reduce((sum, slot) => sum + holds.amount[slot], 0);
    return { slots, payment: slots.length === 0 ? undefined : open, dueAmount };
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
