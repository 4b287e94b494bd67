import { noSeat } from "../halls/show.ts";
import { type ChangedPlaces, noSection } from "../holds/places.ts";
import { isPriceType } from "../products/product.ts";
import type { TicketTable } from "./ticket-table.ts";

/** Lists the seats of tickets of one show, the area of the last ticket without a seat, and the areas of products. */
export function placesOfTickets(tickets: TicketTable, ticketIds: readonly number[]): ChangedPlaces {
  const seats: number[] = [];
  const lines: { productNumber: number; area: number }[] = [];
  for (const ticketId of ticketIds) {
    const { seat, priceType, section } = tickets.known(ticketId);
    if (seat === noSeat) lines.push({ productNumber: priceType, area: section });
    else seats.push(seat);
  }
  const hasProducts = lines.some(({ productNumber }) => !isPriceType(productNumber));
  return {
    area: lines.at(-1)?.area ?? noSection,
    seats: Int32Array.from(seats).sort(),
    lines: hasProducts ? lines : [],
  };
}
