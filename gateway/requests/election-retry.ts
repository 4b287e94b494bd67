import { setTimeout as delay } from "node:timers/promises";
import { Problem } from "../problem.ts";

/** Time for which a request waits for a new leader. */
const LEADER_TIMEOUT_MS = 20_000;
const PAUSE_MS = 200;
const PASSING: readonly string[] = ["NO_LEADER", "OUTCOME_UNKNOWN", "TIMED_OUT"];

/**
 * Repeats a request of a page while the cluster elects a new leader.
 *
 * @param ask sends the request; a command needs the same idempotency key each time, so that it is applied once
 */
export async function retryDuringElection<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  const untilMs = performance.now() + LEADER_TIMEOUT_MS;
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      const isPassing = error instanceof Problem && PASSING.includes(error.code);
      if (!isPassing || performance.now() > untilMs) throw error;
      await delay(PAUSE_MS);
    }
  }
}
