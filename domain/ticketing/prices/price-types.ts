import type { HoldTable } from "../holds/hold-table.ts";
import type { Show } from "../halls/show.ts";
import { normalPriceType } from "./tariff.ts";

/**
 * Assigns the price types of a hold to its new seats. Guests whose seats stay keep them; the others take the new
 * seats in order. A guest whose price type has no price at the new seat pays the normal price.
 *
 * @param before previous seats of the hold, in ascending order
 */
export function reassignPriceTypes(show: Show, holds: HoldTable, slot: number, before: Int32Array): void {
  if (holds.noteOf(slot).priceTypes.length === 0) return;
  holds.changeNote(slot, { priceTypes: priceTypesAt(show, holds, slot, before, holds.placesOf(slot).seats) });
}

/** Calculates the price types that `reassignPriceTypes` gives a hold at these seats. */
export function priceTypesAt(
  show: Show,
  holds: HoldTable,
  slot: number,
  before: Int32Array,
  seats: Int32Array,
): number[] {
  const { priceTypes } = holds.noteOf(slot);
  const list = show.tariff.lists[holds.priceList[slot]];
  const priceTypeOf = new Map(Array.from(before, (seat, nth) => [seat, priceTypes[nth] ?? normalPriceType]));
  const kept = new Set(seats);
  const moving = [...priceTypeOf].filter(([seat]) => !kept.has(seat)).map(([, priceType]) => priceType);
  return Array.from(seats, (seat) => {
    const priceType = priceTypeOf.get(seat) ?? moving.shift() ?? normalPriceType;
    return list.total(show.plan.category[seat], priceType) < 0 ? normalPriceType : priceType;
  });
}
