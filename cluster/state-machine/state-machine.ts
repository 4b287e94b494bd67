import { READ_AHEAD_MAX, type Service } from "@lockstep/domain/contract/context";
import { builtInRejections } from "@lockstep/domain/contract/contract";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { assert } from "../assert.ts";
import {
  type Batch,
  BATCH_HEADER_BYTES,
  BatchKind,
  COMMAND_HEADER_BYTES,
  CommandFlag,
  MESSAGE_HEADER_BYTES,
  RUN_HEADER_BYTES,
} from "../log/batches/batch.ts";
import { type EffectLimits, EffectTable } from "../effects/effect-table.ts";
import { LinkCommands } from "../remote-services/link-commands.ts";
import { LinkTable } from "../remote-services/link-table.ts";
import { ERASED_RETRIES, ExactlyOnce, type ExactlyOnceLimits, IN_ORDER, KEY_RATES } from "./exactly-once.ts";
import type { IdempotencyTable } from "./tables/idempotency.ts";
import { limits as defaultLimits } from "../limits.ts";
import { Outputs, RECORD_HEADER_BYTES, RecordStamp } from "./tables/outputs.ts";
import { isRejection, RejectedCommands } from "./tables/rejected-commands.ts";
import { INNER_WRITES, LocalRequests, WHOLE_REPLIES } from "./services/local-requests.ts";
import { ServiceCalls } from "./services/service-calls.ts";
import { type HandlerFailure, type IdCounter, MachineContext } from "./services/service-context.ts";
import { type ServedService, ServiceTable } from "./services/service-table.ts";
import { type SupportedVersion, type VersionStep, versionUnder } from "./services/service-versions.ts";
import { SessionTable } from "./tables/session-table.ts";
import type { Session } from "./tables/session.ts";
import { Skips } from "./tables/skips.ts";
import { describeHalt, type Halt, haltKindOf, ReplyCountError } from "./state-machine-halt.ts";
import { QueryRunner } from "./state-machine-queries.ts";
import { loadState, saveState, type StateSection, stateHashOf } from "./state-machine-snapshot.ts";
import { silentConsole } from "./silent-console.ts";
import { SystemCommands } from "./system-commands.ts";
import {
  decodeRejected,
  isActivation,
  isNoKey,
  isRestored,
  REJECTED_BLOCK_BYTES,
  SystemTemplate,
  templateIdOf,
  writeRejected,
} from "./system-messages.ts";
import { Timers } from "./tables/timers.ts";
import { VersionUnsupportedError } from "./version-unsupported-error.ts";
import { KeyTable } from "../personal/key-table.ts";

/**
 * Deterministic half of a node: sessions, timers, idempotency keys and the services, changed by committed batches
 * alone, in order. Two machines with the same services, seed and limits that applied the same batches have the same
 * state and the same outputs.
 *
 * Order within a batch: timers due at its time fire before its first command, in (deadline, service,
 * kind, key) order, as steps of that command's position; then each command. When timers use up
 * `timerStepsMax` steps of a position, the rest fire before the next command, and this one is refused:
 * no service handles a command while a due timer has not fired.
 *
 * Hot path: nothing here allocates per command. 31 ns per command of 64 bytes in runs of 100 and more,
 * with an echo service, reply ring and digest; 41 ns in runs of 10 (cluster/test/state-machine-benchmark.mjs).
 */
