import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { type Charge, paidAmong, sumOf } from "../payments/ticket-charges.ts";
import { seatsPerHoldMax, seatsPerHoldMaxAtFirst } from "../ticketing-limits.ts";
import { encoders, RefundWay, RejectionCode, SalePhase, TicketStatus } from "../ticketing-messages.ts";
import {
  KEPT_AMOUNTS,
  LARGER_VENUES,
  NO_REFUNDS_INSIDE,
  ORDER_LEDGER,
  REFUND_METHODS,
} from "../ticketing-versions.ts";
import { TicketFlag, ticketTime } from "./ticket-table.ts";
import { refundThroughHolder } from "../legacy/account-money.ts";
import type { Office } from "../office/office.ts";
import type { ChangedPlaces } from "../holds/places.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import { placesOfTickets } from "./ticket-places.ts";
import type { RefundShare } from "../legacy/ticket-costs.ts";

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
  readonly shares?: readonly RefundShare[];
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
    private readonly office: Pick<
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
    >,
  ) {}

  /** Refunds `count` tickets of one purchase, from `firstTicketId` on. */
  refundTickets(firstTicketId: number, count: number, context: Context): RefundResult | Rejection {
    const { tickets, shows, permissions } = this.office;
    const countMax = context.version >= LARGER_VENUES ? seatsPerHoldMax : seatsPerHoldMaxAtFirst;
    if (count < 1 || count > countMax) return new Rejection(RejectionCode.CountOutOfRange, count);
    const show = shows.get(tickets.showOf(firstTicketId));
    if (!permissions.maySell(show, context)) return new Rejection(RejectionCode.Forbidden);
    const ticketIds = Array.from({ length: count }, (_, at) => firstTicketId + at);
    const holdId = show === undefined ? 0 : tickets.holdOf(firstTicketId);
    for (const ticketId of ticketIds) {
      if (!tickets.has(ticketId)) return new Rejection(RejectionCode.UnknownTicket, ticketId);
      // Tickets that were given to another account or exchanged for another show need a refund of their own.
      const isAlike =
        tickets.holdOf(ticketId) === holdId &&
        tickets.showOf(ticketId) === tickets.showOf(firstTicketId) &&
        tickets.accountOf(ticketId) === tickets.accountOf(firstTicketId);
      if (!isAlike) return new Rejection(RejectionCode.NotOnePurchase, ticketId);
      if (tickets.statusOf(ticketId) === TicketStatus.Refunded) {
        return new Rejection(RejectionCode.TicketRefunded, ticketId);
      }
    }
    return this.return(ticketIds, 0, context);
  }

  /**
   * Takes back valid tickets at the request of a customer. Those of a cancelled show are refunded in full, also
   * of guests that are inside.
   */
  return(ticketIds: readonly number[], keptAmount: number, context: Context): RefundResult | Rejection {
    const { tickets, shows } = this.office;
    const isCancelled = shows.get(tickets.showOf(ticketIds[0]))!.phase === SalePhase.Cancelled;
    const inside = ticketIds.find((id) => (tickets.flagsOf(id) & TicketFlag.Inside) !== 0);
    if (inside !== undefined && !isCancelled && context.version >= NO_REFUNDS_INSIDE) {
      return new Rejection(RejectionCode.TicketUsed, inside);
    }
    // A fee for the return of tickets that were never paid would stay behind as a debt.
    const isUnpaid = ticketIds.every((id) =>
      this.office.charges.enteredOf(id)?.some((each) => each.isUnpaid),
    );
    const isWhole = (isCancelled && context.version >= REFUND_METHODS) || isUnpaid;
    return this.refund(ticketIds, { keptAmount: isWhole ? 0 : keptAmount, isFeeRefunded: isWhole }, context);
  }

  /**
   * Refunds valid tickets of one account and show, all or none. Money goes back to where it came from, so
   * tickets paid from the account and other tickets need separate commands.
   */
  refund(ticketIds: readonly number[], terms: RefundTerms, context: Context): RefundResult | Rejection {
    const { tickets, shows, hooks } = this.office;
    const [first] = ticketIds;
    const show = shows.get(tickets.showOf(first))!;
    const way = tickets.refundMethodOf(first);
    const other = ticketIds.find((id) => tickets.refundMethodOf(id) !== way);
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
      accountId: tickets.accountOf(first),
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
  private partsOf(ticketId: number, terms: RefundTerms): Charge[] {
    return this.office.charges.refundOf(ticketId, this.keptFeeOf(ticketId, terms), terms.keptAmount);
  }

  private keptFeeOf(ticketId: number, { isFeeRefunded }: RefundTerms): number {
    const { tickets } = this.office;
    return isFeeRefunded ? 0 : tickets.pageOf(ticketId).fee[tickets.rowOf(ticketId)];
  }

  private payBack(
    show: Show,
    ticketIds: readonly number[],
    terms: RefundTerms,
    context: Context,
  ): RefundedMoney | Rejection {
    if (context.version < REFUND_METHODS) return refundThroughHolder(this.office, ticketIds, terms);
    const { tickets, money } = this.office;
    const refunded: RefundedTicket[] = [];
    const charges: Charge[] = [];
    let fee = 0;
    for (const ticketId of ticketIds) {
      const parts = this.partsOf(ticketId, terms);
      refunded.push({ ticketId, amount: sumOf(parts), paymentId: 0, charges: parts.toReversed() });
      charges.push(...parts);
      if (terms.isFeeRefunded) fee += tickets.pageOf(ticketId).fee[tickets.rowOf(ticketId)];
    }
    const repayment = money.payBack(show, charges, fee, context);
    if (repayment instanceof Rejection) return repayment;
    for (const id of ticketIds) {
      this.office.charges.keepAfterRefund(id, this.keptFeeOf(id, terms), terms.keptAmount, context.version);
    }
    // A reply names the method of what is not cash. Tickets of a purchase with several methods all name the first one.
    const paid = paidAmong(charges);
    const named = paid.find(({ way }) => way !== RefundWay.Cash) ?? paid.at(0);
    const isNamed = named !== undefined && context.version >= ORDER_LEDGER;
    const method = isNamed ? named.way : tickets.refundMethodOf(ticketIds[0]);
    return { tickets: refunded, amount: sumOf(charges), method, repayment };
  }

  /** Restores the seats of refunded tickets to their state before the hold. */
  private cancelTickets({ show, accountId, tickets: refunded, freed }: RefundResult, context: Context): void {
    const { version } = context;
    const { tickets, offers, ticketCosts, charges } = this.office;
    let counted = 0;
    for (const { ticketId, amount } of refunded) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      tickets.cancel(ticketId, ticketTime(context));
      if (version >= KEPT_AMOUNTS) page.keptAmount[at] = page.price[at] - amount;
      offers.delete(ticketId);
      ticketCosts.byTicket.delete(ticketId);
      charges.byTicket.delete(ticketId);
      if ((page.flags[at] & TicketFlag.ByOffice) === 0) counted++;
      if (page.seat[at] === noSeat) {
        show.generalAdmissionSold[page.section[at]]--;
        show.sectionFree[page.section[at]]++;
      }
    }
    show.freeSeats(freed.seats, freed.seats.length);
    if (counted > 0) show.countSeats(accountId, -counted);
  }
}

/** Calculates the part of a refund that the box office pays in cash; undefined if that is all or nothing. */
export function cashPartOf(charges: readonly Charge[], total: number): number | undefined {
  const amount = sumOf(charges.filter(({ way }) => way === RefundWay.Cash));
  return amount === 0 || amount === total ? undefined : amount;
}
