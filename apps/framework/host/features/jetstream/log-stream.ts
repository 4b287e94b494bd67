import { limits } from "@lockstep/cluster/limits";
import { JetStreamApiError, type JetStreamManager, type StreamConfig } from "@nats-io/jetstream";

const STREAM_NOT_FOUND = 10_059;
/** Error code: the server is not part of a NATS cluster. */
const SERVER_ALONE = 10_074;
/** Error code: the NATS cluster has too few servers that are up and have room. */
const TOO_FEW_SERVERS = 10_005;
const WRONG_SEQUENCE = new Set([10_071, 10_164]);
/** Replicas of the log: it survives the loss of one server. */
export const REPLICAS = 3;
/** The largest batch, with the headers of its message. */
const MESSAGE_BYTES_MAX: number = limits.batchBytesMax + 1_040;

/** The settings of the NATS servers, or of a stream that an administrator created, do not allow a log. */
export class LogSettingsError extends Error {
  override readonly name = "LogSettingsError";
  readonly code = "LOG_SETTINGS";
}

/** @throws LogSettingsError when the server's limit for messages is below the largest batch */
export function checkMaxPayload(server: {
  readonly server_name: string;
  readonly max_payload: number;
}): void {
  if (server.max_payload >= MESSAGE_BYTES_MAX) return;
  throw new LogSettingsError(
    `the NATS server ${server.server_name} takes messages of ${server.max_payload} bytes at most, and a batch of the log has up to ` +
      `${MESSAGE_BYTES_MAX}: set max_payload to ${MESSAGE_BYTES_MAX} or more on every server (its default is 1 MB)`,
  );
}

/** Names the streams of a log: its batches, its lease and its snapshots. */
export function streamsOfLog(name: string): [log: string, lease: string, snapshots: string] {
  return [`${name}-log`, `KV_${name}-lease`, `OBJ_${name}-snapshots`];
}

export async function hasStreams(manager: JetStreamManager, names: readonly string[]): Promise<boolean> {
  try {
    await Promise.all(names.map((name) => manager.streams.info(name)));
    return true;
  } catch (error) {
    if (codeOf(error) === STREAM_NOT_FOUND) return false;
    throw error;
  }
}

/**
 * Creates the log's stream if it is missing, with as many replicas as the servers allow.
 *
 * @returns the number of replicas
 * @throws LogSettingsError when an existing stream would refuse or delete batches
 */
export async function openLogStream(manager: JetStreamManager, name: string): Promise<number> {
  try {
    const { config } = await manager.streams.info(name);
    checkSettings(config);
    return config.num_replicas;
  } catch (error) {
    if (codeOf(error) !== STREAM_NOT_FOUND) throw error;
  }
  const add = async (replicas: number): Promise<number> => {
    await manager.streams.add({
      name,
      subjects: [name],
      num_replicas: replicas,
      storage: "file",
      discard: "new",
      allow_direct: false,
      deny_delete: true,
    });
    return replicas;
  };
  try {
    return await add(REPLICAS);
  } catch (error) {
    if (!isTooFew(error)) throw error;
    return add(1);
  }
}

/**
 * Raises a stream to three replicas if it was created while fewer servers were up.
 *
 * @returns the number of replicas now
 */
export async function raiseReplicas(manager: JetStreamManager, name: string): Promise<number> {
  const { config, cluster } = await manager.streams.info(name);
  if (config.num_replicas >= REPLICAS || cluster?.name === undefined) return config.num_replicas;
  try {
    const { config: raised } = await manager.streams.update(name, { ...config, num_replicas: REPLICAS });
    return raised.num_replicas;
  } catch (error) {
    if (isTooFew(error)) return config.num_replicas;
    throw error;
  }
}

export function codeOf(error: unknown): number {
  return error instanceof JetStreamApiError ? error.code : 0;
}

/** Whether a conditional write was refused because another one came first. */
export function isWrongSequence(error: unknown): boolean {
  return WRONG_SEQUENCE.has(codeOf(error));
}

function isTooFew(error: unknown): boolean {
  return codeOf(error) === SERVER_ALONE || codeOf(error) === TOO_FEW_SERVERS;
}

/** Refuses a stream with a retention limit: batches that it deletes would be missing from the log. */
function checkSettings(config: StreamConfig): void {
  const { name, retention, discard, max_age, max_msgs, max_bytes, max_msg_size } = config;
  const wrong = [
    ...(retention === "limits" ? [] : [`retention is ${retention}, and has to be limits`]),
    ...(max_age === 0 ? [] : ["max_age has to be 0"]),
    ...(max_msgs <= 0 || discard === "new" ? [] : ["max_msgs has to be -1, or discard new"]),
    ...(max_bytes <= 0 || discard === "new" ? [] : ["max_bytes has to be -1, or discard new"]),
    ...((max_msg_size ?? -1) <= 0 || max_msg_size! >= MESSAGE_BYTES_MAX
      ? []
      : [`max_msg_size is ${max_msg_size}, and has to be ${MESSAGE_BYTES_MAX} or more`]),
  ];
  if (wrong.length === 0) return;
  throw new LogSettingsError(`the stream ${name} would lose batches of the log: ${wrong.join("; ")}`);
}
