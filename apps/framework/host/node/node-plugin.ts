import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { TaskHealth } from "@lockstep/cluster/node/watches/task-health";
import { Problem } from "@lockstep/gateway/problem";
import type { FastifyInstance, onRequestAsyncHookHandler } from "fastify";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { contractPage } from "@lockstep/web/contract-page";
import { manualPlugin } from "@lockstep/web/manual-plugin";
import type { NodeHooks, NodeSetup } from "../feature.ts";
import { demoSiteOf, type Simulators } from "../ports/demo-data.ts";
import { clusterMetrics } from "./cluster-metrics.ts";
import { clusterRoutes } from "./cluster-routes.ts";
import { deploymentRoute } from "./deployment-route.ts";
import { type EventSource, eventSourceOf } from "../history/event-source.ts";
import { WorkerPool } from "./workers/worker-pool.ts";
import { openSecretBox } from "./files/key-file.ts";
import type { NodeOptions } from "./options/options.ts";
import { trafficMetrics } from "./traffic-metrics.ts";
import { ownFirst } from "./versions/package-contracts.ts";
import { pendingMigrationsCheck } from "./versions/pending-migrations.ts";
import type { PersonalData } from "@lockstep/cluster/personal/personal-data";

declare module "fastify" {
  interface FastifyInstance {
    /** Derives 32 secret bytes for a purpose, the same on all nodes of the cluster. */
    secretFor: (purpose: string) => Uint8Array;
    /** Options of this node's start. */
    nodeOptions: NodeOptions;
    simulators: Simulators;
    /** Where background work reports that it fails. */
    tasks: TaskHealth;
    /** Threads for CPU-heavy work of routes and effects. */
    workers: WorkerPool;
    /** Gives threads the node's committed events. */
    eventSource: EventSource;
    /** Decrypts personal data that do not come through `app.cluster`; undefined if no service has any. */
    personalData: PersonalData | undefined;
  }
}

/**
 * Routes of a node's gateway beside the contracts: the cluster's state, those of the features and the application, and
 * at `/` a page generated from the contracts, unless one of those serves a page there.
 */
export function nodePlugin(
  { application, options, directory }: NodeSetup,
  node: RunningNode,
  features: readonly NodeHooks[],
): GatewayPlugin {
  return async (app) => {
    app.decorate("nodeOptions", options);
    app.decorate("tasks", node.node.report.tasks);
    const secrets = openSecretBox(options.data);
    app.decorate("secretFor", (purpose) => secrets.derive(purpose));
    app.decorate("personalData", node.node.personal);
    addWorkers(app);
    app.decorate("eventSource", eventSourceOf(application, node, directory));
    node.node.report.retirementChecks.push(pendingMigrationsCheck(app));
    app.addHook("onRequest", refuseWhileMisconfigured(node));
    app.decorate("nodeUrls", () => node.status().members.flatMap(({ gatewayUrl }) => gatewayUrl ?? []));
    await app.register(clusterRoutes(node, options));
    await app.register(deploymentRoute(node, options, directory));
    await app.register(clusterMetrics(node, directory));
    await app.register(trafficMetrics(node.node.traffic, application));
    for (const feature of features) await feature.addRoutes?.(app, node);
    const { plugins } = features.find((feature) => feature.plugins !== undefined) ?? application;
    for (const plugin of plugins ?? []) await app.register(plugin);
    const demoSite = demoSiteOf(application, options);
    if (demoSite !== undefined) await app.register(onlyInDemo(await demoSite.plugin()));
    await app.register(manualPlugin);
    if (app.hasRoute({ method: "GET", url: "/" })) return;
    const contracts = ownFirst(application.protocols).map(({ contract }) => contract);
    await app.register(contractPage({ name: application.name, contracts }));
  };
}

/** Hides routes unless the log is a demo's, which is known only after they are added. */
export function onlyInDemo(plugin: GatewayPlugin): GatewayPlugin {
  return async (app) => {
    app.addHook("onRequest", async () => {
      if (!(await app.simulators.confirm())) throw new Problem("NOT_FOUND", "Only a demo has this page.");
    });
    await app.register(plugin);
  };
}

export function addWorkers(app: FastifyInstance): void {
  const workers = new WorkerPool();
  app.decorate("workers", workers);
  app.addHook("onClose", () => workers.close());
}

/** Refuses requests while the node has the wrong secret: pages and ticket routes use it without asking the cluster. */
function refuseWhileMisconfigured({ node }: RunningNode): onRequestAsyncHookHandler {
  return async ({ url }) => {
    const { quarantine } = node.nodeState;
    if (quarantine?.setting === undefined || url.startsWith("/v1/cluster")) return;
    throw new Problem("QUARANTINED", quarantine.text);
  };
}
