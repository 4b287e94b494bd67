/*
 * Decides what an upload adds to the journal. It is a pure function of the upload and the known entries, so a preview shows
 * what booking will do.
 *
 * Invariants:
 * - A row is a known entry, a part of a posted sum, a new entry, or a held one. None is skipped.
 * - A row is held if it may repeat a known entry, or if a closing balance leaves no room for it. It counts once staff say
 *   so, or a statement shows that it is a transfer of its own.
 */
import { sumOf } from "@lockstep/domain/bank/journal-state";
import { Draft, type DraftEntry, isCounted, NO_ID, type Sighting } from "./draft.ts";
import type { KnownEntries, RecordedBalance } from "./journal-port.ts";
import { mayRepeatBatch, withOriginal } from "./originals.ts";
import { Pairing } from "./pairing.ts";
import { addDays, groupBy, type Row, type RowList } from "./rows.ts";
import { type Itemisation, itemisationsOf } from "./sums.ts";
import { fingerprint, type Place, Trait, Traits } from "./traits.ts";

export class UploadPlan {
  /** The entry of each row. That of a part of a posted sum is the sum. */
  readonly entryOf: Map<Row, DraftEntry> = new Map();
  /** Rows with which an entry begins to count, or is held. */
  readonly news: Set<Row> = new Set();
  readonly balances: RecordedBalance[] = [];
  private readonly draft: Draft;

  constructor(
    lists: readonly RowList[],
    known: KnownEntries,
    private readonly uploadId: number,
  ) {
    this.draft = new Draft(known.entries, known.closed);
    for (const list of lists) this.add(list);
  }

  /** Entries to record, by day. */
  get changes(): DraftEntry[] {
    return [...this.draft.entries]
      .filter(({ change }) => change !== undefined)
      .sort((one, other) => Number(one.day > other.day) - Number(one.day < other.day));
  }

  private add(list: RowList): void {
    const sightings = sightingsOf(list);
    const days = [...new Set(sightings.map(({ day }) => day))].sort();
    const closesFrom = firstClosedDay(list, days[0]);
    const isNotice = list.format === "camt.054";
    const covers = (day: string): boolean =>
      closesFrom === ""
        ? !isNotice && days[0]! < day && day < days.at(-1)!
        : closesFrom <= day && day <= list.closing!.day;
    const { paired, twins } = new Pairing(
      this.draft,
      sightings,
      (day) => covers(day) || isBetweenBalances(list, day),
    );
    const unproved = [...paired].filter(({ traits }) => !traits.isProved);
    const pairedIds = new Set(Array.from(paired, ({ entryId }) => entryId));
    for (const sighting of sightings) {
      const { entry, traits } = sighting;
      if (entry === undefined) this.addEntry(sighting, twins.get(sighting));
      else {
        this.learn(entry, sighting);
        const isShown = pairedIds.has(entry.twinId) || (entry.state === "held" && traits.isProved);
        if (!isCounted(entry) && isShown && !twins.has(sighting)) this.release(entry);
      }
      this.entryOf.set(sighting.row, sighting.entry!);
    }
    if (list.closing !== undefined) this.releaseTwinsOf(unproved, days);
    const listed = new Set(sightings.map(({ entry }) => entry!));
    for (const day of days) {
      for (const each of itemisationsOf(
        this.draft.allOn(day),
        listed,
        covers(day) || this.draft.isClosed(day),
      )) {
        this.itemise(each);
      }
    }
    this.addBalance(list, sightings, closesFrom);
  }

  private addEntry(sighting: Sighting, twin: DraftEntry | undefined): void {
    const { row, day, traits } = sighting;
    const { amount, contentId, bankId } = row;
    const isHeld = twin !== undefined || (!traits.isProved && this.draft.isClosed(day));
    sighting.entry = {
      entryId: String(fingerprint(this.uploadId, this.entryOf.size)),
      state: isHeld ? "held" : "open",
      day,
      amount,
      openAmount: amount,
      twinId: twin?.entryId ?? NO_ID,
      sumId: NO_ID,
      contentId,
      bankId,
      traits,
      isPosted: false,
      payoutId: NO_ID,
      isDescribed: false,
      row,
      change: "added",
    };
    this.draft.add(sighting.entry);
    this.news.add(row);
  }

  private learn(entry: DraftEntry, { row, day, traits }: Sighting): void {
    const before = entry.traits;
    const isOtherDay = !before.isEmpty && entry.day !== day;
    // The first statement with a balance says on which day it counts.
    const isMoved = isOtherDay && !before.isProved && traits.isProved;
    entry.traits = before.with(traits);
    if (isOtherDay) {
      entry.traits = entry.traits.with(isMoved ? before.datedOn(entry.day) : traits.datedOn(day));
    }
    if (isMoved) this.draft.remove(entry);
    if (before.isEmpty || isMoved) this.draft.add(Object.assign(entry, { day, amount: row.amount }));
    if (entry.row === undefined || entry.row.named.length < row.named.length) entry.row = row;
    const lacksText = entry.state === "open" && !entry.isDescribed;
    if (entry.traits !== before || lacksText) entry.change ??= "changed";
  }

  /** Two entries that balances prove on different days are two transfers. On its own days, a statement's rows decide. */
  private releaseTwinsOf(proved: readonly DraftEntry[], ownDays: readonly string[]): void {
    const twins = new Map(Array.from(proved, (each) => [each.entryId, each]));
    const apart = [...this.draft.entries].filter(({ state, twinId, day, traits }) => {
      const twin = twins.get(twinId);
      if (twin === undefined || state !== "held" || !traits.isProved) return false;
      return twin.day !== day && !ownDays.includes(day) && !traits.shares(twin.traits, Trait.ValueDay);
    });
    const doubtful = new Set(withOriginal(this.draft, apart));
    for (const entry of apart) if (!doubtful.has(entry)) this.release(entry);
  }

