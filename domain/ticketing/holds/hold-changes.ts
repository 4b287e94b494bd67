import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { priceTypesAt, reassignPriceTypes } from "../prices/price-types.ts";
import { checkHeldPrices } from "../prices/staff-prices.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { wheelchairsAmong } from "../seating/kept-seats.ts";
import { isWithin, mergeAscending } from "./seat-lists.ts";
import { noSeat } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { HoldChange } from "../extensions/hold-review.ts";
import { type HoldExtras, noExtras } from "../extensions/extension-records.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import { TOKEN_PREFIX } from "../../contract/values/personal.ts";
import type { Office } from "../office/office.ts";
import {
  areaPlaces,
  countedOf,
  linePlaces,
  noChangedPlaces,
  noSection,
  type Places,
  seatPlaces,
} from "./places.ts";
import type { HoldResult } from "./hold-lifecycle.ts";
import type { Hold } from "./hold.ts";
import type { HoldNote } from "./hold-table.ts";
import type { PendingHold } from "./hold-checks.ts";
import { checkLines } from "../products/line-checks.ts";
import { readLines, type WantedLine, withHeldPrices } from "../products/lines.ts";
import { normalPriceType } from "../prices/tariff.ts";

/** Changes the seats, places and guests of pending holds. A method that returns a `Rejection` has changed nothing. */
export class HoldChanges {
  constructor(
    protected readonly office: Pick<
      Office,
      "holds" | "tickets" | "checks" | "holdLifecycle" | "hooks" | "review" | "keyLinks"
    >,
  ) {}

