import { TaskHealth } from "@lockstep/cluster/node/watches/task-health";
import type { SecretBox } from "@lockstep/gateway/access/secret-box";
import { accessKeySource } from "@lockstep/gateway/access/access-keys";
import { createGateway, type Gateway } from "@lockstep/gateway/gateway";
import { createLogger } from "@lockstep/gateway/logger";
import { PartitionedPort } from "@lockstep/gateway/partitions/partitioned-port";
import { allProtocolsOf, feedOf } from "@lockstep/host/application";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { notationOf } from "@lockstep/host/node/notation/notation";
import type { LinkOption } from "@lockstep/host/node/options/links";
import { application } from "./application.ts";
import { exchangeRules } from "./exchange-rules.ts";
import { withExtensionRules } from "./extension-rules.ts";
import { PartitionClient } from "./partition-client.ts";
import { Register } from "./register.ts";
import { whole } from "./whole-application.ts";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { NO_EFFECTS } from "@lockstep/host/features/effects/node-effects";
import { addWorkers } from "@lockstep/host/node/node-plugin";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { manualPlugin } from "@lockstep/web/manual-plugin";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import { readBrand } from "@lockstep/host/node/brand";
import { RELEASE } from "@lockstep/host/node/release";

export interface PartitionGatewayOptions {
  readonly links: readonly LinkOption[];
  /** Seals the secrets of API keys; all gateways share its file. */
  readonly secretBox: SecretBox;
  /** Undefined in production. */
  readonly developmentKey: string | undefined;
  readonly logLevel: string;
  /** Sites, beside the gateway's own, whose pages may call it. */
  readonly allowOrigin: readonly string[];
}

export interface PartitionGateway {
  readonly gateway: Gateway;
  /** Clients of each partition. */
  readonly clients: readonly PartitionClient[];
  /** Port that presents all partitions as one cluster. */
  readonly port: PartitionedPort;
  stop(): Promise<void>;
}

/**
 * Starts a gateway in front of several partitions, with the routes, the page and the APIs of an exchange's own gateway.
 * It stores nothing, so there may be any number of them.
 */
export async function startPartitionGateway(options: PartitionGatewayOptions): Promise<PartitionGateway> {
  const { links, secretBox, developmentKey, logLevel, allowOrigin } = options;
  const clients = links.map((link) => new PartitionClient(link));
  const register = new Register(clients);
  const protocols = allProtocolsOf(application);
  const port = new PartitionedPort(clients, protocols, withExtensionRules(exchangeRules(register), whole));
  await register.found();
  const gateway = await createGateway({
    version: RELEASE,
    brand: readBrand(whole),
    apiGroups: whole.apiGroups,
    protocols,
    port,
    keySource: accessKeySource,
    secretBox,
    developmentKeys: developmentKey === undefined ? [] : [{ key: developmentKey, ...DEVELOPER }],
    production: developmentKey === undefined,
    forward: true,
    corsOrigins: allowOrigin,
    logger: createLogger(logLevel),
    forms: notationOf(whole.units),
    feed: feedOf(whole),
    plugins: [partitionRoutes(clients, secretBox, whole.plugins ?? [])],
  });
  return {
    gateway,
    clients,
    port,
    async stop() {
      register.stop();
      await gateway.close();
      for (const client of clients) client.stop();
    },
  };
}

/**
 * Registers an application's own plugins on the gateway, with the decorations of a node's gateway; `GET /v1/cluster`
 * reports the state of each partition.
 */
function partitionRoutes(
  partitions: readonly ClusterPort[],
  secrets: SecretBox,
  plugins: readonly GatewayPlugin[],
): GatewayPlugin {
  return async (app) => {
    decorateWithoutNode(app, secrets);
    app.get("/v1/cluster", UNLISTED_ROUTE, (_request, reply) => {
      reply.header("cache-control", "no-store");
      return reply.send({
        ...app.cluster.port.status(),
        members: [],
        canControl: false,
        partitions: partitions.map((port, at) => {
          const { leaderId, appliedPosition, clusterTimeUs, halted, shortage } = port.status();
          return { partition: at + 1, leaderId, appliedPosition, clusterTimeUs, halted, shortage };
        }),
      });
    });
    for (const plugin of [...plugins, manualPlugin]) await app.register(plugin);
  };
}

/** Gives this gateway, which has no node, the decorations that plugins of features rely on. */
function decorateWithoutNode(app: Parameters<GatewayPlugin>[0], secrets: SecretBox): void {
  app.decorate("nodeOptions", {} as NodeOptions); // Without options, no plugin takes payments or opens a port.
  app.decorate("secretFor", (purpose) => secrets.derive(purpose));
  app.decorate("nodeUrls", () => []); // A page stays at this address.
  app.decorate("tasks", new TaskHealth());
  app.decorate("effects", NO_EFFECTS);
  addWorkers(app);
}