export class StateMachine {
  readonly clusterId: number;
  readonly services: ServiceTable;
  readonly sessions: SessionTable;
  readonly timers: Timers;
  /** Idempotency keys and client sessions. */
  readonly once: ExactlyOnce;
  /** Links to services of other clusters. */
  readonly links: LinkTable;
  readonly effects: EffectTable;
  /** Keys of personal data, by number. */
  readonly keys: KeyTable = new KeyTable();
  readonly outputs: Outputs;
  /** Last id given to services so far. */
  readonly ids: IdCounter = { lastId: 0 };
  readonly limits: StateMachineLimits;
  /** Index and position of the last batch applied, and its cluster time. */
  appliedIndex = 0;
  appliedPosition = 0;
  clusterTimeUs = 0;
  /** Size of all batches applied, since the beginning: the same on all nodes. */
  logBytes = 0;
  /** Cluster time before the last batch. */
  previousTimeUs = 0;
  /** True if the last batch asks for a snapshot behind it. */
  isSnapshotWanted = false;
  /**
   * Number that counts the versions of all services together, as logs of earlier builds have it; EACH_ITS_OWN when each
   * has a version of its own, in `services`.
   */
  version = 1;
  /** Highest of all versions that these services support. */
  readonly versionMax: number;
  /** Set once, when the apply stops: the state is then of no use any more. */
  halt: Halt | undefined;

  private readonly replaysBeforeUs: number;
  private readonly stamp = new RecordStamp();
  private readonly rejected = new RejectedCommands();
  private readonly context: MachineContext;
  private readonly calls: ServiceCalls;
  private readonly local: LocalRequests;
  /** Service whose version switches on the principals' shares of the tables. */
  private readonly sharing: ServedService | undefined;
  /** Services that keep a digest of their state. It is 0 before one is added, and after it is removed. */
  private readonly digesting: readonly Service[];
  private storedBeforeBatch = 0;
  private readonly skips: Skips;
  private readonly systemCommands: SystemCommands;
  readonly queries: QueryRunner;
  /** True if the skips concern the current batch. */
  private skipping = false;
  private firing = false;
  /** True if due timers did not fire at this position. */
  private isLate = false;
  /** Last position to apply, and whether the machine stopped within a batch because of it. */
  private toPosition = Infinity;
  private readonly nextOffsets = new Int32Array(READ_AHEAD_MAX);
  /** True if `apply` stopped at a position within a batch. The next `apply` continues that batch. */
  stoppedWithinBatch = false;

  constructor(options: StateMachineOptions) {
    this.clusterId = options.clusterId;
    this.replaysBeforeUs = options.replaysBeforeUs ?? 0;
    this.limits = { ...defaultLimits, ...options.limits };
    this.skips = options.skips ?? new Skips();
    this.services = new ServiceTable(options.services(), options.versionMax, options.versions);
    const supported = this.services.served.map((served) => served.supported.version);
    this.versionMax = Math.max(options.versionMax ?? 1, ...supported);
    this.sessions = new SessionTable(this.limits);
    // Behind `timersMax` there is room for the last ordinary command, and as much for those that reduce risk.
    this.timers = new Timers(this.limits.timersMax + 2 * this.limits.timersPerCommandMax);
    this.links = new LinkTable(this.services.inOrder, this.limits);
    this.effects = new EffectTable(this.limits);
    this.sharing = this.services.served.find(({ service }) => service.sharesSince !== undefined);
    this.digesting = this.services.all.flatMap(({ service }) =>
      service.stateDigest === undefined ? [] : [service],
    );
    this.outputs = new Outputs(this.stamp, this.rejected);
    this.context = new MachineContext({
      replies: this.outputs.replies,
      events: this.outputs.events,
      stamp: this.stamp,
      timers: this.timers,
      ids: this.ids,
      seed: options.seed,
      readOnly: false,
      onHandlerError: options.onHandlerError,
    });
    const { services, links, timers, context } = this;
    this.calls = new ServiceCalls({ services, links, timers, context, limits: this.limits });
    this.once = new ExactlyOnce(this.limits, {
      context,
      replies: this.outputs.replies,
      hasShares: () => this.hasShares,
      knowsRetries: () => this.knowsRetries,
      keysPerSecond: () =>
        this.ownVersion < KEY_RATES
          ? undefined
          : (this.sharing!.service.idempotencyRate?.() ?? defaultLimits.idempotencyKeysPerSecond),
      hasTokens: (view, offset, length) => this.keys.hasTokens(view, offset, length),
      dispatch: (view, offset, length) => this.dispatch(view, offset, length),
      reducesRisk: (view, offset) => this.reducesRisk(view, offset),
      reject: (code, value) => this.reject(code, value),
    });
    context.calls = this.calls;
    const hasWholeReplies = (): boolean => this.ownVersion >= WHOLE_REPLIES;
    context.local = this.local = new LocalRequests(
      context,
      services,
      this.limits.timersMax,
      hasWholeReplies,
      () => this.ownVersion >= INNER_WRITES,
    );
    context.effects = this.effects;
    context.keys = this.keys;
    context.writes = this.outputs.writes;
    for (const part of services.all.flatMap(({ service }) => service.writtenParts ?? [])) {
      this.outputs.writes.known.set(part.id, part);
    }
    const linkCommands = new LinkCommands(links, this.calls);
    this.systemCommands = new SystemCommands(this, context, this.skips, this.calls, linkCommands);
    this.queries = new QueryRunner(this, options.seed, options.onQueryError, options.onHandlerError);
  }

