import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { SeatRequest } from "./best-available.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import { readPartyLines, type WaitingParty } from "../fairness/waiting-list.ts";
import type { PaidPlaces, Payment } from "../payments/payment-book.ts";
import { holdAmount } from "../prices/seat-price.ts";
import { SeatFinder } from "../seating/seat-finder.ts";
import type { Show } from "../halls/show.ts";
import { holdDurationUsMax } from "../ticketing-limits.ts";
import {
  encoders,
  HoldStatus,
  RejectionCode,
  SalePhase,
  SeatState,
  Together,
} from "../ticketing-messages.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import type { HoldReason } from "../extensions/theatre-hooks.ts";
import { priceTypesAt } from "../prices/price-types.ts";
import type { Office } from "../office/office.ts";
import {
  areaPlaces,
  type ChangedPlaces,
  countedOf,
  linePlaces,
  noSection,
  type Places,
  seatPlaces,
} from "./places.ts";
import type { Buyer } from "../office/permissions.ts";
import type { PendingHold } from "./hold-checks.ts";
import { freeOwnSeats, givesUpSeats, repriceSources, restoreSources, type SourceHold } from "./own-seats.ts";
import { type Hold, HoldExtension } from "./hold.ts";
import { WHOLE_SUBSCRIPTIONS } from "../ticketing-versions.ts";
import { checkLines, checkRoom } from "../products/line-checks.ts";
import type { Line } from "../products/product.ts";
import { unpaidUntil } from "../products/entry-times.ts";

/** What every request for a new hold has, beside its places. */
export interface HoldRequest {
  readonly reason: HoldReason;
  readonly show: Show;
  readonly buyer: Buyer;
  /** Answers to the questions of extensions, as `OfficeHooks.admit` returns them. */
  readonly customFields: string;
}

/** A hold that was placed, changed or ended. */
export interface HoldResult {
  readonly hold: Hold;
  readonly show: Show;
  readonly changed: ChangedPlaces;
  /** Holds that gave up seats to it. */
  readonly sources?: readonly SourceHold[];
  /** True if a change has left its places and its price as they were. */
  readonly isAsBefore?: boolean;
}

export type Finder = Pick<SeatFinder, "choose" | "countFree" | "countAccessible">;

/**
 * Places holds, which reserve seats until a deadline, and ends them. `HoldChanges` changes pending holds. A method that
 * returns a `Rejection` has changed nothing.
 */
export class HoldLifecycle {
  private readonly finder = new SeatFinder();
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(
    protected readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "checks"
      | "deadlines"
      | "outageWatch"
      | "hooks"
      | "review"
      | "answers"
    >,
  ) {}

  /**
   * @param seats in ascending order
   * @param wheelchairs number of wheelchairs in the party, or `WHEELCHAIRS_UNSPECIFIED`
   */
  holdSeats(
    request: HoldRequest,
    seats: Int32Array,
    wheelchairs: number,
    context: Context,
  ): HoldResult | Rejection {
    const { show, buyer } = request;
    const isSource = (hold: Hold): boolean => this.isSource(hold, buyer, context);
    const sources = freeOwnSeats(this.office.holds, show, seats, isSource);
    const placed =
      this.checkSeats(show, buyer, seats, wheelchairs, context) ??
      this.placeReviewed(request, seatPlaces(seats), context, sources);
    if (placed instanceof Rejection) restoreSources(sources);
    return placed;
  }

  /** True if the buyer may take seats from a pending hold into a new one. All clerks hold with the venue's account. */
  protected isSource(hold: Hold, { accountId }: Buyer, { version }: Context): boolean {
    if (hold.note.subscriptionId !== 0 && version >= WHOLE_SUBSCRIPTIONS) return false;
    const isAtCounter = hold.isByOffice && accountId === hold.show.terms.payeeAccountId;
    return hold.accountId === accountId && !isAtCounter && givesUpSeats(hold, this.office.payments);
  }

