import type { HoldNote, HoldTable } from "../holds/hold-table.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { shareOf, taxIn } from "./share.ts";
import { feeOf, normalPriceType } from "./tariff.ts";

/**
 * Calculates the price of a seat or place of a hold, including the fee.
 *
 * @param nth index among the seats of the hold, from 0
 * @param seat `noSeat` in a general-admission area
 */
export function seatPrice(show: Show, holds: HoldTable, slot: number, nth: number, seat: number): number {
  const list = show.tariff.lists[holds.priceList[slot]];
  const category = categoryOf(show, seat, holds.area[slot]);
  if (holds.notes.size === 0) return list.total(category);
  const note = holds.noteOf(slot);
  const { priceTypes, discountPpm } = note;
  const priceType = priceTypes[nth] ?? normalPriceType;
  if (!isDiscounted(note, nth, seat)) return list.total(category, priceType);
  const price = lessDiscount(list.total(category, priceType) - list.feeIn(category, priceType), discountPpm);
  return price + feeOf(price, list.fee);
}

/** Calculates the service fee in the price of a seat. */
export function seatFee(show: Show, holds: HoldTable, slot: number, nth: number, seat: number): number {
  const list = show.tariff.lists[holds.priceList[slot]];
  if (list.isWithoutFee) return 0;
  const note = holds.noteOf(slot);
  const { priceTypes, discountPpm } = note;
  const category = categoryOf(show, seat, holds.area[slot]);
  const priceType = priceTypes[nth] ?? normalPriceType;
  const fee = list.feeIn(category, priceType);
  if (!isDiscounted(note, nth, seat)) return fee;
  return feeOf(lessDiscount(list.total(category, priceType) - fee, discountPpm), list.fee);
}

function isDiscounted({ discountedCount, discountedSeats }: HoldNote, nth: number, seat: number): boolean {
  return discountedSeats.length === 0 ? nth < discountedCount : discountedSeats.includes(seat);
}

export function categoryOf(show: Show, seat: number, area: number): number {
  return seat === noSeat ? show.plan.chart.sections[area].category : show.plan.category[seat];
}

/** Calculates the price of all seats of a hold, including fees. */
export function holdAmount(show: Show, holds: HoldTable, slot: number): number {
  return sum(show, holds, slot, seatPrice);
}

/** Calculates the service fees in `holdAmount`. */
export function holdFee(show: Show, holds: HoldTable, slot: number): number {
  return show.tariff.lists[holds.priceList[slot]].isWithoutFee ? 0 : sum(show, holds, slot, seatFee);
}

/** Calculates the tax in `holdAmount`, as the receipts do: for each seat, and without the service fee. */
export function holdTax(show: Show, holds: HoldTable, slot: number): number {
  return sum(show, holds, slot, (...seat) => taxIn(seatPrice(...seat) - seatFee(...seat), show.terms.taxPpm));
}

function sum(show: Show, holds: HoldTable, slot: number, of: typeof seatPrice): number {
  let amount = 0;
  let seat = holds.firstSeat[slot];
  for (let nth = 0; nth < holds.count[slot]; nth++) {
    amount += of(show, holds, slot, nth, seat);
    if (seat !== noSeat) seat = show.seatAfter(seat);
  }
  return amount;
}

function lessDiscount(price: number, ppm: number): number {
  return price - shareOf(price, ppm);
}
