// Invariant: a place has a staff-only price only if staff gave that price to that place. Guests can choose a price in two ways,
// by changing a hold and by exchanging tickets, and both come here.
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { WantedPlaces } from "../after-sale/exchanged-price.ts";
import { noSeat, type Show } from "../halls/show.ts";
import type { PendingHold } from "../holds/hold-checks.ts";
import { noSection, type Places } from "../holds/places.ts";
import { type Buyer, isStaff } from "../office/permissions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { categoryOf } from "./seat-price.ts";
import { checkProduct } from "../products/line-checks.ts";
import type { PriceList } from "./tariff.ts";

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
  for (const [nth, priceType] of priceTypes.slice(0, count).entries()) {
    const seat = area === noSection ? seats[nth] : noSeat;
    const before = area === noSection ? old.seats.indexOf(seat) : nth;
    const isKept = before < old.count && hold.note.priceTypes[before] === priceType;
    const rejection = isKept
      ? undefined
      : checkPrice(show, hold.prices, categoryOf(show, seat, area), priceType, buyer, context);
    if (rejection) return rejection;
  }
  return undefined;
}

/** Checks the price types of tickets at other places, where the same number may stand for another price. */
export function checkExchangedPrices(
  tickets: readonly Ticket[],
  { area, seats, show, line }: WantedPlaces,
  buyer: Buyer,
  context: Context,
): Rejection | undefined {
  if (line !== undefined) return undefined; // `checkProductExchange` has its rules.
  for (const [nth, { priceList, priceType, showId }] of tickets.entries()) {
    const list = show.tariff.lists[showId === show.terms.id ? priceList : show.tariff.at(context.now)];
    const category = categoryOf(show, area === noSection ? seats[nth] : noSeat, area);
    const rejection = checkPrice(show, list, category, priceType, buyer, context, showId === show.terms.id);
    if (rejection) return rejection;
  }
  return undefined;
}

/** @param isSold true if the buyer has the price type in this show already, so that its sale period and voucher do not matter */
function checkPrice(
  show: Show,
  list: PriceList,
  category: number,
  priceType: number,
  buyer: Buyer,
  context: Context,
  isSold: boolean = false,
): Rejection | undefined {
  if (!isStaff(buyer, context) && list.isStaffOnly(category, priceType)) {
    return new Rejection(RejectionCode.StaffOnlyPrice, priceType);
  }
  const product = isSold ? undefined : show.products.get(priceType);
  return product && checkProduct(show, buyer, product, context);
}
