/** Time limit of a wait, shorter than the test runner's, so that a failure names the condition. */
const TIMEOUT_SECONDS = process.env["SLOW_TESTS"] === "1" ? 240 : 50;
const LOOK_AGAIN_SECONDS = 0.002;
/** An asynchronous condition of a slow test asks nodes, often over new connections. */
const ASK_AGAIN_SECONDS = process.env["SLOW_TESTS"] === "1" ? 0.05 : LOOK_AGAIN_SECONDS;
/** Share of the past waiting time between two checks: more frequent ones would slow down the processes. */
const LOOK_AGAIN_SHARE = 0.02;
/** After a costly check, such as one that reads a node's metrics, the pause is this many times as long, up to a limit. */
const REST = { factor: 4, secondsMax: 0.25 };

export function pause(seconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, seconds * 1_000));
}

/**
 * Waits for a condition. The duration does not decide a test, but a condition that takes minutes counts as a hang.
 *
 * @param what description of the condition, by default its source text; a function may add the actual state
 * @throws Error with the description if the condition does not hold in time
 */
export async function until(
  holds: () => boolean | Promise<boolean>,
  what: string | (() => string) = holds.toString(),
  seconds: number = TIMEOUT_SECONDS,
): Promise<void> {
  const beganMs = performance.now();
  for (;;) {
    const askedMs = performance.now();
    const answer = holds();
    if (await answer) return;
    const waited = (performance.now() - beganMs) / 1_000;
    if (waited > seconds) {
      throw new Error(`not within ${seconds} s: ${typeof what === "string" ? what : what()}`);
    }
    const leastSeconds = answer instanceof Promise ? ASK_AGAIN_SECONDS : LOOK_AGAIN_SECONDS;
    const restSeconds = Math.min((REST.factor * (performance.now() - askedMs)) / 1_000, REST.secondsMax);
    await pause(Math.max(leastSeconds, restSeconds, waited * LOOK_AGAIN_SHARE));
  }
}

/** Waits until this process, with all its threads, uses under a tenth of a core for one period. */
export async function untilIdle(periodSeconds: number, periodsMax: number): Promise<void> {
  for (let period = 0; period < periodsMax; period++) {
    const before = process.cpuUsage();
    await pause(periodSeconds);
    const { user, system } = process.cpuUsage(before);
    if ((user + system) / 1e6 < periodSeconds / 10) return;
  }
}
