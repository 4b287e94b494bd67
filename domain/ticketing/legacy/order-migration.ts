import type { Context } from "../../contract/context.ts";
import { PARTITION_IDS } from "../../partitions/partition-numbers.ts";
import { reserved } from "../holds/hold-deadlines.ts";
import {
  type Decoder,
  encoders,
  HoldStatus,
  OrderStep,
  PaymentWay,
  RefundWay,
  TicketStatus,
} from "../ticketing-messages.ts";
import { TicketFlag } from "../tickets/ticket-table.ts";
import { nameIn } from "../orders/order-placement.ts";
import type { Office } from "../office/office.ts";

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
    const orderOf = (ticketId: number, accountId: number, paymentId: number, isHolder: boolean): number => {
      const [holdId, showId] = [tickets.holdOf(ticketId), tickets.showOf(ticketId)];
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
    for (let id = tickets.next(0); id !== 0; id = tickets.next(id)) {
      const [page, at] = [tickets.pageOf(id), tickets.rowOf(id)];
      const holderId = page.accountId[at];
      const holderOrderId = (page.orderId[at] = orderOf(id, holderId, page.paymentId[at], true));
      notePayment(page.paymentId[at], holderId, holderOrderId);
      const migrated = charges.byTicket.get(id)?.map((charge) => {
        const { accountId, paymentId } = charge;
        const orderId = accountId === holderId ? holderOrderId : orderOf(id, accountId, paymentId, false);
        notePayment(paymentId, accountId, orderId);
        return { ...charge, orderId };
      });
      if (migrated !== undefined) charges.byTicket.set(id, migrated);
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
    for (let id = discounted.length === 0 ? 0 : tickets.next(0); id !== 0; id = tickets.next(id)) {
      const [page, at] = [tickets.pageOf(id), tickets.rowOf(id)];
      const places = payments.get(page.paymentId[at])?.places ?? [];
      const isSubscription = discounted.some(({ discountPpm, showIds }) => {
        const ofSeries = places.filter(
          (place) => place.discountPpm === discountPpm && showIds.includes(place.showId),
        );
        return ofSeries.length > 1 && ofSeries.some(({ holdId }) => holdId === page.holdId[at]);
      });
      if (isSubscription) page.flags[at] |= TicketFlag.Subscription;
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
      for (const slot of places.map(({ holdId }) => holds.find(holdId))) {
        if (holds.status[slot] === HoldStatus.Pending) placement.assign(slot, orderId);
      }
      timeline.note(order, OrderStep.Invoiced, { showId: showIds[0], assetId, amount }, context);
    }
    const reservations = holds.slotsById().filter((slot) => {
      const isReserved = holds.status[slot] === HoldStatus.Pending && holds.extended[slot] === reserved;
      return isReserved && holds.noteOf(slot).orderId === 0;
    });
    for (const slot of reservations.slice(0, stepMax)) placement.reserve(slot, context);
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
      // Only tickets from before the activation have no time of sale.
      if (id === 0 || tickets.pageOf(id).soldAt[tickets.rowOf(id)] !== 0) return;
      const [page, at] = [tickets.pageOf(id), tickets.rowOf(id)];
      const { id: showId, assetId } = shows.get(page.showId[at])!.terms;
      const ticket = { ticketId: id, ticketCount: 1, showId, assetId, clerkPrincipalId: undefined };
      const holder = { orderId: page.orderId[at], accountId: page.accountId[at] };
      if (holder.orderId <= lastOrderId) {
        name(holder.orderId);
        timeline.note(holder, OrderStep.Migrated, ticket, context);
      }
      for (const charge of charges.of(id)) {
        if (charge.orderId > lastOrderId || charge.amount === 0) continue;
        const isTransfer = charge.way === RefundWay.Card && payments.isInvoice(charge.paymentId);
        const way = isTransfer ? PaymentWay.Transfer : (charge.way as number as PaymentWay);
        name(charge.orderId);
        timeline.note(charge, OrderStep.Paid, { ...ticket, way, amount: charge.amount }, context);
        // A refund since the activation has a time, and a receipt with the order.
        if (page.status[at] !== TicketStatus.Refunded || page.voidedAt[at] !== 0) continue;
        const amount = page.price[at] - page.keptAmount[at];
        timeline.note(charge, OrderStep.Refunded, { ...ticket, way, amount }, context);
      }
    }
    new encoders.OrdersGoOn()
      .schedule(context, context.now + stepUs, 0)
      .set({ afterTicketId: id, lastOrderId });
  }
}
