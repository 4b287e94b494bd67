import type { LockstepClient } from "@lockstep/gateway/client";
import { client } from "./session.ts";

const PAUSE_MS = 1_000;

/** Loads data that a screen requires, and repeats the request while the cluster has no leader. */
export async function keepTrying(from: LockstepClient, load: () => Promise<void>): Promise<void> {
  while (client.peek() === from) {
    try {
      await load();
      return;
    } catch {
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }
}
