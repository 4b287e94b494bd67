import { AsyncResource } from "node:async_hooks";
import { setTimeout as delay } from "node:timers/promises";
import type { SharedLogWorld } from "../shared-log/shared-log.ts";
import { afterClients } from "../client/turn-end.ts";
import type { Clock, Scheduler } from "./ports.ts";

/** Faster timers run only while there is work, and keep a whole interval between their calls. */
const SHARED_INTERVAL_MS_MIN = 50;
/** A timer may fire this much early, and must not be set for the same moment again. */
const EARLY_MS_MAX = 1;

/** Any caller may restart a resting timer, which must not inherit its async context: an effect would contain the timer's errors. */
const unowned = new AsyncResource("Scheduler");

/** Clock of this process. */
export const processClock: Clock = {
  monotonicUs: () => Math.floor(performance.now() * 1_000),
  wallUs: () => Date.now() * 1_000,
};

/** Scheduler of this process. */
export const processScheduler: Scheduler = {
  atEndOfTurn: afterClients,
  every: (intervalMs, run) =>
    unowned.runInAsyncScope(() =>
      (intervalMs < SHARED_INTERVAL_MS_MIN ? everyFromNow : everyOnTheClock)(intervalMs, run),
    ),
};

function everyFromNow(intervalMs: number, run: () => void): () => void {
  const timer = setInterval(run, intervalMs);
  return () => clearInterval(timer);
}

/**
 * Runs a function whenever the event loop's clock reaches a multiple of the interval, so that timers share their
 * wake-ups; those of `setInterval` drift apart. They share no state, because simulated processes share this module.
 */
function everyOnTheClock(intervalMs: number, run: () => void): () => void {
  const { setTimeout, clearTimeout } = globalThis; // Like an interval, it must not move to the fake timers of a later test.
  const schedule = (): NodeJS.Timeout => {
    const nowMs = Number(process.hrtime.bigint() / 1_000_000n);
    const restMs = intervalMs - (nowMs % intervalMs);
    return setTimeout(fire, restMs > EARLY_MS_MAX ? restMs : restMs + intervalMs);
  };
  const fire = (): void => {
    timer = schedule();
    run();
  };
  let timer = schedule();
  return () => clearTimeout(timer);
}

/** Clock and timer of this process. */
export const processWorld: SharedLogWorld = {
  nowMs: () => performance.now(),
  wallUs: () => processClock.wallUs(),
  wait: (durationMs) => delay(durationMs, undefined, { ref: false }),
};
