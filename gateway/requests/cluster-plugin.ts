import type { FastifyPluginAsync } from "fastify";
import { sharedPlugin } from "../shared-plugin.ts";
import { type ClusterOptions, GatewayCluster } from "./gateway-cluster.ts";

/** Adds `app.cluster`. */
export const clusterPlugin: FastifyPluginAsync<ClusterOptions> = sharedPlugin(async (app, options) => {
  const cluster = new GatewayCluster({ ...options, logger: app.log });
  app.decorate("cluster", cluster);
  const sweep = setInterval(() => cluster.pendingAnswers.sweep(options.monotonicNow()), SWEEP_INTERVAL_MS);
  sweep.unref();
  app.addHook("onClose", (_app, done) => {
    clearInterval(sweep);
    cluster.close();
    done();
  });
});

const SWEEP_INTERVAL_MS = 250;
