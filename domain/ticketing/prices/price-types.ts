import { normalPriceType } from "./tariff.ts";
import type { Hold } from "../holds/hold.ts";

/**
 * Assigns the price types of a hold to its new seats. Guests whose seats stay keep them; the others take the new
 * seats in order. A guest whose price type has no price at the new seat pays the normal price.
 *
 * @param before previous seats of the hold, in ascending order
 */
export function reassignPriceTypes(hold: Hold, before: Int32Array): void {
  if (hold.note.priceTypes.length === 0) return;
  hold.changeNote({ priceTypes: priceTypesAt(hold, before, hold.places.seats) });
}

/** Calculates the price types that `reassignPriceTypes` gives a hold at these seats. */
export function priceTypesAt(hold: Hold, before: Int32Array, seats: Int32Array): number[] {
  const { priceTypes } = hold.note;
  const list = hold.prices;
  const priceTypeOf = new Map(Array.from(before, (seat, nth) => [seat, priceTypes[nth] ?? normalPriceType]));
  const kept = new Set(seats);
  const moving = [...priceTypeOf].filter(([seat]) => !kept.has(seat)).map(([, priceType]) => priceType);
  return Array.from(seats, (seat) => {
    const priceType = priceTypeOf.get(seat) ?? moving.shift() ?? normalPriceType;
    return list.total(hold.show.plan.category[seat], priceType) < 0 ? normalPriceType : priceType;
  });
}
