import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import {
  type AnswerListener,
  type Caller,
  type ClusterPort,
  type ClusterStatus,
  type EventListener,
  type EventCursor,
  NO_STATUS,
  Outcome,
  type QueryOptions,
  type SessionRun,
  type SubmitOptions,
  type Subscription,
} from "@lockstep/domain/contract/cluster-port";
import type { BatchStages, StageLatency } from "../node/watches/stage-latencies.ts";
import { COMMAND_HEADER_BYTES, IDEMPOTENCY_BYTES, MESSAGE_HEADER_BYTES } from "../log/batches/batch.ts";
import { frames } from "../client-protocol/frame-codec.ts";
import { FrameType } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import { RestingTimer } from "../resting-timer.ts";
import type { AdminReply, AdminRequest } from "./admin-messages.ts";
import { ChunkPool } from "../transport/outbox.ts";
import type { Dialer } from "../transport/connection.ts";
import { CommandChannel } from "./command-channel.ts";
import type { NodeLink } from "./node-link.ts";
import type { OutboundRun, RunListener } from "./outbound-run.ts";
import { ReadChannel } from "./read-channel.ts";

const TICK_MS = 20;
/** Enough for keep-alives, and well below what a link takes for a stall of this process. */
const RESTING_TICK_MS = 100;
const STATUS_MS = 500;
const STOPPED = "the client was stopped";

const MESSAGE_BYTES_MAX = limits.commandBytesMax - COMMAND_HEADER_BYTES - IDEMPOTENCY_BYTES;

interface Refusal {
  readonly listener: AnswerListener;
  readonly tag: number;
  readonly outcome: Outcome;
  readonly reason: string;
}

/** Time, randomness and turns of the event loop; a simulator replaces them. */
export interface ClientWorld {
  /** Returns the time of a monotonic clock. */
  nowMs(): number;
  /** Returns a number in [0, 1). */
  random(): number;
  randomBytes(length: number): Uint8Array;
  /** Runs a function once, after everything that this turn of the event loop brought. */
  atEndOfTurn(run: () => void): void;
  /** @returns a function that stops the calls */
  every(intervalMs: number, run: () => void): () => void;
}

export interface ClusterClientOptions {
  readonly dialer: Dialer;
  /** Addresses of all members, as far as known; the client finds the leader among them, or through them. */
  readonly endpoints: readonly string[];
  /** Addresses of the nodes for queries and events; the same as `endpoints` unless one is near. */
  readonly readEndpoints?: readonly string[];
  /** Id of the cluster; 0 accepts any. */
  readonly clusterId?: number;
  /** Secret of the cluster; not needed inside the node's process. */
  readonly secret?: Uint8Array;
  /** The principal that owns the session. Each command and query names its own caller. */
  readonly owner: Caller;
  readonly world: ClientWorld;
  /**
   * True to open the session with the first command, so that a client that only sends queries has none: a session is a
   * command in the log. Default false.
   */
  readonly sessionWhenNeeded?: boolean;
  /** Time without a message from the client after which the cluster closes the session. Default 30 s. */
  readonly sessionTimeoutMs?: number;
  /** Size of this session's unacknowledged replies that the cluster keeps, if it has room. Default 8 MiB. */
  readonly replyRingBytes?: number;
  /**
   * Returns the status of a node in the same process. Without it, the client asks the node that it reads from now and
   * then.
   */
  readonly statusSource?: () => ClusterStatus;
  /** Returns the status with all else that the node reports. */
  readonly reportSource?: () => ClusterStatus;
  /** Returns the latencies of the node in this process. */
  readonly stageSource?: () => readonly StageLatency[];
}

interface PendingRequest {
  readonly resolve: (answer: AdminReply) => void;
  readonly reject: (error: Error) => void;
  readonly deadlineMs: number;
}

interface SentRequest extends PendingRequest {
  readonly link: NodeLink;
  /** Number of the link's connection: a node answers only on the connection of the request. */
  readonly epoch: number;
  /** True if the request makes the node stand still, for a time that grows with its state. */
  readonly holdsUpNode: boolean;
}

/**
 * Client of the cluster, over sockets or inside a node's process. Commands go to the leader, in a session; queries and
 * events come from the nearest node. Sessions, requests and subscriptions survive reconnects.
 */
export class ClusterClient implements ClusterPort {
  private readonly commands: CommandChannel;
  private readonly reads: ReadChannel;
  private readonly timer: RestingTimer;
  private readonly requests = new Map<number, SentRequest>();
  /** Refused requests. Their listeners are called at the end of the turn, never from within the call. */
  private readonly refused: Refusal[] = [];
  /** Adapters, one for each listener, so that a command costs no object. */
  private readonly adapters = new WeakMap<AnswerListener, RunListener>();
  private lastStatus: ClusterStatus = NO_STATUS;
  private statusAskedMs = -Infinity;
  private lastRequestId = 0;
  private isFlushDue = false;
  private isStopped = false;

