import type {
  AdminReply,
  AdminRequest,
  NodeAddress,
  NodeStatus,
} from "@lockstep/cluster/client/admin-messages";
import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { replyWith } from "../output/refusal.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Time for a node on a busy machine to answer. */
const CONNECT_MS_MAX = 3_000;

/** A client of the cluster, and the status of the first node that answered. */
export interface NativeConnection {
  readonly client: ClusterClient;
  readonly status: NodeStatus;
}

/** A node answered and refused the secret: it belongs to another cluster. */
export class WrongSecretError extends Error {
  override readonly name = "WrongSecretError";
  readonly code = "WRONG_SECRET";

  constructor(addresses: readonly string[]) {
    super(
      `the cluster at ${addresses.join(",")} has another client-secret than the one found here: ` +
        "pass its data directory, or one with a copy of the file, with --data",
    );
  }
}

/**
 * Connects to all nodes in parallel and keeps the client with the first answer, so that a node that hangs delays
 * nothing.
 *
 * @param addresses of native ports: `host:port`
 * @param secret the cluster's (cluster/client-protocol/client-secret.ts)
 * @throws WrongSecretError, NoAnswerError when no node answers within seconds
 */
export async function connectNatively(
  addresses: readonly string[],
  secret: Uint8Array,
  timeoutMs: number = CONNECT_MS_MAX,
): Promise<NativeConnection> {
  const clients = addresses.map((_, at) =>
    clientOf([...addresses.slice(at), ...addresses.slice(0, at)], secret),
  );
  const connections = clients.map(async (client): Promise<NativeConnection> => {
    const { status } = replyWith("status", await client.ask({ ask: "status" }, "near", timeoutMs));
    return { client, status };
  });
  let first: NativeConnection | undefined;
  try {
    return (first = await Promise.any(connections));
  } catch (error) {
    // The node gives the reason before it closes the connection; the client only reports that no answer came.
    const isProven = clients.every(({ lastError }) => !lastError.startsWith("NotProven"));
    if (!isProven) throw new WrongSecretError(addresses);
    throw (error as AggregateError).errors[0];
  } finally {
    for (const client of clients) if (client !== first?.client) client.stop();
  }
}

/**
 * Sends the leader an administrative request.
 *
 * @throws NoLeaderError when the cluster has no leader, NoAnswerError
 */
export async function askLeader(
  client: ClusterClient,
  request: AdminRequest,
  timeoutMs?: number,
): Promise<AdminReply> {
  try {
    return await client.ask(request, "leader", timeoutMs);
  } catch (error) {
    // This only looks for a better explanation. Without one, the first error is thrown.
    const near = await client.ask({ ask: "status" }, "near", CONNECT_MS_MAX).catch(() => undefined);
    if (near !== undefined && "status" in near && near.status.leaderId === 0) {
      throw new CodedError(
        "NO_LEADER",
        "NO_LEADER: no node leads, so nothing can be changed now; lockstep status gives advice",
      );
    }
    throw error;
  }
}

/**
 * Sends one member an administrative request, over a connection of its own.
 *
 * @throws WrongSecretError, NoAnswerError
 */
export async function askMember(
  { clientAddress }: NodeAddress,
  secret: Uint8Array,
  request: AdminRequest,
  timeoutMs: number,
): Promise<AdminReply> {
  const { client } = await connectNatively([clientAddress], secret);
  try {
    return await client.ask(request, "near", timeoutMs);
  } finally {
    client.stop();
  }
}

function clientOf(endpoints: readonly string[], secret: Uint8Array): ClusterClient {
  return new ClusterClient({
    dialer: new TcpDialer(),
    endpoints,
    secret,
    owner: DEVELOPER,
    world: nodeWorld,
    sessionWhenNeeded: true,
  });
}
