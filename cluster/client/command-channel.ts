import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { copyShort } from "@lockstep/domain/contract/values/short-copy";
import {
  type Caller,
  Outcome,
  type SessionRun,
  type SubmitOptions,
} from "@lockstep/domain/contract/cluster-port";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { assert } from "../assert.ts";
import {
  COMMAND_HEADER_BYTES,
  CommandFlag,
  commandHeaderBytes,
  ORDERED_PLACE_BYTES,
} from "../log/batches/batch.ts";
import { frames, type Refused } from "../client-protocol/frame-codec.ts";
import { FrameType, RefusalCode } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import {
  RECORD_HEADER_BYTES,
  recordLength,
  recordPosition,
  REPLIES_FRAME_HEADER_BYTES,
} from "../state-machine/tables/outputs.ts";
import {
  decodeRejected,
  decodeSessionOpened,
  schemaIdOf,
  SystemTemplate,
  templateIdOf,
} from "../state-machine/system-messages.ts";
import { type LinkOptions, NodeLink } from "./node-link.ts";
import { encodeOpenSessionFrame } from "./open-session-frame.ts";
import { type OutboundRun, type RunListener, RunPool } from "./outbound-run.ts";

const KEEP_ALIVE_MS = 1_000;
const OPEN_RETRY_MS = 1_000;
/** Time for which the client leaves a node alone whose apply is halted. */
const HALTED_RETRY_MS = 1_000;

export interface CommandChannelOptions extends LinkOptions {
  /** Owner of the session: the gateway's own principal. */
  readonly owner: Caller;
  /** True to open the session with the first command, not at the connection. */
  readonly sessionWhenNeeded: boolean;
  readonly sessionTimeoutMs: number;
  /** Size of the unacknowledged replies that the cluster keeps. */
  readonly replyRingBytes: number;
  /** Returns 16 random bytes. */
  readonly sessionNonce: () => Uint8Array;
  /** Requests a call of `flush` at the end of this turn. */
  readonly requestFlush: () => void;
  /** Called with a reply to anything but a command. */
  readonly onOtherFrame: (type: number, view: DataView, offset: number, length: number) => void;
}

/**
 * Sends commands to the leader in a session, so that each is applied exactly once. They are numbered when they are
 * first sent, kept until they are answered, and sent again under the same numbers to the next leader after a failure.
 * Only commands that are certainly not in the log are ever numbered anew.
 */
export class CommandChannel {
  readonly link: NodeLink;
  private readonly pool = new RunPool();
  private sessionId = 0;
  private nonce: Uint8Array;
  private openSentMs = -Infinity;
  private nextCorrelationId = 1;
  private answeredCorrelationId = 0;
  /** Sent runs, oldest first; they are answered in this order. */
  private readonly outstanding: OutboundRun[] = [];
  private outstandingCommands = 0;
  /** Runs not sent since they were last numbered, oldest first. */
  private readonly queue: OutboundRun[] = [];
  private queuedCommands = 0;
  private queuedBytes = 0;
  private open: OutboundRun | undefined;
  private keptAliveMs = 0;
  /** Called when there is room again after `openRun` returned `undefined`. */
  onWritable: (() => void) | undefined;
  private isWriterWaiting = false;

  constructor(private readonly options: CommandChannelOptions) {
    this.nonce = options.sessionNonce();
    this.link = new NodeLink(options, {
      onReady: () => this.onReady(),
      onLost: () => options.requestFlush(), // Dials at once: a failover takes as long as the slowest of its steps.
      onFrame: (type, _bytes, view, offset, length) => this.onFrame(type, view, offset, length),
    });
  }

  /** Commands sent or queued, and not answered. */
  get unanswered(): number {
    return this.outstandingCommands + this.queuedCommands + (this.open?.count ?? 0);
  }

