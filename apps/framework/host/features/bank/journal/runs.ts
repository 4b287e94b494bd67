/*
 * A run is a sequence of statements in which each begins with the balance at which the one before ends. Like a single file,
 * it lists no transfer twice. The journal stores no statements: each entry has the balances around its day's entries, and
 * runs are put together from those.
 */
import { sumOf } from "@lockstep/domain/bank/journal-state";
import { type Draft, type DraftEntry, isCounted } from "./draft.ts";
import { REPEAT_DAYS } from "./candidates.ts";
import { addDays, addTo } from "./rows.ts";
import { intersect, Detail, type Details } from "./details.ts";

export interface Span {
  readonly day: string;
  readonly before: number;
  readonly after: number;
}

/** The entries that one statement has on one day. */
export interface Segment extends Span {
  readonly entries: readonly DraftEntry[];
  /** False if its upload was cut off, or has put a row on a second entry. */
  readonly addsUp: boolean;
}

export const spansOf = ({ day, details }: { readonly day: string; readonly details: Details }): Span[] =>
  details.values(Detail.Span).map((text) => spanOf(day, text));

function spanOf(day: string, text: string): Span {
  const [before, after] = text.split(":").map(Number) as [number, number];
  return { day, before, after };
}

const sharesBalance = (one: Span, other: Span): boolean =>
  one.before === other.before || one.after === other.after;

export const overlaps = (one: Span, other: Span): boolean =>
  one.day === other.day && sharesBalance(one, other);

/** Lists the entries that are certainly different transfers. */
export const entriesOf = (segments: readonly Segment[]): DraftEntry[] =>
  segments.flatMap(({ entries, addsUp }) => (addsUp ? entries : entries.filter(isCounted)));

/** @param spans the oldest first */
export const periodAround = (spans: readonly Span[], days: number): [fromDay: string, toDay: string] => [
  addDays(spans[0]!.day, -days),
  addDays(spans.at(-1)!.day, days),
];

function segmentOf(span: Span, entries: readonly DraftEntry[]): Segment {
  const ids = new Set(entries.map(({ entryId }) => entryId));
  return {
    ...span,
    entries,
    addsUp: sumOf(entries.filter(({ sumId }) => !ids.has(sumId))) === span.after - span.before,
  };
}

/** The segments of a draft, as they are when a day is first read. */
export class Runs {
  private readonly days: readonly string[];
  private readonly segments = new Map<string, Segment[]>();

  constructor(private readonly draft: Draft) {
    this.days = draft.days;
  }

  /** Lists the segments of a day, the best first: whole, long, and counted. */
  on(day: string): readonly Segment[] {
    if (!this.segments.has(day)) {
      const bySpan = new Map<string, DraftEntry[]>();
      for (const entry of this.draft.on(day)) {
        for (const text of new Set(entry.details.values(Detail.Span))) addTo(bySpan, text, entry);
      }
      const segments = Array.from(bySpan, ([text, entries]) => segmentOf(spanOf(day, text), entries));
      const worth = ({ entries, addsUp }: Segment): number =>
        (addsUp ? 1e12 : 0) + entries.length * 1e6 + entries.filter(isCounted).length;
      this.segments.set(
        day,
        segments.sort((one, other) => worth(other) - worth(one)),
      );
    }
    return this.segments.get(day)!;
  }

  /**
   * Lists the segments that lead to a statement or follow it.
   *
   * @param own its spans, the oldest first
   */
  around(own: readonly Span[], layouts: readonly string[]): Segment[] {
    const [first, last] = [own[0], own.at(-1)];
    if (first === undefined || last === undefined) return [];
    const [fromDay, toDay] = periodAround(own, 2 * REPEAT_DAYS);
    const run: Segment[] = [];
    const follow = (days: readonly string[], start: number, near: "before" | "after"): void => {
      let balance = start;
      const continues = (segment: Segment): boolean =>
        segment[near] === balance && ![first, last, ...run].some((each) => overlaps(each, segment));
      for (const day of days) {
        for (
          let next = this.on(day).find(continues);
          next !== undefined;
          next = this.on(day).find(continues)
        ) {
          run.push(next);
          balance = near === "before" ? next.after : next.before;
        }
      }
    };
    const earlier = this.days.filter((day) => fromDay <= day && day <= first.day);
    const later = this.days.filter((day) => last.day <= day && day <= toDay);
    follow(earlier.reverse(), first.before, "after");
    follow(later, last.after, "before");
    // A balance may recur. Another layout's entries at the statement's own balances may be its rows, dated by value.
    return run.filter(
      (segment) =>
        !own.some((span) => sharesBalance(span, segment)) ||
        segment.entries.some(({ details }) => intersect(details.layouts, layouts)),
    );
  }

  /** Lists the run that has an entry. */
  through(entry: DraftEntry): Segment[] {
    const own = this.on(entry.day)
      .filter(({ entries }) => entries.includes(entry))
      .slice(0, 1);
    return [...own, ...this.around(own, entry.details.layouts)];
  }

  /** True if balances leave no room for another entry: a statement has closed the day, or a run leads past it. */
  isClosed(day: string): boolean {
    if (this.draft.isClosed(day)) return true;
    const earlier = this.days.findLast((each) => each <= day && this.on(each).length > 0);
    const later = this.days.find((each) => each > day && this.on(each).length > 0);
    if (earlier === undefined || later === undefined) return false;
    return this.on(earlier).some(({ after }) => this.on(later).some(({ before }) => before === after));
  }
}
