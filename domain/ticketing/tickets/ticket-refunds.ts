import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { type Charge, paidAmong, sumOf } from "../payments/ticket-charges.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { encoders, RefundWay, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { ChangedPlaces } from "../holds/places.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import { placesOfTickets } from "./ticket-places.ts";
import { checkReturnedTogether } from "../products/add-ons.ts";

export interface RefundTerms {
  /** Amount that the payee keeps of each price. */
  readonly keptAmount: number;
  readonly isFeeRefunded: boolean;
}

export interface RefundedTicket {
  readonly ticketId: number;
  readonly amount: number;
  /** External payment of the refund; 0 without one. */
  readonly paymentId: number;
  /** Parts of the amount, the earliest first; absent before version 3. */
  readonly charges?: readonly Charge[];
}

export interface RefundedMoney {
  readonly tickets: readonly RefundedTicket[];
  /** Sum of the tickets, in minor units. */
  readonly amount: number;
  /** Payment method that the reply names. */
  readonly method: RefundWay;
  readonly repayment: Repayment;
  /** Parts for earlier holders, before version 3. */
  // @before ticketing 3
  readonly shares?: readonly { readonly accountId: number; readonly amount: number }[];
}

/** Refunded tickets of one account and show. */
export interface RefundResult extends RefundedMoney {
  readonly show: Show;
  readonly accountId: number;
  readonly freed: ChangedPlaces;
}

/** Refunds tickets and frees their seats. A method that returns a `Rejection` has changed nothing. */
export class TicketRefunds {
  constructor(
    protected readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "tickets"
      | "payments"
      | "offers"
      | "ticketCosts"
      | "charges"
      | "permissions"
      | "money"
      | "hooks"
      | "receipts"
      | "answers"
    >,
  ) {}

  /** Refunds `count` tickets of one purchase, from `firstTicketId` on. */
  refundTickets(firstTicketId: number, count: number, context: Context): RefundResult | Rejection {
    const { tickets, shows, permissions } = this.office;
    if (count < 1 || count > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, count);
    const show = shows.get(tickets.showOf(firstTicketId));
    if (!permissions.maySell(show, context)) return new Rejection(RejectionCode.Forbidden);
    const ticketIds = Array.from({ length: count }, (_, at) => firstTicketId + at);
    const first = tickets.get(firstTicketId);
    for (const ticketId of ticketIds) {
      const ticket = tickets.get(ticketId);
      if (ticket === undefined) return new Rejection(RejectionCode.UnknownTicket, ticketId);
      // Tickets that were given to another account or exchanged for another show need a refund of their own.
      const isAlike =
        ticket.holdId === first?.holdId &&
        ticket.showId === first.showId &&
        ticket.accountId === first.accountId;
      if (!isAlike) return new Rejection(RejectionCode.NotOnePurchase, ticketId);
      if (!ticket.isValid) return new Rejection(RejectionCode.TicketRefunded, ticketId);
    }
    return this.return(ticketIds, 0, context);
  }

  /** Takes back valid tickets at the request of a customer. */
  return(ticketIds: readonly number[], keptAmount: number, context: Context): RefundResult | Rejection {
    const terms = this.termsOf(ticketIds, keptAmount, false);
    return terms instanceof Rejection ? terms : this.refund(ticketIds, terms, context);
  }

  /**
   * Decides what is kept of valid tickets. Those of a cancelled show are refunded in full, also of guests that are inside.
   *
   * @param isVoided true for a sale that was a mistake, of which nothing is kept
   */
  termsOf(ticketIds: readonly number[], keptAmount: number, isVoided: boolean): RefundTerms | Rejection {
    const { tickets, shows } = this.office;
    const show = shows.get(tickets.showOf(ticketIds[0]))!;
    const isCancelled = show.phase === SalePhase.Cancelled;
    const parted = isCancelled ? undefined : checkReturnedTogether(tickets, show, ticketIds);
    if (parted) return parted;
    const inside = ticketIds.find((id) => tickets.known(id).isInside);
    if (inside !== undefined && !isCancelled) {
      return new Rejection(RejectionCode.TicketUsed, inside);
    }
    // A fee for the return of tickets that were never paid would stay behind as a debt.
    const isUnpaid = ticketIds.every((id) =>
      this.office.charges.enteredOf(id)?.some((each) => each.isUnpaid),
    );
    const isWhole = isVoided || isCancelled || isUnpaid;
    return { keptAmount: isWhole ? 0 : keptAmount, isFeeRefunded: isWhole };
  }