  /** Adds a command to this turn's run. @returns false when too many wait: the command was not taken */
  submit(
    caller: Caller,
    message: Uint8Array,
    options: SubmitOptions,
    listener: RunListener,
    tag: number,
  ): boolean {
    const { idempotency, sequence } = options;
    const waitingBytes = this.queuedBytes + (this.open?.length ?? 0);
    if (waitingBytes + message.byteLength > limits.clientQueueBytesMax) return false;
    const run = this.runWithRoom(message.byteLength);
    const flags = flagsOf(options);
    const at = run.claim(
      caller.principalId,
      caller.roles,
      message.byteLength,
      this.options.nowMs() + options.timeoutMs,
      listener,
      tag,
      flags,
    );
    const identity = at - commandHeaderBytes(flags) + COMMAND_HEADER_BYTES;
    if (idempotency !== undefined) {
      assert(idempotency.keyHash.byteLength === 16 && idempotency.contentHash.byteLength === 16);
      run.bytes.set(idempotency.keyHash, identity);
      run.bytes.set(idempotency.contentHash, identity + 16);
    }
    if (sequence !== undefined) {
      const isInOrder = (flags & CommandFlag.InOrder) !== 0;
      const place = isInOrder ? at - ORDERED_PLACE_BYTES : identity;
      assert(sequence.sessionHash.byteLength === 16);
      run.bytes.set(sequence.sessionHash, place);
      writeU53(run.view, place + 16, sequence.number);
      writeU53(run.view, place + 24, sequence.acknowledged);
      if (isInOrder) writeU53(run.view, place + 32, sequence.after!);
    }
    run.bytes.set(message, at);
    this.options.requestFlush();
    return true;
  }

  /** Adds commands to this turn's run. Hot path. @returns false when too many wait: none was taken */
  submitRun(
    { principalId, roles }: Caller,
    given: SessionRun,
    timeoutMs: number,
    listener: RunListener,
  ): boolean {
    const { view, commands, sessionHash, acknowledged } = given;
    let waitingBytes = this.queuedBytes + (this.open?.length ?? 0);
    for (const { length } of commands) waitingBytes += COMMAND_HEADER_BYTES + ORDERED_PLACE_BYTES + length;
    if (waitingBytes > limits.clientQueueBytesMax) return false;
    assert(sessionHash.byteLength === 16);
    const hash = new DataView(sessionHash.buffer, sessionHash.byteOffset, 16);
    const deadlineMs = this.options.nowMs() + timeoutMs;
    let { after } = given;
    for (let index = 0; index < commands.length; index++) {
      const { number, offset, length } = commands[index];
      const run = this.runWithRoom(length);
      const flags = sequenceFlags(after, acknowledged);
      const at = run.claim(principalId, roles, length, deadlineMs, listener, index, flags);
      const place = at - commandHeaderBytes(flags) + COMMAND_HEADER_BYTES;
      copyShort(hash, 0, run.view, place, 16);
      writeU53(run.view, place + 16, number);
      writeU53(run.view, place + 24, acknowledged);
      if ((flags & CommandFlag.InOrder) !== 0) writeU53(run.view, place + 32, after);
      copyShort(view, offset, run.view, at, length);
      after = number;
    }
    this.options.requestFlush();
    return true;
  }

  /**
   * Returns a run to fill with `claim` and pass to `sendRun`: for callers with very many commands.
   *
   * @returns `undefined` when the window is full; `onWritable` is called when it no longer is
   */
  openRun(): OutboundRun | undefined {
    if (this.unanswered + limits.runCommandsMax > limits.clientWindowCommandsMax) {
      this.isWriterWaiting = true;
      return undefined;
    }
    return this.pool.take();
  }

  /** Queues a run of `openRun` that holds at least one command. */
  sendRun(run: OutboundRun): void {
    assert(run.count > 0);
    this.closeOpenRun(); // Commands keep the order in which they were given.
    this.enqueue(run);
    this.options.requestFlush();
  }

  /** Sends the commands of this turn in one frame. Called once per turn with a new command. */
  flush(): void {
    if (!this.link.isReady) this.link.tick();
    this.closeOpenRun();
    this.wantSession();
    this.sendQueued();
    this.link.flush();
  }

  /** Handles deadlines, retries and the session's keep-alive. Called about every ten milliseconds. */
  tick(): void {
    const nowMs = this.options.nowMs();
    this.link.tick();
    for (const run of this.outstanding) {
      if (run.deadlineMsMin < nowMs) run.settleLate(nowMs, Outcome.Unknown, reasons.unanswered);
    }
    const why = this.link.isReady ? Outcome.Overloaded : Outcome.NoLeader;
    for (const run of this.queue) {
      if (run.deadlineMsMin < nowMs) {
        run.settleLate(nowMs, why, this.link.isReady ? reasons.unsent : reasons.leaderless);
      }
    }
    this.dropSettledQueued();
    if (!this.link.isReady) return;
    if (this.sessionId === 0) {
      this.wantSession();
    } else if (nowMs - this.keptAliveMs > KEEP_ALIVE_MS) {
      this.keptAliveMs = nowMs;
      this.link.send(frames.KeepAlive.encode({ sessionId: this.sessionId }));
    }
    this.sendQueued();
    this.link.flush();
  }

