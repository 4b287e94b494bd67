import { assert } from "./assert.ts";

/**
 * Every bound of the cluster, with its unit last. A bound keeps a queue from growing until the process dies; a caller
 * beyond one is refused by name, made to wait, or disconnected.
 */
export const limits = {
  /** Commands in a batch: the most that one apply takes of a turn (architecture, "A batch is …"). */
  batchCommandsMax: 4096,
  /** Header and payload. LMDB adds 16 bytes to a record, so that k x 4096 - 16 fills its pages. */
  batchBytesMax: 262_128,
  /**
   * A batch that is not full waits until none is in flight: each costs a commit of the disk on every member, and many
   * small ones delay each other. One that has grown to this many bytes is sealed while few are in flight, which
   * keeps all members at work.
   */
  partialBatchBytes: 98_304,
  batchesInFlightForPartialSeal: 8,
  /** Batches sealed and not yet applied. */
  batchesInFlightMax: 64,

  /** A command with its header. A larger one (a 60,000-seat chart) is sent as many commands. */
  commandBytesMax: 65_536,
  /** Commands that a client puts into one run. A node takes longer runs, and splits them. */
  runCommandsMax: 1024,
  /** Less than a batch, so that a client's run is never split: a node refuses whole runs. */
  runBytesMax: 245_760,
  /** A frame from a client: several batches of bulk load, and no more memory than this per half frame. */
  frameBytesMax: 1_048_576,
  /** A frame from a node: the replies of a whole batch. */
  replyFrameBytesMax: 268_435_456,
  /** A frame before the connection proved a secret. */
  frameBytesMaxUnproven: 512,

  /** Bytes validated and not yet sealed: above the bound, the node does not read its sockets. */
  ingressQueueBytesMax: 16_777_216,
  /** Bytes not yet taken by a client's socket: above the bound, the node reads nothing more from that client. */
  egressHighWaterBytes: 4_194_304,
  /** A subscriber's socket gets the next events only while it holds less than this. */
  subscriberHighWaterBytes: 262_144,
  /** Recent events kept for subscribers that resume. */
  eventRingBytes: 67_108_864,

  /** Cost of an entry beside its data where entries are counted in bytes: its id, kind and object. */
  entryOverheadBytes: 64,
  /** Entries of one append to a follower, unless a single one is larger: one write, one read buffer's work. */
  appendBytesMax: 1_048_576,
  /** Appends on their way to one follower, and their bytes: a follower at the bound is slow and gets no more. */
  appendsInFlightMax: 256,
  appendsInFlightBytesMax: 16_777_216,
  /** Bytes proposed and not yet applied by the leader: above the bound, proposals are refused and ingress waits. */
  uncommittedBytesMax: 67_108_864,
  /**
   * Bytes handed to apply and not yet applied; also the most that a turn applies before sockets and timers have their
   * turn.
   */
  applyingBytesMax: 524_288,

  connectionsMax: 4096,
  /** Connections that have not proven the secret yet, and the time that they have for it. */
  connectionsUnprovenMax: 1024,
  proofTimeoutMs: 5_000,
  subscriptionsPerConnectionMax: 16,
  /** Queries that wait for a position or for the leader's confirmation. */
  queriesWaitingMax: 4096,
  /**
   * Waiting queries of one principal: positions that never come, or large answers, must not keep others from asking.
   */
  queriesOfPrincipalMax: 2048,
  /** Answers to queries in one turn, unless a single one is larger: a caller that asks for much waits, and no other does. */
  answeringBytesMax: 524_288,

  /** Requests of one client that are sent and not answered: its sliding window. */
  clientWindowCommandsMax: 65_536,
  /** Requests of one client that wait for a place in the window. */
  clientQueueBytesMax: 16_777_216,

  /** Open sessions; one more is rejected SESSIONS_FULL. */
  sessionsMax: 4096,
  /** Size of the replies that a session is sure to keep until its client acknowledges them. */
  replyRingBytesDefault: 131_072,
  /**
   * Largest size that a session may ask for, a full client window of replies: there is enough for the first 32 that do.
   */
  replyRingBytesMax: 16_777_216,
  /** Granted to all sessions together; taken from the process only as it is used. */
  replyRingsBytesMax: 1_073_741_824,
  /** A command's reply with its record header; a service that makes a larger one has a bug. */
  replyBytesMax: 65_536,
  /** A query's reply with its record header. Nothing stores it, so it only has to fit into a frame. */
  queryReplyBytesMax: 134_217_728,
  /**
   * Replies kept by idempotency key, and how long: in cluster time. One principal's share sustains `idempotencyKeysPerSecond`.
   * An operator can set another rate, and the sizes follow it.
   */
  idempotencyKeysMax: 4_194_304,
  idempotencyBytesMax: 671_088_640,
  idempotencyKeptUs: 600_000_000,
  idempotencyKeysPerSecond: 5_000,
  /**
   * Keys of signed requests are in two further tables: for windows of up to 10 s, and of up to 70 s. Logs from before access 8
   * replay with these sizes for all three tables, so other sizes need a version.
   */
  signaturesMax: 1_048_576,
  signatureBytesMax: 268_435_456,
  shortKeyKeptUs: 20_000_000,
  mediumKeyKeptUs: 80_000_000,
  /** Sessions of the gateways' clients. Each is kept for as long after its last command as an idempotency key. */
  clientSessionsMax: 65_536,
  /** Replies that one client has not acknowledged, and that all together have not; beyond them, the oldest are dropped. */
  clientSessionBytesMax: 16_777_216,
  clientSessionsBytesMax: 134_217_728,
  /** Set timers; at this number commands are rejected TIMERS_FULL until some have fired. */
  timersMax: 1_048_576,
  /** Timers that one handler may add when all but one place is taken. */
  timersPerCommandMax: 65_536,
  /** A timer's payload with its message header: larger data belongs into the service's state, under the timer's key. */
  timerPayloadBytesMax: 256,
  /** Requests between services that one command may lead to. */
  callsPerCommandMax: 4096,
  /** Requests to a service of another cluster that are not answered; one more is rejected Overloaded. */
  linkRequestsMax: 4096,
  linkBytesMax: 4_194_304,
  /** Unfinished effects of all kinds, and their fields, from which commands that start more are rejected. */
  effectsMax: 500_000,
  effectBytesMax: 134_217_728,
  /**
   * Live keys of personal data; before version 5, destroyed ones too. One principal's share holds those of the other limits:
   * three for each of 1.5 million customers, and one for each of a million contacts and a million named orders.
   */
  personalKeysMax: 8_000_000,
  /** New keys that a principal who is no operator or clerk may cause in a day. */
  personalKeysPerDayMax: 1_000,
  /** Time for which the key of a rejected command is kept: as long as its idempotency key, so that a retry has the same bytes. */
  provisionalKeyKeptUs: 600_000_000,
  /** Requests to the other cluster that are sent at a time: so few that it can keep all their replies. */
  linkWindowRequestsMax: 256,
  /** Steps of one position that its timers may use; the remaining timers fire before the next command. */
  timerStepsMax: 49_152,
} as const;

