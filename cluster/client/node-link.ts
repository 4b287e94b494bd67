import { frames, type Leader, type Welcome } from "../client-protocol/frame-codec.ts";
import { ErrorCode, FrameType, PROTOCOL_VERSION } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import type { Connection, Dialer } from "../transport/connection.ts";
import { FrameReader } from "../transport/frame-reader.ts";
import { type ChunkPool, FrameOutbox } from "../transport/outbox.ts";
import { nodeFrameProblem } from "./node-frame-check.ts";
import { proofOf } from "./proof.ts";

const BACKOFF_MS_MIN = 20;
const BACKOFF_MS_MAX = 2_000;
/** Most attempts that count when a node has greeted: while the others elect a leader, the next attempt comes soon. */
const GREETED_ATTEMPTS_MAX = 2;
/** Silence after which a node gets a ping. */
const QUIET_MS = 400;
/**
 * Silence after which a node is given up, although the connection is open: if it is paused or cut off, another leads by
 * then.
 */
const SILENCE_MS_MAX = 1_500;
/** Time between two ticks that shows a stall of this process; they usually come about every ten milliseconds. */
const STALL_MS = 250;
/** Longest wait for a greeting: a paused process accepts connections and sends none. */
const GREETING_MS_MAX = 1_000;
/** Time after which the client leaves a node that knows no leader. */
const LEADERLESS_MS_MAX = 1_000;
const NO_SESSION = 0;

/** Callbacks of a link to its owner. */
export interface LinkOwner {
  /** Called when the node has greeted, and leads if the link follows the leader: requests may be sent. */
  onReady(): void;
  /** Called when the connection ended. Requests without an answer may be lost. */
  onLost(reason: string): void;
  onFrame(type: number, bytes: Uint8Array, view: DataView, offset: number, length: number): void;
}

export interface LinkOptions {
  readonly dialer: Dialer;
  readonly endpoints: readonly string[];
  /** True to accept only the leader. */
  readonly followsLeader: boolean;
  /** Id of the cluster; 0 accepts any. */
  readonly clusterId: number;
  /** Secret of the cluster; needed over a socket, not inside the process. */
  readonly secret: Uint8Array | undefined;
  readonly pool: ChunkPool;
  /** Returns the time of a monotonic clock. */
  readonly nowMs: () => number;
  /** Returns a number in [0, 1) that spreads the attempts of many clients. */
  readonly random: () => number;
}

/**
 * Keeps a connection to a node of the cluster. It finds the leader if asked to, tries the other nodes when one is
 * silent, and waits longer from attempt to attempt.
 */
export class NodeLink {
  private connection: Connection | undefined;
  private outbox: FrameOutbox | undefined;
  private reader: FrameReader | undefined;
  /** Number of the connection; frames of an older one are ignored. */
  epoch = 0;
  private nextEndpoint = 0;
  private leaderAddress = "";
  private nodeId = 0;
  /** Node that last named another as the leader; 0 once a leader is found. */
  private redirectedBy = 0;
  private attempts = 0;
  private dialAtMs = 0;
  private receivedAtMs = 0;
  private pingedAtMs = 0;
  private tickedAtMs = 0;
  private greetBeforeMs = 0;
  private stopped = false;
  private isGreeted = false;
  private isChallenged = false;
  /** Id of the cluster of the node that greeted last; 0 before the first. */
  clusterId = 0;
  /** True if requests were sent on this connection. */
  private wasReady = false;
  /** Clock of the node minus this one's, in milliseconds. */
  clockOffsetMs = 0;
  /** True if the greeting is over: requests may be sent. */
  isReady = false;
  /** Reason why the last connection ended, for display. */
  lastError = "";

  constructor(
    private readonly options: LinkOptions,
    private readonly owner: LinkOwner,
  ) {}

  get pendingBytes(): number {
    return this.outbox?.pendingBytes ?? 0;
  }

  /** Adds a frame to the next flush; drops it when the link is not ready. */
  send(frame: Uint8Array): void {
    if (this.isReady) this.outbox!.append(frame);
  }

  flush(): void {
    this.outbox?.flush();
  }

