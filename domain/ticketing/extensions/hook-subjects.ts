import { noSeat, type Show } from "../halls/show.ts";
import { categoryOf, officePrice, type PriceTerms } from "../prices/seat-price.ts";
import { seatNameOf } from "../seating/seat-names.ts";
import type { Place, ShowFacts } from "./theatre-hooks.ts";
import { noSection } from "../holds/places.ts";
import type { Line } from "../products/product.ts";
import { productAt } from "../holds/hold.ts";

/** Seats of a hold, or its number of places in a general-admission area. */
export interface HeldPlaces {
  /** Index of the area, or `noSection`. */
  readonly area: number;
  readonly seats: ArrayLike<number>;
  readonly count: number;
  readonly lines: readonly Line[];
}

export function factsOf({ terms: { id, name, startsAt, assetId } }: Show): ShowFacts {
  return { showId: id, showName: name, startsAt: startsAt || undefined, assetId };
}

/** @param seat `noSeat` in a general-admission area. @param area index of that area */
export function placeOf(show: Show, seat: number, area: number, priceType: number, price: number): Place {
  const priced = { category: categoryOf(show, seat, area), priceType, price };
  if (seat === noSeat) return { sectionNumber: area + 1, seat: undefined, rowName: "", label: "", ...priced };
  return { sectionNumber: show.sectionOf(seat) + 1, seat, ...seatNameOf(show.plan.chart, seat), ...priced };
}

/** Lists places with the office's own prices. */
export function placesOf(
  show: Show,
  { area, seats, count, lines }: HeldPlaces,
  priceList: number,
  terms: PriceTerms,
): Place[] {
  const priced = { ...terms, lines };
  return Array.from({ length: count }, (_, nth) => {
    const seat = area === noSection ? seats[nth] : noSeat;
    const price = officePrice(show.tariff.lists[priceList], categoryOf(show, seat, area), priced, nth, seat);
    return placeOf(show, seat, lines.at(nth)?.area ?? area, productAt(priced, nth), price);
  });
}

/** @param prices one for each place, or none to keep theirs */
export function withPrices(places: readonly Place[], prices: readonly number[]): Place[] {
  return places.map((place, nth) => ({ ...place, price: prices[nth] ?? place.price }));
}