  /** Index of the batch that `apply` takes next. */
  get nextIndex(): number {
    return this.stoppedWithinBatch ? this.appliedIndex : this.appliedIndex + 1;
  }

  /** Deadline of the next timer, in cluster time; Infinity when none is set. */
  get nextDeadline(): number {
    return this.timers.nextDeadline;
  }

  /**
   * Cluster time at which the leader appends TimePassed, if no command comes. Only batches expire keys: without any, an idle
   * cluster would keep their memory, and its next command would wait for millions of them to go.
   */
  get nextWakeUs(): number {
    return Math.min(this.timers.nextDeadline, this.once.nextFreeingUs);
  }

  /**
   * Hash of what the services have stored: the state of those that keep a digest, the timers and the pending effects. Unlike
   * `stateHash`, it is cheap enough for every batch. It is that of `appliedIndex`, also after a halt within the next batch.
   */
  get storedDigest(): number {
    if (this.halt !== undefined) return this.storedBeforeBatch;
    let sum = (this.timers.digest + this.effects.digest) | 0;
    for (const service of this.digesting) sum = (sum + service.stateDigest!()) | 0;
    return sum >>> 0;
  }

  /** True while the handlers run for a batch that is older than this machine, and so has been applied before. */
  get isReplaying(): boolean {
    return globalThis.console === silentConsole;
  }

  get idempotency(): IdempotencyTable {
    return this.once.keys;
  }

  /**
   * True if each principal has a share of the idempotency keys, commands that reduce risk pass full tables, and there are
   * client sessions and short keys.
   */
  get hasShares(): boolean {
    return this.sharing !== undefined && this.sharing.version >= this.sharing.service.sharesSince!;
  }

  /** Version of the cluster's own tables: that of the service which switches on the shares; 0 without one. */
  get ownVersion(): number {
    return this.sharing?.version ?? 0;
  }

  /** True if a retry gets the first reply although its personal fields were erased. */
  get knowsRetries(): boolean {
    return this.ownVersion >= ERASED_RETRIES;
  }

  /** True if `hasShares` will be when the log is applied to its end. */
  willHaveShares(versionAtLogEnd: (schemaId: number) => number): boolean {
    const service = this.sharing?.service;
    return (
      this.hasShares || (service !== undefined && versionAtLogEnd(service.schemaId) >= service.sharesSince!)
    );
  }

  /** True if commands may name their predecessor: now, or when the log is applied to its end. */
  keepsOrder(versionAtLogEnd?: (schemaId: number) => number): boolean {
    const { sharing } = this;
    if (sharing === undefined) return false;
    return sharing.version >= IN_ORDER || (versionAtLogEnd?.(sharing.service.schemaId) ?? 0) >= IN_ORDER;
  }

