import type { Context } from "../../contract/context.ts";
import { cashIn, noSection } from "../office/office-change.ts";
import { sortAscending } from "../holds/seat-lists.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { type Charge, sumOf } from "../payments/ticket-charges.ts";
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

export interface RefundTerms {
  /** Amount that the payee keeps of each price. */
  readonly keptAmount: number;
  readonly isFeeRefunded: boolean;
}

/** Refunds tickets and frees their seats. Methods answer as those of `Till` do. Cold path. */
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
      | "change"
      | "permissions"
      | "money"
      | "hooks"
      | "receipts"
    >,
  ) {}

  /** Refunds `count` tickets of one purchase, from `firstTicketId` on. */
  refundTickets(firstTicketId: number, count: number, context: Context): number {
    const { tickets, change, shows, permissions } = this.office;
    const countMax = context.version >= LARGER_VENUES ? seatsPerHoldMax : seatsPerHoldMaxAtFirst;
    if (count < 1 || count > countMax) return change.refuse(RejectionCode.CountOutOfRange, count);
    const show = shows.get(tickets.showOf(firstTicketId));
    if (!permissions.maySell(show, context)) return change.refuse(RejectionCode.Forbidden);
    const ticketIds = Array.from({ length: count }, (_, at) => firstTicketId + at);
    const holdId = show === undefined ? 0 : tickets.holdOf(firstTicketId);
    for (const ticketId of ticketIds) {
      if (!tickets.has(ticketId)) return change.refuse(RejectionCode.UnknownTicket, ticketId);
      // Tickets that were given to another account or exchanged for another show need a refund of their own.
      const isAlike =
        tickets.holdOf(ticketId) === holdId &&
        tickets.showOf(ticketId) === tickets.showOf(firstTicketId) &&
        tickets.accountOf(ticketId) === tickets.accountOf(firstTicketId);
      if (!isAlike) return change.refuse(RejectionCode.NotOnePurchase, ticketId);
      if (tickets.statusOf(ticketId) === TicketStatus.Refunded) {
        return change.refuse(RejectionCode.TicketRefunded, ticketId);
      }
    }
    return this.return(ticketIds, 0, context);
  }

  /**
   * Takes back valid tickets at the request of a customer. Those of a cancelled show are refunded in full, also
   * of guests that are inside.
   */
  return(ticketIds: readonly number[], keptAmount: number, context: Context): number {
    const { tickets, change, shows } = this.office;
    const isCancelled = shows.get(tickets.showOf(ticketIds[0]))!.phase === SalePhase.Cancelled;
    const inside = ticketIds.find((id) => (tickets.flagsOf(id) & TicketFlag.Inside) !== 0);
    if (inside !== undefined && !isCancelled && context.version >= NO_REFUNDS_INSIDE) {
      return change.refuse(RejectionCode.TicketUsed, inside);
    }
    const isWhole = isCancelled && context.version >= REFUND_METHODS;
    return this.refund(ticketIds, { keptAmount: isWhole ? 0 : keptAmount, isFeeRefunded: isWhole }, context);
  }

  /**
   * Refunds valid tickets of one account and show, all or none. Money goes back to where it came from, so
   * tickets paid from the account and other tickets need separate commands.
   */
  refund(ticketIds: readonly number[], terms: RefundTerms, context: Context): number {
    const { tickets, change, shows, hooks } = this.office;
    const [first] = ticketIds;
    const show = shows.get(tickets.showOf(first))!;
    const way = tickets.refundMethodOf(first);
    const other = ticketIds.find((id) => tickets.refundMethodOf(id) !== way);
    if (other !== undefined) return change.refuse(RejectionCode.NotOnePurchase, other);
    const amountOf = (): number => sumOf(ticketIds.flatMap((ticketId) => this.partsOf(ticketId, terms)));
    const code =
      hooks.approveRefund(show, ticketIds, amountOf, context) ||
      this.payBack(show, ticketIds, terms, context);
    if (code === 0) hooks.keep(context);
    else hooks.drop();
    return code;
  }

  /** Answers with the refund in `change`. */
  reply(ticketId: number, ticketCount: number, context: Context): void {
    const { change, receipts } = this.office;
    const refund = { amount: change.paidAmount, way: change.refundMethod, cashAmount: cashIn(change) };
    new encoders.RefundMade()
      .reply(context)
      .set({ ticketId, ticketCount, ...refund, parts: receipts.refundParts() });
  }

  /** Divides the refund of a ticket among its charges. */
  private partsOf(ticketId: number, { keptAmount, isFeeRefunded }: RefundTerms): Charge[] {
    const { tickets, charges } = this.office;
    const keptFee = isFeeRefunded ? 0 : tickets.pageOf(ticketId).fee[tickets.rowOf(ticketId)];
    return charges.refundOf(ticketId, keptFee, keptAmount);
  }

  private payBack(show: Show, ticketIds: readonly number[], terms: RefundTerms, context: Context): number {
    const { tickets, change, money } = this.office;
    const accountId = tickets.accountOf(ticketIds[0]);
    const way = tickets.refundMethodOf(ticketIds[0]);
    change.refunded.length = 0;
    change.refundMethod = way;
    if (context.version < REFUND_METHODS) {
      const code = refundThroughHolder(this.office, ticketIds, terms);
      if (code === 0) this.takeBack(show, accountId, ticketIds, context);
      return code;
    }
    const paidBack: Charge[] = [];
    let fee = 0;
    for (const ticketId of ticketIds) {
      const parts = this.partsOf(ticketId, terms);
      change.refunded.push({ ticketId, amount: sumOf(parts), paymentId: 0, charges: parts.toReversed() });
      paidBack.push(...parts);
      if (terms.isFeeRefunded) fee += tickets.pageOf(ticketId).fee[tickets.rowOf(ticketId)];
    }
    const code = money.payBack(show, paidBack, fee, context);
    if (code !== 0) return code;
    change.paidAmount = sumOf(paidBack);
    // A reply names the method of what is not cash. Tickets of a purchase with several methods all name the first one.
    const named = paidBack.find((charge) => charge.way !== RefundWay.Cash) ?? paidBack.at(0);
    if (context.version >= ORDER_LEDGER) change.refundMethod = named?.way ?? way;
    change.isPaidOutside = way !== RefundWay.Account;
    this.takeBack(show, accountId, ticketIds, context);
    return 0;
  }

  /** Restores the seats of refunded tickets to their state before the hold. */
  private takeBack(show: Show, accountId: number, ticketIds: readonly number[], context: Context): void {
    const { version } = context;
    const { tickets, change, offers, ticketCosts, charges } = this.office;
    change.show = show;
    change.count = 0;
    change.area = noSection;
    let counted = 0;
    for (const [nth, ticketId] of ticketIds.entries()) {
      const page = tickets.pageOf(ticketId);
      const at = tickets.rowOf(ticketId);
      tickets.cancel(ticketId, ticketTime(context));
      if (version >= KEPT_AMOUNTS) page.keptAmount[at] = page.price[at] - change.refunded[nth].amount;
      offers.delete(ticketId);
      ticketCosts.byTicket.delete(ticketId);
      charges.byTicket.delete(ticketId);
      if ((page.flags[at] & TicketFlag.ByOffice) === 0) counted++;
      if (page.seat[at] !== noSeat) change.seats[change.count++] = page.seat[at];
      else {
        change.area = page.section[at];
        show.generalAdmissionSold[change.area]--;
        show.sectionFree[change.area]++;
      }
    }
    sortAscending(change.seats, change.count);
    show.freeSeats(change.seats, change.count);
    if (counted > 0) show.countSeats(accountId, -counted);
  }
}