  /** Checks that the buyer may hold the seats, which are in ascending order. */
  checkSeats(
    show: Show,
    buyer: Buyer,
    seats: Int32Array,
    wheelchairs: number,
    context: Context,
  ): Rejection | undefined {
    const { checks } = this.office;
    return (
      checks.sale(show, buyer, seats.length, context) ??
      checks.admission(show, buyer, context) ??
      checks.seats(show, buyer, seats, undefined, context) ??
      checks.neighbours(show, buyer, seats, wheelchairs, context) ??
      checks.hoarding(show, buyer, seats, context) ??
      checks.holdQuota(buyer.accountId, context)
    );
  }

  holdBestAvailable(
    request: HoldRequest,
    wanted: SeatRequest,
    wheelchairs: number,
    context: Context,
  ): HoldResult | Rejection {
    const { checks } = this.office;
    const { show, buyer } = request;
    const seats =
      checks.sale(show, buyer, wanted.count, context) ??
      checks.admission(show, buyer, context) ??
      checks.holdQuota(buyer.accountId, context) ??
      findBest(this.finderFor(context), show, wanted, wheelchairs);
    if (seats instanceof Rejection) return seats;
    return (
      checks.hoarding(show, buyer, seats, context) ?? this.placeReviewed(request, seatPlaces(seats), context)
    );
  }

  protected finderFor(_context: Context): Finder {
    return this.finder;
  }

  /** @param places in a general-admission area */
  holdPlaces(request: HoldRequest, places: Places, context: Context): HoldResult | Rejection {
    const { show, buyer } = request;
    return this.checkPlaces(show, buyer, places, context) ?? this.placeReviewed(request, places, context);
  }

  holdProducts(request: HoldRequest, lines: readonly Line[], context: Context): HoldResult | Rejection {
    const { checks } = this.office;
    const { show, buyer } = request;
    const places = linePlaces(lines);
    return (
      checks.sale(show, buyer, countedOf(places), context) ??
      checks.admission(show, buyer, context) ??
      checks.holdQuota(buyer.accountId, context) ??
      checkLines(show, buyer, lines, lines, context) ??
      this.placeReviewed(request, places, context)
    );
  }

  /** Checks that the buyer may hold places of a general-admission area. */
  checkPlaces(show: Show, buyer: Buyer, { area, count }: Places, context: Context): Rejection | undefined {
    const { checks } = this.office;
    return (
      checks.sale(show, buyer, count, context) ??
      checks.admission(show, buyer, context) ??
      checks.holdQuota(buyer.accountId, context) ??
      checks.area(show, area, count)
    );
  }

  /**
   * Places a hold that has passed the office's checks, if the extensions consent to it.
   * @param sources other holds that give up seats to it, and so get new prices too
   */
  private placeReviewed(
    request: HoldRequest,
    places: Places,
    context: Context,
    sources: readonly SourceHold[] = [],
  ): HoldResult | Rejection {
    const { hooks, review } = this.office;
    const { show, buyer } = request;
    if (!hooks.reviewsHolds && sources.length === 0) return this.place(show, buyer, places, context);
    const reviewed = new Map<Hold, HoldExtras>();
    for (const { hold, seats: before } of sources) {
      if (hold.seatCount === 0 || !review.isNeededFor(hold)) continue;
      const priceTypes = priceTypesAt(hold, before, hold.places.seats);
      const ofSource = review.ofChange(hold, { priceTypes, previousCount: before.length }, context);
      if (ofSource instanceof Rejection) return ofSource;
      reviewed.set(hold, ofSource);
    }
    const extras = review.ofNew(request, places, context);
    if (extras instanceof Rejection) return extras;
    const placed = this.place(show, buyer, places, context);
    this.settleSources(placed.hold, sources, context);
    for (const [hold, each] of reviewed.set(placed.hold, extras)) review.apply(hold, each, context);
    return { ...placed, sources };
  }

