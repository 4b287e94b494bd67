import { encodeRejected } from "@lockstep/cluster/state-machine/system-messages";
import { application } from "../fuzzed-products.ts";
import { type ClusterPort, type ClusterStatus, Outcome } from "@lockstep/gateway/cluster-port";
import { createGateway, type Gateway, type GatewayOptions } from "@lockstep/gateway/gateway";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { createLogger } from "@lockstep/gateway/logger";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { NO_STATUS } from "@lockstep/domain/contract/cluster-port";

export const KEY = "dev-0123456789abcdef";

/** A gateway to a cluster that rejects all requests; it collects the errors that the gateway does not expect. */
export interface FuzzGateway {
  readonly gateway: Gateway;
  readonly parts: GatewayCluster;
  /** Unexpected errors, as they were logged. */
  readonly unexpected: unknown[];
}

export async function fuzzGateway(): Promise<FuzzGateway> {
  const unexpected: unknown[] = [];
  const logger = createLogger("silent");
  const note = (facts: unknown): void => {
    if (typeof facts === "object" && facts !== null && "err" in facts) unexpected.push(facts.err);
  };
  Object.assign(logger, { warn: note, error: note, child: () => logger });
  let parts: GatewayCluster | undefined;
  const options: GatewayOptions = {
    protocols: application.protocols,
    port: new RejectingCluster(),
    keySource: (made) => {
      parts = made;
      return { find: async () => undefined, onChange: () => {} };
    },
    developmentKeys: [{ key: KEY, principalId: 5, roles: 15 }],
    limits: { requestsPerSecondMax: 1_000_000_000 },
    logger,
  };
  return { gateway: await createGateway(options), parts: parts!, unexpected };
}

class RejectingCluster implements ClusterPort {
  private readonly rejection = encodeRejected({ schemaId: accountsContract.schemaId, code: 3, value: 1 });

  submit(...[, , , listener, tag]: Parameters<ClusterPort["submit"]>): void {
    listener.onAnswer(tag, Outcome.Replied, this.rejection, 1);
  }
  query(...[, , , listener, tag]: Parameters<ClusterPort["query"]>): void {
    listener.onAnswer(tag, Outcome.Replied, this.rejection, 1);
  }
  subscribe(): { close: () => void } {
    return { close: () => {} };
  }
  status(): ClusterStatus {
    return { ...NO_STATUS, nodeId: 1, role: "leader", leaderId: 1 };
  }
}