/** Checks the relations between the limits, once at start. */
export function assertLimits(): void {
  assert((limits.batchBytesMax + 16) % 4096 === 0);
  assert(limits.commandBytesMax + 1024 < limits.batchBytesMax); // Every command fits into a batch.
  assert(limits.commandBytesMax < limits.runBytesMax);
  assert(limits.runBytesMax + 1024 < limits.batchBytesMax);
  assert(limits.runCommandsMax <= limits.batchCommandsMax);
  assert(limits.frameBytesMax < limits.ingressQueueBytesMax);
  assert(limits.batchesInFlightForPartialSeal < limits.batchesInFlightMax);
  assert(limits.partialBatchBytes < limits.batchBytesMax);
  assert(limits.batchBytesMax <= limits.appendBytesMax);
  assert(limits.appendBytesMax <= limits.appendsInFlightBytesMax);
  assert(limits.batchesInFlightMax <= limits.appendsInFlightMax);
  assert(limits.queriesOfPrincipalMax < limits.queriesWaitingMax);
  assert(limits.batchesInFlightMax * limits.batchBytesMax <= limits.uncommittedBytesMax);
  assert(Number.isInteger(Math.log2(limits.clientWindowCommandsMax))); // Slots are found by a mask.
  assert(limits.sessionsMax * limits.replyRingBytesDefault <= limits.replyRingsBytesMax);
  assert(limits.replyBytesMax <= limits.replyRingBytesDefault); // The newest reply is always kept.
  assert(limits.replyBytesMax < limits.idempotencyBytesMax);
  assert(limits.queryReplyBytesMax < limits.replyFrameBytesMax);
  assert(limits.timerPayloadBytesMax % 8 === 0 && limits.timerPayloadBytesMax < 512); // Its length in units of 8 has 6 bits.
  assert(limits.timersMax + 2 * limits.timersPerCommandMax < 2 ** 25); // The number of a timer's memory has 25 bits.
  assert(limits.linkWindowRequestsMax * limits.replyBytesMax <= limits.replyRingBytesMax);
  assert(limits.commandBytesMax < limits.linkBytesMax);
  assert(limits.timerStepsMax < 65_536); // A step has 16 bits, and the command needs some.
  assert(new Uint8Array(Int32Array.of(1).buffer)[0] === 1); // Messages are written by word: little-endian.
}
