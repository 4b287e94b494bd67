import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { holdAmount, type PriceTerms } from "../prices/seat-price.ts";
import { WHEELCHAIRS_UNSPECIFIED } from "../seating/kept-seats.ts";
import { SeatFinder } from "../seating/seat-finder.ts";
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
import { areaPlaces, noSection, type Places, seatPlaces } from "../holds/places.ts";
import type { Buyer } from "../office/permissions.ts";
import type { HoldRequest } from "../holds/hold-lifecycle.ts";
import { parseSeatNames } from "../seating/seat-names.ts";
import type { Hold } from "../holds/hold.ts";

/** Places that a subscription holds in each show. */
interface SeriesPlaces extends Places {
  /** Number of wheelchairs in the party, or `WHEELCHAIRS_UNSPECIFIED`. */
  readonly wheelchairs: number;
}

/** Handles subscriptions and passes, which hold the same places in every show of a series. Cold path. */
export class SubscriptionHandlers {
  private readonly finder = new SeatFinder();

  constructor(
    private readonly office: Pick<
      Office,
      "accounts" | "shows" | "series" | "permissions" | "events" | "holdLifecycle" | "hooks" | "review"
    >,
  ) {}

  /** Holds the places in each show, or in none. */
  onHoldSeries(command: Decoder<"HoldSeries">, context: Context): void {
    const request = command.toObject();
    const { shows: all, hooks, review } = this.office;
    const series = this.office.series.get(request.seriesId);
    if (series === undefined) return context.reject(RejectionCode.UnknownSeries, request.seriesId);
    const shows = showsOf(series, all, context.version).filter(
      ({ terms }) => terms.startsAt === 0 || terms.startsAt > context.now,
    );
    if (shows.length === 0) return context.reject(RejectionCode.SaleClosed);
    const customFields = hooks.admit(command.customFields);
    if (customFields instanceof Rejection) return reject(customFields, context);
    const places = this.choose(shows, request, context.version);
    if (places instanceof Rejection) return reject(places, context);
    const extras = this.reviewEach(shows, { ...request, customFields }, series, places, context);
    if (extras instanceof Rejection) return this.abort(extras, context);
    const holds = this.holdEach(shows, request.accountId, places, context);
    if (holds instanceof Rejection) return this.abort(holds, context);
    for (const [nth, each] of extras.entries()) review.apply(holds[nth], each, context);
    this.join(holds, series, places, context);
    this.answer(holds, request, context);
  }

  /** Rejects a subscription to some of whose holds extensions may have consented. */
  private abort(rejection: Rejection, context: Context): void {
    this.office.hooks.drop();
    reject(rejection, context);
  }

