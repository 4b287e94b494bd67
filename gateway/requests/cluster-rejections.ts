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
    REPLY_DROPPED: [409, "It was applied before, and its reply is no longer kept. Query the outcome."],
    CORRELATION_GAP: [503, "The gateway's session is out of sequence. Nothing was applied; retry."],
    SESSION_UNKNOWN: [503, "The gateway's session has ended. Nothing was applied; retry."],
    SESSIONS_FULL: [503, "The cluster has no room for another session. Nothing was applied; retry later."],
    IDEMPOTENCY_CONFLICT: [
      422,
      "The Idempotency-Key or sequence number was already used with different content; value is the position of that use.",
    ],
    IDEMPOTENCY_TABLE_FULL: [
      503,
      "There is no room for another Idempotency-Key of this principal. Nothing was applied; retry later.",
    ],
    UNKNOWN_SCHEMA: [400, "The cluster has no service with this schema id; value is the id."],
    SKIPPED: [500, "The service failed on it, and an operator had it skipped. Nothing was applied."],
    TIMERS_FULL: [503, "The cluster has no room for another timer. Nothing was applied; retry later."],
    NONCE_TAKEN: [503, "The gateway's session could not be opened. Nothing was applied; retry."],
    VERSION_NOT_HIGHER: [422, "A version cannot be lowered; value is the active version."],
    SKIP_NOT_EARLIER: [422, "Only an earlier position can be skipped; value is the one asked for."],
    COMMAND_FAILED: [
      500,
      "The service failed on the command, and nothing was applied. The node's log has the reason; value is the command's position.",
    ],
    QUERY_FAILED: [500, "The service failed on the query; the node's log has the reason."],
    HALTED: [503, "The service has halted on an error and needs repair; value is the position of the error."],
    LINK_MOVED_ON: [
      409,
      "An answer of another cluster was a duplicate or too late; value is the number of the next request to be answered.",
    ],
    EFFECT_MOVED_ON: [409, "The effect has ended, or the log already has this report; value is its id."],
    SEQUENCE_FORGOTTEN: [
      409,
      "The session no longer knows whether this command was applied: sequence numbers up to value were acknowledged, or their replies dropped. It was not applied now; query the outcome.",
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
