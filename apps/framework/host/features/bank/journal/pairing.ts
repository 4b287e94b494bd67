/*
 * Finds the known entries among the rows of one statement.
 *
 * Invariants:
 * - The rows of a statement are different entries, so each entry is paired once. That alone tells equal transfers apart.
 * - Stronger evidence pairs first, so the order of the rows decides nothing.
 */
import { type Draft, type DraftEntry, isCounted, NO_ID, type Sighting } from "./draft.ts";
import { COMPARED_MAX, isRedated, type Likeness, likenessAcrossDays, likenessOnDay } from "./likeness.ts";
import { groupBy } from "./rows.ts";
import { Trait, type Traits } from "./traits.ts";

type KeysOf = (traits: Traits) => readonly string[];
const ANY = "";
const by =
  (kind: Trait): KeysOf =>
  (traits) =>
    traits.values(kind);
const byReference: KeysOf = (traits) => traits.bankReferences;
const byAnyId: KeysOf = (traits) => [...traits.bankReferences, ...traits.values(Trait.EndToEnd)];
const DETAILS: readonly KeysOf[] = [
  by(Trait.EndToEnd),
  by(Trait.Words),
  by(Trait.Account),
  by(Trait.Subject),
  by(Trait.Party),
  by(Trait.Collective),
  (traits) => (traits.has(Trait.Subject) ? [] : [ANY]),
];
/** Of two equal transfers, one may be in a batch. Each keeps its place if the file shows both. */
const inPlace =
  (keysOf: KeysOf): KeysOf =>
  (traits) =>
    keysOf(traits).map((key) => `${traits.batchTotal} ${key}`);
const REFERENCES: readonly KeysOf[] = [by(Trait.TransactionReference), inPlace(byReference)];

/** Rows of one day and amount, and the entries that they may be. */
interface Candidates {
  readonly group: readonly Sighting[];
  readonly onDay: readonly DraftEntry[];
  readonly near: readonly DraftEntry[];
  /** Those of `near` for which no balances prove both days. */
  readonly movable: readonly DraftEntry[];
}

export class Pairing {
  readonly paired: Set<DraftEntry> = new Set();
  /** Rows that may repeat an entry which the statement does not list otherwise. */
  readonly twins: Map<Sighting, DraftEntry> = new Map();
  /** Rows and entries that have their end-to-end id on another day. */
  private readonly reserved = new Set<Sighting | DraftEntry>();
  private readonly alike: ReadonlyMap<string, readonly Sighting[]>;

  /** @param covers true for a day of which the statement should have all entries */
  constructor(
    private readonly draft: Draft,
    sightings: readonly Sighting[],
    private readonly covers: (day: string) => boolean,
  ) {
    this.alike = groupBy(sightings, ({ day, row }) => `${day} ${row.amount}`);
    const groups = Array.from(this.alike.values(), (group) => this.candidatesFor(group));
    const pass = (among: Exclude<keyof Candidates, "group">, keys: readonly KeysOf[]): void => {
      for (const each of groups) for (const keysOf of keys) this.pairBy(keysOf, each.group, each[among]);
    };
    // A reference on a nearby day is stronger than details on the same day.
    for (const keysOf of REFERENCES) {
      pass("onDay", [keysOf]);
      pass("movable", [keysOf]);
    }
    const [byEndToEnd, ...weaker] = DETAILS.map(inPlace);
    pass("onDay", [byEndToEnd!]);
    for (const each of groups) this.reserveByEndToEnd(each);
    pass("onDay", [...weaker, byReference, ...DETAILS]);
    pass("near", [byReference]);
    this.pairUnseen(sightings);
    for (const { group, onDay } of groups) {
      for (const [sighting, entry] of this.search("same", group.filter(isUnpaired), onDay)) {
        this.pair(sighting, entry);
      }
    }
    this.findTwins(groups);
  }

