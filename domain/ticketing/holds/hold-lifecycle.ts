import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { SeatRequest } from "./best-available.ts";
import { OneRowFinder } from "../legacy/old-seating.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import type { WaitingParty } from "../fairness/waiting-list.ts";
import { noSlot } from "./hold-table.ts";
import type { PaidPlaces, Payment } from "../payments/payment-book.ts";
import { holdAmount } from "../prices/seat-price.ts";
import { SeatFinder } from "../seating/seat-finder.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { holdDurationUsMax } from "../ticketing-limits.ts";
import {
  encoders,
  HoldStatus,
  RejectionCode,
  SalePhase,
  SeatState,
  Together,
} from "../ticketing-messages.ts";
import {
  EXTENDED_IN_A_PAUSE,
  FOUND_SEATS,
  MOVED_SHOWS,
  REPEATED_HOLDS_LIMITED,
  PAYMENTS_FIRST,
} from "../ticketing-versions.ts";
import { reserved } from "./hold-deadlines.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import type { HoldReason } from "../extensions/theatre-hooks.ts";
import { priceTypesAt } from "../prices/price-types.ts";
import type { Office } from "../office/office.ts";
import { areaPlaces, type ChangedPlaces, noSection, type Places, seatPlaces } from "./places.ts";
import type { Buyer } from "../office/permissions.ts";
import type { PendingHold } from "./hold-checks.ts";
import { freeOwnSeats, repriceSources, restoreSources, type SourceHold } from "./own-seats.ts";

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
  /** Its row in `HoldTable`. */
  readonly slot: number;
  readonly show: Show;
  readonly changed: ChangedPlaces;
  /** Holds that gave up seats to it. */
  readonly sources?: readonly SourceHold[];
}

/**
 * Places holds, which reserve seats until a deadline, and ends them. `HoldChanges` changes pending holds. A method that
 * returns a `Rejection` has changed nothing.
 */
