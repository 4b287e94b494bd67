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
  const { priceTypes } = holds.noteOf(slot);
  if (priceTypes.length === 0) return;
  const list = show.tariff.lists[holds.priceList[slot]];
  const seats = new Int32Array(holds.count[slot]);
  show.listSeats(holds.firstSeat[slot], seats);
  const priceTypeOf = new Map(Array.from(before, (seat, nth) => [seat, priceTypes[nth] ?? normalPriceType]));
  const kept = new Set(seats);
  const moving = [...priceTypeOf].filter(([seat]) => !kept.has(seat)).map(([, priceType]) => priceType);
  const reseated = Array.from(seats, (seat) => {
    const priceType = priceTypeOf.get(seat) ?? moving.shift() ?? normalPriceType;
    return list.total(show.plan.category[seat], priceType) < 0 ? normalPriceType : priceType;
  });
  holds.changeNote(slot, { priceTypes: reseated });
}
