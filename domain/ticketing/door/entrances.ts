import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { addOnsOf } from "../products/add-ons.ts";
import { isPriceType } from "../products/product.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";
import { isAdmission } from "../products/availability.ts";

/*
 * A product's ticket admits one person to each of its quotas that has opening times, and its code also stands for its add-ons.
 *
 * Invariant: the main door admits a ticket once at a time, however many of its quotas are open, and admits no add-on. Otherwise
 * a second person would get in with the same code, or with that of a workshop.
 */

/** What a scan uses: a ticket, and the quotas into which it is checked. None for a ticket that is simply inside or not. */
export interface Entry {
  readonly ticket: Ticket;
  readonly areas: readonly number[];
}

/** @param door area that the door admits to; undefined for the main door */
export function entryOf(
  tickets: TicketTable,
  show: Show,
  scanned: Ticket,
  door: number | undefined,
  time: number,
): Entry | Rejection {
  const found = findEntry(tickets, show, scanned, door, false);
  if (found instanceof Rejection || found.areas.length === 0) return found;

  const quotas = found.areas.map((area) => ({ area, ...show.quotaAt(area)! }));
  const open = quotas.filter(({ opensAt, closesAt }) => opensAt <= time && time < closesAt);
  if (open.length > 0) return { ticket: found.ticket, areas: open.map(({ area }) => area) };
  const later = quotas.map(({ opensAt }) => opensAt).filter((opensAt) => opensAt > time);
  return new Rejection(RejectionCode.EntranceClosed, later.length === 0 ? undefined : Math.min(...later));
}

/** Finds what a check-out leaves, at any time. */
export function exitOf(
  tickets: TicketTable,
  show: Show,
  scanned: Ticket,
  door: number | undefined,
): Entry | Rejection {
  return findEntry(tickets, show, scanned, door, true);
}

export function isInsideOf(tickets: TicketTable, { ticket, areas }: Entry): boolean {
  const inside = tickets.insideOf(ticket.id);
  return areas.length === 0 ? ticket.isInside : areas.some((area) => inside.includes(area));
}

/** The main door uses only the first open quota, so that the door of a second one, such as a lounge, still admits. */
export function checkIn(tickets: TicketTable, { ticket, areas }: Entry): void {
  if (areas.length > 0) tickets.entrances.set(ticket.id, [...tickets.insideOf(ticket.id), areas[0]]);
  ticket.isInside = true;
}

export function checkOut(tickets: TicketTable, { ticket, areas }: Entry): void {
  const left = areas.length === 0 ? [] : tickets.insideOf(ticket.id).filter((area) => !areas.includes(area));
  if (left.length > 0) tickets.entrances.set(ticket.id, left);
  else tickets.entrances.delete(ticket.id);
  ticket.isInside = left.length > 0;
}

/** @param isInside which state the scan expects, to choose among several add-ons for one quota */
function findEntry(
  tickets: TicketTable,
  show: Show,
  scanned: Ticket,
  door: number | undefined,
  isInside: boolean,
): Entry | Rejection {
  const areasOf = ({ priceType, section }: Ticket): readonly number[] => show.areasOf(priceType, section);
  if (door !== undefined) {
    const areas = show.admitsTo(door) ? [door] : [];
    const entries = [scanned, ...addOnsOf(tickets, scanned)]
      // A quota without times has a desk, where a shirt is handed out once. It never admits a pass that it merely counts.
      .filter(
        (ticket) =>
          areasOf(ticket).includes(door) &&
          (areas.length > 0 || !areasOf(ticket).some((area) => show.admitsTo(area))),
      )
      .map((ticket) => ({ ticket, areas }));
    return (
      entries.find((entry) => isInsideOf(tickets, entry) === isInside) ??
      entries.at(0) ??
      new Rejection(RejectionCode.WrongEntrance)
    );
  }
  if (isPriceType(scanned.priceType)) return { ticket: scanned, areas: [] };
  if (scanned.parentId !== 0) return new Rejection(RejectionCode.WrongEntrance);

  const areas = areasOf(scanned).filter((area) => show.admitsTo(area));
  return isAdmission(show, areasOf(scanned))
    ? { ticket: scanned, areas }
    : new Rejection(RejectionCode.WrongEntrance);
}
