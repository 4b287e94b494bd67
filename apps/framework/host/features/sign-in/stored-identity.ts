import { GATEWAY, type Identity } from "@lockstep/gateway/access/browser-sessions";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { RejectedError } from "@lockstep/gateway/problem";
import { retryDuringElection } from "@lockstep/gateway/requests/election-retry";

/** Identity that the log links to a principal. */
export interface StoredIdentity extends Identity {
  readonly principalId: number;
  /** Public key of a passkey, in Base64. */
  readonly publicKey: string;
}

/** @returns undefined if the log has no such identity */
export async function findIdentity(
  cluster: GatewayCluster,
  { kind, identity }: Identity,
): Promise<StoredIdentity | undefined> {
  try {
    const { body } = await retryDuringElection(() =>
      cluster.query(GATEWAY, "access.identity", { kind, identity }),
    );
    return body as unknown as StoredIdentity;
  } catch (error) {
    if (error instanceof RejectedError && error.code === "UNKNOWN_IDENTITY") return undefined;
    throw error;
  }
}
