import type { Context } from "../../contract/context.ts";
import { noSection, type OfficeChange } from "../office/office-change.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { exchangedDifferences, readPlaces } from "./exchanged-price.ts";
import { selectTickets } from "./ticket-selection.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";
import type { Show } from "../halls/show.ts";
import type { Permissions } from "../office/permissions.ts";

interface QuoteParts {
  readonly shows: ReadonlyMap<number, Show>;
  readonly tickets: TicketTable;
  readonly change: OfficeChange;
  readonly permissions: Permissions;
}

/** Answers what an exchange would cost now, so that a customer knows the difference before it is paid. */
export function quoteExchange(parts: QuoteParts, query: Decoder<"ExchangePrice">, context: Context): void {
  const { showId, tickets, ...places } = query.toObject();
  const { change, shows } = parts;
  const selected = selectTickets(parts, tickets, true, context);
  if (selected === undefined) return;
  const show = shows.get(showId);
  if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
  const wanted = readPlaces(show, places, change, context);
  if (wanted === undefined) return context.reject(change.refusedCode, change.refusedValue);
  const { area, seats } = wanted;
  if (area === noSection) {
    const isForAll = seats.length === selected.ticketIds.length;
    if (!isForAll) return context.reject(RejectionCode.CountOutOfRange, seats.length);
    const unknown = seats.find((seat) => seat < 0 || seat >= show.plan.seatCount);
    if (unknown !== undefined) return context.reject(RejectionCode.UnknownSeat, unknown >>> 0);
  } else if (!(show.plan.sectionCapacity[area] > 0)) {
    return context.reject(RejectionCode.UnknownSection, area + 1);
  }
  const differences = exchangedDifferences(parts, selected, wanted, context);
  if (differences === undefined) return context.reject(change.refusedCode, change.refusedValue);
  const difference = differences.reduce((sum, one) => sum + one, 0);
  const amounts = { paidAmount: Math.max(0, difference), refundedAmount: Math.max(0, -difference) };
  new encoders.ExchangePriceDetails().reply(context).set(amounts);
}
