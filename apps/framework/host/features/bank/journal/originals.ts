/*
 * The rule: a row is new money only if its file also lists every counted entry that the row could be; otherwise it waits.
 * It could be any entry of its amount that shows no other reference, and is
 *
 * - of a day that the file covers, or
 * - of the same payer within 5 days, or
 * - within 14 days, and known only from other layouts.
 *
 * A run of statements counts as one file. The rule reads only what files have shown, and never how an entry was booked, so no
 * assignment, right or wrong, lets money count again.
 */
import { Candidates, type Coverage, REPEAT_DAYS } from "./candidates.ts";
import { Detail } from "./details.ts";
import { type Draft, type DraftEntry, isCounted } from "./draft.ts";
import { addDays, withDayAndMonthSwapped } from "./rows.ts";

/** All that the rule reads of a row, beside its day and amount. */
const CONTENT = [Detail.Reference, Detail.Words, Detail.Account, Detail.Layout, Detail.OtherDay];

/**
 * Applies the rule.
 *
 * @param waiting entries of the file that do not count
 * @param isListed true for all of its entries
 * @returns the entry that each unproved one most likely repeats
 */
export function originalsOf(
  draft: Draft,
  file: Coverage,
  waiting: readonly DraftEntry[],
  isListed: (entry: DraftEntry) => boolean,
): Map<DraftEntry, DraftEntry> {
  const counted = Map.groupBy(entriesNear(draft, file, waiting).filter(isCounted), isListed);
  const [unlisted = [], listed = []] = [counted.get(false), counted.get(true)];
  if (unlisted.length === 0) return new Map();
  let candidates = new Candidates(file, unlisted, listed);
  const { originals, explained } = decidedAmong(waiting, candidates);
  if (explained.size > 0) {
    const open = unlisted.filter((each) => !explained.has(each));
    candidates = new Candidates(file, open, listed);
  }

  const undecided = waiting.filter((row) => !originals.has(row));
  // Rows that nothing tells apart are interchangeable, so each entry keeps only one of them waiting. A sum may contain them all.
  for (const rows of Map.groupBy(undecided, contentOf).values()) {
    const possible = candidates.ofAmount(rows[0]!, rows.length);
    const ofOtherAmount = candidates.ofOtherAmount(rows[0]!);
    for (const [at, row] of rows.entries()) {
      const original = possible.at(at) ?? ofOtherAmount;
      if (original !== undefined) originals.set(row, original);
    }
  }
  return originals;
}

const contentOf = ({ day, amount, details }: DraftEntry): string =>
  `${day} ${amount} ${details.only(CONTENT).toString()}`;

function entriesNear(draft: Draft, file: Coverage, rows: readonly DraftEntry[]): DraftEntry[] {
  const days = [...new Set([file.fromDay, file.toDay, ...rows.map(({ day }) => day)])].sort();
  const [fromDay, toDay] = [addDays(days[0]!, -REPEAT_DAYS), addDays(days.at(-1)!, REPEAT_DAYS)];
  const swapped = new Set(days.map(withDayAndMonthSwapped));
  const near = draft.days.filter((day) => (fromDay <= day && day <= toDay) || swapped.has(day));
  return [...new Set([...near.flatMap((day) => draft.on(day)), ...draft.unseenLike(rows)])];
}

/**
 * Finds the entries that a file lists in the form of rows which staff have called duplicates. Staff do not say of which entry,
 * so that is certain only if those rows can be no more entries than they are.
 */
function decidedAmong(
  waiting: readonly DraftEntry[],
  candidates: Candidates,
): { originals: Map<DraftEntry, DraftEntry>; explained: Set<DraftEntry> } {
  const [originals, explained] = [new Map<DraftEntry, DraftEntry>(), new Set<DraftEntry>()];
  const duplicates = waiting.filter(({ state }) => state === "duplicate");
  for (const rows of Map.groupBy(duplicates, ({ amount }) => amount).values()) {
    const decided = rows.flatMap((row) => {
      const possible = candidates.ofAmount(row, rows.length + 1);
      const original = possible.find(({ entryId }) => entryId === row.originalId);
      return original === undefined ? [] : { row, original, possible };
    });
    const entries = new Set(decided.flatMap(({ possible }) => possible));
    if (entries.size > decided.length) continue;
    for (const entry of entries) explained.add(entry);
    for (const { row, original } of decided) originals.set(row, original);
  }
  return { originals, explained };
}
