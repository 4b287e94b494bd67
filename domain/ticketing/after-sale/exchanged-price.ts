import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { partOf } from "../prices/share.ts";
import type { PriceList } from "../prices/tariff.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { ALLOCATION_DISCOUNTS } from "../ticketing-versions.ts";
import type { SelectedTickets } from "./ticket-selection.ts";
import type { Office } from "../office/office.ts";
import { noSection } from "../holds/places.ts";
import { parseSeatNames } from "../seating/seat-names.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { isPriceType, type Line } from "../products/product.ts";
import { readLine } from "../products/lines.ts";

export interface NamedPlaces {
  readonly sectionNumber?: number | undefined;
  readonly seats: readonly { readonly seat: number }[];
  readonly seatNames?: string | undefined;
  readonly productNumber?: number | undefined;
}

/** Destination of exchanged tickets: a seat for each, or places in a general-admission area. */
export interface WantedPlaces {
  readonly show: Show;
  readonly area: number;
  readonly seats: Int32Array;
  /** What each ticket of a product becomes. Its area is `area`. */
  readonly line?: Line | undefined;
  /** Price list of another show at the time of the request; the current one if absent. */
  readonly priceList?: number;
  /** Price of each ticket that extensions have set, without the fee; none if the office's own prices apply. */
  readonly prices?: readonly number[];
}

/** An exchange with what it costs. Amounts are below 0 if the new places are cheaper. */
export interface PricedExchange {
  readonly selected: SelectedTickets;
  readonly wanted: WantedPlaces;
  /** Price difference of each ticket. */
  readonly differences: readonly number[];
  /** Their sum. */
  readonly difference: number;
}

/** Reads the places that a request names. */
export function parsePlaces(
  show: Show,
  { sectionNumber, seats, seatNames, productNumber }: NamedPlaces,
  moving: readonly Ticket[],
  { version }: Context,
): WantedPlaces | Rejection {
  if (productNumber !== undefined || moving.some(({ priceType }) => !isPriceType(priceType))) {
    const wanted = productNumber ?? moving[0].priceType;
    const areFit = moving.every(
      ({ priceType }) => !isPriceType(priceType) && (productNumber ?? priceType) === wanted,
    );
    const line = areFit
      ? readLine(show, { productNumber: wanted, sectionNumber })
      : new Rejection(RejectionCode.NotExchangeable);
    return line instanceof Rejection ? line : { show, area: line.area, seats: new Int32Array(0), line };
  }
  const named = parseSeatNames(show.plan.chart, seatNames, version);
  if (named instanceof Rejection) return named;
  const area = sectionNumber === undefined ? noSection : sectionNumber - 1;
  return { show, area, seats: Int32Array.from([...seats.map(({ seat }) => seat), ...named]).sort() };
}

/** Calculates what tickets cost more at other places. Fees stay. */
export function priceExchange(
  { tickets }: Pick<Office, "tickets">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): PricedExchange | Rejection {
  const differences: number[] = [];
  for (const [nth, ticketId] of selected.ticketIds.entries()) {
    const ticket = tickets.known(ticketId);
    const { price } = exchangedPrice(selected.show, ticket, wanted, nth, context);
    if (price < 0) return new Rejection(RejectionCode.UnknownPriceType, ticket.priceType);
    differences.push((wanted.prices?.[nth] ?? price) - ticket.priceWithoutFee);
  }
  return { selected, wanted, differences, difference: differences.reduce((sum, one) => sum + one, 0) };
}

/**
 * Calculates the price of a ticket at another place, without the fee. Within the same show, the prices at the
 * time of purchase apply; in another show, the current ones. A discount stays, except outside of the
 * allocation that it was for. A product's ticket keeps its price for another option, and otherwise costs today's.
 *
 * @param nth index among the new places
 * @param paid price from which its discount follows
 * @returns a negative number if the ticket's price type has no price there
 */
export function exchangedPrice(
  from: Show,
  ticket: Ticket,
  { show, area, seats, line, priceList: listOfRequest }: WantedPlaces,
  nth: number,
  { now, version }: Context,
  paid: number = ticket.priceWithoutFee,
): { readonly price: number; readonly priceList: number } {
  const priceList = show === from ? ticket.priceList : (listOfRequest ?? show.tariff.at(now));
  const { priceType } = ticket;
  if (line !== undefined) {
    const isSame = show === from && line.productNumber === priceType;
    return { price: isSame ? paid : line.price, priceList };
  }
  const seat = area === noSection ? seats[nth] : noSeat;
  const listed = net(show.tariff.lists[priceList], categoryOf(show, seat, area), priceType);
  const before = net(
    from.tariff.lists[ticket.priceList],
    categoryOf(from, ticket.seat, ticket.section),
    priceType,
  );
  const allocation = from.allocations.get(ticket.seat);
  const isKept = allocation === undefined || allocation === show.allocations.get(seat);
  const isDiscounted = listed > 0 && paid < before && (isKept || version < ALLOCATION_DISCOUNTS);
  return { price: isDiscounted ? partOf(listed, paid, before) : listed, priceList };
}

function net(list: PriceList, category: number, priceType: number): number {
  return list.total(category, priceType) - list.feeIn(category, priceType);
}
