import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { noSection } from "../office/office-change.ts";
import { holdAmount, type PriceTerms } from "../prices/seat-price.ts";
import { notSaid } from "../seating/kept-seats.ts";
import { SeatFinder } from "../seating/seat-finder.ts";
import { readSeatNames } from "../seating/seat-names.ts";
import { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import {
  type Decoder,
  encoders,
  type Message,
  RejectionCode,
  SeatState,
  Together,
} from "../ticketing-messages.ts";
import { type Series, showsOf } from "./series-handlers.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import { feeOf } from "../prices/tariff.ts";
import type { Office } from "../office/office.ts";

/** Places that a subscription holds in each show. */
interface Places {
  /** Index of the general-admission area, or `noSection`. */
  readonly area: number;
  readonly count: number;
  /** Indexes of the seats in ascending order; empty in a general-admission area. */
  readonly seats: Int32Array;
  /** Number of wheelchairs in the party, or `notSaid`. */
  readonly wheelchairs: number;
}

/** Handles subscriptions and passes, which hold the same places in every show of a series. Cold path. */
export class SubscriptionHandlers {
  private readonly finder = new SeatFinder();

  constructor(
    private readonly office: Pick<
      Office,
      | "accounts"
      | "shows"
      | "holds"
      | "series"
      | "change"
      | "checks"
      | "events"
      | "holdLifecycle"
      | "hooks"
      | "review"
    >,
  ) {}

  /** Holds the places in each show, or in none. */
  onHoldSeries(command: Decoder<"HoldSeries">, context: Context): void {
    const request = command.toObject();
    const { change, shows: all, hooks, review } = this.office;
    const series = this.office.series.get(request.seriesId);
    if (series === undefined) return context.reject(RejectionCode.UnknownSeries, request.seriesId);
    const shows = showsOf(series, all, context.version).filter(
      ({ terms }) => terms.startsAt === 0 || terms.startsAt > context.now,
    );
    if (shows.length === 0) return context.reject(RejectionCode.SaleClosed);
    const customFields = hooks.admit(command.customFields);
    if (customFields === undefined) return context.reject(change.refusedCode, change.refusedValue);
    const places = this.choose(shows, request, context.version);
    const extras =
      places &&
      (hooks.reviewsHolds
        ? this.reviewEach(shows, { ...request, customFields }, series, places, context)
        : []);
    const slots = extras && this.holdEach(shows, request.accountId, places!, context);
    if (slots === undefined) {
      hooks.drop();
      return context.reject(change.refusedCode, change.refusedValue);
    }
    for (const [nth, each] of extras!.entries()) review.apply(slots[nth], each, context);
    this.join(slots, series, places!.count, context);
    this.answer(slots, request, context);
  }

  /** Chooses the places. @returns undefined if the command was rejected */
  private choose(
    shows: readonly Show[],
    request: Message<"HoldSeries">,
    version: number,
  ): Places | undefined {
    const { change } = this.office;
    const refuse = (code: number, value?: number): undefined => void change.refuse(code, value);
    const { sectionNumber = 0, seatCount = 0, wheelchairCount: wheelchairs = notSaid, seatNames } = request;
    const { plan } = shows[0];
    const section = sectionNumber - 1;
    if (sectionNumber > plan.sectionCount) return refuse(RejectionCode.UnknownSection, sectionNumber);
    if (seatCount > seatsPerHoldMax) return refuse(RejectionCode.CountOutOfRange, seatCount);
    if (plan.sectionCapacity[section] > 0) {
      return { area: section, count: seatCount, seats: new Int32Array(0), wheelchairs };
    }
    const seats = request.seats.map(({ seat }) => seat);
    if (readSeatNames(plan.chart, seatNames, seats, change, version) !== 0) return undefined;
    if (seats.length === 0 && seatCount > 0) {
      const best = {
        count: seatCount,
        section,
        category: 0,
        attributesAllowed: 0,
        together: Together.Section,
      };
      const common = this.commonTo(shows);
      const isFound = this.finder.find(common, best, Math.max(0, wheelchairs));
      if (!isFound) return refuse(RejectionCode.NotTogether, common.freeCount);
      seats.push(...this.finder.seats.subarray(0, seatCount));
    }
    if (seats.length > seatsPerHoldMax) return refuse(RejectionCode.CountOutOfRange, seats.length);
    const taken = seats.find((seat) => shows.some(({ state }) => state[seat] === SeatState.Held));
    if (taken !== undefined) return refuse(RejectionCode.SeatTaken, taken);
    return { area: noSection, count: seats.length, seats: Int32Array.from(seats).sort(), wheelchairs };
  }

  /** Creates a show in which only those seats are free that are free in all shows. */
  private commonTo(shows: readonly Show[]): Show {
    const [{ terms, plan, tariff }] = shows;
    const common = new Show(terms, plan, tariff, this.office.accounts);
    const isFree = (seat: number): boolean => shows.every(({ state }) => state[seat] === SeatState.Free);
    const seats = Int32Array.from({ length: plan.seatCount }, (_, seat) => seat);
    common.assignSeats(seats.filter(isFree), SeatState.Free, 0);
    common.assignSeats(
      seats.filter((seat) => !isFree(seat)),
      SeatState.Blocked,
      0,
    );
    return common;
  }

  /** Shows extensions the holds of all shows, before any is placed. @returns undefined if one was rejected */
  private reviewEach(
    shows: readonly Show[],
    request: Message<"HoldSeries">,
    series: Series,
    places: Places,
    context: Context,
  ): HoldExtras[] | undefined {
    const { review, change } = this.office;
    const { accountId, customFields = "" } = request;
    const all: HoldExtras[] = [];
    let amount = 0;
    for (const show of shows) {
      if (this.check(show, accountId, places, context) !== 0) return undefined;
      const hold = { ...places, reason: "subscription", show, accountId, customFields } as const;
      const extras = review.ofNew(hold, context, discountOf(series, places.count));
      if (extras === undefined) return undefined;
      const { fee } = show.tariff.lists[show.tariff.at(context.now)];
      amount += extras.prices.reduce((sum, price) => sum + price + feeOf(price, fee), 0);
      all.push(extras);
    }
    return amount <= AMOUNT_MAX ? all : void change.refuse(RejectionCode.AmountOutOfRange);
  }

  private check(
    show: Show,
    accountId: number,
    { area, count, seats, wheelchairs }: Places,
    context: Context,
  ): number {
    const { checks, holdLifecycle } = this.office;
    return (
      checks.owner(accountId, context) ||
      (area === noSection
        ? holdLifecycle.checkSeats(show, accountId, seats, count, wheelchairs, context)
        : holdLifecycle.checkPlaces(show, accountId, area, count, context))
    );
  }

  /**
   * Holds the places in each show. @returns the slots of the holds; undefined if one was rejected, and then
   * no hold remains
   */
  private holdEach(
    shows: readonly Show[],
    accountId: number,
    places: Places,
    context: Context,
  ): number[] | undefined {
    const { holdLifecycle, holds, change } = this.office;
    const slots: number[] = [];
    let amount = 0;
    for (const show of shows) {
      const refused = this.check(show, accountId, places, context);
      if (refused === 0) {
        holdLifecycle.placeAny(show, accountId, places.area, places.seats, places.count, context);
        slots.push(change.slot);
        amount += holds.amount[change.slot];
      }
      if (refused === 0 && amount <= AMOUNT_MAX) continue;
      const [code, value] = refused === 0 ? [RejectionCode.AmountOutOfRange] : [refused, change.refusedValue];
      for (const slot of slots) holdLifecycle.voidHold(slot, context);
      change.refuse(code, value);
      return undefined;
    }
    return slots;
  }

  /** Joins the holds to a subscription, which has a discount and must be bought as a whole. */
  private join(slots: readonly number[], series: Series, count: number, context: Context): void {
    const { holdLifecycle, holds, events } = this.office;
    const terms = { subscriptionId: holds.id[slots[0]], subscriptionCount: slots.length };
    const discount = discountOf(series, count);
    for (const slot of slots) {
      holds.changeNote(slot, { ...terms, ...discount });
      holds.amount[slot] = holdAmount(holds.showAt(slot), holds, slot);
      holdLifecycle.describe(slot);
      events.seats(context);
      events.hold(slot, context);
    }
  }

  private answer(
    slots: readonly number[],
    { seriesId, accountId }: Message<"HoldSeries">,
    context: Context,
  ): void {
    const { holds } = this.office;
    new encoders.SeriesHeld().reply(context).set({
      seriesId,
      accountId,
      amount: slots.reduce((sum, slot) => sum + holds.amount[slot], 0),
      deadline: Math.min(...slots.map((slot) => holds.deadline[slot])),
      holds: slots.map((slot) => {
        return { holdId: holds.id[slot], showId: holds.showId[slot], amount: holds.amount[slot] };
      }),
    });
  }
}

function discountOf({ discountPpm }: Series, count: number): Partial<PriceTerms> {
  return discountPpm === 0 ? {} : { discountPpm, discountedCount: count };
}
