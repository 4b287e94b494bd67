import { type Signal, signal } from "@preact/signals";

/** Why loads have failed, by what they load. The shell shows the newest, so that an empty list does not pass for the truth. */
export const failedLoads: Signal<ReadonlyMap<string, string>> = signal(new Map());

/**
 * Waits for a load, and keeps its failure in `failedLoads` until the same load succeeds. A refusal is no failure.
 *
 * @param what completes "Could not load …"
 * @returns undefined after a failure or a refusal
 */
export async function showingFailure<Result>(
  what: string,
  load: Promise<Result>,
): Promise<Result | undefined> {
  try {
    const result = await load.catch(unlessRefused);
    noteLoad(what, undefined);
    return result;
  } catch (error) {
    noteLoad(what, error as Error);
    return undefined;
  }
}

/** Turns the answer that there is no such thing, on this cluster or for this user, into undefined. Throws other errors. */
export function unlessRefused(error: unknown): undefined {
  const { status = 0 } = error as { readonly status?: number };
  if (status >= 400 && status < 500 && status !== TIMED_OUT && status !== TOO_MANY) return undefined;
  throw error;
}

export function forgetFailedLoads(): void {
  failedLoads.value = new Map();
}

function noteLoad(what: string, error: (Error & { readonly code?: string }) | undefined): void {
  const next = new Map(failedLoads.peek());
  const hadFailed = next.delete(what);
  // The page closes its client at a sign-out, and nobody waits for those answers.
  if (error !== undefined && error.code !== "CLOSED") next.set(what, error.message);
  if (hadFailed || next.has(what)) failedLoads.value = next;
}

const TIMED_OUT = 408;
const TOO_MANY = 429;
