// Finds the counted entries that a row could be, by the rule in originals.ts. Thousands may have one amount, so they are indexed.
import { Detail, type Details, intersect } from "./details.ts";
import { daysOf, type DraftEntry, NO_ID } from "./draft.ts";
import { addTo, daysBetween, withDayAndMonthSwapped } from "./rows.ts";

/** Most days by which two export layouts differ on the date of one transfer. A monthly standing order is thus never a repeat. */
export const REPEAT_DAYS = 14;
/** Most days by which a bank moves a transfer within one layout: from Thursday to Tuesday over Easter. A weekly order is thus never a repeat. */
export const MOVED_DAYS = 5;

/** The first and last day of a file's rows, and its layout. */
export interface Coverage {
  readonly fromDay: string;
  readonly toDay: string;
  readonly layouts: readonly string[];
}

interface Dated {
  readonly days: readonly string[];
  readonly details: Details;
}

/** Entries with the same amount, days and layouts, so that only their payers tell them apart. `details` are the first one's. */
interface Group extends Dated {
  readonly entries: readonly DraftEntry[];
  byPayer?: Map<string, DraftEntry[]>;
}

interface Near {
  readonly group: Group;
  /** True if a row may repeat any entry of the group; false if only one of the same payer. */
  readonly isOfAnyPayer: boolean;
}

const [NO_REFERENCE, ANY_REFERENCE] = ["", "*"];
const OF_PAYER = [Detail.Reference, Detail.Account, Detail.Name, Detail.Initials];
/** One word of a name is enough, unless accounts tell the payers apart. */
const WITHOUT_ACCOUNTS = [...OF_PAYER, Detail.NameWord];

export class Candidates {
  private readonly byKey = new Map<string, DraftEntry[]>();
  private readonly groups = new Map<string, Group[]>();
  private readonly near = new Map<string, Near[]>();
  /** Of an entry that an earlier version has booked, only a fingerprint may be known. */
  private readonly byContent: ReadonlyMap<number, DraftEntry[]>;
  private readonly byReference: ReadonlyMap<string, DraftEntry[]>;
  /** Of each day, layout and direction: the largest entry that may be a sum, and the smallest that may be a part of one. */
  private readonly sums: readonly DraftEntry[];
  private parts: readonly DraftEntry[] | undefined;
  /** Days of the listed entries that other layouts have shown too, by series. */
  private readonly sharedDays = new Map<string, string[]>();

  /** @param unlisted the counted entries that the file does not list @param listed the other counted ones */
  constructor(
    private readonly file: Coverage,
    private readonly unlisted: readonly DraftEntry[],
    listed: readonly DraftEntry[],
  ) {
    for (const entry of unlisted) {
      const references = new Set(entry.details.values(Detail.Reference));
      for (const reference of [ANY_REFERENCE, ...(references.size > 0 ? references : [NO_REFERENCE])]) {
        addTo(this.byKey, `${entry.amount} ${reference}`, entry);
      }
    }
    const unseen = unlisted.filter(({ details, contentId }) => details.isEmpty && contentId !== 0);
    this.byContent = Map.groupBy(unseen, ({ contentId }) => contentId);
    const named = unlisted.filter(({ details }) => details.has(Detail.Reference));
    this.byReference = new Map(
      Array.from(
        Map.groupBy(named, ({ details }) => details.reference),
        ([reference, entries]) => [reference, entries.length > 1 ? firstOfEachSource(entries) : entries],
      ),
    );
    const sums = unlisted.filter((each) => mayBeSum(each) && (each.isPosted || each.openAmount !== 0));
    this.sums = firstOfEachSource(sums.sort((one, other) => bySize(other, one)));
    const shared = listed.filter(({ details }) => details.layouts.length > 1);
    for (const [series, entries] of Map.groupBy(shared, seriesKeyOf)) {
      this.sharedDays.set(series, [...new Set(entries.map(({ day }) => day))].sort());
    }
  }

  /** Lists the entries of the same amount that a row may repeat: first those of its payer, then the others, each by distance in days. */
  ofAmount(row: DraftEntry, countMax: number): DraftEntry[] {
    const found = new Set<DraftEntry>();
    for (const entries of this.listsFor(row)) {
      for (const entry of entries) if (found.add(entry).size === countMax) return [...found];
    }
    return [...found];
  }

  /** Two amounts may be the same money: a sum and one of its transfers, or a transfer before and after charges. */
  ofOtherAmount(row: DraftEntry): DraftEntry | undefined {
    const mayContain = (sum: DraftEntry, part: DraftEntry): boolean =>
      sum.amount / part.amount > 1 &&
      gapBetween(dated(sum), dated(part)) <= (shareLayout(sum, part) ? 0 : MOVED_DAYS);
    const isCharged = (entry: DraftEntry): boolean =>
      entry.amount !== row.amount &&
      entry.amount * row.amount > 0 &&
      !shareLayout(entry, row) &&
      gapBetween(dated(entry), dated(row)) === 0;
    const found =
      this.sums.find((sum) => mayContain(sum, row)) ??
      this.byReference.get(row.details.reference)?.find(isCharged);
    if (found !== undefined || !mayBeSum(row)) return found;
    this.parts ??= firstOfEachSource(
      this.unlisted.filter(({ sumId, amount }) => sumId === NO_ID && amount !== 0).sort(bySize),
    );
    return this.parts.find((part) => mayContain(row, part));
  }

