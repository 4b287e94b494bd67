import { join } from "node:path";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { SecretBox } from "@lockstep/gateway/access/secret-box";
import type { FastifyInstance } from "fastify";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { contractPage } from "@lockstep/web/contract-page";
import { manualPlugin } from "@lockstep/web/manual-plugin";
import type { Application } from "../application.ts";
import { clusterMetrics } from "./cluster-metrics.ts";
import { clusterRoutes } from "./cluster-routes.ts";
import type { LogServers } from "../features/jetstream/log-servers.ts";
import { logMetrics } from "../features/jetstream/log-metrics.ts";
import { effectMetrics } from "../features/effects/effect-metrics.ts";
import { effectRoutes } from "../features/effects/effect-routes.ts";
import { type Effects, NO_EFFECTS, NodeEffects } from "../features/effects/node-effects.ts";
import { type EventSource, eventSourceOf } from "../history/event-source.ts";
import { WorkerPool } from "./workers/worker-pool.ts";
import { openSecretBox } from "./files/key-file.ts";
import { refuseWhileMisconfigured } from "./misconfigured-node.ts";
import type { NodeOptions } from "./options/options.ts";
import { ownFirst } from "./versions/package-contracts.ts";
import type { Mailer } from "../features/sign-in/email-routes.ts";
import { providerOf } from "../features/sign-in/provider-options.ts";
import { signInPlugin } from "../features/sign-in/sign-in-plugin.ts";
import { pastRoutes } from "../history/time-machine/past-routes.ts";
import type {} from "@lockstep/gateway/metrics/metrics"; // app.metrics
import { Gauge } from "prom-client";
import { lastBackupSeconds } from "./files/backup-note.ts";
import type { PersonalData } from "@lockstep/cluster/personal/personal-data";
import { EmailOutbox } from "../features/email/outbox.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** Derives 32 secret bytes for a purpose, the same on all nodes of the cluster. */
    secretFor: (purpose: string) => Uint8Array;
    /** Options of this node's start. */
    nodeOptions: NodeOptions;
    /** Sends emails; undefined for an application without a mailer. */
    mailer: Mailer | undefined;
    effects: Effects;
    /** Threads for CPU-heavy work of routes and effects. */
    workers: WorkerPool;
    /** Gives threads the node's committed events. */
    eventSource: EventSource;
    /** Decrypts personal data that do not come through `app.cluster`; undefined if no service has any. */
    personalData: PersonalData | undefined;
  }
}

/**
 * Routes of a node's gateway beside the contracts: the cluster's state, past states, the application's own plugins, and
 * at `/` a page generated from the contracts, unless one of those plugins serves a page there.
 *
 * @param logServers undefined when the log is on the nodes' own disks
 */
export function nodePlugin(
  application: Application,
  node: RunningNode,
  options: NodeOptions,
  logServers: LogServers | undefined,
): GatewayPlugin {
  return async (app) => {
    app.decorate("nodeOptions", options);
    const secrets = openSecretBox(options.data);
    app.decorate("secretFor", (purpose) => secrets.derive(purpose));
    app.decorate("personalData", node.node.personal);
    addWorkers(app);
    const effects = new NodeEffects(app, node, application);
    app.decorate("effects", effects);
    const directory = join(options.data, `node-${options.node}`);
    app.decorate("eventSource", eventSourceOf(application, node, directory));
    await effects.load();
    app.addHook("onReady", async () => effects.complete());
    app.addHook("onRequest", refuseWhileMisconfigured(node));
    const nodeUrls = (): string[] => node.status().members.flatMap(({ gatewayUrl }) => gatewayUrl ?? []);
    app.decorate("nodeUrls", nodeUrls);
    await app.register(clusterRoutes(node, options));
    await app.register(clusterMetrics(node, directory));
    await app.register(effectRoutes(node));
    await app.register(effectMetrics(node));
    await app.register(backupMetrics(directory));
    await app.register(logMetrics(logServers));
    await app.register(pastRoutes(application, options));
    const { publicUrl, site } = options;
    // People sign in to the business of the public site, whatever else the application runs.
    const business =
      site === undefined ? undefined : application.features?.find((each) => each.site !== undefined);
    const siteName = site === undefined ? undefined : await business?.siteName?.(site);
    const mailer = await application.mailer?.(options, siteName);
    app.decorate("mailer", mailer);
    if (mailer instanceof EmailOutbox && app.personalData !== undefined) {
      mailer.followErasures(app.personalData);
    }
    app.addHook("onClose", async () => mailer?.close());
    const page = site === undefined ? undefined : "/staff/"; // A public site takes the place of the staff's page.
    const provider = providerOf(options);
    const title = siteName ?? (business ?? application).name;
    const currentTitle = async (): Promise<string> =>
      (await business?.currentSiteName?.(app, site!)) ?? title;
    await app.register(signInPlugin({ title, currentTitle, mailer, provider, publicUrl, page, nodeUrls }));
    const plugins = site === undefined ? application.plugins : application.site?.(site);
    for (const plugin of plugins ?? []) await app.register(plugin);
    await app.register(manualPlugin);
    if (app.hasRoute({ method: "GET", url: "/" })) return;
    const contracts = ownFirst(application.protocols).map(({ contract }) => contract);
    await app.register(contractPage({ name: application.name, contracts }));
  };
}

/** Gives a gateway without a node, such as that of partitions, the decorations that plugins of features rely on. */
export function decorateWithoutNode(app: FastifyInstance, secrets: SecretBox): void {
  app.decorate("nodeOptions", {} as NodeOptions); // Without options, no plugin takes payments or opens a port.
  app.decorate("secretFor", (purpose) => secrets.derive(purpose));
  app.decorate("nodeUrls", () => []); // A page stays at this address.
  app.decorate("effects", NO_EFFECTS);
  addWorkers(app);
}

function addWorkers(app: FastifyInstance): void {
  const workers = new WorkerPool();
  app.decorate("workers", workers);
  app.addHook("onClose", () => workers.close());
}

/** Adds the time of the node's last backup to `/metrics`. */
function backupMetrics(directory: string): GatewayPlugin {
  return async (app) => {
    void new Gauge({
      name: "lockstep_backup_timestamp_seconds",
      help: "Time of the node's last backup, in seconds since 1970; 0 before the first one.",
      registers: [app.metrics.registry],
      collect() {
        this.set(lastBackupSeconds(directory));
      },
    });
  };
}
