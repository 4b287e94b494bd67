/** Schema id of the cluster's own messages; no contract has it. */
export const SYSTEM_SCHEMA_ID = 0;

/** Codes of rejections with schema id 0. The comments explain the value that comes with each. */
export const SystemRejection = {
  /** The reply to a repeated request is no longer kept. Value: its correlation id. */
  REPLY_DROPPED: 1,
  /** The run does not follow the last one. Value: the correlation id that comes next. */
  CORRELATION_GAP: 2,
  /** No such session, or no longer. Value: its id. */
  SESSION_UNKNOWN: 3,
  /** No room for another session. Value: how many are open. */
  SESSIONS_FULL: 4,
  /** The idempotency key or sequence number was used with other content. Value: the position where. */
  IDEMPOTENCY_CONFLICT: 5,
  /** No room for another idempotency key; nothing was done. Value: how many are kept. */
  IDEMPOTENCY_TABLE_FULL: 6,
  /** No service has this schema id. Value: the id. */
  UNKNOWN_SCHEMA: 7,
  /** An administrator had the command skipped after its handler failed. Value: its position. */
  SKIPPED: 8,
  /** Too many timers are set; nothing was done. Value: how many. */
  TIMERS_FULL: 9,
  /** The nonce belongs to another principal's session. */
  NONCE_TAKEN: 10,
  /** A version is only ever raised. Value: the active one. */
  VERSION_NOT_HIGHER: 11,
  /** Only an earlier position can be skipped. Value: the position asked for. */
  SKIP_NOT_EARLIER: 12,
  /** The query's handler failed; the node's logger has the error. */
  QUERY_FAILED: 13,
  /** The apply has halted. Value: the position. */
  HALTED: 14,
  /** An answer of another cluster was a duplicate or too late. Value: the number of the next request to be answered. */
  LINK_MOVED_ON: 15,
  /** More timers are due than fire at one position, and no command overtakes them; nothing was done. Value: the deadline. */
  TIMERS_DUE: 16,
  /** The effect has ended, or the log has this report of an attempt already. Value: the id of the effect. */
  EFFECT_MOVED_ON: 17,
  /** The command's handler threw an exception, and its changes were taken back. Value: its position. */
  COMMAND_FAILED: 18,
  /** The client session no longer knows whether it has applied this sequence number. Value: the highest such number. */
  SEQUENCE_FORGOTTEN: 19,
  /** The principal gets no new key for personal data now; nothing was done. Value: how many keys are alive. */
  PERSONAL_KEYS_FULL: 20,
  /** The command's predecessor in its client session was not applied; nothing was done. Value: its sequence number. */
  OUT_OF_ORDER: 21,
} as const;
export type SystemRejection = (typeof SystemRejection)[keyof typeof SystemRejection];