  /** Begins to count the node's silence anew, because the owner expects it. */
  excuseSilence(): void {
    this.receivedAtMs = this.options.nowMs();
  }

  /** Dials when an attempt is due, and gives up a silent node. Called about every ten milliseconds. */
  tick(): void {
    const nowMs = this.options.nowMs();
    const sinceTickMs = nowMs - this.tickedAtMs;
    if (sinceTickMs > STALL_MS) {
      // The stall was this process's, not the node's: the node's messages wait to be read.
      this.receivedAtMs = nowMs;
      this.greetBeforeMs += sinceTickMs;
    }
    this.tickedAtMs = nowMs;
    if (this.stopped) return;
    if (this.connection === undefined) {
      if (nowMs >= this.dialAtMs) this.dial(nowMs);
      return;
    }
    if (!this.isReady) {
      if (nowMs > this.greetBeforeMs) this.drop("the node did not greet, or does not lead");
      return;
    }
    const quietMs = nowMs - this.receivedAtMs;
    if (quietMs > SILENCE_MS_MAX) {
      this.drop("the node is silent");
    } else if (quietMs > QUIET_MS && nowMs - this.pingedAtMs > QUIET_MS) {
      this.pingedAtMs = nowMs;
      this.send(frames.KeepAlive.encode({ sessionId: NO_SESSION }));
      this.flush();
    }
  }