  /** Places a hold without any check. */
  place(show: Show, buyer: Buyer, places: Places, context: Context): HoldResult {
    const { holds, deadlines, outageWatch } = this.office;
    const { area, seats, count } = places;
    const hold = holds.add({
      showId: show.terms.id,
      accountId: buyer.accountId,
      isByOffice: buyer.isForVenue,
      places,
      placedAt: context.now,
      priceList: show.tariff.at(context.now),
    });
    const houseSeats = buyer.isForVenue ? houseSeatsAmong(show, seats) : [];
    if (houseSeats.length > 0) hold.changeNote({ houseSeats });
    if (area === noSection) show.holdSeats(seats, count, hold.id);
    else {
      show.countHold(places, 1, 0);
    }
    hold.deadline = deadlines.lastUntil(hold, context.now + show.terms.holdDurationUs, context);
    this.discount(hold, context);
    hold.amount = holdAmount(hold);
    this.countSeats(hold, countedOf(places));
    this.holdEnds.schedule(context, hold.deadline, hold.id);
    outageWatch.begin(context);
    return { hold, show, changed: places };
  }

  /** Extends a hold once, also while the sale is paused: that may be because payments fail. */
  extendHold(holdId: number, context: Context): PendingHold | Rejection {
    const { checks, deadlines } = this.office;
    const pending = checks.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show } = pending;
    if (show.terms.extensionUs === 0) return new Rejection(RejectionCode.NotExtendable);
    if (hold.isExtended) {
      return new Rejection(RejectionCode.HoldAlreadyExtended, hold.deadline);
    }
    hold.extension = HoldExtension.Extended;
    const later = hold.deadline + show.terms.extensionUs;
    hold.deadline = deadlines.lastUntil(hold, later, context);
    this.holdEnds.schedule(context, hold.deadline, holdId);
    return pending;
  }

  releaseHold(holdId: number, context: Context): HoldResult | Rejection {
    const pending = this.office.checks.pending(holdId, context);
    return pending instanceof Rejection ? pending : this.voidHold(pending.hold, context);
  }

  /**
   * Reserves the seats of a hold until a payment date. Customers may do so once, for the time that the show
   * allows. The office may choose any date.
   * @param payBy 0 for the latest date that the show allows
   */
  reserveHold(holdId: number, payBy: number, context: Context): PendingHold | Rejection {
    const { checks } = this.office;
    const pending = checks.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { hold, show, buyer } = pending;
    const { payLaterUs } = show.terms;
    const startsAt = unpaidUntil(hold, context.now);
    if (!buyer.isForVenue && payLaterUs === 0) return new Rejection(RejectionCode.NotExtendable);
    if (!buyer.isForVenue && hold.isReserved) {
      return new Rejection(RejectionCode.HoldAlreadyExtended, hold.deadline);
    }
    const latest = buyer.isForVenue ? context.now + holdDurationUsMax : context.now + payLaterUs;
    const wanted = payBy === 0 ? context.now + payLaterUs : payBy;
    const isInTime = wanted > context.now && wanted <= latest;
    if (!isInTime) return new Rejection(RejectionCode.PayByOutOfRange, latest);
    hold.extension = HoldExtension.Reserved;
    hold.deadline = startsAt > context.now ? Math.min(wanted, startsAt) : wanted;
    this.holdEnds.schedule(context, hold.deadline, holdId);
    return pending;
  }

  /**
   * Holds the places of a late payment again, at its price. The caller keeps or drops the changes of extensions.
   * @returns undefined if the places are not available, or exceed the customer's limit
   */
  holdAgain(
    { accountId, invoiceNumber }: Pick<Payment, "accountId" | "invoiceNumber">,
    place: PaidPlaces,
    extras: HoldExtras,
    context: Context,
  ): Hold | undefined {
    const { shows, holds, checks, review } = this.office;
    const { area, placeCount: count, priceList, priceTypes, lines } = place;
    const { discountPpm, discountedCount, discountedSeats, subscriptionId, isFeeWaived } = place;
    const show = shows.get(place.showId);
    const ended = holds.get(place.holdId);
    const isOver = ended !== undefined && this.isFinal(ended, context);
    if (show === undefined || show.phase === SalePhase.Cancelled || isOver) return undefined;
    if (checks.holdQuota(accountId, context)) return undefined;
    // Only the office writes invoices, and their money may come when the table has forgotten the hold.
    const isForVenue = invoiceNumber > 0 || ended?.isByOffice === true;
    if (checks.limitAtPayment(show, { accountId, isForVenue }, countedOf({ count, lines }), context)) {
      return undefined;
    }
    const seats = Int32Array.from(place.seats);
    const areFree = seats.every((seat) => show.state[seat] === SeatState.Free);
    const hasRoom =
      lines.length > 0
        ? checkRoom(show, lines) === undefined
        : area === noSection || show.sectionFree[area] >= count;
    if (!areFree || !hasRoom) return undefined;
    if (!review.allowsAgain(show, accountId, place, extras, context)) return undefined;
    const { hold } = this.place(
      show,
      { accountId, isForVenue: false },
      { area, seats, count, lines },
      context,
    );
    hold.priceList = priceList;
    hold.changeNote({
      priceTypes,
      discountPpm,
      discountedCount,
      discountedSeats,
      subscriptionId,
      isFeeWaived,
    });
    hold.extras = extras;
    hold.amount = holdAmount(hold);
    return hold;
  }

  /** True if a late payment cannot revive the hold, because the customer has bought or released it. */
  protected isFinal({ status }: Hold, _context: Context): boolean {
    return status === HoldStatus.Posted || status === HoldStatus.Voided;
  }

  /** Holds places for a party of the waiting list. The rejection is `SoldOut`, or that of an extension. */
  holdForParty(show: Show, party: WaitingParty, context: Context): HoldResult | Rejection {
    const buyer = { accountId: party.accountId, isForVenue: false };
    const places =
      party.productNumber === 0 ? this.findForParty(show, party) : linesForParty(show, party, context);
    if (places instanceof Rejection) return places;
    if (places === undefined) return new Rejection(RejectionCode.SoldOut);
    // Defaults that do not fit must not cost the party its turn. `buyable` asks for required answers later.
    const defaults = this.office.hooks.admit("");
    const customFields = defaults instanceof Rejection ? "" : defaults;
    return this.placeReviewed({ reason: "waitingList", show, buyer, customFields }, places, context);
  }

  private findForParty(show: Show, party: WaitingParty): Places | undefined {
    const { seatCount: count, category, wheelchairCount } = party;
    const wanted = { count, section: noSection, category, attributesAllowed: 0, together: Together.Section };
    const seats = show.freeCount < count ? undefined : this.finder.choose(show, wanted, wheelchairCount);
    if (seats !== undefined) return seatPlaces(seats);
    if (wheelchairCount > 0) return undefined;
    const area = show.plan.chart.sections.findIndex((section, at) => {
      const suits = category === 0 || section.category === category;
      return section.capacity > 0 && suits && show.sectionFree[at] >= count;
    });
    return area < 0 ? undefined : areaPlaces(area, count);
  }

  /** Ends a pending hold before its deadline, without any check. */
  voidHold(hold: Hold, context: Context): HoldResult {
    this.holdEnds.cancel(context, hold.id);
    return this.end(hold, HoldStatus.Voided, context);
  }

  /** Ends a hold at its deadline and frees its seats. */
  timeOutHold(holdId: number, context: Context): HoldResult {
    const hold = this.office.holds.known(holdId);
    // The end of a hold cancels its timer, so the hold of a timer that fires is pending.
    invariant(hold.isPending);
    return this.end(hold, HoldStatus.TimedOut, context);
  }

  /**
   * Applies the discount of the customer's voucher to as many seats as it allows, or the discount of a
   * subscription.
   * @param hold one whose seats do not count for the customer yet
   */
  discount(hold: Hold, { version }: Context): void {
    const { show } = hold;
    if (show.vouchers.byCode.size === 0 || hold.note.subscriptionId !== 0) return;
    show.vouchers.onHeld(show.customerOf(hold.accountId), hold.isByOffice);
    const discount = changedDiscount(this.office, hold, hold.places, version);
    if (discount !== undefined) hold.changeNote(discount);
  }

  /** Counts the seats of a hold against the customer's limit, unless the office has placed the hold. */
  countSeats(hold: Hold, change: number): void {
    if (!hold.isByOffice) hold.show.countSeats(hold.accountId, change);
  }

  /**
   * Shortens the new hold to the deadlines of the holds that gave up seats to it, and ends holds without
   * seats.
   */
  private settleSources(hold: Hold, sources: readonly SourceHold[], context: Context): void {
    repriceSources(sources);
    let deadline = hold.deadline;
    for (const { hold: source } of sources) {
      deadline = Math.min(deadline, source.deadline);
      hold.placedAt = Math.min(hold.placedAt, source.placedAt);
    }
    if (deadline < hold.deadline) {
      hold.deadline = deadline;
      this.holdEnds.schedule(context, deadline, hold.id);
    }
    for (const { hold: source } of sources) {
      if (source.seatCount > 0) continue;
      this.holdEnds.cancel(context, source.id);
      source.show.vouchers.countUse(source.note.voucherCode, -1);
      this.office.answers.eraseHold(source.id, context);
      source.end(HoldStatus.Voided);
    }
  }

  /**
   * Notes unpaid seats. A customer that repeatedly holds the same seats without buying them is barred from
   * them for some time.
   * @returns true if the hold has none of the seats any more
   */
  noteUnpaid(hold: Hold, seats: Int32Array, { now }: Context): boolean {
    const { id, show, accountId, placedAt, isByOffice } = hold;
    let isGone = true;
    for (const seat of seats) {
      if (show.owner[seat] === id) isGone = false;
      else if (!isByOffice && placedAt !== 0) {
        show.unpaid.note(seat, show.customerOf(accountId), placedAt, now, show.terms.holdDurationUs);
      }
    }
    return isGone;
  }

  /**
   * Removes a show that was cancelled or has begun from a subscription, whose other holds can then be bought
   * without it.
   */
  protected leaveSubscription(hold: Hold, { now }: Context): void {
    const { holds } = this.office;
    const { phase, terms } = hold.show;
    const hasBegun = terms.startsAt !== 0 && terms.startsAt <= now;
    const isOver = phase === SalePhase.Cancelled || hasBegun;
    if (!isOver) return;
    const { subscriptionId, subscriptionCount } = hold.note;
    for (const other of holds.listPending("accountId", hold.accountId)) {
      const isSame = other.note.subscriptionId === subscriptionId;
      if (isSame) other.changeNote({ subscriptionCount: subscriptionCount - 1 });
    }
  }

  private end(hold: Hold, status: HoldStatus, context: Context): HoldResult {
    const { show, places } = hold;
    const { area, seats, count } = places;
    if (area === noSection) show.freeSeats(seats, count);
    else {
      show.countHold(places, -1, 0);
    }
    this.countSeats(hold, -countedOf(places));
    if (hold.note.subscriptionId !== 0) this.leaveSubscription(hold, context);
    this.noteUnpaid(hold, seats, context);
    show.vouchers.countUse(hold.note.voucherCode, -1);
    this.office.answers.eraseHold(hold.id, context);
    hold.end(status);
    return { hold, show, changed: places };
  }
}

