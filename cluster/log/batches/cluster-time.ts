import { assert } from "../../assert.ts";
import { MemberClocks } from "./member-clocks.ts";

/** Divisor of the elapsed time: the largest share of it by which cluster time is slewed towards the majority's time. */
const SLEW_DIVISOR = 100;
/** Cluster time that is later than this jumps: slewing would take a hundred times as long as it is late. */
const LATE_US_MAX = 500_000;

/**
 * Cluster time as the leader stamps it: it continues by the monotonic clock from the last stamp in the log, towards
 * the time of the majority of the voters. If it is late, as after an outage or a machine's sleep, it jumps forward.
 * Otherwise it is slewed by at most 1 %. It never goes back, so one wrong clock neither expires every hold nor freezes
 * time.
 *
 * All times are in microseconds.
 */
export class ClusterTime {
  readonly clocks: MemberClocks;
  private stampUs = 0;
  private monotonicUs = 0;
  /** Slewed part of a microsecond that was not yet stamped: stamps are whole, turns are short. */
  private fractionUs = 0;
  /** Result of `follow` at the last stamp, and now. */
  private followed = { stampUs: -1, monotonicUs: 0, timeUs: 0 };

  /** @param voterIds members whose clocks count */
  constructor(voterIds: readonly number[]) {
    this.clocks = new MemberClocks(voterIds);
  }

  /** Sets the members whose clocks count. */
  setVoters(voterIds: readonly number[]): void {
    this.clocks.setVoters(voterIds);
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
   * Continues from the newest stamp between commands, on a member that makes no stamps. That stamp may be days old when
   * it arrives, so the time is at least the majority's, as the leader's is.
   */
  follow(monotonicUs: number): void {
    const { followed, stampUs } = this;
    if (followed.stampUs !== stampUs) {
      followed.stampUs = stampUs;
      followed.monotonicUs = monotonicUs;
    }
    const leastUs = this.leastUs(monotonicUs);
    followed.timeUs = Math.floor(Math.max(stampUs + monotonicUs - followed.monotonicUs, leastUs));
  }

  /**
   * Takes a member's wall clock, this node's own included, as read when this node's monotonic clock showed
   * `monotonicUs`.
   */
  observeWall(memberId: number, wallUs: number, monotonicUs: number): void {
    this.clocks.observe(memberId, wallUs, monotonicUs);
  }

  /** Returns by how much a member's wall clock is ahead of the majority's time; `undefined` while either is unknown. */
  offsetOf(memberId: number): number | undefined {
    const wallUs = this.clocks.wallUs(memberId, 0);
    const majorityUs = this.clocks.majorityUs(0);
    return wallUs === undefined || majorityUs === undefined ? undefined : wallUs - majorityUs;
  }

  /** Takes over a stamp in the log, of any leader: later stamps are not less. */
  observeStamp(stampUs: number): void {
    if (stampUs > this.stampUs) this.stampUs = stampUs;
  }

  /** Begins to stamp as the leader: time continues from the last stamp, or from the majority's time if that is later. */
  takeOver(monotonicUs: number): void {
    this.monotonicUs = monotonicUs;
    this.observeStamp(Math.floor(this.leastUs(monotonicUs)));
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
    const runUs = this.stampUs + elapsed;
    const late =
      Math.max(this.clocks.majorityUs(monotonicUs) ?? runUs, this.clocks.witnessedUs(monotonicUs)) - runUs;
    const slewMax = elapsed / SLEW_DIVISOR;
    const correction = late > LATE_US_MAX ? late : Math.max(-slewMax, Math.min(slewMax, late));
    const exact = elapsed + this.fractionUs + correction;
    const whole = Math.max(0, Math.floor(exact));
    this.fractionUs = exact - whole;
    const stamp = this.stampUs + whole;
    assert(Number.isSafeInteger(stamp));
    this.monotonicUs = monotonicUs;
    this.stampUs = stamp;
    return stamp;
  }

  private leastUs(monotonicUs: number): number {
    return Math.max(this.clocks.majorityUs(monotonicUs) ?? 0, this.clocks.witnessedUs(monotonicUs));
  }
}
