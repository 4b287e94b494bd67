import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { type KV, Kvm } from "@nats-io/kv";
import { type ObjectStore, Objm } from "@nats-io/obj";
import type { NatsConnection } from "@nats-io/transport-node";
import type { Logger } from "@lockstep/cluster/node/ports";
import { closeNats, connectNats } from "../nats-connection.ts";
import { withCreationLock } from "./creation-lock.ts";
import type { LogAddress } from "./log-address.ts";
import { checkMaxPayload, hasStreams, openLogStream, streamsOfLog } from "./log-stream.ts";

/** The stream, the buckets and the connection that a log on NATS servers consists of. */
export interface LogConnection {
  readonly name: string;
  /** Name of the stream, and the subject of its messages. */
  readonly stream: string;
  readonly connection: NatsConnection;
  readonly client: JetStreamClient;
  readonly manager: JetStreamManager;
  readonly leases: KV;
  readonly snapshots: ObjectStore;
  readonly replicas: number;
}

/**
 * Connects, and creates the stream and the buckets if they are missing: with three replicas, or one while fewer than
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
    const streams = streamsOfLog(name);
    const [stream] = streams;
    const open = async (): Promise<LogConnection> => {
      const replicas = await openLogStream(manager, stream);
      const leases = await new Kvm(client).create(`${name}-lease`, {
        replicas,
        history: 1,
        allow_direct: false,
      });
      const snapshots = await new Objm(client).create(`${name}-snapshots`, { replicas, storage: "file" });
      return { name, stream, connection, client, manager, leases, snapshots, replicas };
    };
    const needsLock = connection.info?.cluster !== undefined && !(await hasStreams(manager, streams));
    return await (needsLock ? withCreationLock(connection, name, open) : open());
  } catch (error) {
    await closeNats(connection);
    throw error;
  }
}
