// Invariant: a place has a staff-only price only if staff gave that price to that place. Guests can choose a price in two ways,
// by changing a hold and by exchanging tickets, and both come here.
import { type Context, Role } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { WantedPlaces } from "../after-sale/exchanged-price.ts";
import { noSeat } from "../halls/show.ts";
import type { PendingHold } from "../holds/hold-checks.ts";
import { noSection, type Places } from "../holds/places.ts";
import type { Buyer } from "../office/permissions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { categoryOf } from "./seat-price.ts";

/**
 * Checks the price types that a hold would have at these places.
 *
 * @param old its places before the command
 */
export function checkHeldPrices(
  { buyer, hold, show }: PendingHold,
  old: Places,
  { area, count, seats }: Places,
  priceTypes: readonly number[],
  context: Context,
): Rejection | undefined {
  if (isStaff(buyer, context)) return undefined;
  const refused = priceTypes.slice(0, count).find((priceType, nth) => {
    const seat = area === noSection ? seats[nth] : noSeat;
    const before = area === noSection ? old.seats.indexOf(seat) : nth;
    const isKept = before < old.count && hold.note.priceTypes[before] === priceType;
    return !isKept && hold.prices.isStaffOnly(categoryOf(show, seat, area), priceType);
  });
  return refused === undefined ? undefined : new Rejection(RejectionCode.StaffOnlyPrice, refused);
}

/** Checks the price types of tickets at other places, where the same number may stand for another price. */
export function checkExchangedPrices(
  tickets: readonly Ticket[],
  { area, seats, show }: WantedPlaces,
  buyer: Buyer,
  context: Context,
): Rejection | undefined {
  if (isStaff(buyer, context)) return undefined;
  const refused = tickets.find(({ priceList, priceType, showId }, nth) => {
    const list = show.tariff.lists[showId === show.terms.id ? priceList : show.tariff.at(context.now)];
    return list.isStaffOnly(categoryOf(show, area === noSection ? seats[nth] : noSeat, area), priceType);
  });
  return refused && new Rejection(RejectionCode.StaffOnlyPrice, refused.priceType);
}

/** A clerk who buys with an account of their own is a guest. */
function isStaff({ isForVenue }: Buyer, { roles }: Context): boolean {
  return isForVenue || (roles & Role.Operator) !== 0;
}
