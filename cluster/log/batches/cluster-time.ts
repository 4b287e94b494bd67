import { assert } from "../../assert.ts";

/** Divisor of the elapsed time: the largest share of it by which cluster time is corrected towards the wall clocks. */
const SLEW_DIVISOR = 100;

/**
 * Cluster time as the leader stamps it: it continues by the monotonic clock from the last stamp in the log, slewed by
 * at most 1 % towards the median of the members' wall clocks. At takeover it may jump forward to that median, once. It
 * never goes back, so one wrong clock neither expires every hold nor freezes time.
 *
 * All times are in microseconds. Wall clocks are kept as offsets to this node's monotonic clock, so that a sample stays
 * good while no message arrives.
 */
export class ClusterTime {
  /** Clock offsets of the members, also of those that do not vote. */
  private readonly offsets = new Map<number, number>();
  /** Last median found; `undefined` while the clocks of no majority are known. */
  private medianFound: number | undefined;
  /** True if a clock was read since the median was found. */
  private isMedianOld = true;
  /** Scratch memory of `medianOffset`, which a leader reads in every turn. */
  private readonly sorted: number[] = [];
  private stampUs = 0;
  private monotonicUs = 0;
  /** Slewed part of a microsecond that was not yet stamped: stamps are whole, turns are short. */
  private fractionUs = 0;
  /** Result of `follow` at the last stamp, and now. */
  private followed = { stampUs: -1, monotonicUs: 0, isOld: false, timeUs: 0 };

  /** @param voterIds members whose clocks count. Those of a majority are needed; a new leader has received them */
  constructor(private voterIds: readonly number[]) {}

  /** Sets the members whose clocks count. */
  setVoters(voterIds: readonly number[]): void {
    this.voterIds = voterIds;
    this.isMedianOld = true;
  }

  /** Newest time given out or seen in the log. */
  get lastUs(): number {
    return this.stampUs;
  }

  /** Estimate of the leader's present time, made by `follow`: for clients, which count down to deadlines. */
  get followedUs(): number {
    return this.followed.timeUs;
  }

  /**
   * Continues from the newest stamp between commands, on a member that makes no stamps. A stamp that was in the log
   * when this node was started may be days old: then the time is at least the median, as for a new leader.
   */
  follow(monotonicUs: number): void {
    const { followed, stampUs } = this;
    if (followed.stampUs !== stampUs) {
      followed.isOld = followed.stampUs < 0;
      followed.stampUs = stampUs;
      followed.monotonicUs = monotonicUs;
    }
    const median = followed.isOld ? this.medianOffset : undefined;
    const leastUs = median === undefined ? 0 : monotonicUs + median;
    followed.timeUs = Math.floor(Math.max(stampUs + monotonicUs - followed.monotonicUs, leastUs));
  }

  /**
   * Takes a member's wall clock, this node's own included, as read when this node's monotonic clock showed
   * `monotonicUs`.
   */
  observeWall(memberId: number, wallUs: number, monotonicUs: number): void {
    this.offsets.set(memberId, wallUs - monotonicUs);
    this.isMedianOld = true;
  }

  /**
   * Returns by how much a member's wall clock is ahead of the median; `undefined` while one of the two is not known.
   */
  offsetOf(memberId: number): number | undefined {
    const offset = this.offsets.get(memberId);
    return offset === undefined || this.medianOffset === undefined ? undefined : offset - this.medianOffset;
  }

  /**
   * Median of the voters' clocks, when those of a majority are known; the lower one of two in the middle. Computed on
   * demand, because every message brings a clock.
   */
  private get medianOffset(): number | undefined {
    if (!this.isMedianOld) return this.medianFound;
    const { voterIds, offsets, sorted } = this;
    let count = 0;
    for (const id of voterIds) {
      const offset = offsets.get(id);
      if (offset === undefined) continue;
      let at = count++;
      for (; at > 0 && sorted[at - 1] > offset; at--) sorted[at] = sorted[at - 1];
      sorted[at] = offset;
    }
    this.medianFound = count * 2 > voterIds.length ? sorted[(count - 1) >> 1] : undefined;
    this.isMedianOld = false;
    return this.medianFound;
  }

  /** Takes over a stamp in the log, of any leader: later stamps are not less. */
  observeStamp(stampUs: number): void {
    if (stampUs > this.stampUs) this.stampUs = stampUs;
  }

  /** Begins to stamp as the leader: time continues from the last stamp, or from the median if that is later. */
  takeOver(monotonicUs: number): void {
    this.monotonicUs = monotonicUs;
    const median = this.medianOffset;
    if (median !== undefined) this.observeStamp(Math.floor(monotonicUs + median));
  }

  /** Returns the least that `advance` can return now, without giving it out. Leader only. */
  peek(monotonicUs: number): number {
    const elapsed = Math.max(0, monotonicUs - this.monotonicUs);
    return this.stampUs + Math.floor(elapsed - elapsed / SLEW_DIVISOR);
  }

  /** Returns the present time in whole microseconds, never less than any before. Leader only. */
  advance(monotonicUs: number): number {
    const elapsed = monotonicUs - this.monotonicUs;
    if (elapsed <= 0) return this.stampUs; // If the monotonic clock goes back all the same, time stands still.
    const median = this.medianOffset;
    const behind = median === undefined ? 0 : monotonicUs + median - (this.stampUs + elapsed);
    const slewMax = elapsed / SLEW_DIVISOR;
    const exact = elapsed + this.fractionUs + Math.max(-slewMax, Math.min(slewMax, behind));
    const whole = Math.max(0, Math.floor(exact));
    this.fractionUs = exact - whole;
    const stamp = this.stampUs + whole;
    assert(Number.isSafeInteger(stamp));
    this.monotonicUs = monotonicUs;
    this.stampUs = stamp;
    return stamp;
  }
}
