/*
 * A held entry may repeat one that already counts, from a file that gave its value date. Its twin is only the first such
 * original, so the others are checked too before it is released.
 */
import { type Draft, type DraftEntry, isCounted } from "./draft.ts";
import { COMPARED_MAX, likenessAcrossDays } from "./likeness.ts";
import { groupBy } from "./rows.ts";
import { Trait } from "./traits.ts";

/** Selects the held entries that may repeat an entry of a nearby day. */
export function withOriginal(
  draft: Draft,
  held: readonly DraftEntry[],
  mayBeOriginal: (entry: DraftEntry) => boolean = () => true,
): DraftEntry[] {
  return [...groupBy(held, ({ day, amount }) => `${day} ${amount}`).values()].flatMap((group) => {
    const near = draft.near(group[0]!.day, group[0]!.amount).filter(isCounted).filter(mayBeOriginal);
    const bySubject = groupBy(near, subjectOf);
    return group.filter((entry) =>
      (bySubject.get(subjectOf(entry)) ?? [])
        .slice(0, COMPARED_MAX)
        .some(({ traits }) => likenessAcrossDays(entry.traits, traits, false) !== "other"),
    );
  });
}

/** True if the held ones among a sum's parts may repeat a batch or transfers that count. */
export function mayRepeatBatch(draft: Draft, sum: DraftEntry, parts: readonly DraftEntry[]): boolean {
  const held = parts.filter((part) => !isCounted(part));
  if (held.length === 0) return false;
  // Unmarked transfers may add up to the sum by chance.
  const singles = held.filter(({ traits }) => traits.batchTotal === 0);
  if (withOriginal(draft, singles).length > 0) return true;
  const totals = new Set(held.map(({ traits }) => traits.batchTotal || sum.amount));
  const isOfBatch = ({ traits }: DraftEntry): boolean => totals.has(traits.batchTotal);
  // The originals may be on this day: with other references, or moved here by a statement.
  const twinIds = new Set(held.map(({ twinId }) => twinId));
  const isTwin = (each: DraftEntry): boolean => twinIds.has(each.entryId) && isOfBatch(each);
  return draft.allOn(sum.day).some(isTwin) || withOriginal(draft, held, isOfBatch).length > 0;
}

const subjectOf = ({ traits }: DraftEntry): string | undefined => traits.values(Trait.Subject)[0];