  private release(entry: DraftEntry): void {
    entry.state = "open";
    entry.change ??= "changed";
    if (entry.row !== undefined) this.news.add(entry.row);
  }

  private itemise({ sum, parts }: Itemisation): void {
    if (sum.isPosted) return sum.amount < 0 ? this.absorb(sum, parts) : this.holdBeside(sum, parts);
    if (mayRepeatBatch(this.draft, sum, parts)) return;
    for (const each of [sum, ...parts]) if (!isCounted(each)) this.release(each);
    for (const part of parts) Object.assign(part, { sumId: sum.entryId, change: part.change ?? "changed" });
    Object.assign(sum, { openAmount: 0, state: "settled" });
    this.news.delete(sum.row!);
  }

  /** The transfers of a payment file add nothing to its sum. */
  private absorb(sum: DraftEntry, parts: readonly DraftEntry[]): void {
    const added = new Set(parts.filter(({ change }) => change === "added"));
    for (const part of added) this.draft.remove(part);
    for (const [row, entry] of this.entryOf) {
      if (!added.has(entry)) continue;
      this.entryOf.set(row, sum);
      this.news.delete(row);
    }
  }

  /** Staff have booked a collective credit as a whole, so its payers would go unnoticed. */
  private holdBeside(sum: DraftEntry, parts: readonly DraftEntry[]): void {
    for (const part of parts) {
      if (this.news.has(part.row!)) Object.assign(part, { state: "held", twinId: sum.entryId });
    }
  }

  /** A day keeps its latest balance, in whatever order its statements come. */
  private addBalance({ closing }: RowList, sightings: readonly Sighting[], closesFrom: string): void {
    if (closing === undefined) return;
    const { day, isInterim } = closing;
    const own = sightings.filter((each) => each.day === day);
    const listedIds = new Set(
      own.flatMap(({ row }) => [this.entryOf.get(row)!.entryId, this.entryOf.get(row)!.sumId]),
    );
    listedIds.delete(NO_ID);
    const others = this.draft
      .allOn(day)
      .filter((each) => isCounted(each) && !listedIds.has(each.entryId) && !listedIds.has(each.sumId));
    const later = new Map(others.flatMap(({ traits }) => traits.spans));
    if (later.has(closing.amount - sumOf(own.map(({ row }) => row)))) return; // A longer statement of the day is known.
    let balance = closing.amount;
    for (let next = later.get(balance); next !== undefined; next = later.get(balance)) {
      later.delete(balance);
      balance = next;
    }
    if (isInterim) {
      balance += sumOf(others.filter(({ traits, sumId }) => !traits.isProved && sumId === NO_ID));
    }
    this.balances.push({ day, balance, closesFrom, isInterim });
    if (closesFrom !== "") this.draft.closed.push({ fromDay: closesFrom, toDay: day });
  }
}

function sightingsOf({ format, rows, closing }: RowList): Sighting[] {
  // A value date may lie after the balance that includes it.
  const dayOf = ({ day }: Row): string => (closing !== undefined && closing.day < day ? closing.day : day);
  const spans = new Map<string, string>();
  if (closing !== undefined) {
    const byDay = groupBy(rows, dayOf);
    let after = closing.amount;
    for (const day of [...byDay.keys()].sort().reverse()) {
      const before = after - sumOf(byDay.get(day)!);
      spans.set(day, `${before}:${after}`);
      after = before;
    }
  }
  const batches = batchesOf(rows);
  return rows.map((row) => {
    const place = { span: spans.get(dayOf(row)), ...batches.get(row.line.batch?.booking) };
    return { row, day: dayOf(row), traits: Traits.of(row, format, place) };
  });
}

/** Names each booking of several rows, the same way in each upload of its file. */
function batchesOf(rows: readonly Row[]): Map<number | undefined, Place> {
  const batches = new Map<number | undefined, Place>();
  const counts = new Map<number, number>();
  for (const [booking, parts] of groupBy(rows, ({ line }) => line.batch?.booking)) {
    if (booking === undefined || parts.length === 1) continue;
    const content = fingerprint(parts.map(({ amount, line }) => `${amount} ${line.text}`).sort());
    const id = fingerprint(content, parts[0]!.day, parts[0]!.line.references);
    counts.set(id, (counts.get(id) ?? 0) + 1);
    const batch = `${sumOf(parts)}:${(id + counts.get(id)!).toString(36).slice(-6)}`;
    const isWhole = parts.every(({ line }) => line.kind !== "collective");
    batches.set(booking, { batch, batchContent: isWhole ? `${content}` : undefined });
  }
  return batches;
}

/** Even a statement of a running day has all entries of the days before. */
const isBetweenBalances = ({ opening, closing }: RowList, day: string): boolean =>
  opening !== undefined && closing !== undefined && opening.day < day && day < closing.day;

/** Banks date an opening balance on the statement's first day, or on the day before. @returns "" if it closes no day */
function firstClosedDay({ opening, closing }: RowList, firstRowDay: string | undefined): string {
  if (opening === undefined || closing === undefined || opening.isInterim || closing.isInterim) return "";
  const hasOpeningDay =
    opening.day >= closing.day || (firstRowDay !== undefined && firstRowDay <= opening.day);
  return hasOpeningDay ? opening.day : addDays(opening.day, 1);
}