  /** Ends every waiting request with an outcome. */
  stop(): void {
    this.closeOpenRun();
    this.link.stop();
    for (const run of this.outstanding.splice(0)) run.settleAll(Outcome.Unknown, reasons.stopped);
    for (const run of this.queue.splice(0)) run.settleAll(Outcome.NoLeader, reasons.stopped);
    this.outstandingCommands = this.queuedCommands = this.queuedBytes = 0;
  }

  private runWithRoom(messageBytes: number): OutboundRun {
    if (this.open !== undefined && this.open.hasRoom(messageBytes)) return this.open;
    this.closeOpenRun();
    this.open = this.pool.take();
    return this.open;
  }

  private closeOpenRun(): void {
    const { open } = this;
    if (open === undefined) return;
    this.open = undefined;
    this.enqueue(open);
  }

  private enqueue(run: OutboundRun): void {
    this.queue.push(run);
    this.queuedCommands += run.count;
    this.queuedBytes += run.length;
  }

  private sendQueued(): void {
    if (!this.link.isReady || this.sessionId === 0) return;
    while (this.queue.length > 0) {
      const run = this.queue[0];
      if (this.outstandingCommands + run.count > limits.clientWindowCommandsMax) return;
      this.queue.shift();
      this.queuedCommands -= run.count;
      this.queuedBytes -= run.length;
      run.firstCorrelationId = this.nextCorrelationId;
      this.nextCorrelationId += run.count;
      this.outstanding.push(run);
      this.outstandingCommands += run.count;
      this.send(run, Math.max(1, Math.floor(run.deadlineMsMax + this.link.clockOffsetMs)));
    }
  }

  private send(run: OutboundRun, nodeDeadlineMs: number): void {
    run.sends++;
    const acknowledged = Math.min(this.answeredCorrelationId, run.firstCorrelationId - 1);
    run.seal(this.sessionId, acknowledged, nodeDeadlineMs);
    this.link.send(run.frame);
  }

  private onReady(): void {
    if (this.sessionId === 0) {
      if (this.needsSession) this.openSession();
    } else {
      // Without a deadline: a command that may be in the log already must not be refused now.
      for (const run of this.outstanding) this.send(run, 0);
    }
    this.flush();
  }

  private get needsSession(): boolean {
    return !this.options.sessionWhenNeeded || this.unanswered > 0;
  }

  private wantSession(): void {
    if (!this.link.isReady || this.sessionId !== 0 || !this.needsSession) return;
    if (this.options.nowMs() - this.openSentMs > OPEN_RETRY_MS) this.openSession();
  }

  private openSession(): void {
    const { owner, sessionTimeoutMs, replyRingBytes } = this.options;
    this.openSentMs = this.options.nowMs();
    const frame = encodeOpenSessionFrame({
      nonce: this.nonce,
      principalId: owner.principalId,
      roles: owner.roles,
      timeoutMs: sessionTimeoutMs,
      replyRingBytes,
      flags: 0,
    });
    this.link.send(frame);
    this.link.flush();
  }

  private onFrame(type: number, view: DataView, offset: number, length: number): void {
    switch (type) {
      case FrameType.Replies:
        this.onReplies(view, offset);
        return;
      case FrameType.Refused: {
        const refused = frames.Refused.decode(view, offset, length);
        if (refused !== undefined) this.onRefused(refused);
        return;
      }
      case FrameType.Halted: {
        const halted = frames.Halted.decode(view, offset, length);
        const reason = reasonOf(halted?.text ?? "the state machine is halted");
        for (const run of this.outstanding) run.settleAll(Outcome.Halted, reason);
        return;
      }
      case FrameType.KeepAlive:
        return;
    }
    this.options.onOtherFrame(type, view, offset, length);
  }

