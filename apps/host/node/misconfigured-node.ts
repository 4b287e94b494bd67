import type { RunningNode } from "@lockstep/cluster/node/start-node";
import { Problem } from "@lockstep/gateway/problem";
import type { onRequestAsyncHookHandler } from "fastify";

/** Refuses requests while the node has the wrong secret: pages and ticket routes use it without asking the cluster. */
export function refuseWhileMisconfigured({ node }: RunningNode): onRequestAsyncHookHandler {
  return async ({ url }) => {
    const { quarantine } = node.nodeState;
    if (quarantine?.setting === undefined || url.startsWith("/v1/cluster")) return;
    throw new Problem("QUARANTINED", quarantine.text);
  };
}
