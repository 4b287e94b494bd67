/**
 * Age up to which a reading counts. A silent member's clock may have been corrected since, and its old error must not
 * add up to a majority with another member's new one.
 */
const READING_AGE_US_MAX = 3_000_000;

/** Id under which the clock of a shared log's servers is read. No member has it. */
export const LOG_SERVERS = 0;

interface Reading {
  /** Wall clock minus this node's monotonic clock, so that the reading stays good while no message arrives. */
  offsetUs: number;
  monotonicUs: number;
}

/**
 * The members' wall clocks, and the time of the majority of the voters.
 *
 * That time moves forward only to what a majority has reached, and back only to what a majority has not passed. With
 * the clocks of three or five voters, that is their median. If one of three is silent and the other two disagree,
 * either may be the wrong one, so the time runs on between them by the monotonic clock. It also runs on while fewer
 * than a majority answer.
 *
 * A delayed message makes its sender's clock look late, never early. So delays cannot move the time too far forward.
 */
export class MemberClocks {
  /** Also of members that do not vote. */
  private readonly readings = new Map<number, Reading>();
  /** Time of the newest reading. This node reads its own clock with every tick. */
  private newestUs = 0;
  /** The majority's time minus the monotonic clock; `undefined` until the clocks of a majority have been read. */
  private majorityOffsetUs: number | undefined;
  /** True if a clock was read since that was computed. */
  private hasNewReadings = false;
  /** Scratch memory: a leader asks for the time in every turn. */
  private readonly sorted: number[] = [];

  constructor(private voters: readonly number[]) {}

  get voterIds(): readonly number[] {
    return this.voters;
  }

  /** Sets the members whose clocks count. What other voters agreed on counts no longer: one alone may have been all. */
  setVoters(voterIds: readonly number[]): void {
    if (voterIds.join() === this.voters.join()) return;
    this.voters = voterIds;
    this.majorityOffsetUs = undefined;
    this.hasNewReadings = true;
  }

  /** Takes a wall clock, as read when this node's monotonic clock showed `monotonicUs`. Hot path: once per message. */
  observe(memberId: number, wallUs: number, monotonicUs: number): void {
    let reading = this.readings.get(memberId);
    if (reading === undefined) this.readings.set(memberId, (reading = { offsetUs: 0, monotonicUs }));
    reading.offsetUs = wallUs - monotonicUs;
    reading.monotonicUs = this.newestUs = monotonicUs;
    this.hasNewReadings = true;
  }

  /** Returns a member's wall clock at a time of the monotonic clock; `undefined` without a recent reading. */
  wallUs(memberId: number, monotonicUs: number): number | undefined {
    const reading = this.readings.get(memberId);
    if (reading === undefined || this.newestUs - reading.monotonicUs > READING_AGE_US_MAX) return undefined;
    return monotonicUs + reading.offsetUs;
  }

  /** Returns the majority's time at a time of the monotonic clock; `undefined` if a majority was never heard. */
  majorityUs(monotonicUs: number): number | undefined {
    if (this.hasNewReadings) this.takeReadings();
    return this.majorityOffsetUs === undefined ? undefined : monotonicUs + this.majorityOffsetUs;
  }

  /**
   * Returns a time that has certainly passed, even without a majority: the servers of a shared log have reached it, and
   * so has every voter that this node hears. One node is enough to write such a log, and this is its second clock.
   *
   * @returns 0 without a recent reading of the servers' clock
   */
  witnessedUs(monotonicUs: number): number {
    let leastUs = this.wallUs(LOG_SERVERS, monotonicUs);
    if (leastUs === undefined) return 0;
    for (const id of this.voters) leastUs = Math.min(leastUs, this.wallUs(id, monotonicUs) ?? Infinity);
    return leastUs;
  }

  private takeReadings(): void {
    const { voters, sorted } = this;
    this.hasNewReadings = false;
    let count = 0;
    for (const id of voters) {
      const offsetUs = this.wallUs(id, 0);
      if (offsetUs === undefined) continue;
      let at = count++;
      for (; at > 0 && sorted[at - 1] > offsetUs; at--) sorted[at] = sorted[at - 1];
      sorted[at] = offsetUs;
    }
    const majority = (voters.length >> 1) + 1;
    if (count < majority) {
      // The monotonic clock stands still while the machine sleeps.
      this.majorityOffsetUs &&= Math.max(this.majorityOffsetUs, this.witnessedUs(0));
      return;
    }
    const reachedUs = sorted[count - majority];
    const notPassedUs = sorted[majority - 1];
    this.majorityOffsetUs = Math.min(Math.max(this.majorityOffsetUs ?? reachedUs, reachedUs), notPassedUs);
  }
}
