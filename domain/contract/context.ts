import type { EffectKind } from "./services/effects/effect-kind.ts";
import type { EffectQueues, EncodedOutcome } from "./services/effects/effect-types.ts";
import type { UnknownReason } from "./outcome.ts";
import type { EnteredText, Person, TextHandling } from "./values/personal.ts";

/**
 * Context of a handler, and the only interface between a model and the cluster that runs it. Everything in it is a
 * function of the log, so that every replica and every replay sees the same.
 */
export interface Context {
  /** Cluster time of the command's batch in microseconds since 1970; it never goes back. */
  readonly now: number;
  /** Number of the command in the log, from 1. A timer has the position of the command that it fires before. */
  readonly position: number;
  /** Version of this service that the log has activated; branch on it to change behaviour. */
  readonly version: number;
  /** Session of the caller; 0 while a timer fires. */
  readonly sessionId: number;
  /** Principal of the caller; 0 while a timer fires. */
  readonly principalId: number;
  /** Bits of `Role` for which the gateway vouches. */
  readonly roles: number;

  /** Output for the one reply of this command. Use an encoder's `reply(context)`. */
  readonly replies: RecordOutput;
  /** Output for events. Use an encoder's `publish(context)`. */
  readonly events: RecordOutput;
  /** Output for the fields of the timer set last. Use an encoder's `schedule(context, …)`. */
  readonly timers: Output;
  /** Queues of effects; absent where none can start, as in queries. Use an effect's `start(context, …)`. */
  readonly effects?: EffectQueues | undefined;
  /** Services of this state machine, for the requests of extensions. */
  readonly local?: LocalServices | undefined;
  /** Takes the digests of a declared service's changes; absent where nothing is kept, as in queries. */
  readonly writes?: WriteDigests | undefined;

  /**
   * Refuses the command: its one reply is a rejection.
   *
   * @param code rejection code of the contract
   * @param value number that explains the refusal, such as the balance that was too small
   */
  reject(code: number, value?: number): void;

  /**
   * Sets a timer, replacing one with the same kind and key. It fires once, before the first command at or after the
   * deadline, in (deadline, kind, key) order. Use an encoder's `schedule(context, …)`.
   *
   * @param deadline cluster time in microseconds
   * @param kind id of the timer in the contract
   * @param key entity of the service, below 2^53
   */
  schedule(deadline: number, kind: number, key: number): void;
  /** Removes the timer, if there is one. Use an encoder's `cancel(context, key)`. */
  cancel(kind: number, key: number): void;

  /**
   * Begins a request to another service; use a binding's methods. A service in this cluster gets the request when the
   * handler returns, at the same position; one in another cluster when the handler's command is durable. `onOutcome` of
   * this service receives the outcomes in the order of the requests.
   *
   * @param caller principal on whose behalf the other service is asked
   * @param tag entity of this service, below 2^53, which comes back with the outcome
   */
  call(caller: Caller, tag: number): Output;

  /**
   * Returns the active version of a called service, in whose form messages to it are written. For a service in another
   * cluster, which this log does not know, it is the version of this service.
   */
  versionOf?(schemaId: number): number;

  /** Returns a number in [0, bound): a function of the cluster's seed, the position and the order of the calls. */
  random(bound: number): number;
  /** Returns a number that no other call returns: increasing, below 2^53. It jumps after a restore. */
  nextId(): number;
  /**
   * Destroys the key of a person on all nodes: from then on, their personal fields read as "" everywhere. The state keeps its
   * tokens. Absent where nothing is encrypted, as in queries.
   */
  erase?(person: Person): void;
  /** Takes the rest of a query in place of its reply. Only a client's query has it, and never one that a command asks. */
  readonly continueQuery?: ((rest: QuerySlice) => void) | undefined;

  /**
   * Runs `act` with the context of another service of this cluster, whose events and timers it then writes. The hooks of an
   * extension run inside another service's command.
   */
  asService?(schemaId: number, act: (context: Context) => void): void;
  /**
   * Logs and counts an exception that the service has caught and survived.
   *
   * @param handler such as "beforeOrder of daily-limit"
   * @param isCommand true for the handler of a command, whose caller learns of the failure
   */
  report?(error: unknown, handler: string, isCommand?: boolean): void;
  /** Answers a command with the cluster's rejection COMMAND_FAILED. The service has taken back all changes of its handler. */
  fail?(): void;
  /**
   * Says that the command is rejected as Overloaded only for the moment. Its idempotency key or sequence number is then not
   * used up, so the client's retry is applied.
   */
  postpone?(): void;
  /** @throws RangeError unless so many events and timers, and a reply and an event of these lengths, fit into the outputs */
  checkRoom?(events: number, timers: number, replyBytes: number, eventBytes: number): void;
}

