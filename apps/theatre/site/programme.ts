import type { accounts, ticketing } from "../client/index.ts";
import { priceRange, shownPrice } from "@lockstep/domain/ticketing/prices/shown-price";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import { TimeZone } from "@lockstep/host/node/time-zone";
import { assetWithId } from "@lockstep/gateway/client/units/all-rows";
import type { GiftCards } from "./gift-cards.ts";
import type { Guest } from "./guests.ts";
import type { Language } from "./language.ts";
import { LOCAL, type Office, unlessInactive, unlessUnknown } from "./office.ts";
import { listedProducts, type Product, productOf, type Quota, shownPriceOf } from "./products/catalogue.ts";
import { overAt, Season, type ShowDate } from "./season.ts";
import { allSeries, allShows } from "../client/whole-lists.ts";

export type ShowSummary = ticketing.ShowList["shows"][number];
export type Asset = accounts.AssetList["assets"][number];
export type Seat = ticketing.SectionSeatList["seats"][number] & {
  /** Index of the seat in the chart. */
  readonly index: number;
};

export interface Section {
  /** Number of the section, from 1. */
  readonly number: number;
  readonly name: string;
  readonly firstSeat: number;
  readonly seatCount: number;
  /** Price category of a standing area; undefined for a section with seats. */
  readonly category: number | undefined;
}

/** A show with its hall and the currency of its prices. */
export interface Performance {
  readonly show: ticketing.ShowDetails;
  readonly hall: ticketing.ChartDetails;
  /** The sections of the hall. The show's own quotas are numbered after them. */
  readonly sections: readonly Section[];
  /** Price types and other products. One that needs a voucher is locked, unless `unlockedFor` has asked for a guest. */
  readonly products: readonly Product[];
  readonly quotas: readonly Quota[];
  /** True if it has no hall, and sells only products. */
  readonly isEvent: boolean;
  readonly asset: Asset;
  /** Zone of the hall, in which all times of the show are. */
  readonly timeZone: string;
  /** True if the show began so long ago, and its quotas have closed, so that the site sells nothing for it, also if its sale has no end. */
  readonly isOver: boolean;
  /** Names of the price categories that have one. */
  readonly bandNames?: ReadonlyMap<number, string>;
  /** True if its tickets are gift cards. */
  readonly isGiftCard?: boolean;
}

/** State of a show's sale. */
export interface Sale extends Omit<ticketing.AvailabilityList["shows"][number], "assetId"> {
  readonly asset: Asset;
}

/** A show of the programme with the present state of its sale. */
export type Listing = ShowDate & Sale & Pick<Performance, "isGiftCard">;

/** A seat, or a place in a general-admission area. */
export interface Place {
  /** Short name, such as `Stalls A 12`. */
  readonly name: string;
  readonly category: number;
  /** Parts of a seat's name; absent in a general-admission area. */
  readonly seat?: { readonly section: string; readonly row: string; readonly seat: string };
}

/** Lifetime of an answer that all guests share, so that a crowd costs the node no more than a few guests. */
const FRESH_MS = 1_000;
const ENTRIES_MAX = 2_000;

/** Shows, halls and free seats, as any guest may see them. */
export class Programme {
  readonly #office: Office;
  readonly #nowUs: () => number;
  readonly #timeZone: string;
  readonly #giftCards: GiftCards | undefined;
  readonly #answers = new Map<string, { readonly answer: Promise<unknown>; readonly untilMs: number }>();
  #index: { readonly checksum: number; readonly season: Promise<Season> } | undefined;

  /**
   * @param nowUs returns the time of the cluster
   * @param timeZone of halls that have none
   */
  constructor(office: Office, nowUs: () => number, timeZone: string, giftCards?: GiftCards) {
    this.#giftCards = giftCards;
    this.#timeZone = timeZone;
    this.#office = office;
    this.#nowUs = nowUs;
  }

