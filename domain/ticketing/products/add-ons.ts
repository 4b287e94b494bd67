import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";
import { isPriceType } from "./product.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";

// Invariant: until its show is cancelled, a valid add-on has a valid parent, with the same show, account and order.

/** Lists the valid add-ons of a ticket. They follow it among the consecutive tickets of its hold. */
export function addOnsOf(tickets: TicketTable, parent: Ticket): Ticket[] {
  if (isPriceType(parent.priceType) || parent.parentId !== 0) return [];
  const addOns: Ticket[] = [];
  for (let id = parent.id + 1; id <= Math.min(tickets.lastId, parent.id + seatsPerHoldMax); id++) {
    const ticket = tickets.get(id); // One that was exchanged for another show may have left memory.
    if (ticket !== undefined && ticket.holdId !== parent.holdId) break;
    if (ticket?.parentId === parent.id && ticket.isValid) addOns.push(ticket);
  }
  return addOns;
}

/** Checks tickets that change hands: no add-on goes without its ticket, and no ticket without its add-ons. */
export function checkMovedTogether(
  tickets: TicketTable,
  ticketIds: readonly number[],
): Rejection | undefined {
  return checkTogether(tickets, ticketIds, () => true);
}

/** Checks returned tickets. An add-on may go alone, unless it is part of a package. */
export function checkReturnedTogether(
  tickets: TicketTable,
  show: Show,
  ticketIds: readonly number[],
): Rejection | undefined {
  if (show.products.size === 0) return undefined;
  return checkTogether(tickets, ticketIds, ({ priceType }) => show.productOf(priceType).isRequired);
}

function checkTogether(
  tickets: TicketTable,
  ticketIds: readonly number[],
  needsParent: (addOn: Ticket) => boolean,
): Rejection | undefined {
  const left = ticketIds
    .map((ticketId) => tickets.known(ticketId))
    .flatMap((ticket) =>
      ticket.parentId !== 0 && needsParent(ticket)
        ? ticket.parentId
        : addOnsOf(tickets, ticket).map(({ id }) => id),
    )
    .find((ticketId) => !ticketIds.includes(ticketId));
  return left === undefined ? undefined : new Rejection(RejectionCode.AddOnParted, left);
}