export interface WriteDigests {
  /** Names of the services whose handlers have run. */
  readonly services: Set<string>;
  add(part: WrittenPart, change: number): void;
}

/** Field, table, timer or effect of a declared service. */
export interface WrittenPart {
  /** Such as `referral.owed`. */
  readonly path: string;
  /** Signed 32 bits, the same in every build. */
  readonly id: number;
  /** These two belong to `WriteDigests`, and describe the present batch. */
  digest: number;
  isWritten: boolean;
  /** Sum of its digests since the service was made. */
  total: number;
}

/** Lets a handler use other services of its state machine at once. An answer is valid until the next request. */
export interface LocalServices {
  /** 0 in a command or timer, 1 in what it has deferred, 2 in what that has deferred, and so on. */
  readonly depth: number;
  /** Stands in for `Context.writes` where a product has wrapped the context. Absent in versions whose notes lack those writes. */
  readonly writes?: WriteDigests | undefined;
  /** Returns the active version of a service; 0 if there is no such service. */
  versionOf(schemaId: number): number;
  /** True if the position has used fewer steps, and the cluster has room for timers. */
  hasRoom(stepsMax: number): boolean;
  /** @throws RangeError for a malformed message */
  query(message: DataView, caller: Caller): DataView;
  /** Executes a command of a service that is not in the middle of one. @throws RangeError for a malformed message */
  execute(message: DataView, caller: Caller): DataView;
  /** Returns a function that discards all events after this call. */
  markEvents(): () => void;
  /** Runs `act` when the present command or timer has ended: at its position, and for its caller. */
  defer(act: (context: Context) => void): void;
}

/**
 * Buffer that messages are encoded into. The view changes when the buffer grows: read it after each claim and extension.
 * Offsets do not change, and extensions follow the message without a gap.
 */
export interface Output {
  readonly view: DataView;
  /**
   * Begins a message of `length` bytes and ends the one before.
   *
   * @returns the offset of its first byte in `view`
   */
  claim(length: number): number;
  /**
   * Makes the message begun last longer, for groups and variable data.
   *
   * @returns the offset of the first added byte in `view`
   */
  extend(length: number): number;
}

/**
 * Output whose messages begin at multiples of 8. Hot code writes them through `words`, at `offset >> 2`: V8 forgets all that
 * it knows of fields and lengths with each write through a DataView, and with none through a typed array.
 */
export interface RecordOutput extends Output {
  /** Bytes of `view`, four at a time. A cluster starts on little-endian machines only. */
  readonly words: Int32Array;
}

/** Principal on whose behalf a request is made. */
export interface Caller {
  readonly principalId: number;
  /** Bits of `Role`. */
  readonly roles: number;
}

/** Outcome of a request to another service; valid during the call. */
export interface CallOutcome {
  /** Schema id of the called service, and template id of the command. */
  readonly schemaId: number;
  readonly templateId: number;
  readonly tag: number;
  /** 0 if the request was answered; else the reason why its outcome is unknown. */
  readonly unknownReason: UnknownReason | 0;
  /** Reply or rejection, with its message header. */
  readonly view: DataView;
  readonly offset: number;
  readonly length: number;
}

/** See `Service.readAhead`. */
export const READ_AHEAD_MAX = 32;