  /**
   * Applies the committed batch after the last one.
   *
   * @param toPosition stops exactly after this position; within a batch, the next call takes that batch again and goes on. State and
   *   outputs are then as if it had not stopped
   * @returns the outputs, valid until the next call; `undefined` when the apply has stopped (`halt` has the reason):
   *   then nothing of this batch may be answered or published
   */
  apply(batch: Batch, toPosition: number = Infinity): Outputs | undefined {
    if (this.halt !== undefined) return undefined;
    assert(batch.index === this.nextIndex);
    assert(batch.clusterId === this.clusterId);
    assert(toPosition > this.appliedPosition);
    const outputs = this.outputs;
    if (this.stoppedWithinBatch) this.reopenBatch(batch);
    else this.beginBatch(batch);
    if (batch.kind === BatchKind.Commands && batch.count > 0) {
      try {
        if (this.clusterTimeUs < this.replaysBeforeUs) this.applySilently(batch, toPosition);
        else this.applyCommands(batch, toPosition);
      } catch (error) {
        const { timers, context } = this;
        const timer = this.firing
          ? { schemaId: timers.takenSchemaId, kind: timers.takenKind, key: timers.takenKey }
          : undefined;
        this.halt = describeHalt(batch, haltKindOf(error), context.position, timer, error);
        outputs.clear();
        return undefined;
      }
    }
    this.appliedIndex = batch.index;
    this.logBytes += batch.length;
    outputs.index = this.appliedIndex;
    outputs.position = this.appliedPosition;
    outputs.clusterTimeUs = this.clusterTimeUs;
    outputs.seal();
    this.timers.updateDigest();
    return outputs;
  }

  /**
   * Checks the SBE message of a command that a client sends in its session, before it is sequenced.
   *
   * @param versionAtLogEnd returns the version of a service, by its schema id, in which the command will be applied; by
   *   default the active one
   * @returns the fault; `undefined` when the message is well-formed
   */
  validate(
    view: DataView,
    offset: number,
    length: number,
    versionAtLogEnd?: (schemaId: number) => number,
  ): string | undefined {
    return this.services.validate(view, offset, length, versionAtLogEnd);
  }

  /** True if this version of a service, or of all together, is active, or a higher one. */
  hasVersion({ schemaId, version }: VersionStep): boolean {
    const active = this.services.find(schemaId)?.version ?? this.version;
    return active >= version;
  }

  /**
   * Makes the services behave as under this number, which counts the versions of all.
   *
   * @param position position at which the number is active
   * @throws VersionUnsupportedError
   */
  countTogether(number: number, position: number): void {
    if (number > this.versionMax) throw new VersionUnsupportedError(number, this.versionMax, position);
    for (const served of this.services.served) {
      const { service, supported } = served;
      const stated = this.skips.statedVersions.get(service.schemaId);
      served.version = versionUnder(number, supported, stated, service.name, position);
    }
    this.version = number;
    this.services.findRetired();
    this.services.refuseRetired(position);
  }

  /**
   * Answers a query of the present state, without changing it. A handler that fails is reported to `onQueryError` and
   * answered with a rejection.
   *
   * @returns one SBE message, a reply or a rejection; valid until the next query
   */
  query(view: DataView, offset: number, length: number, principalId: number, roles: number): Uint8Array {
    return this.queries.query(view, offset, length, principalId, roles);
  }

  /** Hashes all replicated state in canonical order to 64 bits, as 16 hex digits. */
  stateHash(): string {
    assert(this.halt === undefined);
    return stateHashOf(this);
  }

  /**
   * Passes all replicated state on in sections, with its place in the log. Call it only at the end of a batch.
   *
   * @param onPiece see `saveState`
   * @returns the state hash
   */
  save(onSection: (section: StateSection) => void, onPiece?: (bytes: Uint8Array) => void): string {
    assert(this.halt === undefined && !this.stoppedWithinBatch);
    return saveState(this, onSection, onPiece);
  }

  /**
   * Takes over saved state; only before the first batch.
   *
   * @param savedBy cluster whose state it is
   * @throws StateFormatError when the bytes are damaged, or were saved by other services or another cluster
   */
  load(sections: readonly StateSection[], savedBy: number = this.clusterId): void {
    assert(this.appliedIndex === 0 && this.halt === undefined);
    loadState(this, sections, savedBy);
    this.timers.updateDigest();
    this.systemCommands.loadedPosition = this.appliedPosition;
  }

