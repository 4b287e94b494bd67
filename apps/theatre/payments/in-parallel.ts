import type { BridgeOptions } from "../bridge.ts";

/** Most requests that one job has under way at a payment service, which limits the requests per second. */
export const REQUESTS_MAX = 8;

/** Runs tasks a few at a time, and begins none after the signal. One that is slow or fails does not hold up the others. */
export async function inParallel<Task>(
  tasks: readonly Task[],
  run: (task: Task) => Promise<void>,
  { signal, onError }: Pick<BridgeOptions, "signal" | "onError">,
): Promise<void> {
  const waiting = tasks.values();
  async function work(): Promise<void> {
    for (const task of waiting) if (!signal.aborted) await run(task).catch(onError);
  }
  await Promise.all(Array.from({ length: REQUESTS_MAX }, work));
}
