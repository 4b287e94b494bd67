import type { NodeOptions } from "./options.ts";

/** Longest drain that leaves time for the rest of a stop, which takes 25 s at most. */
export const DRAIN_SECONDS_MAX = 10;
/** HAProxy's default check, three failures 2 s apart, takes 6 s. */
const BALANCED_SECONDS = 7;

/** Returns a node's time for draining; by default it drains if a proxy can send its requests to other members. */
export function drainSecondsOf({ drainSeconds, trustProxy = [], members = [] }: NodeOptions): number {
  return drainSeconds ?? (trustProxy.length > 0 && members.length > 1 ? BALANCED_SECONDS : 0);
}
