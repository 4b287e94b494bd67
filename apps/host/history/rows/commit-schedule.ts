import { GATHERED_BYTES_MAX } from "@lockstep/cluster/history/history";

/** Share of the time that commits may take, unless rows would wait longer than the next bound. */
const SHARE = 0.1;
const WAIT_MS_MAX = 1_000;
/** Time for which rows that no query waits for are collected: a page that many of them change is then written once. */
const GATHER_MS = 1_000;

/**
 * Decides when the history commits: at once after a pause or when a query waits, and less often under load and after
 * slow commits, because rows that are written together cost less.
 */
export class CommitSchedule {
  private endedMs = -Infinity;
  /** Earliest time of the next commit, from the duration of the last one. */
  private soonestMs = -Infinity;
  private timer: NodeJS.Timeout | undefined;
  private dueMs = Infinity;

  constructor(
    private readonly commit: () => void,
    private readonly gatheredBytes: () => number,
  ) {}

  /** Schedules a commit. @param isAwaited true when a query waits for it */
  changed(isAwaited = false): void {
    if (this.gatheredBytes() > GATHERED_BYTES_MAX) {
      this.stop();
      return this.run();
    }
    const dueMs = isAwaited ? this.soonestMs : Math.max(this.soonestMs, this.endedMs + GATHER_MS);
    if (dueMs >= this.dueMs) return;
    this.stop();
    const waitMs = dueMs - performance.now();
    if (waitMs <= 0) return this.run();
    this.dueMs = dueMs;
    this.timer = setTimeout(() => this.run(), waitMs);
  }

  stop(): void {
    clearTimeout(this.timer);
    this.dueMs = Infinity;
  }

  private run(): void {
    this.dueMs = Infinity;
    const beganMs = performance.now();
    this.commit();
    this.endedMs = performance.now();
    this.soonestMs = this.endedMs + Math.min(WAIT_MS_MAX, (this.endedMs - beganMs) / SHARE);
  }
}
