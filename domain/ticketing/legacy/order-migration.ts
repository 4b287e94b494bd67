import type { Context } from "../../contract/context.ts";
import { PARTITION_IDS } from "../../partitions/partition-numbers.ts";
import {
  type Decoder,
  encoders,
  OrderStep,
  PaymentWay,
  RefundWay,
  TicketStatus,
} from "../ticketing-messages.ts";
import { nameIn } from "../orders/order-placement.ts";
import type { Office } from "../office/office.ts";
import type { Ticket } from "../tickets/ticket.ts";

/** Most tickets that one step publishes. Each has a few events, and a position of the log has 65,536. */
const stepMax = 1_000;
const stepUs = 10_000;

/**
 * Makes orders of the purchases that are in memory when version 4 is activated. The tickets of one account that one
 * payment bought, or else one hold, become one order, with the name that the window noted or the account's contact.
 *
 * The state changes at once, so that no handler meets a ticket without an order. The events for the history follow in
 * steps.
 */
export class OrderMigration {
  constructor(
    private readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "orders"
      | "charges"
      | "contacts"
      | "guests"
      | "series"
      | "placement"
      | "timeline"
    >,
  ) {}

  migrate(context: Context): void {
    const { holds, orders, payments, guests } = this.office;
    // The numbers lie in the range of this partition, and behind those that a time lost to a restore may have had.
    orders.lastId = holds.lastId - (holds.lastId % PARTITION_IDS) + payments.receiptNumbers.skippedThrough;
    this.groupTickets();
    this.markSubscriptions();
    guests.clear();
    const lastOrderId = orders.lastId;
    this.groupUnpaid(context);
    this.publishSome(0, lastOrderId, context);
  }

  onOrdersGoOn({ afterTicketId, lastOrderId }: Decoder<"OrdersGoOn">, context: Context): void {
    this.publishSome(afterTicketId, lastOrderId, context);
  }

  private groupTickets(): void {
    const { tickets, orders, charges, payments, contacts, guests, placement } = this.office;
    const byPurchase = new Map<string, number>();
    const paid = new Set<number>();
    const orderOf = (
      { holdId, showId }: Ticket,
      accountId: number,
      paymentId: number,
      isHolder: boolean,
    ): number => {
      const purchase = paymentId === 0 ? `${accountId} hold ${holdId}` : `${accountId} payment ${paymentId}`;
      let orderId = byPurchase.get(purchase);
      if (orderId === undefined) {
        byPurchase.set(purchase, (orderId = ++orders.lastId));
        const { name = "", mail = "" } = contacts.byAccount.get(accountId) ?? {};
        const isPayee = accountId === this.office.shows.get(showId)!.terms.payeeAccountId;
        const buyer = { name: (isPayee || name === "" ? guests.get(holdId) : undefined) ?? name, mail };
        const isStored = buyer.name !== "" || mail !== "" || !isHolder;
        if (isStored) orders.set({ ...placement.stored(orderId, accountId, []), ...buyer });
      }
      orders.keepWith(orderId, showId);
      return orderId;
    };
    const notePayment = (paymentId: number, accountId: number, orderId: number): void => {
      const payment = paymentId === 0 || paid.has(paymentId) ? undefined : payments.get(paymentId);
      if (payment?.accountId !== accountId) return;
      payments.change(payment, { orderId });
      paid.add(paymentId);
    };
    for (const ticket of tickets.all()) {
      const holderId = ticket.accountId;
      const holderOrderId = (ticket.orderId = orderOf(ticket, holderId, ticket.paymentId, true));
      notePayment(ticket.paymentId, holderId, holderOrderId);
      const migrated = charges.byTicket.get(ticket.id)?.map((charge) => {
        const { accountId, paymentId } = charge;
        const orderId = accountId === holderId ? holderOrderId : orderOf(ticket, accountId, paymentId, false);
        notePayment(paymentId, accountId, orderId);
        return { ...charge, orderId };
      });
      if (migrated !== undefined) charges.byTicket.set(ticket.id, migrated);
    }
    for (const due of payments.refunds.values()) {
      const { orderId = 0, places = [] } = payments.get(due.paymentId) ?? {};
      const showId = places.length === 1 ? places[0].showId : 0;
      payments.refunds.set(due.refundId, { ...due, orderId, showId });
    }
  }

