import { setTimeout as delay } from "node:timers/promises";
import type { Gateway } from "@lockstep/gateway/gateway";
import type {} from "@lockstep/gateway/http/graceful-close"; // app.isDraining, app.stopAccepting
import type { GatewayProcesses } from "./gateway-processes.ts";

/** Time in which a proxy uses up the connections that it has kept open. */
const LAST_REQUESTS_MS = 1_000;

/**
 * Takes a node out of its load balancer before it stops, without refusing a request: first for balancers that ask
 * `/readyz`, then for those that only notice a refused connection.
 *
 * @param processes undefined when the node's own gateway has the port
 */
export async function drain(
  { app }: Gateway,
  processes: GatewayProcesses | undefined,
  seconds: number,
): Promise<void> {
  app.isDraining = true;
  await delay(seconds * 1_000);
  (processes ?? app).stopAccepting();
  await delay(LAST_REQUESTS_MS);
}