/** Service as the cluster runs it. The dispatcher of a contract implements it over typed handlers. */
export interface Service {
  readonly name: string;
  /** Schema id of its contract, 1 to 65,535, by which messages are routed; 0 is the cluster's own. */
  readonly schemaId: number;
  /**
   * Checks foreign bytes in full, before they are sequenced: template, lengths, enums, group bounds, ranges.
   *
   * @param version the active one
   * @returns the fault, for the sender; `undefined` when the message is well-formed
   */
  validate(view: DataView, offset: number, length: number, version?: number): string | undefined;
  /**
   * Handles one well-formed message with exactly one reply or rejection and any number of events.
   *
   * @param length length of the message with its header, and with up to 7 bytes of zero padding
   */
  onCommand(view: DataView, offset: number, length: number, context: Context): void;
  /**
   * Announces up to `READ_AHEAD_MAX` well-formed commands that follow, so that the service can load their data into the processor's
   * cache. It must change nothing, because nodes call it at different times, or not at all.
   *
   * @param offsets of their messages in `view`
   */
  readonly readAhead?: ((view: DataView, offsets: Int32Array, count: number) => void) | undefined;
  /** Answers a question of the state at the applied position; changes nothing, publishes nothing. */
  onQuery(view: DataView, offset: number, length: number, context: Context): void;
  /** @param payload fields of the timer as one message, from offset 0; a header of zeros for a timer without fields */
  onTimer(kind: number, key: number, payload: DataView, context: Context): void;
  onSessionOpened(context: Context): void;
  onSessionClosed(context: Context): void;
  /** Schema ids of the services that this service calls. They may run in another cluster. */
  readonly calls?: readonly number[];
  /** Receives the outcome of a request of this service, once for each. There is no caller to reply to. */
  onOutcome?(outcome: CallOutcome, context: Context): void;
  /** Checks the answer of another cluster in full. @returns the fault; `undefined` when the answer is well-formed */
  validateOutcome?(
    schemaId: number,
    templateId: number,
    view: DataView,
    offset: number,
    length: number,
  ): string | undefined;
  /** Kinds of effects that it starts, by name. */
  readonly effectKinds?: ReadonlyMap<string, EffectKind>;
  /** Receives the outcome of an effect. There is no caller to reply to. */
  onEffect?(outcome: EncodedOutcome, context: Context): void;
  /**
   * Sees a personal text of a request before the node encrypts it. It runs outside the log, on the applied state, so it must
   * change nothing, and keep nothing of the text.
   */
  beforeEncryption?: ((entered: EnteredText) => TextHandling | undefined) | undefined;
  /** Texts of other services that its hooks need unencrypted: see `TextHandling.inHooksAs`. */
  readonly plainTexts?: readonly string[];
  /** Describes a command with its fields, for the log of a node whose process it ended. */
  describe?(view: DataView, offset: number): string;
  /** Handles the activation of `context.version`, which applies from here on. May publish and set timers. */
  onVersionActivated?(context: Context): void;
  /**
   * Handles the first command of a cluster that was restored from a backup or recovered by force, before any timer.
   * Counters jump here beyond the ids of the lost time (values/restored-ids.ts); `nextId` has done so already.
   */
  onRestored?(context: Context): void;
  /**
   * Writes the whole state as canonical content: entities in key order, never memory layout.
   *
   * @param version active version, in whose form the state is written, so that snapshots of builds that behave alike are
   *   equal; it may be below the one that this build supports
   */
  takeSnapshot(writer: StateWriter, version: number): void;
  /** Reads the state into an empty service. @param version version that was active when the state was written */
  loadSnapshot(reader: StateReader, version: number): void;
  /**
   * Copies the arrays of a large state between two commands, so that the apply stops no longer than the copy takes.
   * Another thread then writes the snapshot. Without this method, or when it returns `undefined`, `takeSnapshot` runs
   * while the apply waits.
   *
   * @returns a plain value: numbers, texts, lists, and arrays that came from `copy` or a `GradualCopy`. The node sends
   *   long lists in slices, between commands, so their rows must not change afterwards.
   */
  copyState?(copy: ArrayCopier): unknown;
  /** Gives an empty service the copied state, so that its `takeSnapshot` writes the same. It need do nothing else. */
  adoptState?(copied: unknown): void;
  /** Empties what a snapshot has of parts that the service no longer declares: a replay would not fill them either. */
  forgetDropped?(): void;
  /**
   * Builds what `loadSnapshot` has left for its first use, so that no command waits for it. The thread that verifies a snapshot
   * does not call it.
   */
  buildIndexes?(): void;
  /** Parts whose changes it adds to `Context.writes`. */
  writtenParts?: readonly WrittenPart[];
  /** Returns 32 bits that depend only on the present state, for members to compare. Called after each batch: it must not walk the state. */
  stateDigest?(): number;
  /** Names a command or a query, for the node's log. */
  nameOf?(templateId: number): string | undefined;
  /** Lists the broken invariants; for tests. */
  violations?(): readonly string[];
  /** Lists the limits of the service and how much of each is used, for operators. */
  bounds?(): readonly Bound[];
  /**
   * Version of this service from which each principal has a share of the cluster's own tables. The service that defines
   * the principals sets it; the cluster has no version of its own.
   */
  readonly sharesSince?: number | undefined;
  /** Returns the idempotency keys a second that an operator has set, if any. Only the service with `sharesSince` is asked. */
  readonly idempotencyRate?: (() => number | undefined) | undefined;
  /** Template ids of the commands that only stop something: with shares, full tables do not keep them out. */
  readonly riskReducing?: ReadonlySet<number>;
  /** True if a reply may reject a part of its command, such as one side of a quote. The history then looks at it. */
  readonly mayRejectInPart?: ((view: DataView, offset: number) => boolean) | undefined;
  /** Set for a service that does not exist until the log adds it, and that the log may remove. */
  readonly optional?: OptionalService;
}