  /** Reads the replies of one frame. Hot path: a loop over its records. */
  private onReplies(view: DataView, offset: number): void {
    const sessionId = readU53(view, offset + 8);
    if (sessionId === 0) return this.onSystemReply(view, offset + REPLIES_FRAME_HEADER_BYTES);
    if (sessionId !== this.sessionId) return;
    const first = readU53(view, offset + 16);
    const count = view.getUint32(offset + 24, true);
    if (first > this.answeredCorrelationId + 1) return this.link.drop(`a reply is missing before ${first}`);
    let record = offset + REPLIES_FRAME_HEADER_BYTES;
    for (let correlationId = first; correlationId < first + count; correlationId++) {
      const length = recordLength(view, record);
      const run = this.outstanding[0];
      if (correlationId === this.answeredCorrelationId + 1 && run !== undefined) {
        const message = record + RECORD_HEADER_BYTES;
        let outcome: Outcome = Outcome.Replied;
        if (
          templateIdOf(view, message) === SystemTemplate.Rejected &&
          schemaIdOf(view, message) === SYSTEM_SCHEMA_ID
        ) {
          const code = decodeRejected(view, message)!.code;
          if (code === SystemRejection.SESSION_UNKNOWN) return this.loseSession(true);
          if (code === SystemRejection.CORRELATION_GAP) return this.loseSession(false);
          if (code === SystemRejection.REPLY_DROPPED) outcome = Outcome.Unknown;
          if (code === SystemRejection.OUT_OF_ORDER) outcome = Outcome.Overloaded; // Clients of all releases retry that.
        }
        const index = run.answered++;
        this.answeredCorrelationId = correlationId;
        this.outstandingCommands--;
        if (outcome === Outcome.Overloaded) {
          run.settle(index, outcome, reasons.outOfOrder, 0, reasons.outOfOrder.byteLength, 0);
        } else {
          const position = outcome === Outcome.Replied ? recordPosition(view, record) : 0;
          run.settle(index, outcome, view, message, length - RECORD_HEADER_BYTES, position);
        }
        if (run.answered === run.count && this.outstanding[0] === run) {
          this.outstanding.shift();
          this.pool.giveBack(run);
        }
      }
      record += length;
    }
    if (this.queue.length > 0) this.options.requestFlush();
    if (this.isWriterWaiting && this.unanswered + limits.runCommandsMax <= limits.clientWindowCommandsMax) {
      this.isWriterWaiting = false;
      this.onWritable?.();
    }
  }

  private onSystemReply(view: DataView, record: number): void {
    const message = record + RECORD_HEADER_BYTES;
    if (this.sessionId !== 0) return; // Reply to a duplicate OpenSession; the session is already open.
    const isOwn = schemaIdOf(view, message) === SYSTEM_SCHEMA_ID;
    if (!isOwn || templateIdOf(view, message) !== SystemTemplate.SessionOpened) {
      this.openSentMs = this.options.nowMs(); // The node refused, because it has no room now. Ask again later.
      return;
    }
    const opened = decodeSessionOpened(view, message);
    if (opened.nonce.some((byte, at) => byte !== this.nonce[at])) return;
    this.sessionId = opened.sessionId;
    this.nextCorrelationId = 1;
    this.answeredCorrelationId = 0;
    this.sendQueued();
    this.link.flush();
  }

  /**
   * Handles a run that the node did not sequence, nor any that follow it: they are numbered anew, without the faulty
   * command.
   */
  private onRefused(refused: Refused): void {
    if (refused.sessionId === 0) {
      this.openSentMs = this.options.nowMs();
      const outcome = outcomeOf(refused.code);
      if (outcome !== Outcome.Overloaded) this.settleQueued(outcome, reasonOf(refused.text));
      return;
    }
    if (refused.sessionId !== this.sessionId || refused.code === RefusalCode.OutOfOrder) return;
    const at = this.outstanding.findIndex((run) => run.firstCorrelationId === refused.firstCorrelationId);
    if (at < 0) return this.link.drop(`run ${refused.firstCorrelationId} was refused, but is not known`);
    const run = this.outstanding[at];
    if (refused.code === RefusalCode.Invalid && refused.badIndex >= run.count) {
      return this.link.drop(`command ${refused.badIndex} was refused in a run of ${run.count}`);
    }
    const reason = reasonOf(refused.text);
    if (refused.code === RefusalCode.NotLeader) {
      if (run.sends > 1) return; // An earlier leader may have sequenced the run: it keeps its number.
      this.nextCorrelationId = run.firstCorrelationId;
      this.requeue(this.outstanding.splice(at));
      return;
    }
    if (run.sends > 1) {
      // An earlier leader may have sequenced the run.
      if (refused.code !== RefusalCode.Halted) return this.loseSession(false);
      for (const other of this.outstanding) other.settleAll(Outcome.Halted, reason);
      return this.link.drop(refused.text, HALTED_RETRY_MS);
    }
    if (refused.code === RefusalCode.Invalid) {
      run.settle(refused.badIndex, Outcome.Invalid, reason, 0, reason.byteLength, 0);
    } else {
      run.settleAll(outcomeOf(refused.code), reason);
    }
    this.nextCorrelationId = run.firstCorrelationId;
    this.requeue(this.outstanding.splice(at));
    this.options.requestFlush();
  }

