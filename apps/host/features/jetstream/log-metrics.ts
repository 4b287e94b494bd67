import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { addGauges } from "@lockstep/gateway/metrics/gauges";
import type {} from "@lockstep/gateway/metrics/metrics"; // app.metrics
import type { LogServers } from "./log-servers.ts";

/**
 * Adds the number of NATS servers that have the log to `/metrics`.
 *
 * @param servers undefined when the log is on the nodes' own disks: the gauges then have no samples
 */
export function logMetrics(servers: LogServers | undefined): GatewayPlugin {
  return async (app) => {
    addGauges(app.metrics.registry, "lockstep_jetstream_", {
      replicas: ["NATS servers that have the whole log.", () => servers?.replicas],
      replicas_wanted: ["NATS servers that should have the whole log.", () => servers?.replicasWanted],
      servers_away: ["NATS servers of the log that are offline or lagging.", () => servers?.serversAway],
    });
  };
}
