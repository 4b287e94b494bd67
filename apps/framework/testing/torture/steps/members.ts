import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import { pause, until } from "../../until.ts";
import type { Cluster } from "../cluster.ts";
import type { Step } from "../scenario.ts";
import type { NodeChoice } from "../stage.ts";

const DONE_SECONDS_MAX = 60;
const BETWEEN_TRANSFERS_SECONDS = 0.5;

/** Adds the spare node as a learner, and promotes it after it has caught up. */
export const addSpare: Step = {
  text: "add the spare node, and promote it when it has caught up",
  run: async ({ cluster, network }) => {
    const nodeId = cluster.spare;
    const [peerAddress, clientAddress] = [network.peerAddress(nodeId), network.clientAddress(nodeId)];
    const member = { nodeId, peerAddress, clientAddress, gatewayUrl: network.gatewayUrl(nodeId) };
    await cluster.ask(await cluster.awaitLeader(), { ask: "addMember", member });
    cluster.members = [...cluster.members, nodeId];
    await cluster.startNodes(nodeId);
    await askUntilDone(cluster, { ask: "promoteMember", nodeId });
  },
};

/**
 * Repeats a request until it is accepted. Refusals are temporary: a node is behind, another change is in progress, or
 * the leader has changed.
 */
async function askUntilDone(cluster: Cluster, request: AdminRequest): Promise<void> {
  let refusal = "";
  const isDone = async (): Promise<boolean> => {
    try {
      await cluster.ask(await cluster.awaitLeader(), request);
      return true;
    } catch (error) {
      refusal = (error as Error).message;
      return false;
    }
  };
  await until(isDone, () => `${request.ask} is done: ${refusal}`, DONE_SECONDS_MAX);
}

/** Removes nodes for good, and stops their processes. */
export function remove(who: NodeChoice): Step {
  return {
    text: `remove ${who.text} from the members, and stop it`,
    run: async (stage) => {
      const { cluster } = stage;
      for (const nodeId of await stage.choose(who)) {
        await cluster.ask(await cluster.awaitLeader(), { ask: "removeMember", nodeId });
        cluster.members = cluster.members.filter((member) => member !== nodeId);
        await cluster.terminate(nodeId);
      }
    },
  };
}

export function transferOften(share: number): Step {
  return {
    text: "hand the lead over, again and again",
    run: async ({ cluster, seconds, log: tell }) => {
      const endMs = performance.now() + seconds * share * 1_000;
      let transfers = 0;
      while (performance.now() < endMs) {
        const before = await cluster.awaitLeader();
        await askUntilDone(cluster, { ask: "transferLeader" });
        const hasMoved = async (): Promise<boolean> => ![0, before].includes(await cluster.highestLeader());
        await until(hasMoved, `node ${before} has handed the lead over`);
        transfers++;
        await pause(BETWEEN_TRANSFERS_SECONDS);
      }
      tell(`the lead moved ${transfers} times`);
    },
  };
}

/** Transfers leadership to the node of the previous step. */
export const transferToIt: Step = {
  text: "hand the lead over to it",
  run: async ({ cluster, victims }) => {
    const nodeId = victims[0]!;
    await askUntilDone(cluster, { ask: "transferLeader", nodeId });
    const leads = async (): Promise<boolean> => (await cluster.highestLeader()) === nodeId;
    await until(leads, `node ${nodeId} leads`);
  },
};