  private choose(
    shows: readonly Show[],
    request: Message<"HoldSeries">,
    version: number,
  ): SeriesPlaces | Rejection {
    const {
      sectionNumber = 0,
      seatCount = 0,
      wheelchairCount: wheelchairs = WHEELCHAIRS_UNSPECIFIED,
      seatNames,
    } = request;
    const { plan } = shows[0];
    const section = sectionNumber - 1;
    if (sectionNumber > plan.sectionCount) return new Rejection(RejectionCode.UnknownSection, sectionNumber);
    if (seatCount > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, seatCount);
    if (plan.sectionCapacity[section] > 0) return { ...areaPlaces(section, seatCount), wheelchairs };
    const named = parseSeatNames(plan.chart, seatNames, version);
    if (named instanceof Rejection) return named;
    const seats = [...request.seats.map(({ seat }) => seat), ...named];
    if (seats.length === 0 && seatCount > 0) {
      const best = {
        count: seatCount,
        section,
        category: 0,
        attributesAllowed: 0,
        together: Together.Section,
      };
      const common = this.commonTo(shows);
      const found = this.finder.choose(common, best, Math.max(0, wheelchairs));
      if (found === undefined) return new Rejection(RejectionCode.NotTogether, common.freeCount);
      seats.push(...found);
    }
    if (seats.length > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, seats.length);
    const taken = seats.find((seat) => shows.some(({ state }) => state[seat] === SeatState.Held));
    if (taken !== undefined) return new Rejection(RejectionCode.SeatTaken, taken);
    return { ...seatPlaces(Int32Array.from(seats).sort()), wheelchairs };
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

  /** Shows extensions the holds of all shows, before any is placed. */
  private reviewEach(
    shows: readonly Show[],
    request: Message<"HoldSeries">,
    series: Series,
    places: SeriesPlaces,
    context: Context,
  ): HoldExtras[] | Rejection {
    const { review, hooks } = this.office;
    if (!hooks.reviewsHolds) return [];
    const { accountId, customFields = "" } = request;
    const all: HoldExtras[] = [];
    let amount = 0;
    for (const show of shows) {
      const buyer = this.check(show, accountId, places, context);
      if (buyer instanceof Rejection) return buyer;
      const hold: HoldRequest = { reason: "subscription", show, buyer, customFields };
      const extras = review.ofNew(hold, places, context, discountOf(series, places.count));
      if (extras instanceof Rejection) return extras;
      const { fee } = show.tariff.lists[show.tariff.at(context.now)];
      amount += extras.prices.reduce((sum, price) => sum + price + feeOf(price, fee), 0);
      all.push(extras);
    }
    return amount <= AMOUNT_MAX ? all : new Rejection(RejectionCode.AmountOutOfRange);
  }

  /** Checks that the account may hold the places in one show. */
  private check(show: Show, accountId: number, places: SeriesPlaces, context: Context): Buyer | Rejection {
    const { permissions, holdLifecycle } = this.office;
    const buyer = permissions.authorize(accountId, show, context);
    if (buyer instanceof Rejection) return buyer;
    const rejection =
      places.area === noSection
        ? holdLifecycle.checkSeats(show, buyer, places.seats, places.wheelchairs, context)
        : holdLifecycle.checkPlaces(show, buyer, places, context);
    return rejection ?? buyer;
  }

  /** Holds the places in each show. After a rejection, no hold remains. @returns the holds */
  private holdEach(
    shows: readonly Show[],
    accountId: number,
    places: SeriesPlaces,
    context: Context,
  ): Hold[] | Rejection {
    const { holdLifecycle } = this.office;
    const holds: Hold[] = [];
    const undo = (rejection: Rejection): Rejection => {
      for (const hold of holds) holdLifecycle.voidHold(hold, context);
      return rejection;
    };
    let amount = 0;
    for (const show of shows) {
      const buyer = this.check(show, accountId, places, context);
      if (buyer instanceof Rejection) return undo(buyer);
      const { hold } = holdLifecycle.place(show, buyer, places, context);
      holds.push(hold);
      amount += hold.amount;
      if (amount > AMOUNT_MAX) return undo(new Rejection(RejectionCode.AmountOutOfRange));
    }
    return holds;
  }

  /** Joins the holds to a subscription, which has a discount and must be bought as a whole. */
  private join(holds: readonly Hold[], series: Series, places: Places, context: Context): void {
    const { events } = this.office;
    const terms = { subscriptionId: holds[0].id, subscriptionCount: holds.length };
    const discount = discountOf(series, places.count);
    for (const hold of holds) {
      hold.changeNote({ ...terms, ...discount });
      hold.amount = holdAmount(hold);
      events.seats(hold.show, places, context);
      events.hold(hold, context);
    }
  }

  private answer(
    holds: readonly Hold[],
    { seriesId, accountId }: Message<"HoldSeries">,
    context: Context,
  ): void {
    new encoders.SeriesHeld().reply(context).set({
      seriesId,
      accountId,
      amount: holds.reduce((sum, hold) => sum + hold.amount, 0),
      deadline: Math.min(...holds.map((hold) => hold.deadline)),
      holds: holds.map((hold) => {
        return { holdId: hold.id, showId: hold.showId, amount: hold.amount };
      }),
    });
  }
}

function discountOf({ discountPpm }: Series, count: number): Partial<PriceTerms> {
  return discountPpm === 0 ? {} : { discountPpm, discountedCount: count };
}