  private beginBatch(batch: Batch): void {
    this.outputs.clear();
    this.isSnapshotWanted = false;
    this.previousTimeUs = this.clusterTimeUs;
    this.clusterTimeUs = Math.max(this.clusterTimeUs, batch.clusterTimeUs);
    if (batch.kind !== BatchKind.Commands || batch.count === 0) return;
    assert(batch.firstPosition === this.appliedPosition + 1);
    this.storedBeforeBatch = this.storedDigest;
  }

  /** Takes back the end of an `apply` that has stopped within the batch. */
  private reopenBatch(batch: Batch): void {
    this.appliedIndex--;
    this.logBytes -= batch.length;
    this.outputs.unseal();
  }

  private applySilently(batch: Batch, toPosition: number): void {
    const { console } = globalThis;
    globalThis.console = silentConsole;
    try {
      this.applyCommands(batch, toPosition);
    } finally {
      globalThis.console = console;
    }
  }

  private applyCommands(batch: Batch, toPosition: number): void {
    const { context, stamp } = this;
    const { view, length } = batch;
    this.toPosition = toPosition;
    this.skipping = this.skips.concerns(batch.firstPosition, batch.count);
    if (!this.stoppedWithinBatch) this.once.expire(this.clusterTimeUs);
    context.now = this.clusterTimeUs;
    context.position = this.appliedPosition;
    stamp.at(this.appliedPosition);
    let offset = this.stoppedWithinBatch ? this.continueRun(batch) : BATCH_HEADER_BYTES;
    while (offset < length && context.position < toPosition) {
      if (this.services.retired !== undefined) this.admitOnlyActivations(view, offset);
      this.applyRun(view, offset, 0);
      offset += view.getUint32(offset, true);
    }
    assert(!this.local.hasWork);
    this.appliedPosition = context.position;
    this.stoppedWithinBatch = context.position < batch.firstPosition + batch.count - 1;
    assert(this.stoppedWithinBatch || offset === length);
    assert(this.stoppedWithinBatch || context.position === batch.firstPosition + batch.count - 1);
  }

  /** Goes on with the run in which the machine has stopped, unless that was at its end. @returns the offset of the next run */
  private continueRun({ view, firstPosition }: Batch): number {
    let offset = BATCH_HEADER_BYTES;
    let appliedCount = this.appliedPosition + 1 - firstPosition;
    while (appliedCount >= view.getUint32(offset + 4, true)) {
      appliedCount -= view.getUint32(offset + 4, true);
      offset += view.getUint32(offset, true);
    }
    if (appliedCount === 0) return offset;
    this.applyRun(view, offset, appliedCount);
    return offset + view.getUint32(offset, true);
  }

  /** Halts before a run that could reach a handler in a retired version. Cold path. @throws VersionUnsupportedError */
  private admitOnlyActivations(view: DataView, runOffset: number): void {
    const isOwn = readU53(view, runOffset + 8) === 0;
    const end = runOffset + view.getUint32(runOffset, true);
    let offset = runOffset + RUN_HEADER_BYTES;
    while (isOwn && offset < end && isActivation(view, offset + COMMAND_HEADER_BYTES)) {
      offset += view.getUint16(offset, true) * 8;
    }
    // An activation may have set a timer, which would fire before the next command.
    if (offset === end && this.timers.nextDeadline > this.context.now) return;
    this.beginPosition();
    this.services.refuseRetired(this.context.position);
  }

