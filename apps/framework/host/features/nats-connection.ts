import type { Socket } from "node:net";
import type { Logger } from "@lockstep/cluster/node/ports";
import { connect, type NatsConnection } from "@nats-io/transport-node";

/** Interval of pings. After `PING_MS * (PINGS_MAX + 1)` without an answer, the client connects to another server. */
const PING_MS = 1_500;
const PINGS_MAX = 2;
const CONNECT_MS = 4_000;
const CLOSE_MS = 1_000;

interface NatsOptions {
  /** `host:port` of each. */
  readonly servers: readonly string[];
  readonly isTls: boolean;
  readonly user?: string;
  readonly password?: string;
  /** Names the connection on the servers. */
  readonly name: string;
  /** Reports lost and restored connections; tools have none. */
  readonly logger?: Pick<Logger, "info" | "warn"> | undefined;
}

/**
 * Connects to one of the servers, and to another one when the connection is lost or hangs.
 *
 * @throws the client's error when no server answers
 */
export async function connectNats(options: NatsOptions): Promise<NatsConnection> {
  const { servers, isTls, user, password, name, logger } = options;
  const connection = await connect({
    servers: [...servers],
    name,
    timeout: CONNECT_MS,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 200,
    pingInterval: PING_MS,
    maxPingOut: PINGS_MAX,
    ...(isTls ? { tls: {} } : {}),
    ...(user === undefined ? {} : { user }),
    ...(password === undefined ? {} : { pass: password }),
  });
  void watch(connection, logger);
  return connection;
}

/** Closes the connection, even if its server accepts no more bytes. */
export async function closeNats(connection: NatsConnection): Promise<void> {
  const cutting = setTimeout(() => socketOf(connection)?.destroy(), CLOSE_MS);
  await connection.close().finally(() => clearTimeout(cutting));
}

async function watch(connection: NatsConnection, logger: NatsOptions["logger"]): Promise<void> {
  for await (const status of connection.status()) {
    if (status.type === "staleConnection") {
      // Otherwise the client would wait until the hanging server has accepted all pending bytes.
      socketOf(connection)?.destroy();
    } else if (status.type === "disconnect") {
      logger?.warn({ server: status.server }, "lost the connection to a NATS server; trying another one");
    } else if (status.type === "reconnect") {
      logger?.info({ server: status.server }, "connected to a NATS server");
    }
  }
}

/** Finds the socket: the client has no call that ends a connection at once. */
function socketOf(connection: NatsConnection): Socket | undefined {
  return (connection as { protocol?: { transport?: { socket?: Socket } } }).protocol?.transport?.socket;
}
