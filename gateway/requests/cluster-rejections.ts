import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";

/** Rejection of the cluster itself: about sessions, idempotency keys and skipped commands. */
export interface ClusterRejection {
  readonly label: string;
  readonly status: number;
  readonly detail: string;
}

/** @param message reply of the cluster, with its message header */
export function isIdempotencyTableFull(message: Uint8Array): boolean {
  const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
  if (view.getUint16(4, true) !== SYSTEM_SCHEMA_ID) return false; // A service's reply may end with its header.
  return view.getUint16(8, true) === SystemRejection.IDEMPOTENCY_TABLE_FULL;
}

/** HTTP status and text of each rejection. */
const rejections: Readonly<Record<keyof typeof SystemRejection, readonly [status: number, detail: string]>> =
  {
    REPLY_DROPPED: [
      409,
      "The command was applied before, and its reply is no longer kept. Query the outcome.",
    ],
    CORRELATION_GAP: [503, "The gateway's session is out of sequence. Nothing was applied; retry."],
    SESSION_UNKNOWN: [503, "The gateway's session has ended. Nothing was applied; retry."],
    SESSIONS_FULL: [503, "The cluster has no room for another session. Nothing was applied; retry later."],
    IDEMPOTENCY_CONFLICT: [
      422,
      "The Idempotency-Key or sequence number was already used with different content[, at position {value}]. Use a new one for a new command.",
    ],
    IDEMPOTENCY_TABLE_FULL: [
      503,
      "There is no room for another Idempotency-Key of this principal. Nothing was applied; retry later.",
    ],
    UNKNOWN_SCHEMA: [400, "The cluster has no service with [schema id {value}|this schema id]."],
    SKIPPED: [500, "The service failed on the command, and an operator skipped it. Nothing was applied."],
    TIMERS_FULL: [503, "The cluster has no room for another timer. Nothing was applied; retry later."],
    NONCE_TAKEN: [503, "The gateway's session could not be opened. Nothing was applied; retry."],
    VERSION_NOT_HIGHER: [422, "A version cannot be lowered[, and version {value} is active]."],
    SKIP_NOT_EARLIER: [422, "Only an earlier position can be skipped[, and {value} is not one]."],
    COMMAND_FAILED: [
      500,
      "The service failed on the command[ at position {value}], and nothing was applied. The node's log has the reason.",
    ],
    QUERY_FAILED: [
      500,
      "[This query reads more than {value} rows. Its service must use an index, read a page, or ask the history|The service failed on the query]; the node's log has the reason.",
    ],
    HALTED: [503, "The service has halted on an error[ at position {value}] and needs repair."],
    LINK_MOVED_ON: [
      409,
      "An answer of another cluster was a duplicate or too late[; request {value} is the next to be answered].",
    ],
    EFFECT_MOVED_ON: [409, "[Effect {value}|The effect] has ended, or the log already has this report."],
    SEQUENCE_FORGOTTEN: [
      409,
      "The session no longer knows whether this command was applied: [sequence numbers up to {value}|earlier sequence numbers] were acknowledged, or their replies dropped. It was not applied now; query the outcome.",
    ],
    PERSONAL_KEYS_FULL: [
      429,
      "This principal has used up its share of the keys for personal data. Nothing was applied.",
    ],
    OUT_OF_ORDER: [503, "An earlier command of the session is missing. Nothing was applied; retry both."],
    TIMERS_DUE: [503, "A backlog of due timers is being processed first. Nothing was applied; retry."],
  };

/** Rejections by their codes. */
export const clusterRejections: Readonly<Record<number, ClusterRejection>> = Object.fromEntries(
  Object.entries(SystemRejection).map(([label, code]) => {
    const [status, detail] = rejections[label as keyof typeof SystemRejection];
    return [code, { label, status, detail }];
  }),
);
