import { GATHERED_BYTES_MAX } from "@lockstep/cluster/history/history";

/** Time without events after which the rows are committed. */
const QUIET_MS = 1_000;
/** Longest time for which rows stay in memory. After a crash, they are made again from the log. */
const GATHER_MS_MAX = 30_000;
/**
 * All members get the same events, so after a fixed time they would all commit at once, and each majority would have a busy
 * disk. So each time is drawn from a range.
 */
const GATHER_MS_MIN = 20_000;

/**
 * Decides when the history commits. A commit writes a page for each list and row that has changed, however little: with
 * a thousand busy accounts, a commit each second writes as much as the log does.
 */
export class CommitSchedule {
  private timer: NodeJS.Timeout | undefined;
  /** Latest time for the next commit. */
  private dueMs = 0;
  /** Time of the last change. */
  private lastMs = 0;

  constructor(
    private readonly commit: () => void,
    private readonly gatheredBytes: () => number,
  ) {}

  /** Schedules a commit. @param isUrgent true to commit at once */
  changed(isUrgent = false): void {
    this.lastMs = performance.now();
    if (this.timer === undefined) {
      this.dueMs = this.lastMs + GATHER_MS_MIN + Math.random() * (GATHER_MS_MAX - GATHER_MS_MIN);
    }
    if (isUrgent || this.gatheredBytes() > GATHERED_BYTES_MAX) this.run();
    else if (this.timer === undefined) this.look();
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private look(): void {
    const waitMs = Math.min(this.lastMs + QUIET_MS, this.dueMs) - performance.now();
    if (waitMs <= 0) this.run();
    else this.timer = setTimeout(() => this.look(), waitMs);
  }

  private run(): void {
    this.stop();
    this.commit();
  }
}
