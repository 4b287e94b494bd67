import { setTimeout as sleep } from "node:timers/promises";
import type { ClusterPort } from "@lockstep/gateway/cluster-port";

const WAIT_MS_MAX = 3_000;
const LOOK_MS = 20;

/**
 * Waits until this node has applied a position that the client knows from another node. Positions of the future end the
 * wait after some seconds.
 */
export async function reached(port: ClusterPort, position: number): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  while (port.status().appliedPosition < position && performance.now() < deadlineMs) await sleep(LOOK_MS);
}
