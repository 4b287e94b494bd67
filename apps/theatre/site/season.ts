import { TimeZone } from "@lockstep/host/node/time-zone";
import type { Venue } from "./venue.ts";

/** A show as the programme lists it. Sales change none of these facts. */
export interface ShowDate {
  readonly showId: number;
  readonly name: string;
  /** Microseconds since 1970; undefined for a show without a date. */
  readonly startsAt: number | undefined;
  /** Time at which its last quota closes, if that is after its beginning. */
  readonly endsAt?: number | undefined;
  /** Empty for an event without a hall. */
  readonly hallName: string;
  readonly timeZone: string;
}

/** All shows with one name. */
export interface Production {
  readonly name: string;
  /** In the order of time; never empty. */
  readonly dates: readonly ShowDate[];
}

/** Shows disappear from the programme this long after their beginning, unless a quota is still open. */
const LATE_US = 30 * 60 * 1_000_000;
/** The month view has an exhibition of several months only on its first days. */
const DAYS_LISTED_MAX = 31;
/** Part of a description that the search reads: the first lines name author and cast. */
const SEARCHED_CHARACTERS = 500;
/** Letters that Unicode does not split into a base and an accent. */
const SPELLINGS: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ı: "i",
};

/** Index of the coming shows. It is built once for each change, so that a page only reads the part that it shows. */
export class Season {
  /** In the order of time. */
  readonly dates: readonly ShowDate[];
  /** In the order of their next dates. */
  readonly productions: readonly Production[];
  /** Months with a show, such as `2027-03`, in order. */
  readonly months: readonly string[];
  /** Time at which the first show leaves the programme. */
  readonly validUntilUs: number;
  readonly #byName = new Map<string, ShowDate[]>();
  readonly #byDay = new Map<string, ShowDate[]>();
  #searched: { readonly venue: Venue; readonly texts: readonly string[] } | undefined;

  constructor(shows: readonly ShowDate[], nowUs: number) {
    const timeOf = ({ startsAt }: ShowDate): number => startsAt ?? Number.MAX_SAFE_INTEGER;
    this.dates = shows
      .filter((show) => overAt(show) > nowUs)
      .toSorted((one, other) => timeOf(one) - timeOf(other));
    for (const date of this.dates) {
      addTo(this.#byName, date.name, date);
      for (const day of daysOf(date)) addTo(this.#byDay, day, date);
    }
    this.productions = Array.from(this.#byName, ([name, dates]) => ({ name, dates }));
    this.months = [...new Set(Array.from(this.#byDay.keys(), (day) => day.slice(0, 7)))].toSorted();
    this.validUntilUs = this.dates.reduce((first, date) => Math.min(first, overAt(date)), Infinity);
  }

  datesOf(name: string): readonly ShowDate[] {
    return this.#byName.get(name) ?? [];
  }

  /** Lists the first dates of the season, with those of one production before all others. */
  startingWith(name: string, countMax: number): readonly ShowDate[] {
    const first = this.datesOf(name).slice(0, countMax);
    for (const date of this.dates) {
      if (first.length === countMax) break;
      if (date.name !== name) first.push(date);
    }
    return first;
  }

  /** @param day such as `2027-03-02`, by the clock of each hall */
  datesOn(day: string): readonly ShowDate[] {
    return this.#byDay.get(day) ?? [];
  }

  /** Finds the first productions that have all words in their name or description, whatever the case and accents. */
  search(typed: string, venue: Venue, countMax: number): readonly Production[] {
    if (this.#searched?.venue !== venue) {
      const texts = this.productions.map(({ name }) => {
        const about = Object.values(venue.descriptionOf(name)).map((text) =>
          text.slice(0, SEARCHED_CHARACTERS),
        );
        return folded([name, ...about].join(" "));
      });
      this.#searched = { venue, texts };
    }
    const words = folded(typed).split(" ");
    const found: Production[] = [];
    for (const [at, text] of this.#searched.texts.entries()) {
      if (words.every((word) => text.includes(word)) && found.push(this.productions[at]!) === countMax) break;
    }
    return found;
  }
}

/** Returns the day of an instant in a time zone: `2027-03-02`. */
export const dayOf = (timeUs: number, timeZone: string): string =>
  TimeZone.namedOrLocal(timeZone)
    .textAt(timeUs / 1_000)
    .slice(0, 10);

/** Returns the time from which the site sells nothing for a show; infinite without a date. */
export const overAt = ({
  startsAt = Infinity,
  endsAt = 0,
}: Partial<Pick<ShowDate, "startsAt" | "endsAt">>): number => Math.max(startsAt + LATE_US, endsAt);

/** Lists the days of a show. A performance in a hall has one, also if its party lasts past midnight. */
export function daysOf({ startsAt, endsAt, hallName, timeZone }: ShowDate): string[] {
  if (startsAt === undefined) return [];
  const first = dayOf(startsAt, timeZone);
  if (endsAt === undefined || hallName !== "") return [first];
  const start = Temporal.PlainDate.from(first);
  const length = Math.min(DAYS_LISTED_MAX, 1 + start.until(dayOf(endsAt - 1, timeZone)).days);
  return Array.from({ length }, (_, days) => start.add({ days }).toString());
}

function addTo(lists: Map<string, ShowDate[]>, key: string, date: ShowDate): void {
  lists.getOrInsert(key, []).push(date);
}

function folded(text: string): string {
  return text
    .toLowerCase()
    .normalize("NFKD")
    .replaceAll(/[\p{M}'’]/gu, "")
    .replaceAll(/[ßæœøłđı]/g, (letter) => SPELLINGS[letter]!)
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ");
}
