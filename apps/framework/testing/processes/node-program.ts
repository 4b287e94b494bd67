import { fileURLToPath } from "node:url";
import { type Application, servicesModuleOf } from "@lockstep/host/application";

/** Program of a node; its arguments also include `--node ID --members LIST --data DIRECTORY`. */
export interface NodeProgram {
  /** A function is called at every start. */
  readonly script: string | ((nodeId: number) => string);
  readonly args: readonly string[];
  /** Output that shows that the node is up. */
  readonly ready: RegExp;
  /** Longest time until it is up, if a start may take longer than a test waits. */
  readonly readySeconds?: number;
}

/**
 * Argument that keeps a busy machine from causing elections. A killed leader is replaced at once all the same, because
 * its connections close; only a silent leader and a restart of all nodes take longer.
 */
export const LONG_ELECTION_TIMEOUT = "--election-timeout-ms=3000";
/** A snapshot at the full hour would surprise whichever test runs then: a node that is busy with it leaves out the test's own. */
export const NO_HOURLY_SNAPSHOTS = "--snapshot-minutes=0";

/** Describes a node with its gateway, as `npm start` runs it, but without the demo. */
export function nodeProgram(script: NodeProgram["script"], ...args: readonly string[]): NodeProgram {
  return {
    script,
    // Token for bootstrapping a cluster; it only takes effect if all disks are empty.
    args: ["--init", "1", "--log-level", "error", "--no-demo", ...args],
    ready: /Ctrl-C/,
  };
}

/** Returns the compiled `main.js` that runs an application. */
export function mainOf(application: Application): string {
  return fileURLToPath(new URL("main.js", servicesModuleOf(application).url));
}
