/*
 * Decides what an upload adds to the journal. It is a pure function of the upload and the known entries, so a preview shows
 * what booking will do.
 *
 * Invariants:
 * - A row is a known entry, a part of a posted sum, or a new entry. None is skipped.
 * - A new entry is held. It counts once a file proves it (originals.ts) and the balances have room for it, or staff say so.
 * - A balance is recorded as the bank states it.
 */
import { sumOf } from "@lockstep/domain/bank/journal-state";
import { asFingerprinted } from "../fingerprints/fingerprinted-text.ts";
import type { Coverage } from "./candidates.ts";
import { byDay, type Described, Draft, type DraftEntry, including, isCounted, NO_ID } from "./draft.ts";
import type { KnownEntries, RecordedBalance } from "./journal-port.ts";
import { knownRows } from "./known-rows.ts";
import { addDays, type Row, type RowList } from "./rows.ts";
import { entriesOf, Runs, type Span } from "./runs.ts";
import { type Split, splitsOf } from "./sums.ts";
import { fingerprint, type Place, shortHash, Detail, Details } from "./details.ts";
import { FileCheck } from "./file-check.ts";

interface DescribedRow extends Described {
  readonly row: Row;
}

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
    return [...this.draft.entries.values()].filter(({ change }) => change !== undefined).sort(byDay);
  }

  private add(list: RowList): void {
    const { draft } = this;
    const spans = spansIn(list);
    const rows = describe(list, spans);
    const before = new Runs(draft);
    this.addBalance(list, spans.at(-1), before);
    if (rows.length === 0) return;

    const coverage = coverageOf(rows);
    const run = before.around(spans, coverage.layouts);
    const isInRun = including(entriesOf(run), rows);
    const known = knownRows(
      rows,
      draft.like(rows).filter((each) => !isInRun(each)),
    );
    const listed = new Set<DraftEntry>();
    for (const each of rows) {
      const entry = known.has(each) ? this.learn(known.get(each)!, each) : this.addEntry(each);
      this.entryOf.set(each.row, entry);
      listed.add(entry);
    }

    const runs = new Runs(draft);
    const splits = splitsOf(draft, runs, listed);
    const posted = splits.filter(({ sum }) => sum.isPosted);
    for (const split of posted) this.keepOut(split, listed);
    const check = new FileCheck(draft, runs, { entries: listed, spans, run, ...coverage }, splits);
    for (const split of splits) if (!split.sum.isPosted && check.provesSplit(split)) this.split(split);
    // A file lists a sum only in place of its parts, so neither counts beside the other unless the split is made.
    const keptOut = new Set(
      splits.flatMap(({ sum, parts }) => [
        ...(isCounted(sum) ? parts : []),
        ...(parts.some(isCounted) ? [sum] : []),
      ]),
    );
    for (const entry of [...check.entries].filter((each) => !isCounted(each))) {
      const original = check.originalOf(entry);
      if (!keptOut.has(entry) && check.proves(entry) && check.hasRoomFor(entry)) this.release(entry);
      else if (
        entry.change === "added" &&
        entry.originalId === NO_ID &&
        original &&
        mayName(entry, original)
      ) {
        entry.originalId = original.entryId;
      }
    }
  }

  private addEntry({ row, day, amount, details, contentId, bankId }: DescribedRow): DraftEntry {
    const entry: DraftEntry = {
      entryId: String(fingerprint(this.uploadId, this.entryOf.size)),
      state: "held",
      day,
      amount,
      openAmount: amount,
      originalId: NO_ID,
      sumId: NO_ID,
      contentId,
      bankId,
      details,
      isPosted: false,
      payoutId: NO_ID,
      isDescribed: false,
      row,
      change: "added",
    };
    this.draft.add(entry);
    this.news.add(row);
    return entry;
  }

  private learn(entry: DraftEntry, { row, day, amount, details }: DescribedRow): DraftEntry {
    const before = entry.details;
    // The first statement with balances says on which day it counts.
    if (before.isEmpty || (entry.day !== day && !before.isStated && details.isStated)) {
      this.draft.remove(entry);
      this.draft.add(Object.assign(entry, { details: before.datedOn(entry.day).with(details), day, amount }));
    } else entry.details = before.with(entry.day === day ? details : details.datedOn(day));
    if (entry.row === undefined || entry.row.named.length < row.named.length) entry.row = row;
    const lacksText = entry.state === "open" && !entry.isDescribed;
    if (entry.details !== before || lacksText) entry.change ??= "changed";
    return entry;
  }

  /**
   * The transfers of a sum that is already booked add nothing. Those of a payment file are dropped. Those of a credit wait,
   * because their payers would otherwise go unnoticed.
   */
  private keepOut({ sum, parts }: Split, listed: Set<DraftEntry>): void {
    for (const part of parts.filter((each) => each.change === "added" && !isCounted(each))) {
      part.originalId = sum.entryId;
      if (sum.amount > 0) continue;
      this.draft.remove(part);
      listed.delete(part);
      listed.add(sum);
      this.entryOf.set(part.row!, sum);
      this.news.delete(part.row!);
      const details = part.day === sum.day ? sum.details.with(part.details.only([Detail.Span])) : sum.details;
      if (details !== sum.details) Object.assign(sum, { details, change: sum.change ?? "changed" });
    }
  }

  private release(entry: DraftEntry): void {
    entry.state = "open";
    entry.change ??= "changed";
    if (entry.row !== undefined) this.news.add(entry.row);
  }

  /** Moves the money of a sum to its transfers, all or none. */
  private split({ sum, parts }: Split): void {
    for (const each of [sum, ...parts]) if (!isCounted(each)) this.release(each);
    for (const part of parts.filter(({ sumId }) => sumId === NO_ID)) {
      Object.assign(part, { sumId: sum.entryId, change: part.change ?? "changed" });
    }
    Object.assign(sum, { openAmount: 0, state: "settled" });
    this.news.delete(sum.row!);
  }

  /** A day keeps its latest balance, in whatever order its statements come. */
  private addBalance(list: RowList, last: Span | undefined, runs: Runs): void {
    if (list.closing === undefined) return;
    const { day, amount } = list.closing;
    const own = last?.day === day ? last : { day, before: amount, after: amount };
    const count = list.rows.filter((row) => row.day >= day).length;
    const isOutdated = runs
      .on(day)
      .some(
        ({ before, after, entries }) =>
          after !== amount && (before === own.before ? entries.length > count : before === amount),
      );
    const closesFrom = firstClosedDay(list);
    if (isOutdated || (closesFrom === "" && this.draft.isClosed(day))) return;
    // The journal would add later entries to a balance that is marked as interim.
    this.balances.push({ day, balance: amount, closesFrom, isInterim: false });
    if (closesFrom !== "") this.draft.closed.push({ fromDay: closesFrom, toDay: day });
  }
}

