import { writeSync } from "node:fs";
import type { Worker } from "node:worker_threads";

/**
 * Keeps the exit of the process from ending a thread inside LMDB. `process.exit` ends threads wherever they are, and
 * waits for them. In a write transaction, lmdb's cleanup then waits for ever for the thread's own lock; in other calls,
 * it may abort the process. So the exit first waits until the thread is between two turns of its event loop.
 *
 * The guard is one state in memory that both threads share.
 */
export type ExitGuard = Int32Array;

/** The thread may be ended: it has not begun to use LMDB, or has ceased to. */
const CLEAR = 0;
const WORKING = 1;
const EXITING = 2;

/** Time limit of the wait: a turn takes a commit at most, unless the disk hangs. */
const WAIT_MS_MAX = 10_000;

const guards = new Set<ExitGuard>();

/**
 * Starts a thread that the exit of the process waits for. If the wait takes too long, the process kills itself.
 *
 * @param start passes the guard to the thread, which calls `holdExit`
 */
export function startGuarded(start: (guard: ExitGuard) => Worker): Worker {
  const guard = new Int32Array(new SharedArrayBuffer(4));
  const thread = start(guard);
  if (guards.size === 0) process.on("exit", awaitThreads);
  guards.add(guard);
  return thread.once("exit", () => {
    guards.delete(guard);
    if (guards.size === 0) process.off("exit", awaitThreads);
  });
}

function awaitThreads(): void {
  for (const guard of guards) {
    if (Atomics.exchange(guard, 0, EXITING) !== WORKING) continue;
    Atomics.notify(guard, 0);
    if (Atomics.wait(guard, 0, EXITING, WAIT_MS_MAX) !== "timed-out") continue;
    writeSync(2, `Forced exit: a thread did not pause within ${WAIT_MS_MAX / 1_000} seconds.\n`);
    process.kill(process.pid, "SIGKILL");
  }
}

/** Makes the exit of the process wait for the end of this thread's current turn. Call it before LMDB is opened. */
export function holdExit(guard: ExitGuard): void {
  const clear = (): void => {
    Atomics.store(guard, 0, CLEAR);
    Atomics.notify(guard, 0);
  };
  const pause = (): void => {
    clear();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0); // Until the exit ends this thread.
  };
  process.once("exit", clear); // Of this thread.
  if (Atomics.compareExchange(guard, 0, CLEAR, WORKING) !== CLEAR) return pause();
  void Promise.resolve(Atomics.waitAsync(guard, 0, WORKING).value).then(pause);
}
