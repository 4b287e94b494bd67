import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";

/** Lag of the nodes' histories when a load stopped. */
export interface HistoryLag {
  /** Commands that the slowest node had not taken. */
  readonly commands: number;
  /** Time until all nodes had caught up; `undefined` if some had not after several minutes. */
  readonly seconds: number | undefined;
}

const LOOK_SECONDS = 0.1;
const SECONDS_MAX = 300;

/** @returns `undefined` when a node keeps no history */
export async function measureHistoryLag(cluster: ClusterProcesses): Promise<HistoryLag | undefined> {
  const beganMs = performance.now();
  const commands = await historyLagOf(cluster);
  if (commands === undefined) return undefined;
  for (;;) {
    const seconds = (performance.now() - beganMs) / 1_000;
    if ((await historyLagOf(cluster)) === 0) return { commands, seconds };
    if (seconds > SECONDS_MAX) return { commands, seconds: undefined };
    await pause(LOOK_SECONDS);
  }
}

/** Reads the largest lag of the nodes' histories, in commands; `undefined` if they keep none. */
export async function historyLagOf(cluster: ClusterProcesses): Promise<number | undefined> {
  const lags: number[] = [];
  for (const nodeId of cluster.nodeIds) {
    const status = await cluster.status(nodeId);
    if (status === undefined) lags.push(Infinity); // The node is too busy to answer.
    else if (status.history === undefined) return undefined;
    else lags.push(status.history.lag);
  }
  return Math.max(...lags);
}
