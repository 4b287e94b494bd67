import type { Scheduler } from "./node/ports.ts";

export interface RestingTimerOptions {
  readonly scheduler: Pick<Scheduler, "every" | "restAfterMs">;
  readonly intervalMs: number;
  /** A multiple of 50 ms, so that all resting timers of a process share a wake-up. */
  readonly restingIntervalMs: number;
  readonly run: () => void;
}

/** Long enough that a light load does not replace the timer for each command. */
const REST_AFTER_MS = 500;

/**
 * A repeating timer that slows down while its owner is idle: waking a process costs far more than finding nothing to do.
 * It never stops by itself, so work that its owner overlooks is late, but not lost.
 */
export class RestingTimer {
  isResting = false;
  /** Counted in calls, so that a stall of the process is not taken for idleness. */
  private idleMs = 0;
  private cancel: (() => void) | undefined;

  constructor(private readonly options: RestingTimerOptions) {}

  start(): void {
    this.schedule(false);
  }

  /** Keeps the short interval for another `REST_AFTER_MS`, or returns to it. Hot path. */
  keepAwake(): void {
    this.idleMs = 0;
    if (this.isResting) this.schedule(false);
  }

  stop(): void {
    this.cancel?.();
    this.cancel = undefined;
    this.isResting = false;
  }

  private schedule(isResting: boolean): void {
    const { scheduler, intervalMs, restingIntervalMs } = this.options;
    this.cancel?.();
    this.isResting = isResting;
    this.cancel = scheduler.every(isResting ? restingIntervalMs : intervalMs, this.fire);
  }

  private readonly fire = (): void => {
    this.options.run();
    if (this.isResting || this.cancel === undefined) return;
    this.idleMs += this.options.intervalMs;
    if (this.idleMs > (this.options.scheduler.restAfterMs ?? REST_AFTER_MS)) this.schedule(true);
  };
}
