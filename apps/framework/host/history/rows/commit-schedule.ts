import { GATHERED_BYTES_MAX } from "@lockstep/cluster/history/history";

/** Time without events after which the rows are committed. */
const QUIET_MS = 1_000;
/** Longest time for which rows stay in memory. After a crash, they are made again from the log. */
const GATHER_MS = 30_000;

/**
 * Decides when the history commits. A commit writes a page for each list and row that has changed, however little: with
 * a thousand busy accounts, a commit each second writes as much as the log does.
 */
export class CommitSchedule {
  private timer: NodeJS.Timeout | undefined;
  /** Times of the first and the last change since the last commit. */
  private firstMs = 0;
  private lastMs = 0;

  constructor(
    private readonly commit: () => void,
    private readonly gatheredBytes: () => number,
  ) {}

  /** Schedules a commit. @param isUrgent true to commit at once */
  changed(isUrgent = false): void {
    this.lastMs = performance.now();
    if (this.timer === undefined) this.firstMs = this.lastMs;
    if (isUrgent || this.gatheredBytes() > GATHERED_BYTES_MAX) this.run();
    else if (this.timer === undefined) this.look();
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private look(): void {
    const waitMs = Math.min(this.lastMs + QUIET_MS, this.firstMs + GATHER_MS) - performance.now();
    if (waitMs <= 0) this.run();
    else this.timer = setTimeout(() => this.look(), waitMs);
  }

  private run(): void {
    this.stop();
    this.commit();
  }
}
