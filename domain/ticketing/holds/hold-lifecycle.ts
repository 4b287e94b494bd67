import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import type { SeatRequest } from "./best-available.ts";
import { OneRowFinder } from "../legacy/old-seating.ts";
import { changedDiscount } from "../fairness/voucher-seats.ts";
import type { WaitingParty } from "../fairness/waiting-list.ts";
import { noSlot } from "./hold-table.ts";
import { noSection } from "../office/office-change.ts";
import { type Giver, OwnSeats } from "./own-seats.ts";
import type { PaidPlaces } from "../payments/payment-book.ts";
import { holdAmount } from "../prices/seat-price.ts";
import { SeatFinder } from "../seating/seat-finder.ts";
import { sortAscending } from "./seat-lists.ts";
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
  PATIENCE,
  PAYMENTS_FIRST,
} from "../ticketing-versions.ts";
import { reserved } from "./hold-deadlines.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import type { HoldReason } from "../extensions/theatre-hooks.ts";
import { priceTypesAt } from "../prices/price-types.ts";
import type { Office } from "../office/office.ts";

/**
 * Places holds, which reserve seats until a deadline, and ends them. `HoldChanges` changes pending holds.
 *
 * Methods return 0 on success. Otherwise they return a `RejectionCode`, explain it in `change` and
 * change nothing else. Hot path: no allocation.
 */
export class HoldLifecycle {
  /** Other holds of the account that gave up seats to the latest one. */
  readonly ownSeats: OwnSeats;
  private readonly oneRowFinder = new OneRowFinder();
  private readonly finder = new SeatFinder();
  private readonly holdEnds = new encoders.HoldEnds();

  constructor(
    private readonly office: Pick<
      Office,
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "change"
      | "checks"
      | "deadlines"
      | "outageWatch"
      | "hooks"
      | "review"
    >,
  ) {
    this.ownSeats = new OwnSeats(office);
  }

  /**
   * Holds the seats in `seats[0..count)`, given in any order, and sorts them.
   * @param wheelchairs number of wheelchairs in the party, or `notSaid`
   */
  holdSeats(
    showId: number,
    accountId: number,
    seats: Int32Array,
    count: number,
    wheelchairs: number,
    customFields: string,
    context: Context,
  ): number {
    const { ownSeats } = this;
    const { checks, change, shows } = this.office;
    const show = shows.get(showId);
    if (show === undefined) return change.refuse(RejectionCode.UnknownShow, showId);
    const code = checks.owner(accountId, context);
    if (code !== 0) return code;
    sortAscending(seats, count);
    if (context.version >= PATIENCE) {
      ownSeats.take(show, accountId, seats, count, context.version);
    }
    const refused =
      this.checkSeats(show, accountId, seats, count, wheelchairs, context) ||
      this.placeReviewed(
        "hold",
        show,
        accountId,
        noSection,
        seats,
        count,
        customFields,
        context,
        ownSeats.givers,
      );
    if (refused !== 0) ownSeats.giveBack(show);
    return refused;
  }

  /** Checks that the account may hold the seats, which are in ascending order. `checks.owner` has accepted the caller. */
  checkSeats(
    show: Show,
    accountId: number,
    seats: Int32Array,
    count: number,
    wheelchairs: number,
    context: Context,
  ): number {
    const { checks } = this.office;
    return (
      checks.customer(show, accountId, count, context) ||
      checks.admission(show, accountId, context) ||
      checks.seats(show, seats, count, noSlot, context) ||
      checks.neighbours(show, seats, count, wheelchairs, context) ||
      checks.patience(show, accountId, seats, count, context) ||
      checks.room(accountId, context)
    );
  }

  holdBestAvailable(
    showId: number,
    accountId: number,
    request: SeatRequest,
    wheelchairs: number,
    customFields: string,
    context: Context,
  ): number {
    const { checks, change, shows } = this.office;
    const show = shows.get(showId);
    if (show === undefined) return change.refuse(RejectionCode.UnknownShow, showId);
    const { section, count } = request;
    const code =
      checks.owner(accountId, context) ||
      checks.customer(show, accountId, count, context) ||
      checks.admission(show, accountId, context) ||
      checks.room(accountId, context);
    if (code !== 0) return code;
    if (section >= show.plan.sectionCount || (section >= 0 && show.plan.sectionCapacity[section] > 0)) {
      return change.refuse(RejectionCode.UnknownSection, section + 1);
    }
    const free = section < 0 ? show.freeCount : show.sectionFree[section];
    if (free < count) return change.refuse(RejectionCode.SoldOut, free);
    const finder = context.version < FOUND_SEATS ? this.oneRowFinder : this.finder;
    if (finder.find(show, request, wheelchairs)) {
      const { seats } = finder;
      return (
        checks.patience(show, accountId, seats, count, context) ||
        this.placeReviewed("hold", show, accountId, noSection, seats, count, customFields, context)
      );
    }
    const accessible = wheelchairs > 0 ? finder.countAccessible(show, request) : 0;
    if (accessible < wheelchairs) return change.refuse(RejectionCode.SoldOut, accessible);
    const suited = finder.countFree(show, request);
    return change.refuse(suited < count ? RejectionCode.SoldOut : RejectionCode.NotTogether, suited);
  }

