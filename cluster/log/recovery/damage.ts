import { type LogPoint, NO_POINT } from "../log-store.ts";
import { type SegmentVerdict, type Stretch, beginningOf } from "./segment-verification.ts";
import type { StoredNodeState } from "../disk/state-file.ts";

/** Parts of a corrupt log that have to be rebuilt, so that it is whole up to its acknowledged end. */
export interface Damage {
  readonly regions: readonly Region[];
  /** Valid batches that stay as they are, by segment. */
  readonly whole: readonly Stretch[];
  /** Last acknowledged batch: the log is whole again when it reaches it. */
  readonly acknowledged: LogPoint;
  /**
   * True if the file with the end of the log cannot be read: the node may have promised more than the acknowledged
   * batches.
   */
  readonly isEndLost: boolean;
}

/** Range of the log that one new segment replaces. */
export interface Region {
  /** Number of the new segment: that of the one that it replaces, or a free one. */
  readonly number: number;
  readonly start: LogPoint;
  readonly parts: readonly (Stretch | Hole)[];
  /** Numbers of the files that it replaces. */
  readonly replaced: readonly number[];
}

/** Batches that are invalid or missing. */
export interface Hole {
  readonly from: number;
  readonly to: number;
  /** Hash of the batch at `to`, as the batch behind it or the high-water mark names it. */
  readonly hash: number;
  /** Segment of the batch behind it that names the hash; `undefined` when the mark does. */
  readonly reportedBy: number | undefined;
}

export function isHole(part: Stretch | Hole): part is Hole {
  return "from" in part;
}

/**
 * Finds the batches that are missing or invalid up to the last acknowledged one. Everything above the first that is not
 * acknowledged counts as a torn tail, and needs no repair.
 *
 * @param counting verdicts on the segments that count, oldest first
 * @param distrusted segments whose batches turned out to be of another history
 */
export function assessDamage(
  counting: readonly SegmentVerdict[],
  state: Pick<StoredNodeState, "base" | "firstSegment" | "activeSegment" | "highWater">,
  distrusted: ReadonlySet<number>,
): Damage {
  const walk = new DamageWalk(counting, state);
  for (const verdict of counting) {
    if (!walk.take(verdict, distrusted.has(verdict.number))) break;
  }
  return walk.finish();
}

interface OpenRegion {
  number: number;
  start: LogPoint;
  parts: (Stretch | Hole)[];
  replaced: number[];
}

class DamageWalk {
  private readonly regions: Region[] = [];
  private readonly whole: Stretch[] = [];
  private readonly acknowledged: LogPoint;
  private readonly highestNumber: number;
  private isEndLost: boolean;
  /** Point up to which the log is accounted for. */
  private cursor: LogPoint;
  private region: OpenRegion | undefined;
  private lastNumber: number;
  /** Point before the last segment that was taken as it is. */
  private lastStart: LogPoint = NO_POINT;

  constructor(
    counting: readonly SegmentVerdict[],
    private readonly state: Pick<StoredNodeState, "base" | "firstSegment" | "activeSegment" | "highWater">,
  ) {
    this.acknowledged = counting.reduce(
      (highest, { proven }) => (proven.index > highest.index ? proven : highest),
      state.highWater,
    );
    this.highestNumber = Math.max(0, ...counting.map(({ number }) => number));
    this.isEndLost = state.activeSegment > this.highestNumber || counting.at(-1)?.isReadThrough === false;
    this.cursor = state.base;
    this.lastNumber = state.firstSegment - 1;
  }

