import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { readAddresses } from "@lockstep/host/node/node-addresses";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import { runningNode, runningPid } from "./running-node.ts";

const RESTART_MS_MAX = 120_000;
const POLL_MS = 200;

/**
 * Lets the process that started a node of this machine stop it and start it again. Waits until the node serves clients.
 *
 * @throws CodedError
 */
export async function restartNode(directory: string, nodeId: number): Promise<void> {
  const { pid } = runningNode(directory);
  const { url, developmentKey = "" } = readAddresses(directory)!;
  const reply = await outgoingFetch(`${url}/v1/cluster/nodes/${nodeId}/restart`, {
    method: "POST",
    headers: { "X-Lockstep-Key": developmentKey },
  });
  if (!reply.ok) {
    throw new CodedError(
      "NOT_STARTED_HERE",
      `npm start did not start node ${nodeId} on this machine: stop its process, and start it as before`,
    );
  }
  const end = performance.now() + RESTART_MS_MAX;
  while (performance.now() < end) {
    await delay(POLL_MS);
    if ((runningPid(directory) ?? pid) === pid) continue;
    const answer = await outgoingFetch(`${url}/readyz`).catch(() => undefined); // The port is closed for a moment.
    if (answer?.ok === true) return;
  }
  const log = join(directory, "node.log");
  throw new CodedError("NOT_RESTARTED", `node ${nodeId} does not serve clients yet; its log is ${log}`);
}
