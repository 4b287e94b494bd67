import type { JsonSchema } from "@lockstep/domain/contract/wire/json/json-schema";
import type { FastifyInstance } from "fastify";
import type { DevelopmentKey } from "../access/authenticator.ts";
import { type ClusterPort, type ClusterStatus, NO_STATUS } from "../cluster-port.ts";
import { createGateway } from "../gateway.ts";
import type { GatewayLimits } from "../limits.ts";
import { createLogger } from "../logger.ts";

export interface BareRouteOptions {
  readonly url: string;
  readonly bodySchema: JsonSchema;
  readonly replySchema: JsonSchema;
  /** Answer to every request. */
  readonly reply: object;
  readonly developmentKey: DevelopmentKey;
  readonly limits?: Partial<GatewayLimits>;
}

/**
 * Creates a gateway without contracts, with one route that validates its body by the schema in Fastify's own way and
 * answers at once: it measures the cost of the gateway's plugins without a cluster.
 */
export async function createBareRoute(options: BareRouteOptions): Promise<FastifyInstance> {
  const { app } = await createGateway({
    protocols: [],
    port: noCluster,
    keySource: () => ({ find: async () => undefined, onChange: () => {} }),
    developmentKeys: [options.developmentKey],
    logger: createLogger("warn"),
    ...(options.limits === undefined ? {} : { limits: options.limits }),
    plugins: [
      async (routes) => {
        routes.post(options.url, {
          schema: { body: options.bodySchema, response: { 200: options.replySchema } },
          config: { access: "caller" },
          handler: async () => options.reply,
        });
      },
    ],
  });
  return app;
}

const status: ClusterStatus = {
  ...NO_STATUS,
  nodeId: 1,
  role: "leader",
  term: 1,
  leaderId: 1,
  lastPosition: 1,
  commitPosition: 1,
  appliedPosition: 1,
  clusterTimeUs: 1,
};

/** Port without a cluster: the route needs only the headers that every answer carries. */
const noCluster: ClusterPort = {
  submit: () => {},
  query: () => {},
  subscribe: () => ({ close: () => {} }),
  status: () => status,
};