  /**
   * Refunds valid tickets of one account and show, all or none. Money goes back to where it came from, so
   * tickets paid from the account and other tickets need separate commands.
   */
  refund(ticketIds: readonly number[], terms: RefundTerms, context: Context): RefundResult | Rejection {
    const { tickets, shows, hooks } = this.office;
    const first = tickets.known(ticketIds[0]);
    const show = shows.get(first.showId)!;
    const other = ticketIds.find((id) => tickets.known(id).refundMethod !== first.refundMethod);
    if (other !== undefined) return new Rejection(RejectionCode.NotOnePurchase, other);
    const amountOf = (): number => sumOf(ticketIds.flatMap((ticketId) => this.partsOf(ticketId, terms)));
    const money =
      hooks.approveRefund(show, ticketIds, amountOf, context) ??
      this.payBack(show, ticketIds, terms, context);
    if (money instanceof Rejection) {
      hooks.drop();
      return money;
    }
    const refund = {
      ...money,
      show,
      accountId: first.accountId,
      freed: placesOfTickets(tickets, ticketIds),
    };
    this.cancelTickets(refund, context);
    hooks.keep(context);
    return refund;
  }

  reply({ tickets, amount: credited, method, repayment }: RefundResult, context: Context): void {
    const paid = paidAmong(repayment.charges);
    const amount = credited - sumOf(repayment.charges) + sumOf(paid);
    new encoders.RefundMade().reply(context).set({
      ticketId: tickets[0].ticketId,
      ticketCount: tickets.length,
      amount,
      way: method,
      cashAmount: cashPartOf(paid, amount),
      parts: this.office.receipts.refundParts(repayment.charges),
    });
  }

  /** Divides the refund of a ticket among its charges. */
  partsOf(ticketId: number, terms: RefundTerms): Charge[] {
    return this.office.charges.refundOf(ticketId, this.keptFeeOf(ticketId, terms), terms.keptAmount);
  }

  private keptFeeOf(ticketId: number, { isFeeRefunded }: RefundTerms): number {
    const { tickets } = this.office;
    return isFeeRefunded ? 0 : tickets.known(ticketId).fee;
  }

  protected payBack(
    show: Show,
    ticketIds: readonly number[],
    terms: RefundTerms,
    context: Context,
  ): RefundedMoney | Rejection {
    const { tickets, money } = this.office;
    const refunded: RefundedTicket[] = [];
    const charges: Charge[] = [];
    let fee = 0;
    for (const ticketId of ticketIds) {
      const parts = this.partsOf(ticketId, terms);
      refunded.push({ ticketId, amount: sumOf(parts), paymentId: 0, charges: parts.toReversed() });
      charges.push(...parts);
      if (terms.isFeeRefunded) fee += tickets.known(ticketId).fee;
    }
    const repayment = money.payBack(show, charges, fee, context);
    if (repayment instanceof Rejection) return repayment;
    for (const id of ticketIds) {
      this.office.charges.keepAfterRefund(id, this.keptFeeOf(id, terms), terms.keptAmount, context.version);
    }
    // A reply names the method of what is not cash. Tickets of a purchase with several methods all name the first one.
    const paid = paidAmong(charges);
    const named = paid.find(({ way }) => way !== RefundWay.Cash) ?? paid.at(0);
    const method = named?.way ?? tickets.known(ticketIds[0]).refundMethod;
    return { tickets: refunded, amount: sumOf(charges), method, repayment };
  }

  /** Restores the seats of refunded tickets to their state before the hold. */
  protected cancelTickets(
    { show, accountId, tickets: refunded, freed }: RefundResult,
    context: Context,
  ): void {
    const { tickets, offers, ticketCosts, charges } = this.office;
    let counted = 0;
    for (const { ticketId, amount } of refunded) {
      const ticket = tickets.known(ticketId);
      tickets.cancel(ticketId, context.now);
      ticket.keptAmount = ticket.price - amount;
      offers.delete(ticketId);
      // @before ticketing 3
      ticketCosts.byTicket.delete(ticketId);
      charges.byTicket.delete(ticketId);
      this.office.answers.eraseTicket(ticketId, context);
      if (ticket.isCounted) counted++;
      if (ticket.seat === noSeat) {
        show.countPlaces(ticket.priceType, ticket.section, 0, -1);
      }
    }
    show.freeSeats(freed.seats, freed.seats.length);
    if (counted > 0) show.countSeats(accountId, -counted);
  }
}

/** Calculates the part of a refund that the box office pays in cash; undefined if that is all or nothing. */
function cashPartOf(charges: readonly Charge[], total: number): number | undefined {
  const amount = sumOf(charges.filter(({ way }) => way === RefundWay.Cash));
  return amount === 0 || amount === total ? undefined : amount;
}
