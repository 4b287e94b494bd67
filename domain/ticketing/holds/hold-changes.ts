import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { priceTypesAt, reassignPriceTypes } from "../prices/price-types.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { wheelchairsAmong } from "../seating/kept-seats.ts";
import { isWithin, mergeAscending } from "./seat-lists.ts";
import { noSeat } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { REPEATED_HOLDS_LIMITED, STRICT_LIMITS } from "../ticketing-versions.ts";
import { noSlot } from "./hold-table.ts";
import type { HoldChange } from "../extensions/hold-review.ts";
import { type HoldExtras, noExtras } from "../extensions/extension-records.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import { TOKEN_PREFIX } from "../../contract/values/personal.ts";
import type { Office } from "../office/office.ts";
import { areaPlaces, noChangedPlaces, noSection, type Places, seatPlaces } from "./places.ts";
import type { PendingHold } from "./hold-checks.ts";
import type { HoldResult } from "./hold-lifecycle.ts";

/** Changes the seats, places and guests of pending holds. A method that returns a `Rejection` has changed nothing. */
export class HoldChanges {
  constructor(
    private readonly office: Pick<
      Office,
      "holds" | "tickets" | "checks" | "holdLifecycle" | "hooks" | "review" | "keyLinks"
    >,
  ) {}