  constructor(private readonly options: ClusterClientOptions) {
    const { world } = options;
    const shared = {
      dialer: options.dialer,
      endpoints: options.endpoints,
      clusterId: options.clusterId ?? 0,
      secret: options.secret,
      pool: new ChunkPool(),
      nowMs: () => world.nowMs(),
      random: () => world.random(),
      requestFlush: () => this.requestFlush(),
      onOtherFrame: (type: number, view: DataView, offset: number, length: number): void =>
        this.onAnswerFrame(type, view, offset, length),
    };
    this.commands = new CommandChannel({
      ...shared,
      followsLeader: true,
      owner: options.owner,
      sessionWhenNeeded: options.sessionWhenNeeded ?? false,
      sessionTimeoutMs: options.sessionTimeoutMs ?? 30_000,
      replyRingBytes: options.replyRingBytes ?? 8_388_608,
      sessionNonce: () => world.randomBytes(16),
    });
    this.reads = new ReadChannel({
      ...shared,
      endpoints: options.readEndpoints ?? options.endpoints,
      followsLeader: false,
      onReady: () => {
        this.lastStatus = { ...this.lastStatus, clusterId: this.reads.link.clusterId };
        this.askStatus();
      },
    });
    this.timer = new RestingTimer({
      scheduler: world,
      intervalMs: TICK_MS,
      restingIntervalMs: RESTING_TICK_MS,
      run: () => this.tick(),
    });
    this.timer.start();
    this.tick();
  }

  submit(
    caller: Caller,
    message: Uint8Array,
    options: SubmitOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    let adapter = this.adapters.get(listener);
    if (adapter === undefined) {
      adapter = new BytesAdapter(listener);
      this.adapters.set(listener, adapter);
    }
    if (this.isStopped) return this.refuse({ listener, tag, outcome: Outcome.Overloaded, reason: STOPPED });
    const fault = sizeFault(message.byteLength);
    if (fault !== undefined) return this.refuse({ listener, tag, outcome: Outcome.Invalid, reason: fault });
    if (this.commands.submit(caller, message, options, adapter, tag)) return;
    this.refuse({ listener, tag, outcome: Outcome.Overloaded, reason: "too many requests are waiting" });
  }

  submitRun(caller: Caller, run: SessionRun, timeoutMs: number, listener: RunListener): boolean {
    if (this.isStopped || run.commands.some(({ length }) => sizeFault(length) !== undefined)) return false;
    return this.commands.submitRun(caller, run, timeoutMs, listener);
  }

  query(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    if (this.isStopped) this.refuse({ listener, tag, outcome: Outcome.Overloaded, reason: STOPPED });
    else this.reads.query(caller, message, options, listener, tag);
  }

  subscribe(from: EventCursor | undefined, listener: EventListener, schemaId: number = 0): Subscription {
    return this.reads.subscribe(from, listener, schemaId);
  }

  status(): ClusterStatus {
    return this.options.statusSource?.() ?? this.lastStatus;
  }

  report(): ClusterStatus {
    return this.options.reportSource?.() ?? this.status();
  }

  /** Returns the latencies of the node; empty when it is in another process: use `ask` then. */
  stages(): readonly StageLatency[] {
    return this.options.stageSource?.() ?? [];
  }

  /** @throws NoAnswerError */
  async stagesAt(position: number): Promise<BatchStages> {
    const reply = await this.ask({ ask: "stagesAt", position }, "leader");
    return "stagesAt" in reply ? reply.stagesAt : {}; // A leader of release 8 refuses the question.
  }

  /** Returns a run to fill, for callers with very many commands; `undefined` when the window is full. */
  openRun(): OutboundRun | undefined {
    return this.commands.openRun();
  }

  /** Sends a run of `openRun` with the other runs of this turn. */
  sendRun(run: OutboundRun): void {
    this.commands.sendRun(run);
  }

  /** Called when `openRun` has room again. */
  set onWritable(listener: (() => void) | undefined) {
    this.commands.onWritable = listener;
  }

  /** Commands sent or queued, and not answered. */
  get unanswered(): number {
    return this.commands.unanswered;
  }

  /** Reason why the last connection ended, for display; empty when none did. */
  get lastError(): string {
    return this.commands.link.lastError || this.reads.link.lastError;
  }

  /** Sends an administrative request to the leader, or to the node that the client reads from. */
  async ask(request: AdminRequest, from: "leader" | "near", timeoutMs: number = 5_000): Promise<AdminReply> {
    const link = from === "leader" ? this.commands.link : this.reads.link;
    const deadlineMs = this.options.world.nowMs() + timeoutMs;
    while (!link.isReady && this.options.world.nowMs() < deadlineMs && !this.isStopped) {
      await new Promise<void>((resolve) => {
        const stopWaiting = this.options.world.every(TICK_MS, () => {
          stopWaiting();
          resolve();
        });
      });
    }
    if (this.isStopped) throw new NoAnswerError(STOPPED);
    this.timer.keepAwake();
    return new Promise((resolve, reject) => {
      this.sendRequest(link, request, { resolve, reject, deadlineMs });
    });
  }

