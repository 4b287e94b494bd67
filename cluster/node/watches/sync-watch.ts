import type { LogStore } from "../../log/log-store.ts";
import type { Logger } from "../ports.ts";

/** Far more than any sound disk needs. */
const SLOW_MS = 200;
/** A turn brings one tick at most, so a stall of this process does not count against the disk. */
const SLOW_TICKS = 10;
/** One slow write says little, unless it still has not ended. */
const SLOW_WRITES_MIN = 2;
const HUNG_TICKS = 100;

/** Times one write of the log after the other, and names a disk that is slow to sync. */
export class SyncWatch {
  /** Stays until a write is quick again: an idle node learns nothing new about its disk. */
  problem: string | undefined;
  private timed: { index: number; readonly beganMs: number; ticks: number } | undefined;
  private slowWrites = 0;
  private seenIndex = 0;

  constructor(
    private readonly log: Pick<LogStore, "lastIndex" | "durableIndex">,
    private readonly logger: Logger,
  ) {}

  /** Once per tick. */
  look(nowMs: number): void {
    const { lastIndex, durableIndex } = this.log;
    const { timed } = this;
    if (timed !== undefined) {
      const waitedMs = nowMs - timed.beganMs;
      timed.index = Math.min(timed.index, lastIndex); // A new leader may have replaced the batch.
      timed.ticks++;
      if (durableIndex < timed.index) {
        if (timed.ticks % HUNG_TICKS === 0) this.report(`more than ${Math.floor(waitedMs)} ms`);
        return;
      }
      this.slowWrites = timed.ticks >= SLOW_TICKS && waitedMs >= SLOW_MS ? this.slowWrites + 1 : 0;
      this.report(this.slowWrites >= SLOW_WRITES_MIN ? `${Math.round(waitedMs)} ms` : undefined);
    } else if (lastIndex !== this.seenIndex && lastIndex === durableIndex) {
      this.slowWrites = 0; // The write began and ended between two ticks.
      this.report(undefined);
    }
    this.seenIndex = lastIndex;
    this.timed = lastIndex > durableIndex ? { index: lastIndex, beganMs: nowMs, ticks: 0 } : undefined;
  }

  private report(wait: string | undefined): void {
    const problem =
      wait &&
      `the disk is slow: a write of the log waited ${wait} for its sync, and so do commands. ` +
        "Move the data to an SSD that nothing else keeps busy";
    if (problem !== undefined && this.problem === undefined) this.logger.warn({}, problem);
    this.problem = problem;
  }
}
