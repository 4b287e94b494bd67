import { setTimeout as delay } from "node:timers/promises";
import type { TaskHealth } from "@lockstep/cluster/node/watches/task-health";
import type {} from "@lockstep/host/node/node-plugin"; // app.effects
import type { FastifyInstance } from "fastify";

export const POLL_MS = 200;

export interface PollOptions {
  readonly signal: AbortSignal;
  /** False while another node has the work. */
  readonly isActive: () => boolean;
  /** Gets the first of several failures in a row. */
  readonly onError: (error: unknown) => void;
  /** Gets the outcome of each step: undefined for a success, and on a node that does not have the work. */
  readonly onOutcome?: (step: object, error: Error | undefined) => void;
}

/**
 * Repeats a step until it returns false. For work that has no effect, because no command starts it, it runs outside of the
 * nodes, or the active version is too old.
 */
export async function poll(
  { signal, isActive, onError, onOutcome }: PollOptions,
  step: () => Promise<boolean>,
  intervalMs: number = POLL_MS,
): Promise<void> {
  let isFailing = false;
  // The delay fails only when the signal ends the polling.
  while (await delay(intervalMs, true, { signal }).catch(() => false)) {
    try {
      const isDone = isActive() && !(await step());
      onOutcome?.(step, undefined);
      if (isDone) return;
      isFailing = false;
    } catch (error) {
      if (!isFailing && !signal.aborted) onError(error);
      onOutcome?.(step, error as Error);
      isFailing = true;
    }
  }
}

const RARE_TICK_MS = 1_000;
const RARE_RETRY_MS = 5_000;

/**
 * Repeats a step at a long interval, beginning as soon as this node has the work. After a failure it comes sooner, with pauses
 * that double up to the interval.
 */
export function pollRarely(
  options: PollOptions,
  step: () => Promise<void>,
  intervalMs: number,
  tickMs: number = RARE_TICK_MS,
): Promise<void> {
  let [dueMs, retryMs] = [0, RARE_RETRY_MS];
  let outcome = Promise.resolve();
  async function run(): Promise<void> {
    try {
      await step();
      [dueMs, retryMs] = [performance.now() + intervalMs, RARE_RETRY_MS];
    } catch (error) {
      [dueMs, retryMs] = [performance.now() + Math.min(retryMs, intervalMs), 2 * retryMs];
      throw error;
    }
  }
  async function tick(): Promise<boolean> {
    if (performance.now() >= dueMs) {
      outcome = run();
    }
    await outcome; // A failure stays in the node's health until a step succeeds.
    return true;
  }
  return poll(options, tick, tickMs);
}

/** The failing steps of each node. */
const problems = new WeakMap<TaskHealth, Map<object, string>>();

/** Polls on the unpaused leader, where effects run too, until the node stops. */
export function onLeader(app: FastifyInstance, failure: string): PollOptions {
  const closing = new AbortController();
  app.addHook("onClose", async () => closing.abort());
  const onError = (err: unknown): void => app.log.warn({ err }, failure);
  const failing = problems.getOrInsertComputed(app.tasks, () => new Map<object, string>());
  app.tasks.watch("polling", () => [...failing.values()].at(0));
  const onOutcome = (step: object, error: Error | undefined): void => {
    if (error === undefined) failing.delete(step);
    else failing.set(step, `${failure}: ${error.message}`);
  };
  return { signal: closing.signal, isActive: () => app.effects.mayAct, onError, onOutcome };
}

/** Most requests that one job has under way at a payment service, which limits the requests per second. */
const REQUESTS_MAX = 8;

/** Runs tasks a few at a time, and begins none after the signal. One that is slow or fails does not hold up the others. */
export async function inParallel<Task>(
  tasks: readonly Task[],
  run: (task: Task) => Promise<void>,
  { signal, onError }: Pick<PollOptions, "signal" | "onError">,
): Promise<void> {
  const waiting = tasks.values();
  async function work(): Promise<void> {
    for (const task of waiting) if (!signal.aborted) await run(task).catch(onError);
  }
  await Promise.all(Array.from({ length: REQUESTS_MAX }, work));
}
