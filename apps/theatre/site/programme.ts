import type { accounts, ticketing } from "../client/index.ts";
import { shownPrice } from "@lockstep/domain/ticketing/prices/shown-price";
import { TimeZone } from "@lockstep/host/time-zone";
import type { Office } from "./office.ts";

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
  readonly sections: readonly Section[];
  readonly asset: Asset;
  /** Zone of the hall, in which all times of the show are. */
  readonly timeZone: string;
  /** True if the show began so long ago that the site sells nothing for it, also if its sale has no end. */
  readonly isOver: boolean;
}

/** Lifetime of an answer that all guests share, so that a crowd costs the node no more than a few guests. */
const FRESH_MS = 1_000;
const ENTRIES_MAX = 2_000;
const LOCAL = { consistency: "local" } as const;
/** Shows disappear from the programme this long after their beginning. */
const LATE_US = 30 * 60 * 1_000_000;

/** Shows, halls and free seats, as any guest may see them. */
export class Programme {
  readonly #office: Office;
  readonly #nowUs: () => number;
  readonly #timeZone: string;
  readonly #answers = new Map<string, { readonly answer: Promise<unknown>; readonly untilMs: number }>();

  /**
   * @param nowUs returns the time of the cluster
   * @param timeZone of halls that have none
   */
  constructor(office: Office, nowUs: () => number, timeZone: string) {
    this.#timeZone = timeZone;
    this.#office = office;
    this.#nowUs = nowUs;
  }

  /** Lists the shows that have not begun, in the order of their dates. */
  async coming(): Promise<readonly ShowSummary[]> {
    const shows = await this.#recall("shows", FRESH_MS, async () => {
      const all: ShowSummary[] = [];
      for (let isLast = false; !isLast;) {
        const afterShowId = all.at(-1)?.showId;
        const page = await this.#office.query(
          "ticketing.shows",
          afterShowId === undefined ? {} : { afterShowId },
          LOCAL,
        );
        all.push(...page.shows);
        ({ isLast } = page);
      }
      return all.toSorted((one, other) => (one.startsAt ?? Infinity) - (other.startsAt ?? Infinity) || 0);
    });
    const earliest = this.#nowUs() - LATE_US;
    return shows.filter(({ startsAt = Infinity }) => startsAt > earliest);
  }

  /** Asks for a show again, which may have changed within the last second. */
  forget(showId: number): void {
    this.#answers.delete(`show ${showId}`);
  }

  /** @throws RejectedError UNKNOWN_SHOW */
  performance(showId: number): Promise<Performance> {
    return this.#recall(`show ${showId}`, FRESH_MS, async () => {
      const show = await this.#office.query("ticketing.show", { showId }, LOCAL);
      const { chartId } = show;
      const hall = await this.#recall(`hall ${chartId}`, FRESH_MS, () =>
        this.#office.query("ticketing.chart", { chartId }, LOCAL),
      );
      const { assets } = await this.#recall("assets", FRESH_MS, () =>
        this.#office.query("accounts.assets", {}, LOCAL),
      );
      const sections = hall.sections.map(({ name, firstSeat, seatCount, category }, at) => ({
        number: at + 1,
        name,
        firstSeat,
        seatCount,
        category,
      }));
      const timeZone = TimeZone.named(hall.timeZone ?? "")?.name ?? this.#timeZone;
      return {
        show,
        hall,
        sections,
        timeZone,
        isOver: (show.startsAt ?? Infinity) + LATE_US <= this.#nowUs(),
        asset: assets.find(({ assetId }) => assetId === show.assetId)!,
      };
    });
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
    const page = await this.#recall("series", FRESH_MS, () =>
      this.#office.query("ticketing.series-list", {}, LOCAL),
    );
    return page.series.filter(({ showCount }) => showCount > 0);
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
      this.#office.query("ticketing.queue", { showId }, LOCAL).catch(() => undefined),
    );
  }

  /** Names a seat as its ticket does, such as `Stalls A 12`. */
  async placeOf(
    performance: Performance,
    index: number,
  ): Promise<{ readonly name: string; readonly category: number }> {
    const section = performance.sections.findLast(
      ({ seatCount, firstSeat }) => seatCount > 0 && firstSeat <= index,
    );
    const seat = section && (await this.seats(performance, section))[index - section.firstSeat];
    if (seat === undefined) return { name: `${index}`, category: 0 };
    return { name: `${section!.name} ${seat.rowName} ${seat.label}`, category: seat.category };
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

/** Lists the prices of a category: one for each price type. */
export const kindsIn = ({ show }: Performance, wanted: number): ticketing.ShowDetails["prices"] =>
  show.prices.filter(({ category }) => category === wanted);

/** Price of a place in minor units, including the service fee. */
export const priceOf = ({ show }: Performance, category: number, priceType?: number): number =>
  shownPrice(show, category, priceType);
