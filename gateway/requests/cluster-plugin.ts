import { AsyncResource } from "node:async_hooks";
import type { FastifyPluginAsync } from "fastify";
import { sharedPlugin } from "../shared-plugin.ts";
import { type ClusterOptions, GatewayCluster } from "./gateway-cluster.ts";

/** Adds `app.cluster`. */
export const clusterPlugin: FastifyPluginAsync<ClusterOptions> = sharedPlugin(async (app, options) => {
  const cluster = new GatewayCluster({ ...options, logger: app.log });
  app.decorate("cluster", cluster);
  const { pendingAnswers } = cluster;
  let timer: NodeJS.Timeout | undefined;
  // Bound, because it serves all requests and must not run in the async context of the first.
  const sweep = AsyncResource.bind((): void => {
    pendingAnswers.sweep(options.monotonicNow());
    if (pendingAnswers.inFlight > 0) return;
    clearInterval(timer);
    timer = undefined;
  });
  pendingAnswers.onBusy = (): void => {
    timer ??= setInterval(sweep, SWEEP_INTERVAL_MS).unref();
  };
  if (pendingAnswers.inFlight > 0) pendingAnswers.onBusy();
  app.addHook("onClose", (_app, done) => {
    pendingAnswers.onBusy = undefined;
    clearInterval(timer);
    cluster.close();
    done();
  });
});

const SWEEP_INTERVAL_MS = 250;