  private *listsFor(row: DraftEntry): Generator<readonly DraftEntry[]> {
    yield this.byContent.get(row.contentId) ?? [];
    const references = row.details.values(Detail.Reference);
    const near = (references.length > 0 ? [...references, NO_REFERENCE] : [ANY_REFERENCE]).flatMap(
      (reference) => this.groupsNear(row, `${row.amount} ${reference}`),
    );
    for (const { group } of near) yield* ofPayer(group, row.details);
    for (const { group, isOfAnyPayer } of near) if (isOfAnyPayer) yield group.entries;
  }

  /** Lists the groups that are close enough in time to a row, the nearest first. All rows of a day and layout share the result. */
  private groupsNear(row: DraftEntry, key: string): readonly Near[] {
    if (!this.byKey.has(key)) return [];
    const { fromDay, toDay } = this.file;
    return this.near.getOrInsertComputed(`${key} ${sourceOf(row)}`, () =>
      this.groupsOf(key)
        .map((group) => {
          const gap = gapBetween(dated(row), group);
          const isCovered = gap === 0 || group.days.some((day) => fromDay <= day && day <= toDay);
          return { group, gap, isOfAnyPayer: isCovered || (gap <= REPEAT_DAYS && !shareLayout(row, group)) };
        })
        .filter(({ gap, isOfAnyPayer }) => isOfAnyPayer || gap <= MOVED_DAYS)
        .sort((one, other) => one.gap - other.gap),
    );
  }

  private groupsOf(key: string): Group[] {
    const kindOf = (entry: DraftEntry): string =>
      `${this.daysOf(entry).join()} ${sourceOf(entry)} ${entry.details.has(Detail.Account)} ${entry.details.has(Detail.Name)}`;
    return this.groups.getOrInsertComputed(key, () =>
      Array.from(Map.groupBy(this.byKey.get(key)!, kindOf).values(), (entries) => ({
        entries,
        days: this.daysOf(entries[0]!),
        details: entries[0]!.details,
      })),
    );
  }

  /**
   * Lists the days on which a row may repeat an entry. Say a payer sends 10.00 on the 1st, 2nd and 3rd, and this file dates them the
   * 2nd, 3rd and 4th. Its first two rows match the entries of the 2nd and 3rd, which leaves the entry of the 1st and the row of the
   * 4th. So that these two are compared, an unmatched entry also gets the first and the last day of the run of matched ones beside it.
   */
  private daysOf(entry: DraftEntry): string[] {
    const series = this.sharedDays.size > 0 ? this.sharedDays.get(seriesKeyOf(entry)) : undefined;
    if (series === undefined || intersect(entry.details.layouts, this.file.layouts)) return daysOf(entry);
    const endOf = (days: readonly string[]): string =>
      days.reduce((end, day) => (daysBetween(end, day) <= MOVED_DAYS ? day : end), entry.day);
    const [earlier, later] = [
      series.filter((day) => day < entry.day),
      series.filter((day) => day > entry.day),
    ];
    return [...new Set([...daysOf(entry), endOf(earlier.reverse()), endOf(later)])];
  }
}

/** Lists the entries of a group that may be from the row's payer. Without an account or name to compare, that is all of them. */
function ofPayer(group: Group, row: Details): (readonly DraftEntry[])[] {
  const isComparable = (kind: Detail): boolean => row.has(kind) && group.details.has(kind);
  if (!isComparable(Detail.Account) && !isComparable(Detail.Name)) return [group.entries];
  const keysOf = (details: Details, kinds: readonly Detail[]): string[] =>
    kinds.flatMap((kind) => details.values(kind).map((value) => kind + value));
  if (group.byPayer === undefined) {
    group.byPayer = new Map();
    for (const entry of group.entries) {
      for (const key of keysOf(entry.details, WITHOUT_ACCOUNTS)) addTo(group.byPayer, key, entry);
    }
  }
  const kinds = isComparable(Detail.Account) ? OF_PAYER : WITHOUT_ACCOUNTS;
  return keysOf(row, kinds).map((key) => group.byPayer!.get(key) ?? []);
}

/** A CSV file may have been read with day and month swapped, which counts as a move. */
function gapBetween(one: Dated, other: Dated): number {
  let gap = Infinity;
  for (const day of one.days) {
    for (const otherDay of other.days) gap = Math.min(gap, daysBetween(day, otherDay));
  }
  const isSwapped = (day: string): boolean =>
    other.days.includes(withDayAndMonthSwapped(day)) && (one.details.isFromCsv || other.details.isFromCsv);
  return gap > MOVED_DAYS && one.days.some(isSwapped) ? MOVED_DAYS : gap;
}

const dated = (entry: DraftEntry): Dated => ({ days: daysOf(entry), details: entry.details });

const shareLayout = (one: Pick<Dated, "details">, other: Pick<Dated, "details">): boolean =>
  intersect(one.details.layouts, other.details.layouts);

const seriesKeyOf = ({ amount, details }: DraftEntry): string =>
  `${amount} ${details.reference || details.values(Detail.Initials)[0]}`;

/** Not every bank marks a sum, so any entry without a payer and a reference may be one. */
const mayBeSum = ({ details }: DraftEntry): boolean =>
  !details.isEmpty && !details.isSingle && !details.has(Detail.Reference);

const bySize = (one: DraftEntry, other: DraftEntry): number => Math.abs(one.amount) - Math.abs(other.amount);

const sourceOf = (entry: DraftEntry): string =>
  `${daysOf(entry).join()} ${entry.details.layouts.join()} ${entry.amount > 0}`;

const firstOfEachSource = (entries: readonly DraftEntry[]): DraftEntry[] =>
  Array.from(Map.groupBy(entries, sourceOf).values(), ([first]) => first!);
