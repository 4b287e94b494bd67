import type { KnownEntry, Period } from "./journal-port.ts";
import { addDays, addTo, type Row } from "./rows.ts";
import { Traits } from "./traits.ts";

/** Days by which two files may date one transfer apart: from Thursday to Tuesday over Easter. */
export const NEAR_DAYS = 5;

/** An entry while an upload is planned. */
export interface DraftEntry extends Mutable<Omit<KnownEntry, "traits">> {
  traits: Traits;
  /** The upload's best row for it. */
  row?: Row;
  change?: "added" | "changed" | undefined;
}
type Mutable<Fields> = { -readonly [Name in keyof Fields]: Fields[Name] };

/** A row of the statement that is being planned. */
export interface Sighting {
  readonly row: Row;
  readonly day: string;
  readonly traits: Traits;
  entry?: DraftEntry | undefined;
}

export const NO_ID = "0";

export const isCounted = ({ state }: DraftEntry): boolean => state !== "held" && state !== "duplicate";

/** The journal's entries of a period, with the changes that an upload will make. */
export class Draft {
  readonly entries: Set<DraftEntry> = new Set();
  readonly closed: Period[];
  private readonly byDay = new Map<string, Map<number, DraftEntry[]>>();
  private readonly unseen = new Map<number, DraftEntry[]>();
  private readonly nearDays = new Map<string, string[]>();

  constructor(known: readonly KnownEntry[], closed: readonly Period[]) {
    this.closed = [...closed];
    for (const each of known) this.add(Object.assign({}, each, { traits: Traits.parse(each.traits) }));
  }

  add(entry: DraftEntry): void {
    if (entry.traits.isEmpty) return addTo(this.unseen, entry.contentId, entry);
    this.entries.add(entry);
    if (!this.byDay.has(entry.day)) this.byDay.set(entry.day, new Map());
    addTo(this.byDay.get(entry.day)!, entry.amount, entry);
  }

  remove(entry: DraftEntry): void {
    this.entries.delete(entry);
    const alike = this.byDay.get(entry.day)!.get(entry.amount)!;
    alike.splice(alike.lastIndexOf(entry), 1);
  }

  on(day: string, amount: number): readonly DraftEntry[] {
    return this.byDay.get(day)?.get(amount) ?? [];
  }

  allOn(day: string): DraftEntry[] {
    return [...(this.byDay.get(day)?.values() ?? [])].flat();
  }

  /** Lists those of the days around, the nearest first. */
  near(day: string, amount: number): DraftEntry[] {
    if (!this.nearDays.has(day)) {
      const days = Array.from({ length: NEAR_DAYS }, (_, at) => [
        addDays(day, -at - 1),
        addDays(day, at + 1),
      ]);
      this.nearDays.set(day, days.flat());
    }
    return this.nearDays.get(day)!.flatMap((each) => this.on(each, amount));
  }

  /** Lists those that an earlier version or a client has booked, and of which only the fingerprints are known. */
  unseenWith(contentId: number): DraftEntry[] {
    if (contentId === 0) return [];
    return (this.unseen.get(contentId) ?? []).filter(({ traits }) => traits.isEmpty);
  }

  isClosed(day: string): boolean {
    return this.closed.some(({ fromDay, toDay }) => fromDay <= day && day <= toDay);
  }
}