  /**
   * Applies the commands that one session sent in one frame, and makes the frame of their replies.
   *
   * @param appliedCount commands that an earlier call has applied
   */
  private applyRun(view: DataView, runOffset: number, appliedCount: number): void {
    const replies = this.outputs.replies;
    const leftCount = view.getUint32(runOffset + 4, true) - appliedCount;
    const count = Math.min(leftCount, this.toPosition - this.context.position);
    const sessionId = readU53(view, runOffset + 8);
    const firstCorrelationId = readU53(view, runOffset + 16) + appliedCount;
    const frameOffset =
      appliedCount === 0 ? replies.beginFrame(sessionId, firstCorrelationId) : this.outputs.reopenRun();
    const recordsBefore = replies.records;
    let offset = runOffset + RUN_HEADER_BYTES;
    for (let left = appliedCount; left > 0; left--) offset += view.getUint16(offset, true) * 8;
    if (sessionId === 0) {
      this.applySystemRun(view, offset, count);
    } else {
      const session = this.sessions.get(sessionId);
      if (session === undefined) {
        this.rejectAll(count, SystemRejection.SESSION_UNKNOWN, sessionId);
      } else {
        if (appliedCount === 0) session.replies.free(readU53(view, runOffset + 24));
        this.applySessionRun(view, offset, count, session, firstCorrelationId);
      }
    }
    assert(replies.records === recordsBefore + count);
    replies.endFrame(frameOffset, appliedCount + count);
    this.outputs.addRun(sessionId);
  }

  private applySessionRun(
    view: DataView,
    firstOffset: number,
    count: number,
    session: Session,
    firstCorrelationId: number,
  ): void {
    const nextCorrelationId = session.lastCorrelationId + 1;
    if (firstCorrelationId > nextCorrelationId) {
      this.rejectAll(count, SystemRejection.CORRELATION_GAP, nextCorrelationId);
      return;
    }
    let offset = firstOffset;
    const repeated = Math.min(count, nextCorrelationId - firstCorrelationId);
    if (repeated > 0) {
      this.repeatReplies(session, firstCorrelationId, repeated);
      for (let left = repeated; left > 0; left--) offset += view.getUint16(offset, true) * 8;
    }
    const fresh = count - repeated;
    if (fresh === 0) return;
    const { replies } = this.outputs;
    const repliesFrom = replies.end;
    this.context.sessionId = session.id;
    for (let nth = 0; nth < fresh; nth++) {
      if (nth % READ_AHEAD_MAX === 0) this.readAhead(view, offset, Math.min(READ_AHEAD_MAX, fresh - nth));
      offset = this.applyCommand(view, offset);
    }
    session.lastCorrelationId += fresh;
    session.replies.append(replies.bytes, replies.view, repliesFrom, replies.end, fresh);
  }

  /** Announces the next commands to the service of the first one, as far as they are for it and have no key. */
  private readAhead(view: DataView, from: number, countMax: number): void {
    if (countMax === 1 || this.skipping) return;
    const schemaId = view.getUint16(from + COMMAND_HEADER_BYTES + 4, true);
    const readAhead = this.services.bySchemaId[schemaId]?.service.readAhead;
    if (readAhead === undefined) return;
    let count = 0;
    for (let offset = from, left = countMax; left > 0; left--, offset += view.getUint16(offset, true) * 8) {
      const message = offset + COMMAND_HEADER_BYTES;
      const hasKey = (view.getUint8(offset + 2) & CommandFlag.IdempotencyKey) !== 0;
      if (!hasKey && view.getUint16(message + 4, true) === schemaId) this.nextOffsets[count++] = message;
    }
    readAhead(view, this.nextOffsets, count);
  }

  /** @returns the offset behind the command */
  private applyCommand(view: DataView, offset: number): number {
    const { context } = this;
    this.beginCommand();
    const head = view.getUint32(offset, true); // u16 length in units of 8, u8 flags, u8 roles.
    const length = (head & 0xffff) * 8;
    context.principalId = view.getUint32(offset + 4, true);
    context.roles = head >>> 24;
    const { replies } = this.outputs;
    const reply = replies.end;
    if ((head & (CommandFlag.IdempotencyKey << 16)) === 0) {
      this.dispatch(view, offset + COMMAND_HEADER_BYTES, length - COMMAND_HEADER_BYTES);
    } else {
      this.once.apply(view, offset, length);
    }
    if (isRejection(replies, reply, this.services.bySchemaId) && !this.isPostponed(reply)) {
      this.rejected.add(view, offset, replies, reply, context);
    }
    return offset + length;
  }