  /** Exchanges the seats of a hold for others, in ascending order. The hold keeps its seats if those are not available. */
  exchangeSeats(holdId: number, seats: Int32Array, context: Context): HoldResult | Rejection {
    const { holdLifecycle, checks, review } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show, buyer } = pending;
    const old = hold.places;
    if (old.area !== noSection) return new Rejection(RejectionCode.NotExchangeable);
    const count = seats.length;
    show.freeSeats(old.seats, old.count);
    holdLifecycle.countSeats(hold, -old.count);
    const extras =
      this.checkSale(pending, old, seats, context) ??
      checks.seats(show, buyer, seats, hold, context) ??
      checks.neighbours(show, buyer, seats, wheelchairsAmong(show, old.seats), context) ??
      checks.hoarding(show, buyer, seats, context) ??
      this.reviewPlaces(pending, old, seatPlaces(seats), context);
    if (extras instanceof Rejection) {
      show.holdSeats(old.seats, old.count, holdId);
      holdLifecycle.countSeats(hold, old.count);
      return extras;
    }
    show.holdSeats(seats, count, holdId);
    const hasOtherSeats = holdLifecycle.noteUnpaid(hold, old.seats, context);
    if (hasOtherSeats) hold.placedAt = context.now;
    hold.firstSeat = seats[0];
    hold.seatCount = count;
    reassignPriceTypes(hold, old.seats);
    holdLifecycle.discount(hold, context);
    holdLifecycle.countSeats(hold, count);
    review.apply(hold, extras, context);
    const changed = new Int32Array(old.count + count);
    const changedCount = mergeAscending(old.seats, old.count, seats, count, changed);
    return { hold, show, changed: seatPlaces(changed.slice(0, changedCount)) };
  }

  /** Reduces a hold to its first seats. */
  keepSeats(holdId: number, count: number, context: Context): HoldResult | Rejection {
    const { checks } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const old = pending.hold.places;
    if (count > old.count) return new Rejection(RejectionCode.NoSeats); // The command must name additional seats.
    return this.exchangeSeats(holdId, old.seats.slice(0, count), context);
  }

  /** Changes the number of places in the same general-admission area. */
  exchangePlaces(holdId: number, count: number, context: Context): HoldResult | Rejection {
    const { checks, holdLifecycle, review } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show, buyer } = pending;
    const { area } = hold;
    if (area === noSection) return new Rejection(RejectionCode.NoSeats);
    if (hold.note.lines.length > 0) return new Rejection(RejectionCode.OtherKindOfHold);
    if (count < 1 || count > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, count);
    const more = count - hold.seatCount;
    const rejection =
      more > 0 ? checks.sale(show, buyer, this.uncountedOf(hold, count, context), context) : undefined;
    if (rejection) return rejection;
    if (more > show.sectionFree[area]) return new Rejection(RejectionCode.SoldOut, show.sectionFree[area]);
    holdLifecycle.countSeats(hold, -hold.seatCount);
    const places = areaPlaces(area, count);
    const extras = this.reviewPlaces(pending, hold.places, places, context);
    if (extras instanceof Rejection) {
      holdLifecycle.countSeats(hold, hold.seatCount);
      return extras;
    }
    show.countPlaces(normalPriceType, area, more, 0);
    hold.seatCount = count;
    holdLifecycle.discount(hold, context);
    holdLifecycle.countSeats(hold, count);
    review.apply(hold, extras, context);
    return { hold, show, changed: places };
  }

  /** Replaces the lines of a hold of products. It keeps them if the others are not available. */
  changeProducts(holdId: number, wanted: readonly WantedLine[], context: Context): HoldResult | Rejection {
    const { checks, holdLifecycle, review } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show, buyer } = pending;
    const old = hold.places;
    const read =
      old.lines.length === 0 ? new Rejection(RejectionCode.OtherKindOfHold) : readLines(show, wanted);
    if (read instanceof Rejection) return read;
    const { lines, added } = withHeldPrices(read, old.lines);
    const places = linePlaces(lines);

    show.countHold(old, -1, 0);
    holdLifecycle.countSeats(hold, -countedOf(old));
    const extras =
      (added.length === 0 ? undefined : checks.sale(show, buyer, countedOf(places), context)) ??
      checkLines(show, buyer, lines, added, context) ??
      this.reviewPlaces(pending, old, places, context);
    const held = extras instanceof Rejection ? old : places;
    show.countHold(held, 1, 0);
    if (!(extras instanceof Rejection)) {
      hold.setLines(lines);
      holdLifecycle.discount(hold, context);
    }
    holdLifecycle.countSeats(hold, countedOf(held));
    if (extras instanceof Rejection) return extras;

    review.apply(hold, extras, context);
    return { hold, show, changed: { ...places, lines: [...old.lines, ...lines] } };
  }

  /** Sets the price type of each seat of a hold, in the order of the seats. */
  choosePriceTypes(holdId: number, priceTypes: readonly number[], context: Context): HoldResult | Rejection {
    const { checks } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show } = pending;
    if (hold.note.lines.length > 0) return new Rejection(RejectionCode.OtherKindOfHold);
    if (priceTypes.length > hold.seatCount) {
      return new Rejection(RejectionCode.CountOutOfRange, priceTypes.length);
    }
    const list = hold.prices;
    let seat = hold.firstSeat;
    for (const priceType of priceTypes) {
      const isPriced = list.total(categoryOf(show, seat, hold.area), priceType) >= 0;
      if (!isPriced) return new Rejection(RejectionCode.UnknownPriceType, priceType);
      if (seat !== noSeat) seat = show.seatAfter(seat);
    }
    const { places } = hold;
    return (
      checkHeldPrices(pending, places, places, priceTypes, context) ??
      this.changeTerms(hold, { priceTypes }, context)
    );
  }

  /** Replaces the answers of a hold. */
  setCustomFields(holdId: number, given: string, context: Context): HoldResult | Rejection {
    const { checks, hooks, holds, keyLinks } = this.office;
    const hold = holds.get(holdId);
    // The log has the answers, whether they are accepted or not.
    if (hold !== undefined && given.includes(TOKEN_PREFIX)) keyLinks.addHold(hold.accountId, holdId);
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const customFields = hooks.admit(given, pending.hold.extras.customFields);
    return customFields instanceof Rejection
      ? customFields
      : this.changeTerms(pending.hold, { customFields }, context);
  }

  /** Checks that the buyer may get other seats. To give some up is always allowed. */
  protected checkSale(
    { show, buyer }: PendingHold,
    old: Places,
    seats: Int32Array,
    context: Context,
  ): Rejection | undefined {
    const onlyGivesUp = seats.length > 0 && isWithin(seats, seats.length, old.seats, old.count);
    return onlyGivesUp ? undefined : this.office.checks.sale(show, buyer, seats.length, context);
  }

  /**
   * Returns how many of `count` places do not count against the limit yet. For a hold of the office that is all of them,
   * because a customer could otherwise enlarge it again and again.
   */
  protected uncountedOf(hold: Hold, count: number, _context: Context): number {
    return hold.isByOffice ? count : count - hold.seatCount;
  }

  /** Sets the price of a hold that keeps its places. */
  changeTerms(
    hold: Hold,
    terms: Partial<HoldNote> & Pick<HoldChange, "customFields">,
    context: Context,
  ): HoldResult | Rejection {
    const { review } = this.office;
    const extras = review.isNeededFor(hold) ? review.ofChange(hold, terms, context) : noExtras;
    if (extras instanceof Rejection) return extras;
    const { customFields: _answers, ...note } = terms;
    const { amount } = hold;
    if (Object.keys(note).length > 0) hold.changeNote(note);
    review.apply(hold, extras, context);
    return { hold, show: hold.show, changed: noChangedPlaces, isAsBefore: hold.amount === amount };
  }

  /** Checks the prices of a hold at other places, and shows it to extensions while it does not count for the customer. */
  private reviewPlaces(
    pending: PendingHold,
    old: Places,
    places: Places,
    context: Context,
  ): HoldExtras | Rejection {
    const { review } = this.office;
    const { hold } = pending;
    if (hold.note.priceTypes.length === 0 && !review.isNeededFor(hold)) return noExtras;
    const priceTypes =
      places.area === noSection ? priceTypesAt(hold, old.seats, places.seats) : hold.note.priceTypes;
    const rejection = checkHeldPrices(pending, old, places, priceTypes, context);
    if (rejection || !review.isNeededFor(hold)) return rejection ?? noExtras;
    const discount = changedDiscount(this.office, hold, places, context.version);
    return review.ofChange(hold, { ...places, priceTypes, ...discount }, context);
  }
}
