import type { Context } from "../../contract/context.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { nameSeat } from "../seating/seat-names.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { type Encoder, encoders, OrderStep, RefundWay, type SeatState } from "../ticketing-messages.ts";
import { type Charge, payingAccountOf } from "../payments/ticket-charges.ts";
import type { Office } from "./office.ts";
import { type ChangedPlaces, noSection } from "../holds/places.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";
import type { Purchase } from "../tickets/till.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Hold } from "../holds/hold.ts";
import { MATCHING_REPORTS } from "../ticketing-versions.ts";
import { isPriceType } from "../products/product.ts";
import { productNameOf } from "../products/product-names.ts";

/** Calculates `showSectionId`, as the contract defines it. */
function showSectionIdOf(showId: number, section: number): number {
  return showId * 1_000 + section + 1;
}

export type EventParts = Pick<Office, "tickets" | "receipts" | "records" | "hooks" | "timeline">;

/** Money that a customer pays or gets back, in minor units. */
export interface MoneyFlow {
  readonly accountId: number;
  readonly amount: number;
  readonly isRefund: boolean;
  /** True if the money comes from outside or goes there, through a payment service or as cash. */
  readonly isOutside: boolean;
}

/** Publishes the results of commands. */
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
  seats(show: Show, { area, seats, lines }: ChangedPlaces, context: Context): void {
    const count = seats.length;
    if (lines.length > 0) {
      for (const each of new Set(lines.flatMap((line) => show.areasOf(line.productNumber, line.area)))) {
        this.beginSeats(show, each, context);
      }
    } else if (area !== noSection) this.beginSeats(show, area, context);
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

  holdAndSeats({ hold, show, changed, sources }: HoldResult, context: Context): void {
    this.seats(show, changed, context);
    this.hold(hold, context);
    if (sources !== undefined) for (const source of sources) this.hold(source.hold, context);
  }

  /** Publishes a hold, and reports it to extensions. */
  hold(hold: Hold, context: Context): void {
    const changed = this.holdChanged.publish(context);
    changed.accountId = hold.accountId;
    changed.holdId = hold.id;
    changed.showId = hold.showId;
    changed.deadline = hold.deadline;
    changed.amount = hold.amount;
    changed.seatCount = hold.seatCount;
    changed.status = hold.status;
    changed.isExtended = hold.isExtended;
    this.office.hooks.held(hold, context);
  }

  /** Publishes the name of a customer, or of a guest at the window. */
  guest(accountId: number, holdId: number | undefined, name: string, context: Context): void {
    this.guestNamed.publish(context).set({ accountId, holdId, name });
  }

  /** Publishes the purchase of a hold, and reports it to extensions. */
  purchase(purchase: Purchase, context: Context): void {
    const { receipts, records, hooks, timeline } = this.office;
    const { show, holdId, accountId, firstTicketId, ticketCount, amount, fee, isOutside, charges } = purchase;
    this.holdAndSeats(purchase, context);
    const issued = this.ticketsIssued.publish(context);
    issued.accountId = accountId;
    issued.holdId = holdId;
    issued.showId = show.terms.id;
    issued.firstTicketId = firstTicketId;
    issued.amount = amount;
    issued.ticketCount = ticketCount;
    if (charges !== undefined) this.eachCharge(show, charges, fee, false, context);
    else this.payment(show, { accountId, amount, isRefund: false, isOutside }, fee, context);
    receipts.purchase(purchase, context);
    this.places(show, firstTicketId, ticketCount, context);
    timeline.ofTickets(firstTicketId, ticketCount, OrderStep.Issued, context);
    const answers = records.purchases.size === 0 ? undefined : records.purchases.get(holdId);
    if (answers !== undefined) {
      const customFields = hooks.fields.masked(answers.customFields);
      this.fieldsChanged.publish(context).set({ ...answers, holdId, customFields });
    }
    hooks.purchased(show, firstTicketId, ticketCount, amount, context);
  }

  /** Publishes the refund of tickets of one account, and reports it to extensions. */
  refund(refund: RefundResult, context: Context): void {
    const { hooks, timeline } = this.office;
    const ticketIds = refund.tickets.map(({ ticketId }) => ticketId);
    this.publishRefund(refund, context);
    for (const ticketId of ticketIds) timeline.ofTickets(ticketId, 1, OrderStep.Returned, context);
    hooks.refunded(refund.show, ticketIds, refund.amount, context);
  }

  /** Publishes one event for each run of consecutive ids, and those of the money. */
  private publishRefund(refund: RefundResult, context: Context): void {
    const { tickets: all, show, accountId } = refund;
    this.seats(show, refund.freed, context);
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
    this.refundedMoney(refund, context);
  }

  protected refundedMoney(refund: RefundResult, context: Context): void {
    this.paidBack(refund.show, refund.repayment, context);
    this.office.receipts.returned(refund, context);
  }

  /** Publishes the amounts that customers got back, each with its payment method. */
  paidBack(show: Show, { charges, fee, refundsDue }: Repayment, context: Context): void {
    this.eachCharge(show, charges, fee, true, context);
    this.office.receipts.offsetUnpaid(show, charges, context);
    for (const due of refundsDue) if (!due.isForOffice) this.refundDue.publish(context).set(due);
  }

  /** @param fee booking fee in the charges; the earliest ones bear it */
  private eachCharge(
    show: Show,
    charges: readonly Charge[],
    fee: number,
    isRefund: boolean,
    context: Context,
  ): void {
    let feeLeft = fee;
    for (const charge of charges) {
      const { amount, way } = charge;
      const ownFee = Math.min(feeLeft, amount);
      feeLeft -= ownFee;
      const isOutside = way !== RefundWay.Account;
      this.payment(
        show,
        { accountId: payingAccountOf(charge), amount, isRefund, isOutside },
        ownFee,
        context,
      );
    }
  }

  /** Publishes a payment for a changed ticket. */
  charged({ way, accountId, amount }: Charge, show: Show, context: Context): void {
    const isOutside = way !== RefundWay.Account;
    this.payment(show, { accountId, amount, isRefund: false, isOutside }, 0, context);
  }

  /** Publishes a customer's payment or refund: one event for the price, and one for the booking fee in its amount. */
  payment(show: Show, flow: MoneyFlow, fee: number, context: Context): void {
    const { payeeAccountId, feeAccountId } = show.terms;
    this.paid(show, { ...flow, amount: flow.amount - fee }, payeeAccountId, context);
    this.paid(show, { ...flow, amount: fee }, feeAccountId, context);
  }

  /** Publishes a payment between two accounts, for a resale or a settlement. */
  paidBetween(accountId: number, sellerId: number, amount: number, show: Show, context: Context): void {
    this.paid(show, { accountId, amount, isRefund: false, isOutside: false }, sellerId, context);
  }

  paid(
    { terms }: { readonly terms: Pick<Show["terms"], "id" | "assetId"> },
    flow: MoneyFlow,
    payeeAccountId: number,
    context: Context,
  ): void {
    if (flow.amount === 0) return;
    const paid = this.ticketsPaid.publish(context);
    paid.accountId = flow.accountId;
    paid.showId = terms.id;
    paid.payeeAccountId = payeeAccountId;
    paid.assetId = terms.assetId;
    paid.amount = flow.amount;
    paid.isRefund = flow.isRefund;
    paid.isOutside = flow.isOutside;
  }

  /** Publishes the places of new or exchanged tickets of one purchase. */
  places(show: Show, firstTicketId: number, ticketCount: number, context: Context): void {
    const { tickets } = this.office;
    const { plan } = show;
    const first = tickets.known(firstTicketId);
    const printed = this.ticketPlaces.publish(context);
    printed.accountId = first.accountId;
    printed.holdId = first.holdId;
    printed.showId = show.terms.id;
    printed.firstTicketId = firstTicketId;
    const { places } = printed;
    for (let ticketId = firstTicketId; ticketId < firstTicketId + ticketCount; ticketId++) {
      const ticket = tickets.known(ticketId);
      const { seat } = ticket;
      places.add();
      places.sectionNumber = ticket.section + 1;
      places.price = ticket.price;
      if (ticket.fee > 0 && context.version >= MATCHING_REPORTS) places.feeAmount = ticket.fee;
      places.category = categoryOf(show, seat, ticket.section);
      if (!isPriceType(ticket.priceType)) {
        places.productName = productNameOf(show, ticket.priceType, ticket.section);
      }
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
