import type { JetStreamManager, StreamConfig } from "@nats-io/jetstream";
import type { NatsConnection } from "@nats-io/transport-node";
import { withCreationLock } from "../jetstream/creation-lock.ts";
import { addStream, hasStreams, isOutOfRoom, REPLICAS } from "../jetstream/log-stream.ts";

/** NATS reserves a stream's limit when it is created, so small servers get the second one. */
const BYTES_MAX = 2 ** 30;
const SMALL_BYTES_MAX = 64 * 2 ** 20;
/** Marks the streams whose replicas the nodes manage. */
const DESCRIPTION = "Events of a Lockstep cluster";

/**
 * Creates the stream of `--publish` if it is missing. It drops its oldest events at a limit, because a full server also
 * refuses the batches of a log. An existing stream stays as it is.
 */
export async function openEventStream(
  connection: NatsConnection,
  manager: JetStreamManager,
  name: string,
): Promise<StreamConfig> {
  const add = (max_bytes: number): Promise<number> =>
    addStream(manager, {
      name,
      subjects: [`${name}.>`],
      description: DESCRIPTION,
      discard: "old",
      max_bytes,
    });
  const create = async (): Promise<void> => {
    if (await hasStreams(manager, [name])) return;
    await add(BYTES_MAX).catch((error: unknown) => {
      if (!isOutOfRoom(error)) throw error;
      return add(SMALL_BYTES_MAX);
    });
  };
  const needsLock = connection.info?.cluster !== undefined && !(await hasStreams(manager, [name]));
  await (needsLock ? withCreationLock(connection, name, create) : create());
  return (await manager.streams.info(name)).config;
}

/** True for a stream that a node has created while too few servers were up. */
export function lacksReplicas({ description, num_replicas }: StreamConfig): boolean {
  return description === DESCRIPTION && num_replicas < REPLICAS;
}

/** Lists what an operator may have overlooked. Consumers decide what they need, so none of it is refused. */
export function warningsOf(config: StreamConfig, isClustered: boolean): string[] {
  const { name, storage, retention, num_replicas, max_age, max_bytes, max_msgs } = config;
  const hasLimit = [max_age, max_bytes, max_msgs, config.max_msgs_per_subject].some((limit) => limit > 0);
  return [
    ...(storage === "file" ? [] : ["is in memory, and loses its events when its servers restart"]),
    ...(hasLimit || retention !== "limits" ? [] : ["has no limit, and will fill its servers: set max_bytes"]),
    ...(isClustered && num_replicas === 1 ? ["has one replica, and is lost with that server's disk"] : []),
  ].map((text) => `the stream ${name} ${text}`);
}
