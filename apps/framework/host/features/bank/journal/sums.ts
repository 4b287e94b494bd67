// A bank may show a batch as one sum in one file, and as its transfers in another. Its money must count once.
import { sumOf } from "@lockstep/domain/bank/journal-state";
import { type DraftEntry, NO_ID } from "./draft.ts";
import { addTo, groupBy } from "./rows.ts";
import { Trait } from "./traits.ts";

export interface Itemisation {
  readonly sum: DraftEntry;
  readonly parts: readonly DraftEntry[];
}

/**
 * Finds the sums among a day's entries whose transfers are known. Parts must add up exactly.
 *
 * @param listed entries of the present statement, which lists either a sum or its parts
 * @param isClosed true if a statement has all of the day. Until then, an entry with a name may have the amount of a batch by chance.
 */
export function itemisationsOf(
  entries: readonly DraftEntry[],
  listed: ReadonlySet<DraftEntry>,
  isClosed: boolean,
): Itemisation[] {
  const live = entries.filter(({ state }) => state !== "duplicate");
  const maySum = live.filter(
    ({ traits }) => traits.has(Trait.Collective) || !(traits.has(Trait.Subject) || traits.has(Trait.Batch)),
  );
  const sums = groupBy(maySum, ({ isPosted, amount, openAmount }) => (isPosted ? amount : openAmount));
  const loose = live.filter(({ sumId }) => sumId === NO_ID);
  const sides = [true, false].map((isListed) => loose.filter((each) => listed.has(each) === isListed));
  const used = new Set<DraftEntry>();
  const found: Itemisation[] = [];

  const look = (group: readonly DraftEntry[], isMarked: boolean): void => {
    const parts = group.filter((each) => !used.has(each));
    if (parts.length < (isMarked ? 1 : 2) || sumOf(parts) === 0) return;
    const [sum] = (sums.get(sumOf(parts)) ?? [])
      .filter((each) => !used.has(each) && !parts.includes(each))
      .filter((each) => !(listed.has(each) && parts.some((part) => listed.has(part))))
      .filter((each) => isClosed || !each.traits.has(Trait.Party) || evidenceFor(each, parts, isMarked) > 1)
      .filter((each) => !each.isPosted || mayHavePosted(each, parts))
      .filter((each) => evidenceFor(each, parts, isMarked) > 0)
      .sort((one, other) => evidenceFor(other, parts, isMarked) - evidenceFor(one, parts, isMarked));
    if (sum === undefined) return;
    for (const each of [sum, ...parts]) used.add(each);
    found.push({ sum, parts });
  };
  const batches = new Map<string, DraftEntry[]>();
  for (const part of loose) {
    for (const batch of new Set(part.traits.values(Trait.Batch))) addTo(batches, batch, part);
  }
  for (const parts of batches.values()) look(parts, true);
  // Unmarked parts: all that only this statement lists, all that it does not list, or all that no balance has proved.
  const added = sides[0]!.filter(({ change }) => change === "added");
  for (const group of [added, ...sides, loose.filter(({ traits }) => !traits.isProved)]) {
    for (const parts of groupBy(group, ({ amount }) => amount > 0).values()) look(parts, false);
  }
  return found;
}

/** Two payment files of one day may have the same sum. Parts that name payouts belong to no sum that is booked as something else. */
function mayHavePosted({ payoutId, amount }: DraftEntry, parts: readonly DraftEntry[]): boolean {
  const named = parts.filter(({ traits }) => traits.has(Trait.Subject));
  if (parts.some(({ isPosted }) => isPosted)) return false;
  return amount > 0 || named.length === 0 || named.some(({ traits }) => traits.namesPayout(payoutId));
}

/** @returns 0 if the equal amount may be chance */
function evidenceFor(
  { traits, amount }: DraftEntry,
  parts: readonly DraftEntry[],
  isMarked: boolean,
): number {
  if (parts.some((part) => traits.sharesBankReference(part.traits))) return 3;
  if (isMarked && parts[0]!.traits.batchTotal !== amount) return 0;
  // A format has either the sum or its parts. One part of a batch may have been taken for an equal transfer beside it.
  const besideSum = parts.filter((part) => traits.sharesFormat(part.traits));
  if (besideSum.length >= (isMarked ? parts.length : 1)) return 0;
  if (traits.has(Trait.Collective)) return 2;
  if (traits.has(Trait.Account)) return 0;
  return isMarked || traits.isProved || parts.every((part) => part.traits.isProved) ? 1 : 0;
}
