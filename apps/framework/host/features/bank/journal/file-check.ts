// What one file proves, together with its run of statements and the sums that its transfers split.
import { type Coverage, REPEAT_DAYS } from "./candidates.ts";
import { type Draft, type DraftEntry, including, isCounted } from "./draft.ts";
import { originalsOf } from "./originals.ts";
import { entriesOf, overlaps, periodAround, type Runs, type Segment, type Span } from "./runs.ts";
import type { Split } from "./sums.ts";
import { Detail } from "./details.ts";

export interface ListedFile extends Coverage {
  readonly entries: ReadonlySet<DraftEntry>;
  /** Empty if it has no balances. */
  readonly spans: readonly Span[];
  readonly run: readonly Segment[];
}

export class FileCheck {
  /** Entries that are certainly different transfers. */
  readonly entries: ReadonlySet<DraftEntry>;
  private readonly originals = new Map<DraftEntry, DraftEntry>();
  private readonly judged = new Set<DraftEntry>();
  /** Days of the file on which the balances have no room for a new row. */
  private readonly fullDays: ReadonlySet<string>;
  /** Days around which it has the same balances as the statement that closed them. */
  private readonly confirmedDays: ReadonlySet<string>;
  /** Entries of the run that its balances need. */
  private readonly needed: ReadonlySet<DraftEntry>;

  constructor(
    private readonly draft: Draft,
    runs: Runs,
    private readonly file: ListedFile,
    private readonly splits: readonly Split[],
  ) {
    const { entries, spans, run } = file;
    this.entries = this.withSplits([...entries, ...entriesOf(run)]);
    // A notice has no balances, but the transfers of a sum are in the sum's run.
    const lent = splits.filter(({ sum }) => spans.length === 0 && sum.details.isStated && !sum.isPosted);
    const lentParts = new Set(lent.flatMap(({ sum, parts }) => [sum, ...parts]));
    const own = [...this.entries].filter((each) => !lentParts.has(each));
    this.judge(own, own, this.entries);
    for (const ofDay of Map.groupBy(lent, ({ sum }) => sum.day).values()) {
      const parts = ofDay.flatMap((split) => [split.sum, ...split.parts]);
      const ofRun = new Set([...this.withSplits(entriesOf(runs.through(ofDay[0]!.sum))), ...parts]);
      // The notice and the run may have a transfer in common, so each is judged by itself.
      this.judge(parts, [...ofRun], ofRun);
      if (!parts.every((each) => this.proves(each))) this.judge(parts, [...lentParts], this.entries);
    }

    const isExplained = including([...this.entries, ...this.originals.values()]);
    // A file without balances adds nothing to a closed day, and a statement nothing between balances where it lacks an entry.
    const isFull = (span: Span): boolean =>
      runs
        .on(span.day)
        .some(
          (each) =>
            overlaps(each, span) && each.entries.some((entry) => isCounted(entry) && !isExplained(entry)),
        );
    this.fullDays = new Set(
      spans.length === 0
        ? [...new Set(Array.from(entries, ({ day }) => day))].filter((day) => runs.isClosed(day))
        : spans.filter(isFull).map(({ day }) => day),
    );
    const isConfirmed = ({ day, before, after }: Span): boolean =>
      runs
        .on(day)
        .some((each) => each.before === before && each.after === after && each.entries.every(isFinal));
    this.confirmedDays = new Set(spans.filter(isConfirmed).map(({ day }) => day));
    // Further away, the originals of a held entry have not been read.
    const [fromDay, toDay] = run.length === 0 ? ["", ""] : periodAround(spans, REPEAT_DAYS);
    const near = run.filter(
      ({ day, entries }) => fromDay <= day && day <= toDay && !entries.every(isCounted),
    );
    this.needed = new Set(entriesOf(near.filter((each) => !isFull(each))));
  }

  /** True if an entry repeats no other. Staff who have called it a duplicate are overruled only by a file with both. */
  proves(entry: DraftEntry): boolean {
    if (isCounted(entry)) return true;
    const original = this.draft.entries.get(entry.originalId);
    const isOpen = entry.state === "held" || (original !== undefined && this.entries.has(original));
    return isOpen && this.judged.has(entry) && !this.originals.has(entry);
  }

  /** True if a sum and its parts repeat nothing. Parts that are new need the room of their sum. */
  provesSplit({ sum, parts }: Split): boolean {
    const hasRoom = isCounted(sum) || parts.every(isCounted) || this.hasRoomFor(sum);
    return hasRoom && [sum, ...parts].every((each) => this.proves(each));
  }

  /** True if the stated balances allow an entry beside the counted ones. */
  hasRoomFor(entry: DraftEntry): boolean {
    if (!this.file.entries.has(entry)) return this.needed.has(entry);
    const { day } = entry;
    return (
      !this.fullDays.has(day) && (isFinal(entry) || this.confirmedDays.has(day) || !this.draft.isClosed(day))
    );
  }

  /** Returns the entry that a held one most likely repeats. */
  originalOf(entry: DraftEntry): DraftEntry | undefined {
    return this.originals.get(entry);
  }

  /**
   * Looks for the originals of some entries.
   *
   * @param rows different transfers that include them, and may have those originals instead
   * @param listed entries that none of them is, but for itself
   */
  private judge(
    some: readonly DraftEntry[],
    rows: readonly DraftEntry[],
    listed: ReadonlySet<DraftEntry>,
  ): void {
    const waiting = rows.filter((each) => !isCounted(each) && this.draft.entries.has(each.entryId));
    if (waiting.length === 0) return;
    const originals = originalsOf(this.draft, this.file, waiting, including([...listed], waiting));
    for (const entry of some) {
      this.judged.add(entry);
      if (originals.has(entry)) this.originals.set(entry, originals.get(entry)!);
      else this.originals.delete(entry);
    }
  }

  /** Adds the parts of sums, and the sums of parts. */
  private withSplits(entries: readonly DraftEntry[]): Set<DraftEntry> {
    const all = new Set(entries);
    const own = this.splits.filter(({ sum, parts }) => all.has(sum) || parts.some((part) => all.has(part)));
    return new Set([...all, ...own.flatMap(({ sum, parts }) => [sum, ...parts])]);
  }
}

const isFinal = ({ details }: DraftEntry): boolean => details.has(Detail.Final);