  /** @param area index of a general-admission area */
  holdPlaces(
    showId: number,
    accountId: number,
    area: number,
    count: number,
    customFields: string,
    context: Context,
  ): number {
    const { checks, change, shows } = this.office;
    const show = shows.get(showId);
    if (show === undefined) return change.refuse(RejectionCode.UnknownShow, showId);
    return (
      checks.owner(accountId, context) ||
      this.checkPlaces(show, accountId, area, count, context) ||
      this.placeReviewed("hold", show, accountId, area, inNoRow, count, customFields, context)
    );
  }

  /** Checks that the account may hold places of a general-admission area. `checks.owner` has accepted the caller. */
  checkPlaces(show: Show, accountId: number, area: number, count: number, context: Context): number {
    const { checks, change } = this.office;
    const code =
      checks.customer(show, accountId, count, context) ||
      checks.admission(show, accountId, context) ||
      checks.room(accountId, context);
    if (code !== 0) return code;
    if (!(show.plan.sectionCapacity[area] > 0)) return change.refuse(RejectionCode.UnknownSection, area + 1);
    const free = show.sectionFree[area];
    return free < count ? change.refuse(RejectionCode.SoldOut, Math.max(0, free)) : 0;
  }

  /**
   * Places a hold that has passed the office's checks, if the extensions consent to it.
   * @param givers other holds that give up seats to it, and so get new prices too
   */
  private placeReviewed(
    reason: HoldReason,
    show: Show,
    accountId: number,
    area: number,
    seats: Int32Array,
    count: number,
    customFields: string,
    context: Context,
    givers: readonly Giver[] = noGivers,
  ): number {
    const { hooks, review, change, holds } = this.office;
    if (!hooks.reviewsHolds && givers.length === 0) {
      this.placeAny(show, accountId, area, seats, count, context);
      return 0;
    }
    const reviewed = new Map<number, HoldExtras>();
    for (const { slot, seats: before } of givers) {
      if (holds.count[slot] === 0 || !review.isNeededFor(slot)) continue;
      const priceTypes = priceTypesAt(show, holds, slot, before, holds.placesOf(slot).seats);
      const ofGiver = review.ofChange(slot, { priceTypes, previousCount: before.length }, context);
      if (ofGiver === undefined) return change.refusedCode;
      reviewed.set(slot, ofGiver);
    }
    const extras = review.ofNew({ reason, show, accountId, area, seats, count, customFields }, context);
    if (extras === undefined) return change.refusedCode;
    this.placeAny(show, accountId, area, seats, count, context);
    if (givers.length > 0) this.settleOwnSeats(show, context);
    for (const [slot, each] of reviewed.set(change.slot, extras)) review.apply(slot, each, context);
    return 0;
  }

  /** Places a hold without any check: of `seats[0..count)`, or in a general-admission area. */
  placeAny(
    show: Show,
    accountId: number,
    area: number,
    seats: Int32Array,
    count: number,
    context: Context,
  ): void {
    if (area === noSection) this.placeSeats(show, accountId, seats, count, context);
    else this.placeGeneralAdmission(show, accountId, area, count, context);
  }

  private placeGeneralAdmission(
    show: Show,
    accountId: number,
    area: number,
    count: number,
    context: Context,
  ): void {
    const { change, holds } = this.office;
    show.sectionFree[area] -= count;
    show.generalAdmissionHeld[area] += count;
    this.place(show, accountId, holds.begin(), noSeat, area, count, context);
    change.count = 0;
    change.area = area;
  }

