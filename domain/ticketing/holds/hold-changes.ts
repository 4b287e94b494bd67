import type { Context } from "../../contract/context.ts";
import { noSection } from "../office/office-change.ts";
import { priceTypesAt, reassignPriceTypes } from "../prices/price-types.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { wheelchairsAmong } from "../seating/kept-seats.ts";
import { isWithin, mergeAscending, sortAscending } from "./seat-lists.ts";
import { noSeat } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { PATIENCE } from "../ticketing-versions.ts";
import { noSlot } from "./hold-table.ts";
import type { HoldChange } from "../extensions/hold-review.ts";
import { type HoldExtras, noExtras } from "../extensions/extension-records.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import { TOKEN_PREFIX } from "../../contract/values/personal.ts";
import type { Office } from "../office/office.ts";

/** Changes the seats, places and guests of pending holds. Methods answer as those of `HoldLifecycle` do. */
export class HoldChanges {
  private readonly oldSeats: Int32Array = new Int32Array(seatsPerHoldMax);

  constructor(
    private readonly office: Pick<
      Office,
      "holds" | "tickets" | "change" | "checks" | "holdLifecycle" | "hooks" | "review" | "keyLinks"
    >,
  ) {}

  /** Exchanges the seats of a hold for others. The hold keeps its seats if the others are not available. */
  exchangeSeats(holdId: number, seats: Int32Array, count: number, context: Context): number {
    const { oldSeats } = this;
    const { holdLifecycle, holds, checks, change, review } = this.office;
    const code = checks.changeable(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    if (holds.area[slot] !== noSection) return change.refuse(RejectionCode.NotExchangeable);
    const oldCount = show.listSeats(holds.firstSeat[slot], oldSeats);
    show.freeSeats(oldSeats, oldCount);
    holdLifecycle.countSeats(show, slot, -oldCount);
    sortAscending(seats, count);
    const onlyGivesUp =
      context.version >= PATIENCE && count > 0 && isWithin(seats, count, oldSeats, oldCount);
    const refused =
      (onlyGivesUp ? 0 : checks.customer(show, holds.accountId[slot], count, context)) ||
      checks.seats(show, seats, count, slot, context) ||
      checks.neighbours(
        show,
        seats,
        count,
        wheelchairsAmong(show, oldSeats.subarray(0, oldCount)),
        context,
      ) ||
      checks.patience(show, holds.accountId[slot], seats, count, context);
    const extras = refused !== 0 ? undefined : this.reviewPlaces(slot, seats, count, oldCount, context);
    if (extras === undefined) {
      show.holdSeats(oldSeats, oldCount, holdId);
      holdLifecycle.countSeats(show, slot, oldCount);
      return change.refusedCode;
    }
    show.holdSeats(seats, count, holdId);
    const isOther = holdLifecycle.noteUnpaid(show, slot, oldSeats, oldCount, context);
    if (isOther && context.version >= PATIENCE) holds.placedAt[slot] = context.now;
    holds.firstSeat[slot] = seats[0];
    holds.count[slot] = count;
    reassignPriceTypes(show, holds, slot, oldSeats.subarray(0, oldCount));
    holdLifecycle.discount(show, slot, context);
    holdLifecycle.countSeats(show, slot, count);
    review.apply(slot, extras, context);
    change.area = noSection;
    change.count = mergeAscending(oldSeats, oldCount, seats, count, change.seats);
    return 0;
  }

  /** Reduces a hold to its first seats. */
  keepSeats(holdId: number, count: number, context: Context): number {
    const { holds, checks, change } = this.office;
    const code = checks.changeable(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    if (count > holds.count[slot]) return change.refuse(RejectionCode.NoSeats); // The command must name additional seats.
    const seats = new Int32Array(seatsPerHoldMax);
    show.listSeats(holds.firstSeat[slot], seats);
    return this.exchangeSeats(holdId, seats, count, context);
  }

  /** Changes the number of places in the same general-admission area. */
  exchangePlaces(holdId: number, count: number, context: Context): number {
    const { holds, checks, change, holdLifecycle, review } = this.office;
    const code = checks.changeable(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    const area = holds.area[slot];
    if (area === noSection) return change.refuse(RejectionCode.NoSeats);
    if (count < 1 || count > seatsPerHoldMax) return change.refuse(RejectionCode.CountOutOfRange, count);
    const more = count - holds.count[slot];
    const refused = more > 0 ? checks.customer(show, holds.accountId[slot], more, context) : 0;
    if (refused !== 0) return refused;
    if (more > show.sectionFree[area]) return change.refuse(RejectionCode.SoldOut, show.sectionFree[area]);
    holdLifecycle.countSeats(show, slot, -holds.count[slot]);
    const extras = this.reviewPlaces(slot, this.oldSeats, count, 0, context);
    if (extras === undefined) {
      holdLifecycle.countSeats(show, slot, holds.count[slot]);
      return change.refusedCode;
    }
    show.sectionFree[area] -= more;
    show.generalAdmissionHeld[area] += more;
    holds.count[slot] = count;
    holdLifecycle.discount(show, slot, context);
    holdLifecycle.countSeats(show, slot, count);
    review.apply(slot, extras, context);
    change.area = area;
    change.count = 0;
    return 0;
  }

  /** Sets the price type of each seat of a hold, in the order of the seats. */
  choosePriceTypes(holdId: number, priceTypes: readonly number[], context: Context): number {
    const { holds, checks, change } = this.office;
    const code = checks.changeable(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    if (priceTypes.length > holds.count[slot]) {
      return change.refuse(RejectionCode.CountOutOfRange, priceTypes.length);
    }
    const list = show.tariff.lists[holds.priceList[slot]];
    let seat = holds.firstSeat[slot];
    for (const priceType of priceTypes) {
      const isPriced = list.total(categoryOf(show, seat, holds.area[slot]), priceType) >= 0;
      if (!isPriced) return change.refuse(RejectionCode.UnknownPriceType, priceType);
      if (seat !== noSeat) seat = show.seatAfter(seat);
    }
    return this.changeTerms(slot, { priceTypes }, context);
  }

  /** Replaces the answers of a hold. */
  setCustomFields(holdId: number, given: string, context: Context): number {
    const { checks, change, hooks, holds, keyLinks } = this.office;
    const slot = holds.find(holdId);
    // The log has the answers, whether they are accepted or not.
    if (slot !== noSlot && given.includes(TOKEN_PREFIX)) keyLinks.addHold(holds.accountId[slot], holdId);
    const code = checks.changeable(holdId, context);
    if (code !== 0) return code;
    const customFields = hooks.admit(given);
    return customFields === undefined
      ? change.refusedCode
      : this.changeTerms(change.slot, { customFields }, context);
  }

  /** Sets the price of a hold that keeps its places. */
  private changeTerms(
    slot: number,
    terms: Pick<HoldChange, "priceTypes" | "customFields">,
    context: Context,
  ): number {
    const { holds, change, review } = this.office;
    const extras = review.isNeededFor(slot) ? review.ofChange(slot, terms, context) : noExtras;
    if (extras === undefined) return change.refusedCode;
    if (terms.priceTypes !== undefined) holds.changeNote(slot, { priceTypes: terms.priceTypes });
    review.apply(slot, extras, context);
    change.area = noSection;
    change.count = 0;
    return 0;
  }

  /**
   * Shows extensions a hold with other places, while it does not count for the customer.
   * @param oldCount number of its former seats in `oldSeats`; 0 in a general-admission area
   */
  private reviewPlaces(
    slot: number,
    seats: Int32Array,
    count: number,
    oldCount: number,
    context: Context,
  ): HoldExtras | undefined {
    const { holds, review } = this.office;
    if (!review.isNeededFor(slot)) return noExtras;
    const places = { area: holds.area[slot], seats: seats.subarray(0, count), count };
    const priceTypes =
      places.area === noSection
        ? priceTypesAt(holds.showAt(slot), holds, slot, this.oldSeats.subarray(0, oldCount), places.seats)
        : holds.noteOf(slot).priceTypes;
    const discount = changedDiscount(this.office, slot, places, context.version);
    return review.ofChange(slot, { ...places, priceTypes, ...discount }, context);
  }
}
