import { limits } from "@lockstep/cluster/limits";
import type { StreamConfig } from "@nats-io/jetstream";

/** The streams of a log, in the order of `streamsOfLog`. */
export const LOG_PARTS = ["log", "lease", "snapshots"] as const;
export type LogPart = (typeof LOG_PARTS)[number];

/** The largest batch, with the headers of its message. */
export const MESSAGE_BYTES_MAX: number = limits.batchBytesMax + 1_040;

/** The client stores an object in messages of this size. */
export const OBJECT_CHUNK_BYTES = 131_072;

/** Largest message of each part. */
const BYTES_NEEDED: Readonly<Record<LogPart, number>> = {
  log: MESSAGE_BYTES_MAX,
  lease: 1_024,
  snapshots: OBJECT_CHUNK_BYTES,
};

/**
 * Checks that a stream takes what the nodes write, and keeps it until they remove it. A limit that refuses new messages
 * is allowed: it makes commands wait, and loses none.
 *
 * @returns what is wrong; undefined if nothing is
 */
export function settingsProblemOf(part: LogPart, config: StreamConfig): string | undefined {
  const { name, storage, retention, discard, max_age, max_msgs, max_bytes, max_msg_size, subjects } = config;
  const { max_msgs_per_subject, discard_new_per_subject, first_seq, persist_mode } = config;
  const isTooSmall = max_msg_size > 0 && max_msg_size < BYTES_NEEDED[part];
  const wrong = [
    storage !== "file" && `storage is ${storage}, and has to be file`,
    persist_mode === "async" && "persist_mode has to be default",
    retention !== "limits" && `retention is ${retention}, and has to be limits`,
    max_age > 0 && "max_age has to be 0",
    max_msgs > 0 && discard !== "new" && "max_msgs has to be -1, or discard new",
    max_bytes > 0 && discard !== "new" && "max_bytes has to be -1, or discard new",
    // This limit deletes old messages even with `discard: new`. Only the lease needs none but its last.
    part !== "lease" &&
      max_msgs_per_subject > 0 &&
      !discard_new_per_subject &&
      "max_msgs_per_subject has to be -1",
    part === "lease" && discard_new_per_subject && "discard_new_per_subject has to be false",
    isTooSmall && `max_msg_size is ${max_msg_size}, and has to be ${BYTES_NEEDED[part]} or more`,
    config.no_ack && "no_ack has to be false",
    config.sealed && "it must not be sealed",
    (config.mirror || config.sources?.length) && "it must have no mirror and no sources",
    part === "log" && first_seq > 1 && "first_seq has to be 0",
    part === "log" &&
      !subjects?.some((subject) => [name, "*", ">"].includes(subject)) &&
      `subjects has to include ${name}`,
    part === "snapshots" && !config.allow_rollup_hdrs && "allow_rollup_hdrs has to be true",
  ].filter(Boolean);
  return wrong.length === 0 ? undefined : `the stream ${name} would lose or refuse data: ${wrong.join("; ")}`;
}
