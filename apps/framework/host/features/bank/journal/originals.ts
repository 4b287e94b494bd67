/*
 * The rule: money with one reference and amount counts as often as one file lists it, or a run of
 * statements. So each counted entry that a file does not list keeps one of its rows waiting, because that row
 * may be the entry again. What counts is a maximum over files, never a sum, whatever the files say about names and ids.
 */
import { byDay, type Described, type Draft, type DraftEntry, isCounted, NO_ID } from "./draft.ts";
import { pairUp, type Pass } from "./pair-up.ts";
import { daysBetween, groupBy, withDayAndMonthSwapped } from "./rows.ts";
import { areDisjoint, intersect, Detail } from "./details.ts";

/** No two files date a transfer further apart, so a monthly standing order needs no proof. */
export const REPEAT_DAYS = 14;

/**
 * Applies the rule.
 *
 * @param waiting entries of the file that do not count
 * @param isListed true for all of its entries
 * @returns the entry that each unproved one may repeat
 */
export function originalsOf(
  draft: Draft,
  waiting: readonly DraftEntry[],
  isListed: (entry: DraftEntry) => boolean,
): Map<DraftEntry, DraftEntry> {
  const all = draft.like(waiting);
  const originals = new Set(all.filter((each) => isCounted(each) && !isListed(each)));
  if (originals.size === 0) return new Map();
  const rows = new Set(waiting);
  const pairs: [row: DraftEntry, original: DraftEntry][] = [];
  const take = (original: DraftEntry, row: DraftEntry): void => {
    if (originals.delete(original) && rows.delete(row)) pairs.push([row, original]);
  };

  for (const row of waiting.filter(
    ({ state, originalId }) => state === "duplicate" && draft.entries.has(originalId),
  )) {
    take(draft.entries.get(row.originalId)!, row);
  }
  for (const series of seriesOf(all.filter(({ details }) => !details.isEmpty))) {
    const [earlier, doubtful] = [
      series.filter((each) => originals.has(each)),
      series.filter((each) => rows.has(each)),
    ];
    if (earlier.length === 0 || doubtful.length === 0) continue;
    const possible = earlier.filter(mayBeAmong(doubtful));
    for (const [original, row] of pairUp(possible, doubtful.filter(mayBeAmong(possible)), LIKELIEST)) {
      take(original, row);
    }
  }
  for (const [original, row] of pairUp([...originals], [...rows], BEYOND_THE_RULE)) take(original, row);
  return new Map(pairs);
}

/** Groups entries by reference and amount. A gap of more than two weeks begins another series: the first exception. */
function seriesOf(entries: readonly DraftEntry[]): DraftEntry[][] {
  const series: DraftEntry[][] = [];
  for (const alike of groupBy(entries, ({ amount, details }) => `${amount} ${details.reference}`).values()) {
    for (const [at, entry] of alike.sort(byDay).entries()) {
      if (at > 0 && areNear(alike[at - 1]!, entry)) series.at(-1)!.push(entry);
      else series.push([entry]);
    }
  }
  return series;
}

/** The second exception: an entry is none of some others if their one layout gives it another payer and another bank id. */
function mayBeAmong(others: readonly DraftEntry[]): (entry: DraftEntry) => boolean {
  const marksOf = ({ details }: DraftEntry): string[] => [...details.values(Detail.Name), ...details.bankIds];
  // A row that already waits may do so in place of another one of its file, which was the copy.
  const layoutsOf = (each: DraftEntry): readonly string[] =>
    each.details.has(Detail.Name) &&
    each.details.bankIds.length > 0 &&
    (isCounted(each) || each.originalId === NO_ID)
      ? each.details.layouts
      : [];
  const marks = new Set(others.flatMap(marksOf));
  const common = others
    .slice(0, 1)
    .flatMap(layoutsOf)
    .filter((layout) => others.every((each) => layoutsOf(each).includes(layout)));
  return (entry) => !intersect(layoutsOf(entry), common) || marksOf(entry).some((mark) => marks.has(mark));
}

const payerOf = ({ details }: Described): string =>
  `${details.values(Detail.Initials)[0]} ${details.batchTotal}`;
const areNear = (one: Described, other: Described): boolean => daysBetween(one.day, other.day) <= REPEAT_DAYS;

/** Any row of its series may be an original. Staff see the pair, so it should be one payer's, on days close together. */
const LIKELIEST: readonly Pass[] = [
  { keysOf: (each) => [`${each.day} ${payerOf(each)}`] },
  { keysOf: (each) => [payerOf(each)], test: (one, other) => daysBetween(one.day, other.day) <= 2 },
  { keysOf: (each) => [payerOf(each)] },
  { keysOf: ({ day }) => [day] },
  { keysOf: () => [""] },
];

/** A row also waits if a reference or a date is in doubt. */
const BEYOND_THE_RULE: readonly Pass[] = [
  // Of an entry that a client or an earlier version has booked, the journal has no reference.
  {
    keysOf: ({ contentId }) => (contentId === 0 ? [] : [`${contentId}`]),
    test: ({ details }) => details.isEmpty,
  },
  {
    keysOf: ({ amount }) => [`${amount}`],
    test: (entry, row) => entry.details.isEmpty && areNear(entry, row),
  },
  // A layout may not show the reference. Calling the row a duplicate gives that to an unassigned original, which is
  // harmless only for the same payer's payment.
  {
    keysOf: ({ amount, day, details }) => [`${amount} ${details.has(Detail.Collective) ? "sum" : day}`],
    test: (entry, row) => {
      const [a, b] = [entry.details, row.details];
      const isStranger =
        a.differs(b, Detail.Initials) || a.differs(b, Detail.Account) || intersect(a.layouts, b.layouts);
      return (
        (a.reference === "") !== (b.reference === "") &&
        (!b.has(Detail.Reference) || (row.amount > 0 && !b.reference.startsWith("-"))) &&
        areNear(entry, row) &&
        (!isStranger || intersect(a.bankIds, b.bankIds))
      );
    },
  },
  // A CSV file may have been read with day and month swapped.
  {
    keysOf: ({ amount, day, details }) =>
      details
        .values(Detail.Words)
        .map((words) => `${amount} ${words} ${[day, withDayAndMonthSwapped(day)].sort()[0]}`),
    test: ({ day, details: a }, { day: other, details: b }) =>
      day !== other && b.isFromCsv && !a.differs(b, Detail.Span) && !areDisjoint(a.bankIds, b.bankIds),
  },
];
