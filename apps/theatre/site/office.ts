import { randomUUID } from "node:crypto";
import type { LockstepApi, Requester } from "../client/index.ts";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { patiently } from "@lockstep/gateway/requests/patiently";

export type Office = Pick<Requester<LockstepApi>, "command" | "query">;

/**
 * Returns the cluster's services in the name of one caller. Requests wait for the election of a new leader; the cluster
 * applies a command once, also after a retry.
 */
export function officeFor(cluster: GatewayCluster, caller: Caller): Office {
  return {
    command: (path, fields, { idempotencyKey = randomUUID() } = {}) =>
      patiently(async () => (await cluster.send(caller, path, fields, idempotencyKey)).body as never),
    query: (path, fields, { consistency = "linearizable" } = {}) =>
      patiently(async () => (await cluster.query(caller, path, fields, { consistency })).body as never),
  };
}
