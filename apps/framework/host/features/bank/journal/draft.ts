import type { KnownEntry, Period } from "./journal-port.ts";
import { addTo, type Row } from "./rows.ts";
import { Detail, Details } from "./details.ts";

/** An entry while an upload is planned. */
export interface DraftEntry extends Mutable<Omit<KnownEntry, "traits" | "twinId">> {
  details: Details;
  /** The entry that it most likely repeats. This is a guess, for staff to compare. */
  originalId: string;
  /** The upload's best row for it. */
  row?: Row;
  change?: "added" | "changed" | undefined;
}
type Mutable<Fields> = { -readonly [Name in keyof Fields]: Fields[Name] };

/** A row or an entry, as far as they are compared. */
export type Described = Readonly<Pick<DraftEntry, "day" | "amount" | "details" | "contentId" | "bankId">>;

export const NO_ID = "0";

export const isCounted = ({ state }: DraftEntry): boolean => state !== "held" && state !== "duplicate";

/**
 * Makes the test for the entries of a list. One that has a sum has its parts, and the other way round. But equal amounts may
 * have led to a wrong split, so a part is left out if the rows that are compared with it may be its batch again.
 */
export function including(
  entries: readonly DraftEntry[],
  rows: readonly Described[] = [],
): (entry: DraftEntry) => boolean {
  const ids = new Set(entries.map(({ entryId }) => entryId));
  const sumIds = new Set(entries.map(({ sumId }) => sumId));
  const stated = rows.map(({ details }) => details).filter((each) => each.isStated && each.has(Detail.Batch));
  const contents = new Set(stated.flatMap((each) => each.values(Detail.BatchContent)));
  // The content of a batch includes its references, which a file may have cut. Then only the totals can be compared.
  const totals = new Set(stated.map(({ batchTotal }) => batchTotal));
  const cutTotals = new Set(
    stated.filter((each) => !each.has(Detail.Reference)).map(({ batchTotal }) => batchTotal),
  );
  const mayBeRow = ({ details }: DraftEntry): boolean =>
    details.has(Detail.Batch)
      ? details.values(Detail.BatchContent).some((each) => contents.has(each)) ||
        (details.has(Detail.Reference) ? cutTotals : totals).has(details.batchTotal)
      : rows.length > 0 && !details.sharesFormat(rows[0]!.details);
  return (entry) =>
    ids.has(entry.entryId) || sumIds.has(entry.entryId) || (ids.has(entry.sumId) && !mayBeRow(entry));
}

/** Lists the days that files have given it. */
export const daysOf = ({ day, details }: Described): string[] => [day, ...details.values(Detail.OtherDay)];

export const byDay = (one: Described, other: Described): number =>
  Number(one.day > other.day) - Number(one.day < other.day);

/** The journal's entries of a period, with the changes that an upload will make. */
export class Draft {
  readonly entries: Map<string, DraftEntry> = new Map();
  /** Periods of which a statement has all entries. */
  readonly closed: Period[];
  private readonly byDay = new Map<string, DraftEntry[]>();
  private readonly byAmount = new Map<number, DraftEntry[]>();
  private readonly unseen = new Map<number, DraftEntry[]>();

  constructor(known: readonly KnownEntry[], closed: readonly Period[]) {
    this.closed = [...closed];
    for (const each of known) {
      this.add(Object.assign({}, each, { details: Details.parse(each.traits), originalId: each.twinId }));
    }
  }

  get days(): string[] {
    return [...this.byDay.keys()].sort();
  }

  add(entry: DraftEntry): void {
    this.entries.set(entry.entryId, entry);
    addTo(this.byDay, entry.day, entry);
    addTo(this.byAmount, entry.amount, entry);
    if (entry.details.isEmpty && entry.contentId !== 0) addTo(this.unseen, entry.contentId, entry);
  }

  remove(entry: DraftEntry): void {
    this.entries.delete(entry.entryId);
    for (const list of [this.byDay.get(entry.day)!, this.byAmount.get(entry.amount)!]) {
      list.splice(list.lastIndexOf(entry), 1);
    }
  }

  on(day: string): readonly DraftEntry[] {
    return this.byDay.get(day) ?? [];
  }

  isClosed(day: string): boolean {
    return this.closed.some(({ fromDay, toDay }) => fromDay <= day && day <= toDay);
  }

  /** Lists the entries that may be any of these. */
  like(rows: readonly Described[]): DraftEntry[] {
    const amounts = [...new Set(rows.map(({ amount }) => amount))];
    return [
      ...new Set([...amounts.flatMap((amount) => this.byAmount.get(amount) ?? []), ...this.unseenLike(rows)]),
    ];
  }

  /** Lists the entries with their content that an earlier version has booked. Of those, only the fingerprints are known. */
  unseenLike(rows: readonly Described[]): DraftEntry[] {
    return rows.flatMap(({ contentId }) => this.unseen.get(contentId) ?? []);
  }
}
