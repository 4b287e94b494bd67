import type { Context } from "../../contract/context.ts";
import { publishRefundThroughHolder } from "../legacy/account-money.ts";
import { noSection } from "./office-change.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { nameSeat } from "../seating/seat-names.ts";
import { type Show, noSeat } from "../halls/show.ts";
import {
  type Encoder,
  encoders,
  type HoldStatus,
  OrderStep,
  RefundWay,
  type SeatState,
} from "../ticketing-messages.ts";
import { type Charge, payingAccountOf } from "../payments/ticket-charges.ts";
import { GUEST_NAMES, NAMED_SEATS, PAYMENT_EVENTS, REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "./office.ts";

/** Calculates `showSectionId`, as the contract defines it. */
export function showSectionIdOf(showId: number, section: number): number {
  return showId * 1_000 + section + 1;
}

export type EventParts = Pick<
  Office,
  "holds" | "tickets" | "change" | "receipts" | "records" | "hooks" | "timeline"
>;

/** Publishes the changes of a command from `change`. Hot path. */
export class OfficeEvents {
  private readonly saleChanged = new encoders.SaleChanged();
  private readonly seatsChanged = new encoders.SeatsChanged();
  private readonly holdChanged = new encoders.HoldChanged();
  private readonly ticketsIssued = new encoders.TicketsIssued();
  private readonly ticketsPaid = new encoders.TicketsPaid();
  private readonly refundDue = new encoders.RefundDue();
  private readonly ticketsRefunded = new encoders.TicketsRefunded();
  private readonly ticketPlaces = new encoders.TicketPlaces();
  private readonly fieldsChanged = new encoders.PurchaseFieldsChanged();
  private readonly guestNamed = new encoders.GuestNamed();

  constructor(protected readonly office: EventParts) {}

  sale(show: Show, context: Context): void {
    const changed = this.saleChanged.publish(context);
    changed.showId = show.terms.id;
    changed.onSaleAt = show.terms.onSaleAt;
    changed.phase = show.phase;
  }

  /**
   * Publishes one event for each section with changed seats. Adjacent seats with the same state form one run.
   */
  seats(context: Context): void {
    const { seats, count, area, show } = this.office.change;
    if (area !== noSection) this.beginSeats(show, area, context);
    let i = 0;
    while (i < count) {
      const section = show.sectionOf(seats[i]);
      const { runs } = this.beginSeats(show, section, context);
      while (i < count && show.sectionOf(seats[i]) === section) {
        const first = seats[i];
        const state = show.state[first];
        let end = first + 1;
        for (i++; i < count && seats[i] === end && show.state[end] === state; i++) {
          if (show.sectionOf(end) !== section) break;
          end++;
        }
        runs.add();
        runs.seat = first;
        runs.seatCount = end - first;
        runs.state = state as SeatState;
      }
    }
  }

  hold(slot: number, context: Context): void {
    const { holds } = this.office;
    const changed = this.holdChanged.publish(context);
    changed.accountId = holds.accountId[slot];
    changed.holdId = holds.id[slot];
    changed.showId = holds.showId[slot];
    changed.deadline = holds.deadline[slot];
    changed.amount = holds.amount[slot];
    changed.seatCount = holds.count[slot];
    changed.status = holds.status[slot] as HoldStatus;
    changed.isExtended = holds.extended[slot] !== 0;
  }

  /** Publishes the name of a customer, or of a guest at the window. */
  guest(accountId: number, holdId: number | undefined, name: string, context: Context): void {
    if (context.version >= GUEST_NAMES) this.guestNamed.publish(context).set({ accountId, holdId, name });
  }

  /** Publishes the purchase of a hold, and reports it to extensions. */
  purchase(context: Context): void {
    const { holds, change, receipts, records, hooks } = this.office;
    const { slot } = change;
    this.seats(context);
    this.hold(slot, context);
    const issued = this.ticketsIssued.publish(context);
    issued.accountId = holds.accountId[slot];
    issued.holdId = holds.id[slot];
    issued.showId = holds.showId[slot];
    issued.firstTicketId = holds.firstTicketId[slot];
    issued.amount = change.paidAmount;
    issued.ticketCount = holds.count[slot];
    if (change.paidBy === undefined) this.payment(holds.accountId[slot], false, context);
    else this.eachCharge(change.show, change.paidBy, false, context);
    receipts.purchase(context);
    this.places(holds.firstTicketId[slot], holds.count[slot], context);
    this.office.timeline.ofTickets(holds.firstTicketId[slot], holds.count[slot], OrderStep.Issued, context);
    const purchase = records.purchases.size === 0 ? undefined : records.purchases.get(holds.id[slot]);
    if (purchase !== undefined) {
      this.fieldsChanged.publish(context).set({ holdId: holds.id[slot], ...purchase });
    }
    hooks.purchased(change.show, holds.firstTicketId[slot], holds.count[slot], change.paidAmount, context);
  }

  /** Publishes the refund of tickets of one account, and reports it to extensions. */
  refund(context: Context): void {
    const { change, hooks } = this.office;
    this.publishRefund(context);
    for (const { ticketId } of change.refunded) {
      this.office.timeline.ofTickets(ticketId, 1, OrderStep.Returned, context);
    }
    hooks.refunded(
      change.show,
      change.refunded.map(({ ticketId }) => ticketId),
      change.paidAmount,
      context,
    );
  }

  /** Publishes one event for each run of consecutive ids, and those of the money. */
  private publishRefund(context: Context): void {
    const { tickets, change, receipts } = this.office;
    const { refunded: all, show } = change;
    const accountId = tickets.accountOf(all[0].ticketId);
    this.seats(context);
    for (let at = 0; at < all.length;) {
      const first = at;
      let amount = 0;
      do amount += all[at++].amount;
      while (at < all.length && all[at].ticketId === all[at - 1].ticketId + 1);
      const refunded = this.ticketsRefunded.publish(context);
      refunded.accountId = accountId;
      refunded.showId = show.terms.id;
      refunded.ticketId = all[first].ticketId;
      refunded.amount = amount;
      refunded.ticketCount = at - first;
    }
    if (context.version < REFUND_METHODS) return publishRefundThroughHolder(this, change, accountId, context);
    this.paidBack(show, context);
    receipts.returned(show, context);
  }

  /** Publishes the amounts that customers got back, each with its payment method. */
  paidBack(show: Show, context: Context): void {
    const { change } = this.office;
    this.eachCharge(show, change.paidBack, true, context);
    for (const due of change.refundsDue) if (!due.isForOffice) this.refundDue.publish(context).set(due);
  }

  private eachCharge(show: Show, charges: readonly Charge[], isRefund: boolean, context: Context): void {
    const { change } = this.office;
    const { payeeAccountId, feeAccountId } = show.terms;
    let feeLeft = change.paidFee;
    for (const charge of charges) {
      const fee = Math.min(feeLeft, charge.amount);
      feeLeft -= fee;
      change.show = show;
      change.isPaidOutside = charge.way !== RefundWay.Account;
      this.paid(payingAccountOf(charge), payeeAccountId, charge.amount - fee, isRefund, context);
      this.paid(payingAccountOf(charge), feeAccountId, fee, isRefund, context);
    }
  }

  /** Publishes a payment for a changed ticket. */
  charged({ way, accountId, amount }: Charge, show: Show, context: Context): void {
    const { change } = this.office;
    change.show = show;
    change.isPaidOutside = way !== RefundWay.Account;
    this.paid(accountId, show.terms.payeeAccountId, amount, false, context);
  }

  /** Publishes a payment or refund of the customer, with one event for each account on the other side. */
  payment(accountId: number, isRefund: boolean, context: Context): void {
    const { paidAmount, paidFee, show } = this.office.change;
    if (context.version < PAYMENT_EVENTS) return;
    const { payeeAccountId, feeAccountId } = show.terms;
    this.paid(accountId, payeeAccountId, paidAmount - paidFee, isRefund, context);
    this.paid(accountId, feeAccountId, paidFee, isRefund, context);
  }

  /** Publishes a payment between two accounts for a resold ticket. */
  paidBetween(accountId: number, sellerId: number, amount: number, show: Show, context: Context): void {
    const { change } = this.office;
    change.show = show;
    change.isPaidOutside = false;
    this.paid(accountId, sellerId, amount, false, context);
  }

  paid(accountId: number, payeeAccountId: number, amount: number, isRefund: boolean, context: Context): void {
    if (amount === 0) return;
    const { isPaidOutside, show } = this.office.change;
    const { id, assetId } = show.terms;
    const paid = this.ticketsPaid.publish(context);
    paid.accountId = accountId;
    paid.showId = id;
    paid.payeeAccountId = payeeAccountId;
    paid.assetId = assetId;
    paid.amount = amount;
    paid.isRefund = isRefund;
    paid.isOutside = isPaidOutside;
  }

  /** Publishes the places of new or exchanged tickets of one purchase. */
  places(firstTicketId: number, ticketCount: number, context: Context): void {
    if (context.version < NAMED_SEATS) return;
    const { tickets, change } = this.office;
    const { plan } = change.show;
    const purchase = tickets.pageOf(firstTicketId);
    const printed = this.ticketPlaces.publish(context);
    printed.accountId = purchase.accountId[tickets.rowOf(firstTicketId)];
    printed.holdId = purchase.holdId[tickets.rowOf(firstTicketId)];
    printed.showId = change.show.terms.id;
    printed.firstTicketId = firstTicketId;
    const { places } = printed;
    for (let ticketId = firstTicketId; ticketId < firstTicketId + ticketCount; ticketId++) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      const seat = page.seat[at];
      places.add();
      places.sectionNumber = page.section[at] + 1;
      places.price = page.price[at];
      places.category = categoryOf(change.show, seat, page.section[at]);
      if (seat === noSeat) continue;
      places.seat = seat;
      nameSeat(plan.chart, seat, places);
    }
  }

  private beginSeats(show: Show, section: number, context: Context): Encoder<"SeatsChanged"> {
    const changed = this.seatsChanged.publish(context);
    changed.showSectionId = showSectionIdOf(show.terms.id, section);
    changed.sequence = ++show.sectionSequence[section];
    changed.freeCount = Math.max(0, show.sectionFree[section]);
    return changed;
  }
}