  /** Earlier tickets do not say that they belong to a subscription, but their payment has its discount on several shows. */
  private markSubscriptions(): void {
    const { tickets, payments, series } = this.office;
    const discounted = [...series.values()].filter(({ discountPpm }) => discountPpm > 0);
    for (const ticket of discounted.length === 0 ? [] : tickets.all()) {
      const places = payments.get(ticket.paymentId)?.places ?? [];
      const isSubscription = discounted.some(({ discountPpm, showIds }) => {
        const ofSeries = places.filter(
          (place) => place.discountPpm === discountPpm && showIds.includes(place.showId),
        );
        return ofSeries.length > 1 && ofSeries.some(({ holdId }) => holdId === ticket.holdId);
      });
      if (isSubscription) ticket.isSubscription = true;
    }
  }

  /** Opens the orders of unpaid invoices and reservations. A card payment gets its order when it is captured. */
  private groupUnpaid(context: Context): void {
    const { holds, payments, placement, timeline } = this.office;
    const invoices = [...payments.open.values()].filter(({ invoiceNumber }) => invoiceNumber > 0);
    for (const invoice of invoices.slice(0, stepMax)) {
      const { paymentId, accountId, assetId, amount, places, recipient } = invoice;
      const showIds = places.map(({ showId }) => showId);
      const order = placement.stored(placement.open(accountId, showIds[0], context), accountId, showIds);
      const { orderId, mail } = order;
      placement.setBuyer({ ...order, paymentId }, { name: nameIn(recipient), mail }, context);
      payments.change(invoice, { orderId });
      for (const hold of places.map(({ holdId }) => holds.get(holdId))) {
        if (hold?.isPending) placement.assign(hold, orderId);
      }
      timeline.note(order, OrderStep.Invoiced, { showId: showIds[0], assetId, amount }, context);
    }
    const reservations = holds.allPending().filter((hold) => hold.isReserved && hold.note.orderId === 0);
    for (const hold of reservations.slice(0, stepMax)) placement.reserve(hold, context);
  }

  private publishSome(afterTicketId: number, lastOrderId: number, context: Context): void {
    const { tickets, orders, charges, payments, shows, timeline } = this.office;
    const named = new Set<number>();
    const name = (orderId: number): void => {
      const order = named.has(orderId) ? undefined : orders.get(orderId);
      if (order !== undefined) new encoders.OrderChanged().publish(context).set(order);
      named.add(orderId);
    };
    let id = afterTicketId;
    for (let count = 0; count < stepMax; count++) {
      id = tickets.next(id);
      const ticket = tickets.get(id);
      // Only tickets from before the activation have no time of sale.
      if (ticket?.soldAt !== 0) return;
      const { id: showId, assetId } = shows.get(ticket.showId)!.terms;
      const details = { ticketId: id, ticketCount: 1, showId, assetId, clerkPrincipalId: undefined };
      const holder = { orderId: ticket.orderId, accountId: ticket.accountId };
      if (holder.orderId <= lastOrderId) {
        name(holder.orderId);
        timeline.note(holder, OrderStep.Migrated, details, context);
      }
      for (const charge of charges.of(id)) {
        if (charge.orderId > lastOrderId || charge.amount === 0) continue;
        const isTransfer = charge.way === RefundWay.Card && payments.isInvoice(charge.paymentId);
        const way = isTransfer ? PaymentWay.Transfer : (charge.way as number as PaymentWay);
        name(charge.orderId);
        timeline.note(charge, OrderStep.Paid, { ...details, way, amount: charge.amount }, context);
        // A refund since the activation has a time, and a receipt with the order.
        if (ticket.status !== TicketStatus.Refunded || ticket.voidedAt !== 0) continue;
        const amount = ticket.price - ticket.keptAmount;
        timeline.note(charge, OrderStep.Refunded, { ...details, way, amount }, context);
      }
    }
    new encoders.OrdersGoOn()
      .schedule(context, context.now + stepUs, 0)
      .set({ afterTicketId: id, lastOrderId });
  }
}
