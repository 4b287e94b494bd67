import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { type KV, Kvm } from "@nats-io/kv";
import type { NatsConnection } from "@nats-io/transport-node";
import type { Logger } from "@lockstep/cluster/node/ports";
import { closeNats, connectNats } from "../nats-connection.ts";
import type { LogAddress } from "./log-address.ts";
import { checkMaxPayload, openLogStream } from "./log-stream.ts";

/** The stream, the bucket and the connection that a log on NATS servers consists of. */
export interface LogConnection {
  readonly name: string;
  /** Name of the stream, and the subject of its messages. */
  readonly stream: string;
  readonly connection: NatsConnection;
  readonly client: JetStreamClient;
  readonly manager: JetStreamManager;
  readonly leases: KV;
  readonly replicas: number;
}

/**
 * Connects, and creates the stream and the bucket if they are missing: with three replicas, or one while fewer than
 * three servers are up.
 *
 * @param logger reports lost and restored connections
 * @throws LogSettingsError, and the client's error when no server answers
 */
export async function openLogConnection(address: LogAddress, logger?: Logger): Promise<LogConnection> {
  const { name } = address;
  const connection = await connectNats({ ...address, name: "lockstep-log", logger });
  try {
    checkMaxPayload(connection.info!);
    const manager = await jetstreamManager(connection);
    const client = jetstream(connection);
    const stream = `${name}-log`;
    const replicas = await openLogStream(manager, stream);
    const leases = await new Kvm(client).create(`${name}-lease`, {
      replicas,
      history: 1,
      allow_direct: false,
    });
    return { name, stream, connection, client, manager, leases, replicas };
  } catch (error) {
    await closeNats(connection);
    throw error;
  }
}