  private findTwins(groups: readonly Candidates[]): void {
    // If each of a payer's equal transfers was taken for the next, the first one is left over, however long ago.
    const omitted = groupBy(
      [...this.draft.entries].filter(
        (each) => !this.paired.has(each) && !each.traits.isProved && this.covers(each.day),
      ),
      ({ amount }) => amount,
    );
    for (const { group, onDay, near } of groups) {
      const unsure = group.filter(isUnsure);
      const far = group[0]!.traits.isProved ? (omitted.get(group[0]!.row.amount) ?? []) : [];
      // An entry that may itself be a copy is represented by its twin.
      const possible = [...onDay, ...near, ...far].filter(
        (each) => isCounted(each) || (each.state === "held" && each.twinId === NO_ID),
      );
      for (const [sighting, twin] of this.search("doubtful", unsure, possible)) {
        this.twins.set(sighting, twin);
      }
    }
  }

  private candidatesFor(group: readonly Sighting[]): Candidates {
    const { day, row, traits: first } = group[0]!;
    const around = this.draft.near(day, row.amount);
    // Files of one format date an entry alike, so those of other days matter only with an id in common.
    const own = new Set(group.flatMap(({ traits }) => byAnyId(traits)));
    const near = around.filter(
      ({ traits }) => !traits.sharesFormat(first) || byAnyId(traits).some((each) => own.has(each)),
    );
    const byValueDay = [...groupBy(group, ({ traits }) => traits.values(Trait.ValueDay)[0]).values()];
    const redated = around.filter(({ traits }) =>
      byValueDay.some(([each]) => isRedated(day, each!.traits, traits)),
    );
    const movable = near.filter(({ traits }) => !(traits.isProved && first.isProved));
    return { group, onDay: [...redated, ...this.draft.on(day, row.amount)], near, movable };
  }

  /** An end-to-end id may repeat, so it proves nothing across days. But weaker details must not overrule it. */
  private reserveByEndToEnd({ group, movable }: Candidates): void {
    if (movable.length === 0 || !group.some(isUnsure)) return;
    const keysOf = by(Trait.EndToEnd);
    const index = this.indexOf(movable.filter(isCounted), keysOf);
    for (const sighting of group.filter(isUnsure)) {
      const twin = this.firstOf(
        index,
        keysOf(sighting.traits),
        (each) => this.likeness(sighting, each) !== "other",
      );
      if (twin !== undefined) this.reserved.add(sighting).add(twin);
    }
  }

  private pairBy(keysOf: KeysOf, group: readonly Sighting[], entries: readonly DraftEntry[]): void {
    if (entries.length === 0 || !group.some(isUnpaired)) return;
    const index = this.indexOf(entries, keysOf);
    for (const sighting of group.filter(isUnpaired)) {
      const entry = this.firstOf(
        index,
        keysOf(sighting.traits),
        (each) => this.likeness(sighting, each) === "same",
      );
      if (entry !== undefined) this.pair(sighting, entry);
    }
  }

  /** Finds for each row an entry that is at least so alike. One that names another subject cannot be. */
  private *search(
    least: Exclude<Likeness, "other">,
    group: readonly Sighting[],
    entries: readonly DraftEntry[],
  ): Generator<[Sighting, DraftEntry]> {
    if (entries.length === 0 || group.length === 0) return;
    const subjectsOf: KeysOf = (traits) =>
      traits.has(Trait.Subject) ? traits.values(Trait.Subject) : ["none"];
    const index = this.indexOf(entries, (traits) => [...subjectsOf(traits), ...traits.bankReferences, ANY]);
    for (const sighting of group) {
      const { traits } = sighting;
      const keys = [
        ...traits.bankReferences,
        ...(traits.has(Trait.Subject) ? [...subjectsOf(traits), "none"] : [ANY]),
      ];
      const entry = this.firstOf(index, keys, (each) =>
        ["same", least].includes(this.likeness(sighting, each)),
      );
      if (entry !== undefined) yield [sighting, entry];
    }
  }

  /** Equal content is the same entry. If both have references and these differ, staff decide. */
  private pairUnseen(sightings: readonly Sighting[]): void {
    const tests = [
      ({ row }: Sighting, bankId: number): boolean => bankId === row.bankId,
      ({ row }: Sighting, bankId: number): boolean => bankId === 0 || row.bankId === 0,
    ];
    for (const [contentId, group] of groupBy(sightings.filter(isUnsure), ({ row }) => row.contentId)) {
      const left = this.draft.unseenWith(contentId);
      for (const test of tests) {
        for (const sighting of group.filter(isUnpaired)) {
          const at = left.findIndex(({ bankId }) => test(sighting, bankId));
          if (at >= 0) this.pair(sighting, left.splice(at, 1)[0]!);
        }
      }
      if (left.length > 0) for (const sighting of group.filter(isUnsure)) this.twins.set(sighting, left[0]!);
    }
  }

