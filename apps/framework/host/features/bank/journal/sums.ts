// A bank may show a batch as one sum in one file, and as its transfers in another. Its money must count once.
import { sumOf } from "@lockstep/domain/bank/journal-state";
import { MOVED_DAYS } from "./candidates.ts";
import { type Draft, type DraftEntry, isCounted, NO_ID } from "./draft.ts";
import { addTo, daysBetween } from "./rows.ts";
import { overlaps, type Runs, spansOf } from "./runs.ts";
import { intersect, Detail } from "./details.ts";

/** The doubt about a split that the journal already has in part. */
const BEGUN = -1;

export interface Split {
  readonly sum: DraftEntry;
  readonly parts: readonly DraftEntry[];
}

/**
 * Finds the sums whose transfers are known, around the days of a file. Parts must add up exactly.
 *
 * @param listed entries of that file, which lists either a sum or its parts
 */
export function splitsOf(draft: Draft, runs: Runs, listed: ReadonlySet<DraftEntry>): Split[] {
  const own = [...new Set(Array.from(listed, ({ day }) => day))];
  const entries = draft.days
    .filter((day) => own.some((each) => daysBetween(day, each) <= MOVED_DAYS))
    .flatMap((day) => draft.on(day));
  const sums = Map.groupBy(
    entries.filter(
      ({ state, details, isPosted, openAmount, amount }) =>
        state !== "duplicate" && !details.isEmpty && (isPosted || openAmount === amount),
    ),
    ({ amount }) => amount,
  );
  const candidates = groupsOf(entries).flatMap((parts) => {
    // An upload that was cut off has linked only some.
    const begun = parts.find(({ sumId }) => sumId !== NO_ID);
    if (begun === undefined) {
      return (sums.get(sumOf(parts)) ?? []).map((sum) => ({ sum, parts, doubt: doubtOf(sum, parts[0]!) }));
    }
    const sum = draft.entries.get(begun.sumId);
    return sum !== undefined && completes(sum, parts) ? [{ sum, parts, doubt: BEGUN }] : [];
  });
  const fits = (sum: DraftEntry, parts: readonly DraftEntry[]): boolean =>
    !parts.some((part) => part === sum || (listed.has(part) && listed.has(sum))) &&
    maySum(sum, parts, () => runs.isClosed(sum.day)) &&
    ((sharesId(sum, parts[0]!) && sum.day === parts[0]!.day) || !mayRepeatBatch(draft, parts, listed));
  const used = new Set<DraftEntry>();
  const splits: Split[] = [];

  // Batches may have equal sums. The best evidence comes first, so that none takes the sum of its neighbour.
  for (const { sum, parts, doubt } of candidates.sort((one, other) => one.doubt - other.doubt)) {
    if (used.has(sum) || parts.some((part) => used.has(part))) continue;
    if (doubt !== BEGUN && !fits(sum, parts)) continue;
    for (const each of [sum, ...parts]) used.add(each);
    splits.push({ sum, parts });
  }
  return splits;
}

const sharesId = (one: DraftEntry, other: DraftEntry): boolean =>
  intersect(one.details.bankIds, other.details.bankIds);

const doubtOf = (sum: DraftEntry, part: DraftEntry): number =>
  (isCounted(sum) || sum.originalId === NO_ID ? 0 : 1_000) +
  (sharesId(sum, part) ? 0 : 100) +
  (sum.isPosted || !isCounted(sum) ? 10 : 0) +
  daysBetween(sum.day, part.day);

/** Lists the batches that files have marked, and then all that one layout has on a day and no statement has. */
function groupsOf(entries: readonly DraftEntry[]): DraftEntry[][] {
  const [batches, unmarked] = [new Map<string, DraftEntry[]>(), new Map<string, DraftEntry[]>()];
  // A layout that marks batches lists nothing else as a part of one.
  const marking = new Set(
    entries.flatMap(({ details }) => (details.has(Detail.Batch) ? details.layouts : [])),
  );
  for (const entry of entries) {
    const { day, amount, details } = entry;
    for (const batch of new Set(details.values(Detail.Batch))) addTo(batches, batch, entry);
    if (
      !details.isStated &&
      !details.isEmpty &&
      (details.has(Detail.Batch) || !(marking.has(details.layouts[0]!) || details.has(Detail.Collective)))
    ) {
      addTo(unmarked, `${day} ${amount > 0} ${details.layouts[0]} ${details.values(Detail.Batch)[0]}`, entry);
    }
  }
  const isLoose = ({ sumId }: DraftEntry): boolean => sumId === NO_ID;
  return [
    ...[...batches.values()].filter((parts) => sumOf(parts) === parts[0]!.details.batchTotal),
    ...[...unmarked.values()].flatMap((all) => (all.every(isLoose) ? [all] : [all.filter(isLoose), all])),
  ].filter((parts) => parts.length > 1 && parts.some(isLoose));
}

