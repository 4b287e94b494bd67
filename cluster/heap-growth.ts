import { setFlagsFromString } from "node:v8";
import type { Scheduler } from "./node/ports.ts";

const BUSY_COMMANDS_PER_SECOND = 5_000;

/**
 * Lets each heap of this process grow to three times its live size between full collections, once the node is busy.
 *
 * V8 chooses a factor from 1.1 to 4, by how fast objects grow old. Those of a node hardly do, so it gets the lowest. But the
 * buffers of sockets count against that room until a scavenge frees them, and then start a full collection every few megabytes.
 * With the client library at full load, that was a sixth of the CPU time of node and client.
 *
 * The flag is not set at the start, because V8 rejects cached bytecode that was compiled with other flags.
 *
 * @param position returns the node's applied position
 * @returns a function that stops watching
 */
export function growHeapWhenBusy(
  position: () => number,
  scheduler: Pick<Scheduler, "every">,
  setFlags: (flags: string) => void = setFlagsFromString,
): () => void {
  let before = position();
  const stop = scheduler.every(1_000, () => {
    const applied = position() - before;
    before += applied;
    if (applied < BUSY_COMMANDS_PER_SECOND) return;
    setFlags("--heap-growing-percent=200");
    stop();
  });
  return stop;
}
