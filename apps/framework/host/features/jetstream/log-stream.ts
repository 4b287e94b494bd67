import { JetStreamApiError, type JetStreamManager, type StreamConfig } from "@nats-io/jetstream";
import { type LogPart, MESSAGE_BYTES_MAX, settingsProblemOf } from "./stream-settings.ts";

const STREAM_NOT_FOUND = 10_059;
/** Error code: the server is not part of a NATS cluster. */
const SERVER_ALONE = 10_074;
/** Error code: the NATS cluster has too few servers that are up and have room. */
const TOO_FEW_SERVERS = 10_005;
/** Error codes: the account or the server has too little storage. */
const NO_ROOM = new Set([10_002, 10_047]);
const NO_RESOURCES = 10_023;
const NOT_STORED = 10_077;
const WRONG_SEQUENCE = new Set([10_071, 10_164]);
/** Replicas of the log: it survives the loss of one server. */
export const REPLICAS = 3;

/** The settings of the login, of the NATS servers, or of a stream that an administrator created, do not allow a log. */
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
    checkSettings("log", config);
    return config.num_replicas;
  } catch (error) {
    if (codeOf(error) !== STREAM_NOT_FOUND) throw error;
  }
  return addStream(manager, { name, subjects: [name], discard: "new", deny_delete: true });
}

/** Creates a stream in files, with three replicas, or one while fewer servers are up. @returns their number */
export async function addStream(
  manager: JetStreamManager,
  config: Partial<StreamConfig> & Pick<StreamConfig, "name">,
): Promise<number> {
  const add = async (replicas: number): Promise<number> => {
    await manager.streams.add({ ...config, num_replicas: replicas, storage: "file", allow_direct: false });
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

/** Gives the refusal of a message for lack of room a text that says so. @returns any other error as it is */
export function namingFullStream(error: unknown, stream: string): unknown {
  const code = codeOf(error);
  const isAtOwnLimit = code === NOT_STORED && /maximum (bytes|messages)/.test((error as Error).message);
  if (!isAtOwnLimit && code !== NO_RESOURCES && !NO_ROOM.has(code)) return error;
  const limit = isAtOwnLimit ? "its max_bytes or max_msgs" : "max_file_store, or the account's storage limit";
  return new Error(`the NATS stream ${stream} is full, ${(error as Error).message}: raise ${limit}`, {
    cause: error,
  });
}

/** Whether a stream was not created because its limit exceeds the free storage. A NATS cluster then finds no servers. */
export function isOutOfRoom(error: unknown): boolean {
  return NO_ROOM.has(codeOf(error)) || codeOf(error) === TOO_FEW_SERVERS;
}

function isTooFew(error: unknown): boolean {
  return codeOf(error) === SERVER_ALONE || codeOf(error) === TOO_FEW_SERVERS;
}

/** @throws LogSettingsError when a stream that an administrator has prepared would lose or refuse data */
export function checkSettings(part: LogPart, config: StreamConfig): void {
  const problem = settingsProblemOf(part, config);
  if (problem === undefined) return;
  throw new LogSettingsError(
    `${problem}. Correct it, or move the log to another name with lockstep log export`,
  );
}