  extendHold(holdId: number, context: Context): number {
    const { holds, checks, change, deadlines } = this.office;
    const code = checks.pending(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    // The sale may be paused because payments fail. Customers then need more time.
    const phaseCode = context.version >= EXTENDED_IN_A_PAUSE ? 0 : checks.phase(show);
    if (phaseCode !== 0) return phaseCode;
    if (show.terms.extensionUs === 0) return change.refuse(RejectionCode.NotExtendable);
    if (holds.extended[slot] !== 0) {
      return change.refuse(RejectionCode.HoldAlreadyExtended, holds.deadline[slot]);
    }
    holds.extended[slot] = 1;
    const later = holds.deadline[slot] + show.terms.extensionUs;
    holds.deadline[slot] = deadlines.lastUntil(slot, later, context);
    this.holdEnds.schedule(context, holds.deadline[slot], holdId);
    return 0;
  }

  releaseHold(holdId: number, context: Context): number {
    const { checks, change } = this.office;
    const code = checks.pending(holdId, context);
    if (code !== 0) return code;
    this.holdEnds.cancel(context, holdId);
    this.giveBack(change.slot, HoldStatus.Voided, context);
    return 0;
  }

  /**
   * Reserves the seats of a hold until a payment date. Customers may do so once, for the time that the show
   * allows. The office may choose any date.
   * @param payBy 0 for the latest date that the show allows
   */
  reserveHold(holdId: number, payBy: number, context: Context): number {
    const { holds, checks, change } = this.office;
    const code = checks.pending(holdId, context);
    if (code !== 0) return code;
    const { slot, show } = change;
    const { payLaterUs, startsAt } = show.terms;
    if (!checks.isForVenue && payLaterUs === 0) return change.refuse(RejectionCode.NotExtendable);
    if (!checks.isForVenue && holds.extended[slot] === reserved) {
      return change.refuse(RejectionCode.HoldAlreadyExtended, holds.deadline[slot]);
    }
    const latest = checks.isForVenue ? context.now + holdDurationUsMax : context.now + payLaterUs;
    const wanted = payBy === 0 ? context.now + payLaterUs : payBy;
    const isInTime = wanted > context.now && wanted <= latest;
    if (!isInTime) return change.refuse(RejectionCode.PayByOutOfRange, latest);
    holds.extended[slot] = reserved;
    holds.deadline[slot] = startsAt > context.now ? Math.min(wanted, startsAt) : wanted;
    this.holdEnds.schedule(context, holds.deadline[slot], holdId);
    return 0;
  }

  /** Describes a pending hold in `change`, for its events. */
  describe(slot: number): void {
    const { holds, change } = this.office;
    change.slot = slot;
    change.show = holds.showAt(slot);
    change.area = holds.area[slot];
    change.count = change.show.listSeats(holds.firstSeat[slot], change.seats);
  }

  /**
   * Holds the places of a late payment again, at its price. The caller keeps or drops the changes of extensions.
   * @returns the slot, or `noSlot` if the places are not available
   */
  holdAgain(accountId: number, place: PaidPlaces, extras: HoldExtras, context: Context): number {
    const { shows, holds, checks, change, review } = this.office;
    const { area, placeCount: count, priceList, priceTypes } = place;
    const { discountPpm, discountedCount, discountedSeats, subscriptionId } = place;
    const show = shows.get(place.showId);
    const status = holds.status[holds.find(place.holdId)];
    const isReleased = status === HoldStatus.Voided && context.version >= PAYMENTS_FIRST;
    const isOver = status === HoldStatus.Posted || isReleased;
    if (
      show === undefined ||
      show.phase === SalePhase.Cancelled ||
      isOver ||
      checks.room(accountId, context) !== 0
    ) {
      return noSlot;
    }
    const seats = Int32Array.from(place.seats);
    const areFree = seats.every((seat) => show.state[seat] === SeatState.Free);
    if (!areFree || (area !== noSection && show.sectionFree[area] < count)) return noSlot;
    if (!review.allowsAgain(show, accountId, place, extras, context)) return noSlot;
    checks.isForVenue = false;
    this.placeAny(show, accountId, area, seats, count, context);
    const { slot } = change;
    holds.priceList[slot] = priceList;
    holds.changeNote(slot, { priceTypes, discountPpm, discountedCount, discountedSeats, subscriptionId });
    holds.setExtras(slot, extras);
    holds.amount[slot] = holdAmount(show, holds, slot);
    return slot;
  }

  /**
   * Holds seats or places for a party of the waiting list.
   * @returns 0, `SoldOut` if too few are free, or the rejection of an extension
   */
  holdForParty(
    show: Show,
    { accountId, seatCount: count, category, wheelchairCount }: WaitingParty,
    context: Context,
  ): number {
    const { checks, hooks } = this.office;
    checks.isForVenue = false;
    const request = { count, section: noSection, category, attributesAllowed: 0, together: Together.Section };
    const hasSeats = show.freeCount >= count && this.finder.find(show, request, wheelchairCount);
    if (!hasSeats && wheelchairCount > 0) return RejectionCode.SoldOut;
    const area = hasSeats
      ? noSection
      : show.plan.chart.sections.findIndex((section, at) => {
          const suits = category === 0 || section.category === category;
          return section.capacity > 0 && suits && show.sectionFree[at] >= count;
        });
    if (!hasSeats && area < 0) return RejectionCode.SoldOut;
    const defaults = hooks.admit("") ?? "";
    return this.placeReviewed(
      "waitingList",
      show,
      accountId,
      area,
      this.finder.seats,
      count,
      defaults,
      context,
    );
  }

  /**
   * Holds places for an exchange whose payment is under way. They do not count against the customer's limit.
   * @returns the slot
   */
  holdForExchange(
    show: Show,
    accountId: number,
    area: number,
    seats: Int32Array,
    count: number,
    context: Context,
  ): number {
    const { checks, change } = this.office;
    checks.isForVenue = true;
    this.placeAny(show, accountId, area, seats, area === noSection ? seats.length : count, context);
    return change.slot;
  }

  /** Ends a pending hold of a cancelled show. */
  voidHold(slot: number, context: Context): void {
    this.holdEnds.cancel(context, this.office.holds.id[slot]);
    this.giveBack(slot, HoldStatus.Voided, context);
  }

  /** Ends a hold at its deadline and frees its seats. */
  timeOutHold(holdId: number, context: Context): void {
    const { holds } = this.office;
    const slot = holds.find(holdId);
    // The end of a hold cancels its timer, so the hold of a timer that fires is pending.
    invariant(slot !== noSlot && holds.status[slot] === HoldStatus.Pending);
    this.giveBack(slot, HoldStatus.TimedOut, context);
  }

  private placeSeats(
    show: Show,
    accountId: number,
    seats: Int32Array,
    count: number,
    context: Context,
  ): void {
    const { holds, change, checks } = this.office;
    const slot = holds.begin();
    const houseSeats = checks.isForVenue ? houseSeatsAmong(show, seats, count) : noSeats;
    show.holdSeats(seats, count, holds.id[slot]);
    this.place(show, accountId, slot, seats[0], noSection, count, context);
    if (houseSeats.length > 0) holds.changeNote(slot, { houseSeats });
    for (let i = 0; i < count; i++) change.seats[i] = seats[i];
    change.count = count;
    change.area = noSection;
  }

  /** Stores a new hold. Its seats are held already. */
  private place(
    show: Show,
    accountId: number,
    slot: number,
    firstSeat: number,
    area: number,
    count: number,
    context: Context,
  ): void {
    const { holds, change, checks, deadlines, outageWatch } = this.office;
    holds.showId[slot] = show.terms.id;
    holds.accountId[slot] = accountId;
    holds.placedAt[slot] = context.version >= PATIENCE ? context.now : 0;
    holds.count[slot] = count;
    holds.firstSeat[slot] = firstSeat;
    holds.area[slot] = area;
    holds.byOffice[slot] = checks.isForVenue ? 1 : 0;
    holds.deadline[slot] = deadlines.lastUntil(slot, context.now + show.terms.holdDurationUs, context);
    holds.priceList[slot] = show.tariff.at(context.now);
    this.discount(show, slot, context);
    holds.amount[slot] = holdAmount(show, holds, slot);
    this.countSeats(show, slot, count);
    this.holdEnds.schedule(context, holds.deadline[slot], holds.id[slot]);
    outageWatch.begin(context);
    change.slot = slot;
    change.show = show;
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
  private settleOwnSeats(show: Show, context: Context): void {
    const { ownSeats } = this;
    const { holds, change } = this.office;
    const deadline = ownSeats.settle(show);
    for (const { slot } of ownSeats.givers) {
      holds.placedAt[change.slot] = Math.min(holds.placedAt[change.slot], holds.placedAt[slot]);
    }
    if (deadline < holds.deadline[change.slot]) {
      holds.deadline[change.slot] = deadline;
      this.holdEnds.schedule(context, deadline, holds.id[change.slot]);
    }
    for (const { slot } of ownSeats.givers) {
      if (holds.count[slot] > 0) continue;
      this.holdEnds.cancel(context, holds.id[slot]);
      holds.end(slot, HoldStatus.Voided);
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

  private giveBack(slot: number, status: HoldStatus, context: Context): void {
    const { holds, change } = this.office;
    const show = holds.showAt(slot);
    const area = holds.area[slot];
    const count = holds.count[slot];
    change.slot = slot;
    change.show = show;
    change.area = area;
    change.count = show.listSeats(holds.firstSeat[slot], change.seats);
    if (area === noSection) show.freeSeats(change.seats, count);
    else {
      show.generalAdmissionHeld[area] -= count;
      show.sectionFree[area] += count;
    }
    this.countSeats(show, slot, -count);
    if (holds.noteOf(slot).subscriptionId !== 0) this.leaveSubscription(slot, context);
    this.noteUnpaid(show, slot, change.seats, change.count, context);
    holds.end(slot, status);
  }
}

const noSeats: readonly number[] = [];
const noGivers: readonly Giver[] = [];
const inNoRow = new Int32Array(0);

function houseSeatsAmong(show: Show, seats: Int32Array, count: number): number[] {
  return [...seats.subarray(0, count)].filter((seat) => show.state[seat] === SeatState.House);
}
