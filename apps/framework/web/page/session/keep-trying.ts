import type { LockstepClient } from "@lockstep/gateway/client";
import { client } from "./session.ts";
import { showingFailure } from "./failed-loads.ts";

const PAUSE_MS = 1_000;

/** Loads data that a screen requires, and repeats the request while the cluster has no leader. */
export async function keepTrying(
  from: LockstepClient,
  load: () => Promise<void>,
  what: string = "some data",
): Promise<void> {
  while (client.peek() === from) {
    const isLoaded = load().then(() => true);
    if ((await showingFailure(what, isLoaded)) === true) return;
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}