/** While an earlier version is active, an unassigned original gets the reference of its duplicate. A sum must not. */
const mayName = (entry: DraftEntry, original: DraftEntry): boolean =>
  original.amount === entry.amount || original.isPosted || !entry.details.has(Detail.Reference);

function coverageOf(rows: readonly DescribedRow[]): Coverage {
  const days = [...new Set(rows.map(({ day }) => day))].sort();
  return { fromDay: days[0]!, toDay: days.at(-1)!, layouts: rows[0]!.details.layouts };
}

/** A value date may lie after the balance that includes it. */
const dayIn = ({ closing }: RowList, { day }: Row): string =>
  closing !== undefined && closing.day < day ? closing.day : day;

/** Lists the balances around each day's rows, the oldest first. */
function spansIn(list: RowList): Span[] {
  if (list.closing === undefined) return [];
  const ofDay = Map.groupBy(list.rows, (row) => dayIn(list, row));
  let balance = list.closing.amount - sumOf(list.rows);
  return [...ofDay.keys()]
    .sort()
    .map((day) => ({ day, before: balance, after: (balance += sumOf(ofDay.get(day)!)) }));
}

function describe(list: RowList, spans: readonly Span[]): DescribedRow[] {
  const ofDay = Map.groupBy(spans.length === 0 ? [] : list.rows, (row) => dayIn(list, row));
  const tagOf = (day: string): string =>
    shortHash(
      ofDay
        .get(day)!
        .map((row) => {
          const [amount, line] = [row.amount, asFingerprinted(row.line)];
          return `${amount} ${line.id} ${line.payer} ${line.purpose} ${line.iban} ${line.references.entry}`;
        })
        .join(),
      4,
    );
  const texts = new Map(spans.map(({ day, before, after }) => [day, `${before}:${after}:${tagOf(day)}`]));
  const [batches, final] = [batchesOf(list.rows), firstClosedDay(list) === "" ? undefined : ""];
  return list.rows.map((row) => {
    const [{ amount, contentId, bankId, line }, day] = [row, dayIn(list, row)];
    const details = Details.of(row, list, {
      span: texts.get(day),
      final,
      ...batches.get(line.batch?.booking),
    });
    return { row, day, amount, contentId, bankId, details };
  });
}

/** Names each booking of several rows, the same way in each upload of its file. */
function batchesOf(rows: readonly Row[]): Map<number | undefined, Place> {
  const batches = new Map<number | undefined, Place>();
  const counts = new Map<number, number>();
  for (const [booking, parts] of Map.groupBy(rows, ({ line }) => line.batch?.booking)) {
    if (booking === undefined || parts.length === 1) continue;
    const content = fingerprint(
      parts.map(({ amount, line }) => `${amount} ${asFingerprinted(line).text}`).sort(),
    );
    const id = fingerprint(content, parts[0]!.day, asFingerprinted(parts[0]!.line).references);
    counts.set(id, (counts.get(id) ?? 0) + 1);
    const batch = `${sumOf(parts)}:${(id + counts.get(id)!).toString(36).slice(-6)}`;
    const members = parts.map(({ amount, named }) => `${amount} ${named[0]?.targetId}`).sort();
    const isWhole = parts.every(({ line }) => line.kind !== "collective");
    batches.set(booking, { batch, batchContent: isWhole ? shortHash(members.join(), 4) : undefined });
  }
  return batches;
}

/** Banks date an opening balance on the statement's first day, or on the day before. @returns "" if it closes no day */
function firstClosedDay({ opening, closing, rows }: RowList): string {
  if (opening === undefined || closing === undefined || opening.isInterim || closing.isInterim) return "";
  const hasOpeningDay = opening.day >= closing.day || rows.some(({ day }) => day <= opening.day);
  return hasOpeningDay ? opening.day : addDays(opening.day, 1);
}