/**
 * Does a turn's part of a query, with the query's context.
 *
 * @param reveal decrypts a personal value
 * @returns the rest; undefined once it has replied
 */
export type QuerySlice = (reveal: (value: string) => string) => QuerySlice | undefined;

export interface OptionalService {
  /** Versions of other services, by name, that must be active before it is added. */
  readonly needs: Readonly<Record<string, number>>;
  /** Returns the same for one of its versions, which may need more than the first. */
  needsIn?(version: number): Readonly<Record<string, number>>;
  /** Follows the active version, from the log or from a snapshot. With 0 the service is removed, and drops its state. */
  switchTo(version: number): void;
  /** True if the active version sends requests to other services. */
  readonly acts?: boolean;
  /** True if it cannot be removed once it is added. */
  readonly isPermanent?: boolean;
}

/** Limit on the number of entities that a service, or the cluster itself, keeps. Beyond it, commands are rejected. */
export interface Bound {
  /** Plural and lower case: "open orders". */
  readonly name: string;
  readonly count: number;
  readonly max: number;
}

/** Copies an array of the state, or its first `length` elements, to memory that another thread can read. */
export interface ArrayCopier {
  <A extends CopiedArray>(array: A, length?: number): A;
  /**
   * True if the node only measures the arrays and drops the result: the service need not copy its objects. A busy node
   * measures often, so copies would cause frequent garbage collections.
   */
  readonly isEstimate?: boolean;
  /**
   * Takes over a copy that is too large for one pause. The node completes it between commands, before the result of
   * `copyState` goes to the other thread. Without this function, the service copies everything at once. In an estimate,
   * the node reads only `bytes` and takes no step.
   */
  readonly later?: (rest: GradualCopy) => void;
}

/** Copy into arrays of the service's own. It must yield the state at the time of `copyState`, whatever changes meanwhile. */
export interface GradualCopy {
  /** Approximate size of the whole copy. */
  readonly bytes: number;
  /** Copies about so many further bytes. @returns true once the copy is complete */
  step(bytes: number): boolean;
  /** Memory of the complete copy. It moves to the other thread, so the service must not use it again. */
  readonly buffers: readonly ArrayBuffer[];
}
export type CopiedArray = Int32Array | Uint32Array | Float64Array | Uint8Array;

/**
 * Writer of a service's state, which leaves the service in no other way: for snapshots, for the state hash (a hash of the
 * written values), for differences between two positions. Reading checks the names.
 */
export interface StateWriter {
  /** Begins an entity; those of a kind come together, in key order. A count is not needed. */
  entity(kind: string, key: number): void;
  /** Writes a finite number; integers are below 2^53 by magnitude. */
  number(name: string, value: number): void;
  /** Does what `number` does for each name and its value, faster. Pass the same list of names each time. */
  numbers?(names: readonly string[], values: Float64Array): void;
  text(name: string, value: string): void;
  /**
   * Subject that the reader looks for, such as one order after each command of a log: a service with much state may leave
   * out all else. Absent when the whole state is wanted, as for snapshots.
   */
  readonly only?: SubjectOfState | undefined;
}

/** Subject of a question, as the service names it. It may be several entities, such as an account with its balances. */
export interface SubjectOfState {
  readonly kind: string;
  readonly id: number;
  /** True if the reader wants no entity of another kind. */
  readonly isOfOneKind?: boolean;
}

/** Reader of a service's state, the counterpart of StateWriter. */
export interface StateReader {
  /** Reads the next entity if it is of this kind. @returns its key; `undefined`, with nothing read, for another kind */
  entity(kind: string): number | undefined;
  number(name: string): number;
  /** Does what `number` does for each name, faster. Pass the same list of names each time. */
  numbers?(names: readonly string[], into: Float64Array): void;
  text(name: string): string;
}

/** Roles of a principal, as bits in the header of its commands. */
export const Role = {
  Trader: 1,
  MarketMaker: 2,
  Operator: 4,
  Viewer: 8,
  Gateway: 16,
  Clerk: 32,
  Usher: 64,
  Organiser: 128,
} as const;