  /** Returns the index of the coming shows. It costs one query, unless a show has come, gone or moved. */
  async season(): Promise<Season> {
    const revisions = await unlessInactive(this.#office.query("ticketing.site-revisions", {}, LOCAL));
    if (revisions === undefined) return this.#recall("season", FRESH_MS, () => this.#loadSeason());
    const { seasonChecksum: checksum } = revisions;
    const index = (this.#index =
      this.#index?.checksum === checksum ? this.#index : { checksum, season: this.#loadSeason() });
    const season = await index.season.catch((error: unknown) => {
      this.#index = undefined; // The next guest asks again.
      throw error;
    });
    if (season.validUntilUs > this.#nowUs()) return season;
    const later = new Season(season.dates, this.#nowUs());
    if (this.#index === index) this.#index = { checksum, season: Promise.resolve(later) };
    return later;
  }

  /** Adds the state of their sale to at most 128 shows, with one query. */
  async listings(dates: readonly ShowDate[]): Promise<readonly Listing[]> {
    if (dates.length === 0) return [];
    const request = { shows: dates.map(({ showId }) => ({ showId })) };
    const list = await unlessInactive(this.#office.query("ticketing.availability", request, LOCAL));
    if (list === undefined) {
      return Promise.all(
        dates.map(async (date) => ({ ...date, ...saleOf(await this.performance(date.showId)) })),
      );
    }
    const assets = new Map<number, Asset>();
    for (const assetId of new Set(list.shows.map((sale) => sale.assetId))) {
      assets.set(assetId, await this.asset(assetId));
    }
    const sales = new Map(list.shows.map((sale) => [sale.showId, sale]));
    const cardIds = await this.#giftCardsAmong(dates);
    return dates.flatMap((date) => {
      const sale = sales.get(date.showId);
      // Much faster than spreading two objects.
      return sale === undefined
        ? []
        : [
            Object.assign(
              { asset: assets.get(sale.assetId)!, isGiftCard: cardIds.has(date.showId) },
              date,
              sale,
            ),
          ];
    });
  }

  /** Asks for a show again, which may have changed within the last second. */
  forget(showId: number): void {
    this.#answers.delete(`show ${showId}`);
  }

  /** @throws RejectedError UNKNOWN_SHOW */
  performance(showId: number): Promise<Performance> {
    return this.#recall(`show ${showId}`, FRESH_MS, async () => {
      // A follower may lag behind the show's creation, so only the cluster can call it unknown.
      const show =
        (await unlessUnknown(this.#office.query("ticketing.show", { showId }, LOCAL))) ??
        (await this.#office.query("ticketing.show", { showId }));
      const { chartId } = show;
      const hall = await this.#recall(`hall ${chartId}`, FRESH_MS, () =>
        this.#office.query("ticketing.chart", { chartId }, LOCAL),
      );
      const sections = hall.sections.map(({ name, firstSeat, seatCount, category }, at) => ({
        number: at + 1,
        name,
        firstSeat,
        seatCount,
        category,
      }));
      const named = await unlessInactive(this.#office.query("ticketing.price-bands", { showId }, LOCAL));
      const sold = await unlessInactive(this.#office.query("ticketing.products", { showId }, LOCAL));
      return {
        show,
        hall,
        products: sold?.products ?? [],
        quotas: sold?.quotas ?? [],
        isEvent: chartId === 0,
        sections,
        bandNames: new Map(named?.bands.map(({ category, name }) => [category, name])),
        isGiftCard: (await this.#giftCardsAmong([show])).has(showId),
        timeZone: this.#zoneOf(hall),
        isOver: overAt(show) <= this.#nowUs(),
        asset: await this.asset(show.assetId),
      };
    });
  }

  /** Returns a show that has the products of a hold or of tickets, which may be younger than the shared answer. */
  async performanceWith(
    showId: number,
    lines: readonly { readonly productNumber: number }[],
  ): Promise<Performance> {
    const performance = await this.performance(showId);
    const isKnown = (number: number): boolean =>
      isPriceType(number) || productOf(performance, number) !== undefined;
    if (lines.every(({ productNumber }) => isKnown(productNumber))) return performance;
    const { products, quotas } = await this.#office.query("ticketing.products", { showId });
    return { ...performance, products, quotas };
  }

  /** Returns a show with the products that a guest's voucher unlocks. */
  async unlockedFor(guest: Guest | undefined, performance: Performance): Promise<Performance> {
    if (guest === undefined || !performance.products.some(({ isLocked }) => isLocked)) return performance;
    const asked = { showId: performance.show.showId, accountId: guest.accountId };
    const { products, quotas } = await guest.office.query("ticketing.products", asked);
    return { ...performance, products, quotas };
  }

  /** Lists the seats of a section, in the order of the plan. A sealed chart never changes. */
  seats(
    { hall: { chartId } }: Performance,
    { number, firstSeat, seatCount }: Section,
  ): Promise<readonly Seat[]> {
    return this.#recall(`seats ${chartId} ${number}`, Infinity, async () => {
      const seats: Seat[] = [];
      while (seats.length < seatCount) {
        const fromSeat = firstSeat + seats.length;
        const fields = { chartId, sectionNumber: number, fromSeat };
        const list = await this.#office.query("ticketing.section-seats", fields, LOCAL);
        if (list.seats.length === 0) break;
        seats.push(...list.seats.map((seat, at) => ({ ...seat, index: fromSeat + at })));
      }
      return seats;
    });
  }

  /** Returns the states of a section's seats, and the number of free places. */
  states({ show: { showId } }: Performance, { number }: Section): Promise<ticketing.SeatMapImage> {
    return this.#recall(`states ${showId} ${number}`, FRESH_MS, () =>
      this.#office.query("ticketing.seat-map", { showSectionId: 1_000 * showId + number }, LOCAL),
    );
  }

  /** Lists the series that guests can subscribe to. */
  async series(): Promise<ticketing.SeriesPage["series"]> {
    const series = await this.#recall("series", FRESH_MS, () => allSeries(this.#office, LOCAL));
    return series.filter(({ showCount }) => showCount > 0);
  }

  /** Lists the tickets for a show that their holders offer to other guests. */
  async offers(showId: number): Promise<ticketing.OfferList["offers"]> {
    const list = await this.#recall(`offers ${showId}`, FRESH_MS, () =>
      this.#office.query("ticketing.offers", { showId }, LOCAL),
    );
    return list.offers;
  }

  /** Returns the waiting room before a show, if there is one. */
  queue(showId: number): Promise<ticketing.QueueChanged | undefined> {
    return this.#recall(`queue ${showId}`, FRESH_MS, () =>
      unlessUnknown(this.#office.query("ticketing.queue", { showId }, LOCAL)),
    );
  }

  /** Names a seat as its ticket does, such as `Stalls A 12`. */
  async placeOf(performance: Performance, index: number): Promise<Place> {
    const section = performance.sections.findLast(
      ({ seatCount, firstSeat }) => seatCount > 0 && firstSeat <= index,
    );
    const seat = section && (await this.seats(performance, section))[index - section.firstSeat];
    if (seat === undefined) return { name: `${index}`, category: 0 };
    const { rowName: row, label, category } = seat;
    return {
      name: `${section!.name} ${row} ${label}`,
      category,
      seat: { section: section!.name, row, seat: label },
    };
  }

  async #loadSeason(): Promise<Season> {
    const shows = await allShows(this.#office, LOCAL);
    const halls = new Map<number, Pick<ShowDate, "hallName" | "timeZone">>();
    for (const chartId of new Set(shows.map((show) => show.chartId))) {
      const hall = await this.#office.query("ticketing.chart", { chartId }, LOCAL);
      halls.set(chartId, { hallName: hall.name, timeZone: this.#zoneOf(hall) });
    }
    const dates = shows.map(({ showId, name, startsAt, endsAt, chartId }) => {
      return { showId, name, startsAt, endsAt, ...halls.get(chartId)! };
    });
    return new Season(dates, this.#nowUs());
  }

  /** Only a show without a date can sell gift cards, so the others cost no query. */
  async #giftCardsAmong(
    shows: readonly { readonly startsAt?: number | undefined }[],
  ): Promise<ReadonlySet<number>> {
    const giftCards = this.#giftCards;
    if (giftCards === undefined || shows.every(({ startsAt }) => startsAt !== undefined)) return new Set();
    return giftCards.showIds();
  }

  #zoneOf({ timeZone = "" }: ticketing.ChartDetails): string {
    return TimeZone.named(timeZone)?.name ?? this.#timeZone;
  }

  /** An asset never changes. */
  asset(wanted: number): Promise<Asset> {
    return this.#recall(`asset ${wanted}`, Infinity, () => assetWithId(this.#office, wanted, LOCAL));
  }

  #recall<Answer>(key: string, freshMs: number, ask: () => Promise<Answer>): Promise<Answer> {
    const nowMs = performance.now();
    const known = this.#answers.get(key);
    if (known !== undefined && known.untilMs > nowMs) return known.answer as Promise<Answer>;
    const answer = ask();
    answer.catch(() => this.#answers.delete(key)); // The next guest asks again.
    this.#answers.delete(key);
    this.#answers.set(key, { answer, untilMs: nowMs + freshMs });
    if (this.#answers.size > ENTRIES_MAX) this.#answers.delete(this.#answers.keys().next().value!);
    return answer;
  }
}

/** Writes the date and time of a show, or what stands in their place. @param ownStartsAt of tickets, which may admit later */
export function whenOf(
  language: Language,
  { show: { startsAt, endsAt }, timeZone, isGiftCard, isEvent }: Performance,
  ownStartsAt?: number,
): string {
  if (ownStartsAt !== undefined && ownStartsAt !== startsAt) return language.moment(ownStartsAt, timeZone);
  if (isEvent && startsAt !== undefined && endsAt !== undefined) {
    return language.period(startsAt, endsAt, timeZone);
  }
  if (startsAt !== undefined) return language.moment(startsAt, timeZone);
  return language.say(isGiftCard === true ? "giftCardUse" : "withoutDate");
}

/** Writes the time of a show, and its hall if it has one. */
export const whenAndWhere = (language: Language, performance: Performance): string =>
  [whenOf(language, performance), performance.hall.name].filter(Boolean).join(" · ");

/** Finds the lowest and the highest price of the places in the hall and the other products, with fees. */
export function priceRangeOf(performance: Performance): ReturnType<typeof priceRange> {
  const inHall = priceRange(performance.show);
  const offered = listedProducts(performance).filter(({ status }) => status !== "ended");
  const prices = offered.map((product) => shownPriceOf(performance, product)).filter((price) => price > 0);
  const highest = Math.max(inHall.highest, ...prices);
  return { lowest: Math.min(performance.isEvent ? highest : inHall.lowest, ...prices), highest };
}

export function saleOf(performance: Performance): Sale {
  const { show, asset } = performance;
  const { showId, phase, onSaleAt, freeCount } = show;
  const { lowest, highest } = priceRangeOf(performance);
  return { showId, phase, onSaleAt, freeCount, asset, lowestPrice: lowest, isFree: highest === 0 };
}

/** Lists the prices of a category that a guest may choose. @param chosen price type that the guest has, maybe from a clerk */
export const kindsIn = (
  { show, products }: Performance,
  wanted: number,
  chosen?: number,
): ticketing.ShowDetails["prices"] =>
  show.prices.filter(({ category, priceType = 1, isStaffOnly }) => {
    if (category !== wanted) return false;
    const { status = "onSale", isLocked = false } =
      products.find((each) => each.productNumber === priceType) ?? {};
    return priceType === chosen || (isStaffOnly !== true && status === "onSale" && !isLocked);
  });

/** Names a price type at full length; empty if it has no name. */
export const kindName = ({ name, priceName = "" }: ticketing.ShowDetails["prices"][number]): string =>
  name || priceName;

/** Price of a place in minor units, including the booking fee. */
export const priceOf = ({ show }: Performance, category: number, priceType?: number): number =>
  shownPrice(show, category, priceType);
