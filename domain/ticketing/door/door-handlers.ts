import type { Context } from "../../contract/context.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import { normalPriceType, shortName } from "../prices/tariff.ts";
import { noSeat } from "../halls/show.ts";
import { type Decoder, encoders, OrderStep, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { mayScan } from "../ticketing-roles.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { checkIn, checkOut, type Entry, entryOf, exitOf, isInsideOf } from "./entrances.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { priceNameOf } from "../products/product-names.ts";
import { addOnsOf } from "../products/add-ons.ts";
import { describeProduct } from "../products/line-replies.ts";

const listMax = 500;

/** Checks tickets in and out. A ticket admits one person at a time, whichever device scans it. */
export class DoorHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "tickets" | "guests" | "contacts" | "permissions" | "orders" | "timeline" | "answers"
    >,
  ) {}

  /** Checks a ticket in. The earliest scan counts, even if an offline device reports it later. */
  onCheckIn(command: Decoder<"CheckIn">, context: Context): void {
    const { tickets } = this.office;
    const { ticketId, showId, issue, sectionNumber, scannedAt = context.now } = command.toObject();
    const isEarlier = wasBeforeVoid(tickets.get(ticketId), scannedAt, context);
    const ticket = this.find(ticketId, context, isEarlier);
    if (ticket === undefined) return;
    if (showId !== undefined && showId !== ticket.showId) {
      return context.reject(RejectionCode.OtherShow, ticket.showId);
    }
    const isFormerCode = isEarlier && ticket.isValid && issue === ticket.issue - 1;
    const isValidCode = issue === undefined || issue === ticket.issue || isFormerCode;
    if (!isValidCode) return context.reject(RejectionCode.CodeReplaced);
    // The clock of a device may be wrong.
    const time = Math.max(ticket.soldAt, Math.min(scannedAt, context.now));
    const entry = entryOf(
      tickets,
      this.office.shows.get(ticket.showId)!,
      ticket,
      areaOf(sectionNumber),
      time,
    );
    if (entry instanceof Rejection) return reject(entry, context);
    const used = entry.ticket;
    const first = used.enteredAt;
    if (isInsideOf(tickets, entry)) {
      if (time < first) used.enteredAt = time;
      // Only the first scan has a stored time. On a second day, the usher would take it for that of today's entry.
      const hasOneEntry = tickets.insideOf(used.id).length <= 1;
      return context.reject(RejectionCode.TicketInside, hasOneEntry ? Math.min(first, time) : undefined);
    }

    checkIn(tickets, entry);
    if (first === 0) used.enteredAt = time;
    this.answer(entry, true, context);
  }

  onCheckOut(command: Decoder<"CheckOut">, context: Context): void {
    const { tickets, shows } = this.office;
    const { ticketId, sectionNumber } = command.toObject();
    const ticket = this.find(ticketId, context);
    if (ticket === undefined) return;
    const exit = exitOf(tickets, shows.get(ticket.showId)!, ticket, areaOf(sectionNumber));
    if (exit instanceof Rejection) return reject(exit, context);
    if (!isInsideOf(tickets, exit)) return context.reject(RejectionCode.TicketNotInside, ticketId);

    checkOut(tickets, exit);
    this.answer(exit, false, context);
  }

  onTicketsOfShow(query: Decoder<"TicketsOfShow">, context: Context): void {
    const { showId, afterTicketId = 0 } = query.toObject();
    const { shows, tickets, guests, contacts, orders, permissions } = this.office;
    const show = shows.get(showId);
    const mayList = mayScan(context) || permissions.mayRun(show, context);
    if (!mayList) return context.reject(RejectionCode.Forbidden);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    // An usher sees whether a ticket is valid, not whose it is, unless the window has sold it or it names its attendee.
    const isSeller = permissions.maySell(show, context);
    const nameOf = ({ accountId, orderId, holdId }: Ticket): string => {
      // @before ticketing 4
      if (orderId === 0) {
        return guests.get(holdId) ?? ((isSeller && contacts.byAccount.get(accountId)?.name) || "");
      }
      const isShown = isSeller || accountId === show.terms.payeeAccountId;
      return (isShown && orders.get(orderId)?.name) || "";
    };
    const found = [...tickets.of("showId", showId, afterTicketId, listMax + 1)];
    new encoders.ShowTicketList().reply(context).set({
      showId,
      isLast: found.length <= listMax,
      entrances: found
        .slice(0, listMax)
        .flatMap((ticket) => this.insideOf(ticket).map((each) => ({ ticketId: ticket.id, ...each }))),
      tickets: found.slice(0, listMax).map((ticket) => ({
        ...this.placeOf(ticket),
        accountId: ticket.accountId,
        status: ticket.status,
        issue: ticket.issue,
        priceType: ticket.priceType,
        orderId: ticket.orderId || undefined,
        guestName: this.office.answers.nameOn(ticket, show) || nameOf(ticket),
        ...describeProduct(show, ticket),
      })),
    });
  }

  /** Finds a ticket that the caller may scan, or rejects the command. @param wasValid true if it was when it was scanned */
  private find(ticketId: number, context: Context, wasValid = false): Ticket | undefined {
    const { shows, tickets, permissions } = this.office;
    const ticket = tickets.get(ticketId);
    const show = ticket && shows.get(ticket.showId);
    if (!mayScan(context) && !permissions.mayRun(show, context)) context.reject(RejectionCode.Forbidden);
    else if (ticket === undefined) context.reject(RejectionCode.UnknownTicket, ticketId);
    else if (wasValid) return ticket;
    else if (!ticket.isValid) {
      context.reject(RejectionCode.TicketRefunded, ticketId);
    } else if (show!.phase === SalePhase.Cancelled && context.version >= REFUND_METHODS) {
      context.reject(RejectionCode.ShowCancelled);
    } else return ticket;
    return undefined;
  }

  private answer({ ticket, areas }: Entry, isEntering: boolean, context: Context): void {
    const { shows, tickets, answers, timeline } = this.office;
    const { id: ticketId, showId, priceType, parentId } = ticket;
    const place = this.placeOf(ticket);
    const show = shows.get(showId)!;
    const productName = priceType === normalPriceType ? "" : priceNameOf(show, ticket);
    new encoders.TicketScanned().reply(context).set({
      ...place,
      showId,
      priceName: shortName(productName),
      entranceNumber: isEntering && areas.length > 0 ? areas[0] + 1 : undefined,
      addOns: addOnsOf(tickets, ticket).map((addOn) => ({
        ticketId: addOn.id,
        ...describeProduct(show, addOn),
      })),
      productName,
      attendeeName: answers.nameOn(parentId === 0 ? ticket : tickets.known(parentId), show),
    });
    new encoders.TicketEntered().publish(context).set({ ...place, showId, insideOf: this.insideOf(ticket) });
    timeline.ofTickets(ticketId, 1, isEntering ? OrderStep.Admitted : OrderStep.CheckedOut, context);
  }

  private insideOf({ id }: Ticket): { sectionNumber: number }[] {
    return this.office.tickets.insideOf(id).map((area) => ({ sectionNumber: area + 1 }));
  }

  private placeOf({ id: ticketId, showId, section, seat, enteredAt, isInside }: Ticket) {
    const { chart } = this.office.shows.get(showId)!.plan;
    const place = {
      ticketId,
      isInside,
      ...(enteredAt === 0 ? {} : { enteredAt }),
      sectionNumber: section + 1,
    };
    if (seat === noSeat) return { ...place, rowName: "", label: "" };
    return { ...place, seat, ...seatNameOf(chart, seat) };
  }
}

/** True if a scan happened after the sale of a ticket, and before its refund or its last change of hands. */
function wasBeforeVoid(ticket: Ticket | undefined, scannedAt: number, { now }: Context): boolean {
  return ticket !== undefined && scannedAt >= ticket.soldAt && scannedAt < Math.min(ticket.voidedAt, now);
}

function areaOf(sectionNumber: number | undefined): number | undefined {
  return sectionNumber === undefined ? undefined : sectionNumber - 1;
}