export class HoldLifecycle {
  private readonly oneRowFinder = new OneRowFinder();
  private readonly finder = new SeatFinder();
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "holds" | "tickets" | "payments" | "checks" | "deadlines" | "outageWatch" | "hooks" | "review"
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
    const sources = freeOwnSeats(this.office, show, buyer.accountId, seats, context.version);
    const hold =
      this.checkSeats(show, buyer, seats, wheelchairs, context) ??
      this.placeReviewed(request, seatPlaces(seats), context, sources);
    if (hold instanceof Rejection) restoreSources(this.office.holds, show, sources);
    return hold;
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
      checks.seats(show, buyer, seats, noSlot, context) ??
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
      this.findBest(show, wanted, wheelchairs, context);
    if (seats instanceof Rejection) return seats;
    return (
      checks.hoarding(show, buyer, seats, context) ?? this.placeReviewed(request, seatPlaces(seats), context)
    );
  }

  private findBest(
    show: Show,
    wanted: SeatRequest,
    wheelchairs: number,
    { version }: Context,
  ): Int32Array | Rejection {
    const { section, count } = wanted;
    if (section >= show.plan.sectionCount || (section >= 0 && show.plan.sectionCapacity[section] > 0)) {
      return new Rejection(RejectionCode.UnknownSection, section + 1);
    }
    const free = section < 0 ? show.freeCount : show.sectionFree[section];
    if (free < count) return new Rejection(RejectionCode.SoldOut, free);
    const finder = version < FOUND_SEATS ? this.oneRowFinder : this.finder;
    const seats = finder.choose(show, wanted, wheelchairs);
    if (seats !== undefined) return seats;
    const accessible = wheelchairs > 0 ? finder.countAccessible(show, wanted) : 0;
    if (accessible < wheelchairs) return new Rejection(RejectionCode.SoldOut, accessible);
    const suited = finder.countFree(show, wanted);
    return new Rejection(suited < count ? RejectionCode.SoldOut : RejectionCode.NotTogether, suited);
  }

  /** @param places in a general-admission area */
  holdPlaces(request: HoldRequest, places: Places, context: Context): HoldResult | Rejection {
    const { show, buyer } = request;
    return this.checkPlaces(show, buyer, places, context) ?? this.placeReviewed(request, places, context);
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
    const { hooks, review, holds } = this.office;
    const { show, buyer } = request;
    if (!hooks.reviewsHolds && sources.length === 0) return this.place(show, buyer, places, context);
    const reviewed = new Map<number, HoldExtras>();
    for (const { slot, seats: before } of sources) {
      if (holds.count[slot] === 0 || !review.isNeededFor(slot)) continue;
      const priceTypes = priceTypesAt(show, holds, slot, before, holds.placesOf(slot).seats);
      const ofSource = review.ofChange(slot, { priceTypes, previousCount: before.length }, context);
      if (ofSource instanceof Rejection) return ofSource;
      reviewed.set(slot, ofSource);
    }
    const extras = review.ofNew(request, places, context);
    if (extras instanceof Rejection) return extras;
    const hold = this.place(show, buyer, places, context);
    this.settleSources(hold, sources, context);
    for (const [slot, each] of reviewed.set(hold.slot, extras)) review.apply(slot, each, context);
    return { ...hold, sources };
  }

  /** Places a hold without any check. */
  place(show: Show, buyer: Buyer, places: Places, context: Context): HoldResult {
    const { holds, deadlines, outageWatch } = this.office;
    const { area, seats, count } = places;
    const slot = holds.begin();
    const houseSeats = buyer.isForVenue ? houseSeatsAmong(show, seats) : [];
    if (houseSeats.length > 0) holds.changeNote(slot, { houseSeats });
    if (area === noSection) show.holdSeats(seats, count, holds.id[slot]);
    else {
      show.sectionFree[area] -= count;
      show.generalAdmissionHeld[area] += count;
    }
    holds.showId[slot] = show.terms.id;
    holds.accountId[slot] = buyer.accountId;
    holds.placedAt[slot] = context.version >= REPEATED_HOLDS_LIMITED ? context.now : 0;
    holds.count[slot] = count;
    holds.firstSeat[slot] = area === noSection ? seats[0] : noSeat;
    holds.area[slot] = area;
    holds.byOffice[slot] = buyer.isForVenue ? 1 : 0;
    holds.deadline[slot] = deadlines.lastUntil(slot, context.now + show.terms.holdDurationUs, context);
    holds.priceList[slot] = show.tariff.at(context.now);
    this.discount(show, slot, context);
    holds.amount[slot] = holdAmount(show, holds, slot);
    this.countSeats(show, slot, count);
    this.holdEnds.schedule(context, holds.deadline[slot], holds.id[slot]);
    outageWatch.begin(context);
    return { slot, show, changed: places };
  }

  extendHold(holdId: number, context: Context): PendingHold | Rejection {
    const { holds, checks, deadlines } = this.office;
    const hold = checks.pending(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show } = hold;
    // The sale may be paused because payments fail. Customers then need more time.
    const rejection = context.version >= EXTENDED_IN_A_PAUSE ? undefined : checks.publicSale(show);
    if (rejection) return rejection;
    if (show.terms.extensionUs === 0) return new Rejection(RejectionCode.NotExtendable);
    if (holds.extended[slot] !== 0) {
      return new Rejection(RejectionCode.HoldAlreadyExtended, holds.deadline[slot]);
    }
    holds.extended[slot] = 1;
    const later = holds.deadline[slot] + show.terms.extensionUs;
    holds.deadline[slot] = deadlines.lastUntil(slot, later, context);
    this.holdEnds.schedule(context, holds.deadline[slot], holdId);
    return hold;
  }

  releaseHold(holdId: number, context: Context): HoldResult | Rejection {
    const hold = this.office.checks.pending(holdId, context);
    return hold instanceof Rejection ? hold : this.voidHold(hold.slot, context);
  }

  /**
   * Reserves the seats of a hold until a payment date. Customers may do so once, for the time that the show
   * allows. The office may choose any date.
   * @param payBy 0 for the latest date that the show allows
   */
  reserveHold(holdId: number, payBy: number, context: Context): PendingHold | Rejection {
    const { holds, checks } = this.office;
    const hold = checks.pending(holdId, context);
    if (hold instanceof Rejection) return hold;
    const { slot, show, buyer } = hold;
    const { payLaterUs, startsAt } = show.terms;
    if (!buyer.isForVenue && payLaterUs === 0) return new Rejection(RejectionCode.NotExtendable);
    if (!buyer.isForVenue && holds.extended[slot] === reserved) {
      return new Rejection(RejectionCode.HoldAlreadyExtended, holds.deadline[slot]);
    }
    const latest = buyer.isForVenue ? context.now + holdDurationUsMax : context.now + payLaterUs;
    const wanted = payBy === 0 ? context.now + payLaterUs : payBy;
    const isInTime = wanted > context.now && wanted <= latest;
    if (!isInTime) return new Rejection(RejectionCode.PayByOutOfRange, latest);
    holds.extended[slot] = reserved;
    holds.deadline[slot] = startsAt > context.now ? Math.min(wanted, startsAt) : wanted;
    this.holdEnds.schedule(context, holds.deadline[slot], holdId);
    return hold;
  }

  /**
   * Holds the places of a late payment again, at its price. The caller keeps or drops the changes of extensions.
   * @returns the slot, or `noSlot` if the places are not available, or exceed the customer's limit
   */
  holdAgain(
    { accountId, invoiceNumber }: Pick<Payment, "accountId" | "invoiceNumber">,
    place: PaidPlaces,
    extras: HoldExtras,
    context: Context,
  ): number {
    const { shows, holds, checks, review } = this.office;
    const { area, placeCount: count, priceList, priceTypes } = place;
    const { discountPpm, discountedCount, discountedSeats, subscriptionId } = place;
    const show = shows.get(place.showId);
    const ended = holds.find(place.holdId);
    const status = holds.status[ended];
    const isReleased = status === HoldStatus.Voided && context.version >= PAYMENTS_FIRST;
    const isOver = status === HoldStatus.Posted || isReleased;
    if (show === undefined || show.phase === SalePhase.Cancelled || isOver) return noSlot;
    if (checks.holdQuota(accountId, context)) return noSlot;
    // Only the office writes invoices, and their money may come when the table has forgotten the hold.
    const isForVenue = invoiceNumber > 0 || (ended !== noSlot && holds.byOffice[ended] === 1);
    if (checks.limitAtPayment(show, { accountId, isForVenue }, count, context)) return noSlot;
    const seats = Int32Array.from(place.seats);
    const areFree = seats.every((seat) => show.state[seat] === SeatState.Free);
    if (!areFree || (area !== noSection && show.sectionFree[area] < count)) return noSlot;
    if (!review.allowsAgain(show, accountId, place, extras, context)) return noSlot;
    const { slot } = this.place(show, { accountId, isForVenue: false }, { area, seats, count }, context);
    holds.priceList[slot] = priceList;
    holds.changeNote(slot, { priceTypes, discountPpm, discountedCount, discountedSeats, subscriptionId });
    holds.setExtras(slot, extras);
    holds.amount[slot] = holdAmount(show, holds, slot);
    return slot;
  }

  /** Holds places for a party of the waiting list. The rejection is `SoldOut`, or that of an extension. */
  holdForParty(show: Show, party: WaitingParty, context: Context): HoldResult | Rejection {
    const places = this.findForParty(show, party);
    if (places === undefined) return new Rejection(RejectionCode.SoldOut);
    const buyer = { accountId: party.accountId, isForVenue: false };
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
  voidHold(slot: number, context: Context): HoldResult {
    this.holdEnds.cancel(context, this.office.holds.id[slot]);
    return this.end(slot, HoldStatus.Voided, context);
  }

  /** Ends a hold at its deadline and frees its seats. */
  timeOutHold(holdId: number, context: Context): HoldResult {
    const { holds } = this.office;
    const slot = holds.find(holdId);
    // The end of a hold cancels its timer, so the hold of a timer that fires is pending.
    invariant(slot !== noSlot && holds.status[slot] === HoldStatus.Pending);
    return this.end(slot, HoldStatus.TimedOut, context);
  }

  /**
   * Applies the discount of the customer's voucher to as many seats as it allows, or the discount of a
   * subscription.
   * @param slot of a hold whose seats do not count for the customer yet
   */
  discount(show: Show, slot: number, { version }: Context): void {
    const { holds } = this.office;
    if (show.vouchers.codeOf.size === 0 || holds.noteOf(slot).subscriptionId !== 0) return;
    show.vouchers.onHeld(show.customerOf(holds.accountId[slot]), holds.byOffice[slot] === 1);
    const discount = changedDiscount(this.office, slot, holds.placesOf(slot), version);
    if (discount !== undefined) holds.changeNote(slot, discount);
  }

  /** Counts the seats of a hold against the customer's limit, unless the office has placed the hold. */
  countSeats(show: Show, slot: number, change: number): void {
    const { holds } = this.office;
    if (holds.byOffice[slot] === 0) show.countSeats(holds.accountId[slot], change);
  }

  /**
   * Shortens the new hold to the deadlines of the holds that gave up seats to it, and ends holds without
   * seats.
   */
  private settleSources({ slot, show }: HoldResult, sources: readonly SourceHold[], context: Context): void {
    const { holds } = this.office;
    repriceSources(holds, show, sources);
    let deadline = holds.deadline[slot];
    for (const source of sources) {
      deadline = Math.min(deadline, holds.deadline[source.slot]);
      holds.placedAt[slot] = Math.min(holds.placedAt[slot], holds.placedAt[source.slot]);
    }
    if (deadline < holds.deadline[slot]) {
      holds.deadline[slot] = deadline;
      this.holdEnds.schedule(context, deadline, holds.id[slot]);
    }
    for (const source of sources) {
      if (holds.count[source.slot] > 0) continue;
      this.holdEnds.cancel(context, holds.id[source.slot]);
      holds.end(source.slot, HoldStatus.Voided);
    }
  }

  /**
   * Notes unpaid seats. A customer that repeatedly holds the same seats without buying them is barred from
   * them for some time.
   * @returns true if the hold has none of the seats any more
   */
  noteUnpaid(show: Show, slot: number, seats: Int32Array, count: number, { now }: Context): boolean {
    const { id, accountId, placedAt, byOffice } = this.office.holds;
    let isGone = true;
    for (let i = 0; i < count; i++) {
      if (show.owner[seats[i]] === id[slot]) isGone = false;
      else if (byOffice[slot] === 0 && placedAt[slot] !== 0) {
        const customerId = show.customerOf(accountId[slot]);
        show.unpaid.note(seats[i], customerId, placedAt[slot], now, show.terms.holdDurationUs);
      }
    }
    return isGone;
  }

  /**
   * Removes a show that was cancelled or has begun from a subscription, whose other holds can then be bought
   * without it.
   */
  private leaveSubscription(slot: number, { now, version }: Context): void {
    const { holds } = this.office;
    const { phase, terms } = holds.showAt(slot);
    const hasBegun = terms.startsAt !== 0 && terms.startsAt <= now;
    const isOver = phase === SalePhase.Cancelled || hasBegun;
    if (!isOver || version < MOVED_SHOWS) return;
    const { subscriptionId, subscriptionCount } = holds.noteOf(slot);
    for (const other of holds.pendingOf("accountId", holds.accountId[slot])) {
      const isSame = holds.noteOf(other).subscriptionId === subscriptionId;
      if (isSame) holds.changeNote(other, { subscriptionCount: subscriptionCount - 1 });
    }
  }

  private end(slot: number, status: HoldStatus, context: Context): HoldResult {
    const { holds } = this.office;
    const show = holds.showAt(slot);
    const places = holds.placesOf(slot);
    const { area, seats, count } = places;
    if (area === noSection) show.freeSeats(seats, count);
    else {
      show.generalAdmissionHeld[area] -= count;
      show.sectionFree[area] += count;
    }
    this.countSeats(show, slot, -count);
    if (holds.noteOf(slot).subscriptionId !== 0) this.leaveSubscription(slot, context);
    this.noteUnpaid(show, slot, seats, seats.length, context);
    holds.end(slot, status);
    return { slot, show, changed: places };
  }
}

function houseSeatsAmong(show: Show, seats: Int32Array): number[] {
  return [...seats].filter((seat) => show.state[seat] === SeatState.House);
}