  /** @returns false behind the last segment that matters */
  take(verdict: SegmentVerdict, isDistrusted: boolean): boolean {
    const { number, header, bad, highWaterHash } = verdict;
    const { highWater } = this.state;
    const isOther = isDistrusted || (highWaterHash !== undefined && highWaterHash !== highWater.hash);
    const isSound = header !== undefined && bad === undefined && !isOther;
    if (isSound && this.region === undefined && this.joins(header.previous)) {
      this.passWhole(verdict);
      return true;
    }
    if (isSound && header.previous.index >= this.cursor.index) {
      const hasGap = header.previous.index > this.cursor.index;
      if (hasGap && this.cursor.index >= this.acknowledged.index) return false;
      if (hasGap || this.joins(header.previous)) {
        if (hasGap) {
          if (this.region === undefined) this.openBefore(number);
          this.addHole(header.previous.index, header.previous.hash, number);
        }
        this.close();
        this.passWhole(verdict);
        return true;
      }
    }
    this.region ??= { number, start: this.cursor, parts: [], replaced: [] };
    this.region.number = number;
    this.region.replaced.push(number);
    if (isOther) return true;
    for (const stretch of stretchesOf(verdict)) if (!this.addStretch(stretch)) return false;
    return true;
  }

  finish(): Damage {
    const { acknowledged, cursor } = this;
    if (cursor.index < acknowledged.index) {
      if (this.region === undefined) {
        this.openBefore(Math.max(this.highestNumber, this.state.activeSegment) + 1);
        this.isEndLost = true; // The segment ends below its mark, although no damage shows.
      }
      this.addHole(acknowledged.index, acknowledged.hash, undefined);
    }
    this.close();
    const { regions, whole, isEndLost } = this;
    return { regions, whole, acknowledged, isEndLost };
  }

  private joins(previous: LogPoint): boolean {
    return previous.index === this.cursor.index && previous.hash === this.cursor.hash;
  }

  private passWhole(verdict: SegmentVerdict): void {
    const [stretch] = stretchesOf(verdict);
    this.lastNumber = verdict.number;
    if (stretch === undefined) return;
    this.whole.push(stretch);
    this.lastStart = verdict.header!.previous;
    this.cursor = stretch.last;
  }

  /** Opens a region for a missing file before this segment, or for the lost end of the previous one. */
  private openBefore(nextNumber: number): void {
    const number = nextNumber - 1;
    if (number > this.lastNumber || this.whole.length === 0) {
      this.region = {
        number: Math.max(number, this.state.firstSegment),
        start: this.cursor,
        parts: [],
        replaced: [],
      };
      return;
    }
    const last = this.whole.pop()!;
    this.region = { number: last.number, start: this.lastStart, parts: [last], replaced: [last.number] };
  }

  /** @returns false when everything behind the last point is a torn tail */
  private addStretch(stretch: Stretch): boolean {
    const { cursor, region, acknowledged } = this;
    const isNext = stretch.first === cursor.index + 1;
    if (stretch.first <= cursor.index) return true;
    if (isNext && stretch.previousHash !== cursor.hash) return true;
    if (!isNext) {
      if (cursor.index >= acknowledged.index) return false;
      this.addHole(stretch.first - 1, stretch.previousHash, stretch.number);
    }
    region!.parts.push(stretch);
    this.cursor = stretch.last;
    return true;
  }

  private addHole(to: number, hash: number, reportedBy: number | undefined): void {
    this.region!.parts.push({ from: this.cursor.index + 1, to, hash, reportedBy: reportedBy });
    this.cursor = { index: to, term: 0, hash };
  }

  private close(): void {
    const { region } = this;
    this.region = undefined;
    if (region === undefined) return;
    this.lastNumber = region.number;
    if (region.parts.length > 0) this.regions.push(region);
  }
}

/** Lists all valid batches of a segment, also those that may not be of the acknowledged history. */
export function stretchesOf(verdict: SegmentVerdict): Stretch[] {
  const { number, header, last, islands } = verdict;
  if (header === undefined || last.index === header.previous.index) return islands;
  const { index, hash } = header.previous;
  return [{ number, key: 1, first: index + 1, previousHash: hash, last }, ...islands];
}

/**
 * Selects the segments that count: not those that a newer one replaces wholly, nor those that were created ahead and
 * never used.
 */
export function countingOf(verdicts: readonly SegmentVerdict[]): SegmentVerdict[] {
  return verdicts.filter((verdict, at) => {
    if (verdict.header === undefined) return verdict.bad !== undefined;
    const { index } = verdict.header.previous;
    return verdicts.slice(at + 1).every((newer) => (beginningOf(newer) ?? Infinity) > index);
  });
}
