import { join } from "node:path";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import { Role } from "@lockstep/domain/contract/context";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { withoutAddresses } from "@lockstep/gateway/http/public-status";
import { Problem } from "@lockstep/gateway/problem";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import { UNLISTED_ROUTE, unlistedRoute } from "@lockstep/web/unlisted-route";
import { DirectorySize } from "./files/directory-size.ts";
import { NODE_ACTIONS, type NodeAction, NodeControl } from "./local-cluster/node-control.ts";
import type { NodeOptions } from "./options/options.ts";

/**
 * `GET /v1/cluster`: this node's state and, for internal clients, the addresses of the others.
 * `POST /v1/cluster/nodes/:nodeId/:action`: stops and starts nodes of a local cluster for development.
 */
export function clusterRoutes(node: RunningNode, options: NodeOptions): GatewayPlugin {
  return async (app) => {
    const control = NodeControl.of(options);
    const log = new DirectorySize(join(options.data, `node-${options.node}`));
    app.get("/v1/cluster", UNLISTED_ROUTE, async (request, reply) => {
      const isInternal = await app.isInternal(request);
      const { consistency, stages } = node.node;
      const total = stages.summary().find(({ stage }) => stage === "total"); // Undefined until the node has led.
      reply.header("cache-control", "no-store");
      return {
        ...(isInternal ? node.status() : withoutAddresses(node.status())),
        agreedIndex: consistency.agreedIndex,
        logBytes: await log.bytes(),
        latency: total && { count: total.count, buckets: total.buckets },
        canControl: control !== undefined,
        isCutOff: node.node.peers.isCutOff ?? false,
      };
    });
    if (control === undefined) return;
    app.post<{ Params: { nodeId: string; action: string } }>(
      "/v1/cluster/nodes/:nodeId/:action",
      unlistedRoute({
        roles: Role.Operator,
        right: "operate",
        refusal: "Only operators may stop and start nodes.",
      }),
      async (request, reply) => {
        const { nodeId, action } = request.params;
        control.check(request);
        if (!NODE_ACTIONS.includes(action as NodeAction)) {
          throw new Problem("NOT_FOUND", `Unknown action. The actions are ${NODE_ACTIONS.join(", ")}.`);
        }
        control.send(Number(nodeId), action as NodeAction);
        return reply.code(202).send({ nodeId: Number(nodeId), action });
      },
    );
  };
}