  /** Applies the leader's own commands, and the one that opens a session. Cold path. */
  private applySystemRun(view: DataView, firstOffset: number, count: number): void {
    let offset = firstOffset;
    for (let left = count; left > 0; left--) {
      // Timers give out ids too, so they wait until these have jumped.
      if (isRestored(view, offset + COMMAND_HEADER_BYTES)) this.beginPosition();
      else this.beginCommand();
      const isSkipped = this.skipping && this.skips.hasCommand(this.context.position);
      if (isSkipped) this.systemCommands.skip(view, offset);
      else this.systemCommands.apply(view, offset);
      if (this.local.hasWork) this.local.finish();
      offset += view.getUint16(offset, true) * 8;
    }
  }

  /** Begins the next position, and fires the timers that are due before its command. */
  private beginCommand(): void {
    this.beginPosition();
    if (this.timers.nextDeadline <= this.context.now) this.fireTimers();
  }

  private beginPosition(): void {
    const { context, stamp } = this;
    context.position++;
    context.randomCalls = 0;
    stamp.next();
  }

  /**
   * Passes a command to its service, which makes exactly one reply.
   *
   * @returns false when the command was not applied and may be sent again
   */
  private dispatch(view: DataView, offset: number, length: number): boolean {
    const { context } = this;
    const { replies } = this.outputs;
    const schemaId = view.getUint16(offset + 4, true);
    const served = this.services.bySchemaId[schemaId];
    if (served === undefined) {
      if (isNoKey(view, offset)) this.reject(SystemRejection.PERSONAL_KEYS_FULL, this.keys.owners.size);
      else this.reject(SystemRejection.UNKNOWN_SCHEMA, schemaId);
      return false;
    }
    if (this.isLate) {
      this.reject(SystemRejection.TIMERS_DUE, this.timers.nextDeadline);
      return false;
    }
    if (this.timers.count >= this.limits.timersMax && !this.passesFullTimers(view, offset)) {
      this.reject(SystemRejection.TIMERS_FULL, this.timers.count);
      return false;
    }
    if (this.skipping && this.skips.hasCommand(context.position)) {
      this.reject(SystemRejection.SKIPPED, context.position);
      return true; // The idempotency key gets this reply too: the command would fail again.
    }
    context.enter(served);
    const { service } = served;
    const records = replies.records;
    const from = replies.end;
    service.onCommand(view, offset, length, context);
    if (replies.records !== records + 1) throw new ReplyCountError(service.name, replies.records - records);
    assert(replies.end - from <= this.limits.replyBytesMax);
    if (this.keys.provisional.size > 0 && this.keys.schemaIds.has(schemaId)) {
      const isRejected = templateIdOf(replies.view, from + RECORD_HEADER_BYTES) === SystemTemplate.Rejected;
      if (!isRejected) this.keys.accept(view, offset, length);
    }
    const isPostponed = this.isPostponed(from);
    if (this.calls.count > 0) this.calls.run();
    if (this.local.hasWork) this.local.finish();
    return !isPostponed;
  }

  /**
   * True if the reply in this record asks for the command again. A product may go on although a hook has asked to wait, as when
   * it rejects one order of several.
   */
  private isPostponed(record: number): boolean {
    const { context, outputs } = this;
    if (context.postponedPosition !== context.position) return false;
    return (
      decodeRejected(outputs.replies.view, record + RECORD_HEADER_BYTES)?.code ===
      builtInRejections.Overloaded.code
    );
  }

  /** True if the message is a command, such as a cancel, that full tables must not keep out. */
  private reducesRisk(view: DataView, offset: number): boolean {
    const service = this.services.bySchemaId[view.getUint16(offset + 4, true)]?.service;
    return this.hasShares && service?.riskReducing?.has(view.getUint16(offset + 2, true)) === true;
  }

  private passesFullTimers(view: DataView, offset: number): boolean {
    const { timersMax, timersPerCommandMax } = this.limits;
    return this.timers.count < timersMax + timersPerCommandMax && this.reducesRisk(view, offset);
  }

