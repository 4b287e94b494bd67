import type { Context } from "../../contract/context.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import { normalPriceType } from "../prices/tariff.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { TicketFlag } from "../tickets/ticket-table.ts";
import {
  type Decoder,
  encoders,
  OrderStep,
  RejectionCode,
  SalePhase,
  TicketStatus,
} from "../ticketing-messages.ts";
import { mayScan } from "../ticketing-roles.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

const listMax = 500;

/** Checks tickets in and out. A ticket admits one person at a time, whichever device scans it. */
export class DoorHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "tickets" | "guests" | "contacts" | "permissions" | "orders" | "timeline"
    >,
  ) {}

  /** Checks a ticket in. The earliest scan counts, even if an offline device reports it later. */
  onCheckIn(command: Decoder<"CheckIn">, context: Context): void {
    const { tickets } = this.office;
    const { ticketId, showId, issue, scannedAt = context.now } = command.toObject();
    const isEarlier = this.wasBeforeVoid(ticketId, scannedAt, context);
    const show = this.find(ticketId, context, isEarlier);
    if (show === undefined) return;
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    if (showId !== undefined && showId !== show.terms.id) {
      return context.reject(RejectionCode.OtherShow, show.terms.id);
    }
    const isFormerCode = isEarlier && page.status[at] === TicketStatus.Valid && issue === page.issue[at] - 1;
    const isValidCode = issue === undefined || issue === page.issue[at] || isFormerCode;
    if (!isValidCode) return context.reject(RejectionCode.CodeReplaced);
    // The clock of a device may be wrong.
    const time = Math.max(page.soldAt[at], Math.min(scannedAt, context.now));
    const first = page.enteredAt[at];
    if ((page.flags[at] & TicketFlag.Inside) !== 0) {
      if (time < first) page.enteredAt[at] = time;
      return context.reject(RejectionCode.TicketInside, Math.min(first, time));
    }
    page.flags[at] |= TicketFlag.Inside;
    if (first === 0) page.enteredAt[at] = time;
    this.answer(ticketId, context);
  }

  onCheckOut({ ticketId }: Decoder<"CheckOut">, context: Context): void {
    const { tickets } = this.office;
    if (this.find(ticketId, context) === undefined) return;
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    if ((page.flags[at] & TicketFlag.Inside) === 0) {
      return context.reject(RejectionCode.TicketNotInside, ticketId);
    }
    page.flags[at] &= ~TicketFlag.Inside;
    this.answer(ticketId, context);
  }

  onTicketsOfShow(query: Decoder<"TicketsOfShow">, context: Context): void {
    const { showId, afterTicketId = 0 } = query.toObject();
    const { shows, tickets, guests, contacts, orders, permissions } = this.office;
    const show = shows.get(showId);
    const mayList = mayScan(context) || permissions.mayRun(show, context);
    if (!mayList) return context.reject(RejectionCode.Forbidden);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    // An usher sees whether a ticket is valid, not whose it is, unless the window has sold it.
    const isSeller = permissions.maySell(show, context);
    const nameOf = (id: number): string => {
      const [accountId, orderId] = [tickets.accountOf(id), tickets.orderOf(id)];
      if (orderId === 0) {
        return (
          guests.get(tickets.holdOf(id)) ?? ((isSeller && contacts.byAccount.get(accountId)?.name) || "")
        );
      }
      const isShown = isSeller || accountId === show.terms.payeeAccountId;
      return (isShown && orders.get(orderId)?.name) || "";
    };
    const found: number[] = [];
    const next = (ticketId: number): number => tickets.nextOf("showId", showId, ticketId);
    let ticketId = next(afterTicketId);
    for (; ticketId !== 0 && found.length <= listMax; ticketId = next(ticketId)) found.push(ticketId);
    new encoders.ShowTicketList().reply(context).set({
      showId,
      isLast: found.length <= listMax,
      tickets: found.slice(0, listMax).map((id) => {
        const page = tickets.pageOf(id);
        const at = tickets.rowOf(id);
        return {
          ...this.placeOf(id),
          accountId: page.accountId[at],
          status: page.status[at] as TicketStatus,
          issue: page.issue[at],
          priceType: page.priceType[at],
          orderId: page.orderId[at] || undefined,
          guestName: nameOf(id),
        };
      }),
    });
  }

  /** True if a scan happened after the sale of a ticket, and before its refund or its last change of hands. */
  private wasBeforeVoid(ticketId: number, scannedAt: number, { now }: Context): boolean {
    const { tickets } = this.office;
    if (!tickets.has(ticketId)) return false;
    const [page, at] = [tickets.pageOf(ticketId), tickets.rowOf(ticketId)];
    return scannedAt >= page.soldAt[at] && scannedAt < Math.min(page.voidedAt[at], now);
  }

  /** Finds a ticket that the caller may scan, or rejects the command. @param wasValid true if it was when it was scanned */
  private find(ticketId: number, context: Context, wasValid = false): Show | undefined {
    const { shows, tickets, permissions } = this.office;
    const show = shows.get(tickets.showOf(ticketId));
    if (!mayScan(context) && !permissions.mayRun(show, context)) context.reject(RejectionCode.Forbidden);
    else if (show === undefined) context.reject(RejectionCode.UnknownTicket, ticketId);
    else if (wasValid) return show;
    else if (tickets.statusOf(ticketId) === TicketStatus.Refunded) {
      context.reject(RejectionCode.TicketRefunded, ticketId);
    } else if (show.phase === SalePhase.Cancelled && context.version >= REFUND_METHODS) {
      context.reject(RejectionCode.ShowCancelled);
    } else return show;
    return undefined;
  }

  private answer(ticketId: number, context: Context): void {
    const { tickets, shows } = this.office;
    const showId = tickets.showOf(ticketId);
    const place = this.placeOf(ticketId);
    const { priceList, priceType, seat, section } = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const show = shows.get(showId)!;
    const category = categoryOf(show, seat[at], section[at]);
    const isNormal = priceType[at] === normalPriceType;
    const priceName = isNormal ? "" : show.tariff.lists[priceList[at]].nameOf(category, priceType[at]);
    new encoders.TicketScanned().reply(context).set({ ...place, showId, priceName });
    new encoders.TicketEntered().publish(context).set({ ...place, showId });
    this.office.timeline.ofTickets(
      ticketId,
      1,
      place.isInside ? OrderStep.Admitted : OrderStep.CheckedOut,
      context,
    );
  }

  private placeOf(ticketId: number) {
    const { shows, tickets } = this.office;
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const { chart } = shows.get(page.showId[at])!.plan;
    const seat = page.seat[at];
    const enteredAt = page.enteredAt[at];
    const ticket = {
      ticketId,
      isInside: (page.flags[at] & TicketFlag.Inside) !== 0,
      ...(enteredAt === 0 ? {} : { enteredAt }),
      sectionNumber: page.section[at] + 1,
    };
    if (seat === noSeat) return { ...ticket, rowName: "", label: "" };
    return { ...ticket, seat, ...seatNameOf(chart, seat) };
  }
}