  /**
   * Gives the node up and tries again, elsewhere if there is another.
   *
   * @param waitMs shortest wait before the next attempt
   */
  drop(reason: string, waitMs: number = 0): void {
    const wasReady = this.isGreeted;
    this.lastError = reason;
    this.connection?.destroy();
    this.connection = undefined;
    this.outbox = undefined;
    this.reader?.stop();
    this.isReady = false;
    this.isGreeted = false;
    this.epoch++;
    const backoffMs = Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN * 2 ** Math.min(this.attempts, 10));
    this.attempts++;
    const delayMs = wasReady ? 0 : backoffMs * (0.5 + this.options.random());
    this.dialAtMs = this.options.nowMs() + Math.max(waitMs, delayMs);
    if (wasReady) this.owner.onLost(reason);
  }

  stop(): void {
    this.stopped = true;
    this.isReady = false;
    this.epoch++;
    this.reader?.stop();
    this.outbox?.flush();
    this.connection?.end();
    this.connection = undefined;
  }

  private dial(nowMs: number): void {
    const { dialer, endpoints } = this.options;
    const endpoint = this.leaderAddress || endpoints[this.nextEndpoint % endpoints.length];
    this.nextEndpoint = endpoints.indexOf(endpoint) + 1; // The lost node is tried last.
    this.leaderAddress = "";
    this.greetBeforeMs = nowMs + GREETING_MS_MAX;
    this.isChallenged = false;
    this.wasReady = false;
    const epoch = ++this.epoch;
    const current = (): boolean => epoch === this.epoch;
    const reader = new FrameReader(
      {
        onFrame: (bytes, view, offset, length) => {
          if (current()) this.onFrame(bytes, view, offset, length);
        },
        onBadFrame: (reason) => {
          if (current()) this.drop(reason);
        },
      },
      () => limits.replyFrameBytesMax,
    );
    this.reader = reader;
    const outboxOf: { outbox?: FrameOutbox } = {};
    const connection = dialer.dial(
      endpoint,
      {
        onBytes: (bytes) => {
          if (!current()) return;
          this.receivedAtMs = this.options.nowMs();
          reader.push(bytes);
        },
        onWritten: (bytes) => outboxOf.outbox!.onWritten(bytes),
        onClose: (reason) => {
          if (current()) this.drop(`${endpoint}: ${reason}`);
        },
      },
      () => {
        if (current()) this.receivedAtMs = this.options.nowMs();
      },
    );
    this.connection = connection;
    this.outbox = outboxOf.outbox = new FrameOutbox(connection, this.options.pool);
  }

  private onFrame(bytes: Uint8Array, view: DataView, offset: number, length: number): void {
    const type = view.getUint8(offset + 4);
    switch (type) {
      case FrameType.Challenge: {
        const challenge = frames.Challenge.decode(view, offset, length);
        if (challenge === undefined) return this.drop("the challenge is too short");
        if (this.isChallenged) return this.drop("the node challenged twice");
        this.isChallenged = true;
        return this.greet(challenge);
      }
      case FrameType.Welcome: {
        const welcome = frames.Welcome.decode(view, offset, length);
        if (welcome === undefined) return this.drop("the welcome is too short");
        if (this.isGreeted) return this.drop("the node greeted twice");
        return this.onWelcome(welcome);
      }
      case FrameType.NotLeader: {
        const leader = frames.NotLeader.decode(view, offset, length);
        if (leader !== undefined) this.onNotLeader(leader);
        return;
      }
      case FrameType.Error: {
        const error = frames.Error.decode(view, offset, length);
        const name = Object.entries(ErrorCode).find(([, code]) => code === error?.code)?.[0] ?? "error";
        // A node in quarantine greets, and refuses the first request: a client that knows no other would spin.
        const waitMs = error?.code === ErrorCode.Quarantined ? BACKOFF_MS_MIN : 0;
        return this.drop(`${name}: ${error?.text ?? "no reason given"}`, waitMs);
      }
    }
    if (!this.isGreeted) return;
    const problem = nodeFrameProblem(type, view, offset, length);
    if (problem === undefined) this.owner.onFrame(type, bytes, view, offset, length);
    else this.drop(problem);
  }

  private greet(challenge: { nodeId: number; clusterId: number; nonce: Uint8Array }): void {
    const { secret, clusterId } = this.options;
    const proof =
      secret === undefined
        ? new Uint8Array(32)
        : proofOf(secret, challenge.nodeId, challenge.clusterId, challenge.nonce);
    this.outbox!.append(
      frames.Hello.encode({ versionMin: PROTOCOL_VERSION, versionMax: PROTOCOL_VERSION, clusterId, proof }),
    );
    this.outbox!.flush();
  }

  private onWelcome(welcome: Welcome): void {
    this.nodeId = welcome.nodeId;
    this.clusterId = welcome.clusterId;
    this.isGreeted = true;
    this.attempts = Math.min(this.attempts, GREETED_ATTEMPTS_MAX);
    // Now, and not when the node is ready: that may be long after, when a leader is elected.
    this.clockOffsetMs = welcome.clockMs - this.options.nowMs();
    if (!this.options.followsLeader || welcome.leaderId === welcome.nodeId) this.becomeReady();
    else this.onNotLeader(welcome);
  }

  private becomeReady(): void {
    this.isReady = true;
    this.wasReady = true;
    this.redirectedBy = 0;
    this.attempts = 0;
    this.owner.onReady();
  }

  /**
   * Handles the address of the leader. A node also sends it when another node begins to lead, so that no client has to
   * poll.
   */
  private onNotLeader(leader: Leader): void {
    if (!this.options.followsLeader || !this.isGreeted) return;
    if (leader.leaderId === this.nodeId && leader.leaderId !== 0) {
      if (this.isReady) return;
      if (!this.wasReady) return this.becomeReady();
      // The node led, lost the leadership and has it again. Its late replies to earlier requests would be taken for
      // replies to the present ones: they have the same numbers.
      this.leaderAddress = leader.leaderAddress;
      this.attempts = 0;
      return this.drop(`node ${this.nodeId} leads again`);
    }
    if (leader.leaderAddress !== "") {
      this.leaderAddress = leader.leaderAddress;
      // While leaders change, two nodes may name each other.
      const isCircle = leader.leaderId === this.redirectedBy;
      this.redirectedBy = this.nodeId;
      this.drop(`node ${leader.leaderId} leads, at ${leader.leaderAddress}`, isCircle ? BACKOFF_MS_MIN : 0);
    } else {
      // No leader is known. Wait here: the node announces the next leader, and may still reply to earlier requests.
      this.isReady = false;
      this.greetBeforeMs = this.options.nowMs() + LEADERLESS_MS_MAX;
    }
  }
}