  private fireTimers(): void {
    const { context, timers, stamp } = this;
    const { replies } = this.outputs;
    const { sessionId, principalId, roles } = context;
    context.sessionId = 0;
    context.principalId = 0;
    context.roles = 0;
    replies.closed = true; // A timer has no caller to reply to.
    this.firing = true;
    // Extensions may send commands only early in a position, which must not depend on the number of due timers.
    const stepsMax = this.limits.timerStepsMax / (this.services.hasActors ? 6 : 1);
    while (stamp.step < stepsMax && timers.take(context.now)) {
      const { takenSchemaId, takenKind, takenKey } = timers;
      const isSkipped =
        this.skipping && this.skips.hasTimer(context.position, takenSchemaId, takenKind, takenKey);
      if (isSkipped) continue;
      const served = this.services.bySchemaId[takenSchemaId];
      assert(served !== undefined);
      context.enter(served);
      served.service.onTimer(takenKind, takenKey, timers.takenPayload, context);
      if (this.calls.count > 0) this.calls.run();
      if (this.local.hasWork) this.local.finish();
    }
    this.firing = false;
    this.isLate = timers.nextDeadline <= context.now;
    replies.closed = false;
    context.sessionId = sessionId;
    context.principalId = principalId;
    context.roles = roles;
  }

  /** Answers repeated requests from the ring, or with a rejection where the ring no longer has the reply. */
  private repeatReplies(session: Session, firstCorrelationId: number, count: number): void {
    const { replies } = session;
    const dropped = Math.max(0, Math.min(count, replies.firstCorrelationId - firstCorrelationId));
    for (let nth = 0; nth < dropped; nth++) {
      this.beginCommand();
      this.reject(SystemRejection.REPLY_DROPPED, firstCorrelationId + nth);
    }
    for (let left = count - dropped; left > 0; left--) this.beginCommand();
    if (dropped < count) replies.repeat(this.outputs.replies, firstCorrelationId + dropped, count - dropped);
  }

  private rejectAll(count: number, code: SystemRejection, value: number): void {
    for (let left = count; left > 0; left--) {
      this.beginCommand();
      this.reject(code, value);
    }
  }

  /** Replies with a rejection by the cluster itself. */
  private reject(code: SystemRejection, value: number): void {
    const { replies } = this.outputs;
    const offset = replies.claim(MESSAGE_HEADER_BYTES + REJECTED_BLOCK_BYTES);
    writeRejected(replies.view, offset, 0, code, value);
  }
}

/** Bounds on which the replicated state depends: equal on all members, and changed only with the log in mind. */
export interface StateMachineLimits extends EffectLimits, ExactlyOnceLimits {
  sessionsMax: number;
  replyRingBytesDefault: number;
  replyRingBytesMax: number;
  replyRingsBytesMax: number;
  timersMax: number;
  timersPerCommandMax: number;
  callsPerCommandMax: number;
  linkRequestsMax: number;
  linkBytesMax: number;
  timerStepsMax: number;
  personalKeysMax: number;
  personalKeysPerDayMax: number;
  provisionalKeyKeptUs: number;
}

export interface StateMachineOptions {
  /** Makes new services: a machine that is rebuilt starts with new ones. */
  services: () => readonly Service[];
  /** Highest supported version, from 1, of the services that `versions` does not name; default 1. */
  versionMax?: number;
  /** Versions that the services support, by service. */
  versions?: readonly SupportedVersion[];
  /** Seed of all randomness; an integer in [0, 2^53), the same on all members for ever. */
  seed: number;
  clusterId: number;
  /** Commands and timers that the log skips, from `findSkips`. */
  skips?: Skips;
  /** Limits for tests; the defaults are in limits.ts. */
  limits?: Partial<StateMachineLimits>;
  /** Cluster time before which batches are replays, whose handlers print nothing; default 0. */
  replaysBeforeUs?: number;
  /** Called with an exception in a query, which is answered with QUERY_FAILED. */
  onQueryError?: (error: unknown) => void;
  /** Called with an exception that a service has caught and survived. */
  onHandlerError?: ((failure: HandlerFailure) => void) | undefined;
}