  /**
   * Gives the session up. Commands that were sent once and will certainly not be applied go into a new one.
   *
   * @param isClosed true if the log closed the session. Otherwise an earlier sending of a run may still arrive, by a
   *   connection that was given up, and be applied, and with it the runs behind it that waited for their number
   */
  private loseSession(isClosed: boolean): void {
    const runs = this.outstanding.splice(0);
    this.sessionId = 0;
    this.nonce = this.options.sessionNonce();
    let mayArrive = false;
    for (const run of runs) {
      mayArrive = run.sends > 1 || (mayArrive && !isClosed);
      if (mayArrive) run.settleAll(Outcome.Unknown, reasons.sessionLost);
    }
    this.requeue(runs);
    this.openSession();
  }

  /** Puts runs at the front of the queue, without the commands whose outcome was already delivered. */
  private requeue(runs: OutboundRun[]): void {
    for (const run of runs.reverse()) {
      this.outstandingCommands -= run.count - run.answered;
      run.dropSettled();
      run.answered = 0;
      run.sends = 0;
      if (run.count === 0) {
        this.pool.giveBack(run);
        continue;
      }
      this.queue.unshift(run);
      this.queuedCommands += run.count;
      this.queuedBytes += run.length;
    }
  }

  /** Delivers an outcome for the queued commands, which were never sent. */
  private settleQueued(outcome: Outcome, reason: DataView): void {
    for (const run of this.queue) run.settleAll(outcome, reason);
    this.dropSettledQueued();
  }

  private dropSettledQueued(): void {
    if (this.queue.length === 0) return;
    const kept = this.queue.filter((run) => {
      run.dropSettled();
      if (run.count > 0) return true;
      this.pool.giveBack(run);
      return false;
    });
    this.queue.splice(0, this.queue.length, ...kept);
    this.queuedCommands = kept.reduce((sum, run) => sum + run.count, 0);
    this.queuedBytes = kept.reduce((sum, run) => sum + run.length, 0);
  }
}

/** Returns the flags of a command. A key goes into the table that keeps it for the shortest time that is enough. */
function flagsOf({ idempotency, sequence }: SubmitOptions): number {
  if (sequence !== undefined) {
    const { after, acknowledged } = sequence;
    if (after !== undefined && idempotency !== undefined) {
      return CommandFlag.IdempotencyKey | CommandFlag.InOrder;
    }
    return sequenceFlags(after ?? 0, acknowledged);
  }
  if (idempotency === undefined) return 0;
  const neededUs = (idempotency.neededMs ?? Infinity) * 1_000;
  if (neededUs <= limits.shortKeyKeptUs) return CommandFlag.IdempotencyKey | CommandFlag.ShortKey;
  return CommandFlag.IdempotencyKey | (neededUs <= limits.mediumKeyKeptUs ? CommandFlag.MediumKey : 0);
}

function sequenceFlags(after: number, acknowledged: number): number {
  return CommandFlag.IdempotencyKey | CommandFlag.Sequence | (after > acknowledged ? CommandFlag.InOrder : 0);
}

/** Returns the outcome of each command when its whole run was refused. */
function outcomeOf(code: RefusalCode): Outcome {
  if (code === RefusalCode.Halted) return Outcome.Halted;
  return code === RefusalCode.OutOfSpace ? Outcome.OutOfSpace : Outcome.Overloaded;
}

function reasonOf(text: string): DataView {
  const bytes = new TextEncoder().encode(text);
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

const reasons = {
  unanswered: reasonOf("sent, but not answered in time"),
  unsent: reasonOf("not sent in time: too many requests are in flight"),
  leaderless: reasonOf("not sent in time: no leader was found"),
  outOfOrder: reasonOf("An earlier command of the session was not applied: resend or acknowledge it first."),
  stopped: reasonOf("the client was stopped"),
  sessionLost: reasonOf("the session was closed while the request was in flight"),
};
