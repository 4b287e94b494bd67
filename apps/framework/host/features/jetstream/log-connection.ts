import { setTimeout as delay } from "node:timers/promises";
import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { type KV, Kvm } from "@nats-io/kv";
import { type ObjectStore, Objm } from "@nats-io/obj";
import type { NatsConnection } from "@nats-io/transport-node";
import type { Logger } from "@lockstep/cluster/node/ports";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { closeNats, connectNats, NatsServersError, throttledWarnings } from "../nats-connection.ts";
import { withCreationLock } from "./creation-lock.ts";
import type { LogAddress } from "./log-address.ts";
import {
  checkMaxPayload,
  checkSettings,
  hasStreams,
  LogSettingsError,
  openLogStream,
  streamsOfLog,
} from "./log-stream.ts";

const TRY_AGAIN_MS = 1_000;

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
 * @param logger of a node, which waits for servers that cannot be reached, however long; a tool has none, and fails
 * @throws LogSettingsError, NatsServersError
 */
export async function openLogConnection(address: LogAddress, logger?: Logger): Promise<LogConnection> {
  const warn = throttledWarnings(logger, address.servers);
  for (;;) {
    try {
      return await openOnce(address, logger);
    } catch (error) {
      if (error instanceof CodedError) throw new LogSettingsError(error.message); // Trying again does not help.
      const isAway = error instanceof NatsServersError && error.code === "NATS_UNREACHABLE";
      if (!isAway || logger === undefined) throw error;
      warn(`${error.message}; waiting`);
    }
    await delay(TRY_AGAIN_MS);
  }
}

async function openOnce(address: LogAddress, logger: Logger | undefined): Promise<LogConnection> {
  const { name } = address;
  const connection = await connectNats({ ...address, name: "lockstep-log", logger });
  try {
    checkMaxPayload(connection.info!);
    const manager = await jetstreamManager(connection);
    const client = jetstream(connection);
    const streams = streamsOfLog(name);
    const [stream, leaseStream, snapshotStream] = streams;
    const open = async (): Promise<LogConnection> => {
      const replicas = await openLogStream(manager, stream);
      const leases = await new Kvm(client).create(`${name}-lease`, {
        replicas,
        history: 1,
        allow_direct: false,
      });
      const snapshots = await new Objm(client).create(`${name}-snapshots`, { replicas, storage: "file" });
      checkSettings("lease", (await manager.streams.info(leaseStream)).config);
      checkSettings("snapshots", (await manager.streams.info(snapshotStream)).config);
      return { name, stream, connection, client, manager, leases, snapshots, replicas };
    };
    const needsLock = connection.info?.cluster !== undefined && !(await hasStreams(manager, streams));
    return await (needsLock ? withCreationLock(connection, name, open) : open());
  } catch (error) {
    await closeNats(connection);
    throw error instanceof LogSettingsError ? error : new NatsServersError(address.servers, error);
  }
}