const completes = ({ isPosted, openAmount }: DraftEntry, parts: readonly DraftEntry[]): boolean =>
  !isPosted && openAmount === sumOf(parts.filter(({ sumId }) => sumId === NO_ID));

/** False if the equal amount may be chance. */
function maySum(sum: DraftEntry, parts: readonly DraftEntry[], isClosed: () => boolean): boolean {
  const { details, isPosted, payoutId } = sum;
  const isBatch = parts.every((part) => part.details.batchTotal === sum.amount);
  if (daysBetween(sum.day, parts[0]!.day) > (isBatch ? MOVED_DAYS : 0)) return false;
  // If statements have both, they must be two statements of the same entries.
  const stated = details.isStated ? parts.filter((part) => part.details.isStated) : [];
  const isApart = (part: DraftEntry): boolean =>
    !spansOf(part).some((one) => spansOf(sum).some((other) => overlaps(one, other)));
  if (
    stated.some(
      (part) =>
        isApart(part) || (part.details.shares(details, Detail.Span) && part.details.sharesFormat(details)),
    )
  ) {
    return false;
  }
  if (!isBatch && parts.some((part) => part.details.sharesFormat(details))) return false;
  const named = parts.flatMap((part) => part.details.values(Detail.Reference));
  if (
    details.has(Detail.File) &&
    !isBatch &&
    named.filter((each) => each.startsWith("-")).length < parts.length
  ) {
    return false;
  }
  // A sum may quote the reference of one of its transfers.
  if (details.has(Detail.Reference) && !(isPosted && intersect(details.values(Detail.Reference), named))) {
    return false;
  }
  if (isPosted && parts.some((part) => part.isPosted)) return false;
  // Two payment files of one day may have the same sum.
  if (isPosted && sum.amount < 0 && named.length > 0 && !named.includes(`-${payoutId}`)) return false;
  if (details.has(Detail.Collective) || sharesId(sum, parts[0]!)) return true;
  return sum.day === parts[0]!.day && !details.isSingle && (isBatch || isClosed());
}

/**
 * True if another day's batch or single transfers have all these amounts, and show no other references. A bank books a batch whole, so
 * otherwise none of its parts is among the entries of a run, which is the proof that a sum lends them.
 */
function mayRepeatBatch(
  draft: Draft,
  parts: readonly DraftEntry[],
  listed: ReadonlySet<DraftEntry>,
): boolean {
  const [own, total, first] = [new Set(parts), sumOf(parts), parts[0]!];
  const others = draft
    .like(parts)
    .filter((each) => !own.has(each) && (isCounted(each) || each.details.isStated || listed.has(each)))
    .filter(
      ({ day, details }) =>
        daysBetween(day, first.day) <= MOVED_DAYS && [0, total].includes(details.batchTotal),
    )
    .filter((each) => !(listed.has(each) && listed.has(first)));
  const groups = Map.groupBy(others, ({ day, details }) => `${day} ${details.batchTotal}`);
  return [...groups.values()].some((group) => mayInclude(group, parts));
}

function mayInclude(entries: readonly DraftEntry[], parts: readonly DraftEntry[]): boolean {
  const byAmount = Map.groupBy(entries, ({ amount }) => amount);
  const byReference = Map.groupBy(entries, ({ amount, details }) => `${amount} ${details.reference}`);
  const take = (amount: number, reference: string): boolean =>
    byReference.get(`${amount} ${reference}`)?.pop() !== undefined;
  return parts.every(
    ({ amount, details: { reference } }) =>
      byAmount.get(amount)?.pop() !== undefined &&
      (reference === "" || take(amount, reference) || take(amount, "")),
  );
}
