import { setFlagsFromString } from "node:v8";
import { inlineMore } from "@lockstep/cluster/inlining";

/**
 * Sets V8 up for a FIX gateway, in the whole process. A request passes through far more code than one over a WebSocket.
 * Together, these flags save about a tenth of its CPU time (`npm run loadtest -- against HEAD --loads fix`).
 */
export function setRuntimeFlags(): void {
  inlineMore();
  // Requests and reports wait for the log, so some survive a scavenge. V8 would allocate later ones in the old generation,
  // where they keep their strings alive until the next full collection, which doubles the time of each scavenge.
  setFlagsFromString("--no-allocation-site-pretenuring");
  // Each scavenge copies all that is under way, so there should be few. V8 begins one at 80% of the young generation.
  setFlagsFromString("--minor-gc-task-trigger=95");
}
