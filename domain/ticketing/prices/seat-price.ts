import { emptyNote, type HoldNote } from "../holds/hold-table.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { shareOf, taxIn } from "./share.ts";
import { feeOf, type PriceList } from "./tariff.ts";
import { type Hold, productAt } from "../holds/hold.ts";
import { noExtras } from "../extensions/extension-records.ts";

/** Parts of a hold's note that decide its prices. */
export type PriceTerms = Pick<
  HoldNote,
  "priceTypes" | "lines" | "discountPpm" | "discountedCount" | "discountedSeats"
>;

/**
 * Calculates the price of a seat or place of a hold, including the fee.
 *
 * @param nth index among the seats of the hold, from 0
 * @param seat `noSeat` in a general-admission area
 */
export function seatPrice(hold: Hold, nth: number, seat: number): number {
  const { show, prices, area, note, extras } = hold;
  const category = categoryOf(show, seat, area);
  if (note === emptyNote && extras === noExtras) return prices.total(category);
  const price = extras.prices.at(nth) ?? officePrice(prices, category, note, nth, seat);
  return note.isFeeWaived ? price : price + feeOf(price, prices.fee);
}

/** Calculates the booking fee in the price of a seat. */
export function seatFee(hold: Hold, nth: number, seat: number): number {
  const { prices } = hold;
  if (prices.isWithoutFee || hold.note.isFeeWaived) return 0;
  const category = categoryOf(hold.show, seat, hold.area);
  const price = hold.extras.prices.at(nth) ?? officePrice(prices, category, hold.note, nth, seat);
  return feeOf(price, prices.fee);
}

/** Calculates the price of a seat before extensions change it, without the fee. */
export function officePrice(
  list: PriceList,
  category: number,
  terms: PriceTerms,
  nth: number,
  seat: number,
): number {
  const priceType = productAt(terms, nth);
  const listed =
    terms.lines.at(nth)?.price ?? list.total(category, priceType) - list.feeIn(category, priceType);
  return isDiscounted(terms, nth, seat) ? lessDiscount(listed, terms.discountPpm) : listed;
}

export function isDiscounted(
  { discountedCount, discountedSeats }: PriceTerms,
  nth: number,
  seat: number,
): boolean {
  return discountedSeats.length === 0
    ? nth < discountedCount
    : discountedSeats.includes(seat === noSeat ? nth : seat);
}

/** @returns 0 for a quota of the show */
export function categoryOf(show: Show, seat: number, area: number): number {
  return seat === noSeat ? (show.plan.chart.sections.at(area)?.category ?? 0) : show.plan.category[seat];
}

/** Calculates the price of all seats of a hold, including fees. */
export function holdAmount(hold: Hold): number {
  return sum(hold, seatPrice);
}

/** Calculates the booking fees in `holdAmount`. */
export function holdFee(hold: Hold): number {
  return hold.prices.isWithoutFee ? 0 : sum(hold, seatFee);
}

/** Calculates the tax in `holdAmount`, as the receipts do: for each seat, and without the booking fee. */
export function holdTax(hold: Hold): number {
  return sum(hold, (...seat) =>
    taxIn(seatPrice(...seat) - seatFee(...seat), hold.show.taxOf(productAt(hold.note, seat[1]))),
  );
}

function sum(hold: Hold, of: typeof seatPrice): number {
  let amount = 0;
  let seat = hold.firstSeat;
  for (let nth = 0; nth < hold.seatCount; nth++) {
    amount += of(hold, nth, seat);
    if (seat !== noSeat) seat = hold.show.seatAfter(seat);
  }
  return amount;
}

function lessDiscount(price: number, ppm: number): number {
  return price - shareOf(price, ppm);
}