  /** Exchanges the seats of a hold for others, in ascending order. The hold keeps its seats if those are not available. */
  exchangeSeats(holdId: number, seats: Int32Array, context: Context): HoldResult | Rejection {
    const { holdLifecycle, holds, checks, review } = this.office;
    const hold = checks.changeable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show, buyer } = hold;
    const old = holds.placesOf(slot);
    if (old.area !== noSection) return new Rejection(RejectionCode.NotExchangeable);
    const count = seats.length;
    show.freeSeats(old.seats, old.count);
    holdLifecycle.countSeats(show, slot, -old.count);
    const onlyGivesUp =
      context.version >= REPEATED_HOLDS_LIMITED && count > 0 && isWithin(seats, count, old.seats, old.count);
    const extras =
      (onlyGivesUp ? undefined : checks.sale(show, buyer, count, context)) ??
      checks.seats(show, buyer, seats, slot, context) ??
      checks.neighbours(show, buyer, seats, wheelchairsAmong(show, old.seats), context) ??
      checks.hoarding(show, buyer, seats, context) ??
      this.reviewPlaces(hold, old, seatPlaces(seats), context);
    if (extras instanceof Rejection) {
      show.holdSeats(old.seats, old.count, holdId);
      holdLifecycle.countSeats(show, slot, old.count);
      return extras;
    }
    show.holdSeats(seats, count, holdId);
    const isOther = holdLifecycle.noteUnpaid(show, slot, old.seats, old.count, context);
    if (isOther && context.version >= REPEATED_HOLDS_LIMITED) holds.placedAt[slot] = context.now;
    holds.firstSeat[slot] = seats[0];
    holds.count[slot] = count;
    reassignPriceTypes(show, holds, slot, old.seats);
    holdLifecycle.discount(show, slot, context);
    holdLifecycle.countSeats(show, slot, count);
    review.apply(slot, extras, context);
    const changed = new Int32Array(old.count + count);
    const changedCount = mergeAscending(old.seats, old.count, seats, count, changed);
    return { slot, show, changed: seatPlaces(changed.slice(0, changedCount)) };
  }

  /** Reduces a hold to its first seats. */
  keepSeats(holdId: number, count: number, context: Context): HoldResult | Rejection {
    const { holds, checks } = this.office;
    const hold = checks.changeable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const old = holds.placesOf(hold.slot);
    if (count > old.count) return new Rejection(RejectionCode.NoSeats); // The command must name additional seats.
    return this.exchangeSeats(holdId, old.seats.slice(0, count), context);
  }

  /** Changes the number of places in the same general-admission area. */
  exchangePlaces(holdId: number, count: number, context: Context): HoldResult | Rejection {
    const { holds, checks, holdLifecycle, review } = this.office;
    const hold = checks.changeable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show, buyer } = hold;
    const area = holds.area[slot];
    if (area === noSection) return new Rejection(RejectionCode.NoSeats);
    if (count < 1 || count > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, count);
    const more = count - holds.count[slot];
    // A hold of the office is not counted, so a customer could otherwise enlarge it again and again.
    const uncounted = holds.byOffice[slot] === 1 && context.version >= STRICT_LIMITS ? count : more;
    const rejection = more > 0 ? checks.sale(show, buyer, uncounted, context) : undefined;
    if (rejection) return rejection;
    if (more > show.sectionFree[area]) return new Rejection(RejectionCode.SoldOut, show.sectionFree[area]);
    holdLifecycle.countSeats(show, slot, -holds.count[slot]);
    const places = areaPlaces(area, count);
    const extras = this.reviewPlaces(hold, holds.placesOf(slot), places, context);
    if (extras instanceof Rejection) {
      holdLifecycle.countSeats(show, slot, holds.count[slot]);
      return extras;
    }
    show.sectionFree[area] -= more;
    show.generalAdmissionHeld[area] += more;
    holds.count[slot] = count;
    holdLifecycle.discount(show, slot, context);
    holdLifecycle.countSeats(show, slot, count);
    review.apply(slot, extras, context);
    return { slot, show, changed: places };
  }

  /** Sets the price type of each seat of a hold, in the order of the seats. */
  choosePriceTypes(holdId: number, priceTypes: readonly number[], context: Context): HoldResult | Rejection {
    const { holds, checks } = this.office;
    const hold = checks.changeable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show } = hold;
    if (priceTypes.length > holds.count[slot]) {
      return new Rejection(RejectionCode.CountOutOfRange, priceTypes.length);
    }
    const list = show.tariff.lists[holds.priceList[slot]];
    let seat = holds.firstSeat[slot];
    for (const priceType of priceTypes) {
      const isPriced = list.total(categoryOf(show, seat, holds.area[slot]), priceType) >= 0;
      if (!isPriced) return new Rejection(RejectionCode.UnknownPriceType, priceType);
      if (seat !== noSeat) seat = show.seatAfter(seat);
    }
    return this.changeTerms(hold, { priceTypes }, context);
  }

  /** Replaces the answers of a hold. */
  setCustomFields(holdId: number, given: string, context: Context): HoldResult | Rejection {
    const { checks, hooks, holds, keyLinks } = this.office;
    const slot = holds.find(holdId);
    // The log has the answers, whether they are accepted or not.
    if (slot !== noSlot && given.includes(TOKEN_PREFIX)) keyLinks.addHold(holds.accountId[slot], holdId);
    const hold = checks.changeable(holdId, context);
    if (hold instanceof Rejection) return hold;
    const customFields = hooks.admit(given);
    return customFields instanceof Rejection
      ? customFields
      : this.changeTerms(hold, { customFields }, context);
  }

  /** Sets the price of a hold that keeps its places. */
  private changeTerms(
    { slot, show }: PendingHold,
    terms: Pick<HoldChange, "priceTypes" | "customFields">,
    context: Context,
  ): HoldResult | Rejection {
    const { holds, review } = this.office;
    const extras = review.isNeededFor(slot) ? review.ofChange(slot, terms, context) : noExtras;
    if (extras instanceof Rejection) return extras;
    if (terms.priceTypes !== undefined) holds.changeNote(slot, { priceTypes: terms.priceTypes });
    review.apply(slot, extras, context);
    return { slot, show, changed: noChangedPlaces };
  }

  /** Shows extensions a hold with other places, while it does not count for the customer. */
  private reviewPlaces(
    { slot, show }: PendingHold,
    old: Places,
    places: Places,
    context: Context,
  ): HoldExtras | Rejection {
    const { holds, review } = this.office;
    if (!review.isNeededFor(slot)) return noExtras;
    const priceTypes =
      places.area === noSection
        ? priceTypesAt(show, holds, slot, old.seats, places.seats)
        : holds.noteOf(slot).priceTypes;
    const discount = changedDiscount(this.office, slot, places, context.version);
    return review.ofChange(slot, { ...places, priceTypes, ...discount }, context);
  }
}
