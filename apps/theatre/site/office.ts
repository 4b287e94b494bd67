import { randomUUID } from "node:crypto";
import type { LockstepApi, Requester } from "../client/index.ts";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { retryDuringElection } from "@lockstep/gateway/requests/election-retry";

export type Office = Pick<Requester<LockstepApi>, "command" | "query">;

/**
 * Returns the cluster's services in the name of one caller. Requests wait for the election of a new leader; the cluster
 * applies a command once, also after a retry.
 */
export function officeFor(cluster: GatewayCluster, caller: Caller): Office {
  return {
    command: (path, fields, { idempotencyKey = randomUUID() } = {}) =>
      retryDuringElection(
        async () => (await cluster.send(caller, path, fields, idempotencyKey)).body as never,
      ),
    query: (path, fields, { consistency = "linearizable" } = {}) =>
      retryDuringElection(
        async () => (await cluster.query(caller, path, fields, { consistency })).body as never,
      ),
  };
}

/** Options of a query that this node answers from its own state. */
export const LOCAL = { consistency: "local" } as const;

/** Resolves to undefined if the office does not know the subject of a request, or no longer does. Other errors pass. */
export function unlessUnknown<Reply>(asked: Promise<Reply>): Promise<Reply | undefined> {
  return unlessRejected(asked, "UNKNOWN_PAYMENT", "UNKNOWN_HOLD", "UNKNOWN_SHOW", "NO_QUEUE", "NOT_IN_QUEUE");
}

/**
 * Resolves to undefined during an upgrade: while the active version of the office lacks the request, or the leader's
 * build does not know it.
 */
export function unlessInactive<Reply>(asked: Promise<Reply>): Promise<Reply | undefined> {
  return unlessRejected(asked, "UNSUPPORTED", "INVALID_MESSAGE");
}

/** True once the version with the ledger of payments is active. @param office requests of the box office */
export async function hasLedger(office: Office): Promise<boolean> {
  return (await unlessInactive(office.query("ticketing.order-payments", { orderId: "0" }))) !== undefined;
}

export function unlessRejected<Reply>(asked: Promise<Reply>, ...codes: string[]): Promise<Reply | undefined> {
  return asked.catch((error: unknown) => {
    if (codes.includes((error as { readonly code?: string }).code ?? "")) return undefined;
    throw error;
  });
}
