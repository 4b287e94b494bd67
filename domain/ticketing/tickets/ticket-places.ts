import { noSeat } from "../halls/show.ts";
import type { TicketTable } from "./ticket-table.ts";
import { type ChangedPlaces, noSection } from "../holds/places.ts";

/** Lists the seats of tickets of one show, and the general-admission area of the last ticket without a seat. */
export function placesOfTickets(tickets: TicketTable, ticketIds: readonly number[]): ChangedPlaces {
  const seats: number[] = [];
  let area: number = noSection;
  for (const ticketId of ticketIds) {
    const ticket = tickets.known(ticketId);
    if (ticket.seat === noSeat) area = ticket.section;
    else seats.push(ticket.seat);
  }
  return { area, seats: Int32Array.from(seats).sort() };
}
