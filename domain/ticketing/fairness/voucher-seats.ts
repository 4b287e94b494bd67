import type { HeldPlaces } from "../extensions/hook-subjects.ts";
import type { Show } from "../halls/show.ts";
import type { PriceTerms } from "../prices/seat-price.ts";
import { SeatState } from "../ticketing-messages.ts";
import { ALLOCATION_DISCOUNTS } from "../ticketing-versions.ts";
import type { Voucher } from "./vouchers.ts";
import type { Office } from "../office/office.ts";
import { countedOf, noSection } from "../holds/places.ts";
import type { Hold } from "../holds/hold.ts";

type Discount = Omit<PriceTerms, "priceTypes" | "lines">;

const noDiscount: Discount = { discountPpm: 0, discountedCount: 0, discountedSeats: [] };

/**
 * Calculates the discount of a customer's voucher, for as many places as it allows. Changes nothing.
 *
 * @param places those of a hold that does not count for the customer yet
 */
export function discountOf(
  office: Pick<Office, "holds" | "tickets">,
  show: Show,
  accountId: number,
  places: HeldPlaces,
  version: number,
): Discount {
  const voucher = show.vouchers.of(show.customerOf(accountId));
  if (voucher === undefined) return noDiscount;
  const { discountPpm, allocation } = voucher;
  const isForAllocation = allocation !== 0 && version >= ALLOCATION_DISCOUNTS;
  const discountedSeats = !isForAllocation
    ? []
    : places.lines.length > 0
      ? linesOfAllocation(show, places, allocation).slice(
          0,
          Math.max(0, discountsLeft(show, accountId, voucher)),
        )
      : seatsOfAllocation(office, show, accountId, places, voucher);
  const discountedCount = isForAllocation
    ? discountedSeats.length
    : Math.max(0, Math.min(countedOf(places), discountsLeft(show, accountId, voucher)));
  return discountPpm * discountedCount > 0 ? { discountPpm, discountedCount, discountedSeats } : noDiscount;
}

/** Counts the further seats that a voucher without an allocation discounts for a customer; 0 or less for none. */
export function discountsLeft(show: Show, accountId: number, { seatsMax }: Voucher): number {
  return seatsMax - show.seatCountOf(accountId) - show.vouchers.goneCountOf(show.customerOf(accountId));
}

/** Returns the code that a clerk has applied to a pending hold, or that of its customer if it discounts it; empty for none. */
export function voucherCodeOf({ note, show, accountId }: Hold): string {
  if (note.voucherCode !== "" || note.discountPpm === 0 || note.subscriptionId !== 0) return note.voucherCode;
  return show.vouchers.codeOf.get(show.customerOf(accountId)) ?? "";
}

/** Calculates the discount of a voucher that a clerk has applied to one hold. */
export function discountWith(voucher: Voucher | undefined, show: Show, places: HeldPlaces): Discount {
  if (voucher === undefined) return noDiscount;
  const { discountPpm, seatsMax, allocation } = voucher;
  const seats = places.area === noSection ? Array.from(places.seats).slice(0, places.count) : [];
  const ofAllocation = seats.filter((seat) => allocation !== 0 && show.allocations.get(seat) === allocation);
  const discountedSeats = [...ofAllocation, ...linesOfAllocation(show, places, allocation)].slice(
    0,
    seatsMax,
  );
  const discountedCount = allocation === 0 ? Math.min(countedOf(places), seatsMax) : discountedSeats.length;
  return discountPpm * discountedCount > 0 ? { discountPpm, discountedCount, discountedSeats } : noDiscount;
}

/**
 * Calculates the discount of a hold that gets other places, or undefined if its terms stay: a subscription keeps its
 * discount.
 */
export function changedDiscount(
  office: Pick<Office, "holds" | "tickets">,
  hold: Hold,
  places: HeldPlaces,
  version: number,
): Discount | undefined {
  const { show } = hold;
  const { subscriptionId, discountPpm, voucherCode } = hold.note;
  if (voucherCode !== "") return discountWith(show.vouchers.withCode(voucherCode), show, places);
  if (show.vouchers.codeOf.size === 0 || subscriptionId !== 0) return undefined;
  const discount = discountOf(office, show, hold.accountId, places, version);
  return discount.discountPpm > 0 || discountPpm > 0 ? discount : undefined;
}

/**
 * Finds the seats of a hold that a voucher for an allocation discounts: those of the allocation, in ascending
 * order, as many as the voucher leaves to the customer.
 */
function seatsOfAllocation(
  { holds, tickets }: Pick<Office, "holds" | "tickets">,
  show: Show,
  accountId: number,
  places: HeldPlaces,
  voucher: Voucher,
): number[] {
  const own = new Set(
    places.area === noSection ? Array.from({ length: places.count }, (_, nth) => places.seats[nth]) : [],
  );
  const customerId = show.customerOf(accountId);
  const seats: number[] = [];
  let otherCount = show.vouchers.goneCountOf(customerId);
  for (const [seat, allocation] of show.allocations) {
    if (allocation !== voucher.allocation) continue;
    const owner = show.owner[seat];
    if (own.has(seat)) seats.push(seat);
    else if (owner !== 0) {
      const isHeld = show.state[seat] === SeatState.Held;
      const otherId = isHeld ? holds.known(owner).accountId : tickets.known(owner).accountId;
      if (show.customerOf(otherId) === customerId) otherCount++;
    }
  }
  return seats.sort((a, b) => a - b).slice(0, Math.max(0, voucher.seatsMax - otherCount));
}

/** Lists the indexes of the lines whose products a voucher unlocks. */
function linesOfAllocation(show: Show, { lines }: HeldPlaces, allocation: number): number[] {
  return [...lines.keys()].filter(
    (nth) => allocation !== 0 && show.productOf(lines[nth].productNumber).allocation === allocation,
  );
}