  private likeness(sighting: Sighting, entry: DraftEntry): Likeness {
    const { day, traits } = sighting;
    if (this.areInOtherBookings(sighting, entry)) return "other";
    if (entry.day === day || isRedated(day, traits, entry.traits)) {
      const likeness = likenessOnDay(traits, entry.traits);
      const isReserved = this.reserved.has(sighting) || this.reserved.has(entry);
      // Transfers of two booking days may have one value date.
      const mayBeNext =
        entry.day !== day && !this.covers(entry.day) && !traits.sharesBankReference(entry.traits);
      const isWeak = (isReserved || mayBeNext) && !traits.sharesFormat(entry.traits);
      return likeness === "same" && isWeak ? "doubtful" : likeness;
    }
    // A statement may have a batch in its other form.
    const isSingle = (each: Traits): boolean => each.batchTotal === 0 && !each.has(Trait.Collective);
    const isLacking = (each: Sighting | DraftEntry): boolean =>
      !each.traits.isProved && isSingle(each.traits) && this.draft.isClosed(each.day);
    const isOmitted = this.covers(entry.day) && isSingle(entry.traits);
    return likenessAcrossDays(traits, entry.traits, isOmitted || isLacking(entry) || isLacking(sighting));
  }

  /** A part of a batch is no sum, nor an equal transfer that a statement lists beside the sum of that batch. */
  private areInOtherBookings({ day, traits }: Sighting, entry: DraftEntry): boolean {
    const [ofRow, ofEntry] = [traits.batchTotal, entry.traits.batchTotal];
    if (ofRow === ofEntry || traits.shares(entry.traits, Trait.TransactionReference)) return false;
    if (ofRow !== 0 && ofEntry !== 0) return true;
    if ((ofRow === 0 ? traits : entry.traits).has(Trait.Collective)) return true;
    const sums =
      ofRow === 0
        ? (this.alike.get(`${entry.day} ${ofEntry}`) ?? [])
        : this.draft.on(day, ofRow).filter((sum) => sum.traits.sharesFormat(entry.traits));
    if (sums.every((sum) => sum.traits.has(Trait.Subject))) return false;
    return !(ofRow === 0 && traits.shares(entry.traits, Trait.EndToEnd) && this.hasEqualPart(entry));
  }

  /** An entry may have been taken for a part of a batch that has got an entry of its own since. */
  private hasEqualPart({ entryId, day, amount, traits }: DraftEntry): boolean {
    const isEqual = (other: Traits): boolean =>
      other.batchTotal === traits.batchTotal && other.shares(traits, Trait.Subject);
    return this.draft.on(day, amount).some((each) => each.entryId !== entryId && isEqual(each.traits));
  }

  /** Entries that count come first. */
  private indexOf(entries: readonly DraftEntry[], keysOf: KeysOf): Map<string, Set<DraftEntry>> {
    const index = new Map<string, Set<DraftEntry>>();
    const free = entries.filter((each) => !this.paired.has(each));
    for (const entry of [...free.filter(isCounted), ...free.filter((each) => !isCounted(each))]) {
      for (const key of keysOf(entry.traits)) {
        index.set(key, (index.get(key) ?? new Set<DraftEntry>()).add(entry));
      }
    }
    return index;
  }

  private firstOf(
    index: ReadonlyMap<string, Set<DraftEntry>>,
    keys: readonly string[],
    test: (entry: DraftEntry) => boolean,
  ): DraftEntry | undefined {
    for (const entries of keys.flatMap((key) => index.get(key) ?? [])) {
      let left = COMPARED_MAX;
      for (const entry of entries) {
        if (this.paired.has(entry)) entries.delete(entry);
        else if (test(entry)) return entry;
        else if (--left === 0) break;
      }
    }
    return undefined;
  }

  private pair(sighting: Sighting, entry: DraftEntry): void {
    sighting.entry = entry;
    this.paired.add(entry);
  }
}

const isUnsure = ({ entry }: Sighting): boolean => entry === undefined || !isCounted(entry);
const isUnpaired = ({ entry }: Sighting): boolean => entry === undefined;