  /** Closes the connections; every waiting request ends with an outcome. */
  stop(): void {
    this.isStopped = true;
    this.timer.stop();
    this.commands.stop();
    this.reads.stop();
    for (const request of this.requests.values()) request.reject(new NoAnswerError(STOPPED));
    this.requests.clear();
    this.reportRefused();
  }

  private tick(): void {
    const { world, statusSource } = this.options;
    for (const { link, holdsUpNode } of this.requests.values()) if (holdsUpNode) link.excuseSilence();
    this.commands.tick();
    this.reads.tick();
    if (!this.isIdle) this.timer.keepAwake();
    const nowMs = world.nowMs();
    if (statusSource === undefined && nowMs - this.statusAskedMs > STATUS_MS) this.askStatus();
    for (const [requestId, request] of this.requests) {
      if (request.deadlineMs >= nowMs && request.epoch === request.link.epoch) continue;
      this.requests.delete(requestId);
      request.reject(new NoAnswerError(this.lastError || "the node is silent"));
    }
  }

  /** True if there is no deadline to watch, and no connection to make. */
  private get isIdle(): boolean {
    const { commands, reads, requests } = this;
    const isWaiting = commands.unanswered > 0 || reads.isWaiting || requests.size > 0;
    return !isWaiting && commands.link.isReady && reads.link.isReady;
  }

  private requestFlush(): void {
    if (this.isFlushDue) return;
    this.isFlushDue = true;
    this.timer.keepAwake();
    this.options.world.atEndOfTurn(() => {
      this.isFlushDue = false;
      if (!this.isStopped) {
        this.commands.flush();
        this.reads.flush();
      }
      this.reportRefused();
    });
  }

  private refuse(refusal: Refusal): void {
    this.refused.push(refusal);
    this.requestFlush();
  }

  private reportRefused(): void {
    for (const { listener, tag, outcome, reason } of this.refused.splice(0)) {
      listener.onAnswer(tag, outcome, new TextEncoder().encode(reason), 0);
    }
  }

  private askStatus(): void {
    const { link } = this.reads;
    const { epoch } = link;
    if (!link.isReady || this.options.statusSource !== undefined) return;
    this.statusAskedMs = this.options.world.nowMs();
    this.sendRequest(
      link,
      { ask: "status" },
      {
        resolve: (answer) => {
          if ("status" in answer) this.lastStatus = answer.status;
        },
        reject: () => {
          const hasNewerConnection = link.isReady && link.epoch !== epoch;
          if (!hasNewerConnection) this.lastStatus = NO_STATUS;
        },
        deadlineMs: this.options.world.nowMs() + 4 * STATUS_MS,
      },
    );
  }

  private sendRequest(link: NodeLink, request: AdminRequest, pending: PendingRequest): void {
    const requestId = ++this.lastRequestId;
    const holdsUpNode = request.ask === "snapshot";
    this.requests.set(requestId, { ...pending, link, epoch: link.epoch, holdsUpNode });
    link.send(frames.Request.encode({ requestId, text: JSON.stringify(request) }));
    link.flush();
  }

  private onAnswerFrame(type: number, view: DataView, offset: number, length: number): void {
    if (type !== FrameType.Answer) return;
    const answer = frames.Answer.decode(view, offset, length);
    const pending = answer === undefined ? undefined : this.requests.get(answer.requestId);
    if (answer === undefined || pending === undefined) return;
    this.requests.delete(answer.requestId);
    let value: AdminReply;
    try {
      value = JSON.parse(answer.text) as AdminReply;
    } catch {
      // The parser's message would add nothing to this.
      pending.reject(new NoAnswerError("the node's response is not JSON"));
      return;
    }
    pending.resolve(value);
  }
}

/** Thrown when a node did not reply to a request of `ask`. */
export class NoAnswerError extends CodedError {
  constructor(reason: string) {
    super("NO_ANSWER", `no answer from the cluster: ${reason}; is a node running there?`);
  }
}

/** Passes the bytes of answers to an AnswerListener. */
class BytesAdapter implements RunListener {
  constructor(private readonly listener: AnswerListener) {}

  onRunAnswer(
    tag: number,
    outcome: Outcome,
    view: DataView,
    offset: number,
    length: number,
    position: number,
  ): void {
    const bytes = new Uint8Array(view.buffer, view.byteOffset + offset, length);
    this.listener.onAnswer(tag, outcome, bytes, position);
  }
}

/**
 * Returns the fault of a command's size. A node would refuse the command too, but with all other commands of its run.
 */
function sizeFault(messageBytes: number): string | undefined {
  if (messageBytes < MESSAGE_HEADER_BYTES) {
    return `a command has ${messageBytes} bytes, fewer than its header's ${MESSAGE_HEADER_BYTES}`;
  }
  if (messageBytes > MESSAGE_BYTES_MAX) {
    return `a command has ${messageBytes} bytes; it may have ${MESSAGE_BYTES_MAX}`;
  }
  return undefined;
}