/** The party gets what it could hold itself, whoever has freed the places. */
function linesForParty(show: Show, party: WaitingParty, context: Context): Places | Rejection {
  const lines = readPartyLines(show, party, context.now);
  if (!(lines instanceof Rejection)) return linePlaces(lines);
  return lines.code === RejectionCode.ProductSoldOut ? new Rejection(RejectionCode.SoldOut) : lines;
}

function findBest(
  finder: Finder,
  show: Show,
  wanted: SeatRequest,
  wheelchairs: number,
): Int32Array | Rejection {
  const { section, count } = wanted;
  if (section >= show.plan.sectionCount || (section >= 0 && show.plan.sectionCapacity[section] > 0)) {
    return new Rejection(RejectionCode.UnknownSection, section + 1);
  }
  const free = section < 0 ? show.freeCount : show.sectionFree[section];
  if (free < count) return new Rejection(RejectionCode.SoldOut, free);
  const seats = finder.choose(show, wanted, wheelchairs);
  if (seats !== undefined) return seats;
  const accessible = wheelchairs > 0 ? finder.countAccessible(show, wanted) : 0;
  if (accessible < wheelchairs) return new Rejection(RejectionCode.SoldOut, accessible);
  const suited = finder.countFree(show, wanted);
  return new Rejection(suited < count ? RejectionCode.SoldOut : RejectionCode.NotTogether, suited);
}

function houseSeatsAmong(show: Show, seats: Int32Array): number[] {
  return [...seats].filter((seat) => show.state[seat] === SeatState.House);
}
