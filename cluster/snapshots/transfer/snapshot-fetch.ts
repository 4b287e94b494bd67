import { fetchSnapshotMessage } from "../../log/recovery/log-fetch.ts";
import { memberOf } from "../../members/member-id.ts";
import type { Clock, Logger, PeerTransport, Scheduler } from "../../node/ports.ts";
import { type Message, MessageType } from "../../raft/message.ts";
import type { SnapshotCompletions } from "../snapshot-tasks.ts";
import { SnapshotReceiver } from "./snapshot-receiver.ts";
import type { SnapshotInfo, SnapshotStore } from "../snapshot-store.ts";
import type { TransferMessage } from "./transfer-messages.ts";

const TICK_MS = 50;
/** Time to wait for a member to begin sending a snapshot. */
const ASK_NEXT_MS = 500;
/** Interval of the log lines that no member has a snapshot. */
const TELL_MS = 5_000;

interface SnapshotFetchParts {
  /** Raft id of this node. */
  readonly ownId: number;
  /** Member numbers of the others. */
  readonly others: readonly number[];
  /** First index of the log: a snapshot that ends before the batch in front of it is of no use. */
  readonly firstIndex: number;
  readonly store: SnapshotStore;
  /** The listener that the store was opened with. */
  readonly completions: SnapshotCompletions;
  readonly peers: Pick<PeerTransport, "send" | "transfer">;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly logger: Logger;
  /** Called once, when the snapshot is here, durable and verified. */
  readonly onFetched: (snapshot: SnapshotInfo) => void;
}

/**
 * Fetches a snapshot for a node that may not take part yet, because its log is whole but its state cannot be built: the
 * log begins behind a snapshot, and none of the node's own loads. It asks one member after the other. A snapshot holds
 * committed commands only, so any member can send it, also without a leader; the node's promises are in its log and
 * state file.
 */
export class SnapshotFetch {
  private receiver: SnapshotReceiver;
  private readonly answers = new Map<number, "has none" | "has one that is too old">();
  private stopTicking: (() => void) | undefined;
  private askedMs = -Infinity;
  private toldMs: number;
  private turn = 0;

  constructor(private readonly parts: SnapshotFetchParts) {
    this.receiver = this.newReceiver();
    this.toldMs = this.nowMs;
  }

  start(): void {
    this.stopTicking = this.parts.scheduler.every(TICK_MS, () => this.work());
    this.work();
  }

  stop(): void {
    this.stopTicking?.();
  }

  onPeerMessage(message: Message): void {
    if (message.type !== MessageType.Fetched || this.receiver.progress !== undefined) return;
    const { snapshot, from } = message;
    const nodeId = memberOf(from);
    if (snapshot === null) this.answers.set(nodeId, "has none");
    else if (snapshot.index < this.parts.firstIndex - 1) this.answers.set(nodeId, "has one that is too old");
    else this.receiver.onOffer(message);
    this.work();
  }

  onTransfer(nodeId: number, message: TransferMessage): void {
    if (message.kind === "piece") this.receiver.onPiece(nodeId, message, this.nowMs);
    this.work();
  }

  private work(): void {
    const { completions, logger, firstIndex, onFetched } = this.parts;
    for (const error of completions.failed.splice(0)) {
      logger.error({}, error.message);
      this.receiver = this.newReceiver(); // Another member may have a better one.
    }
    for (const { snapshot } of completions.counted.splice(0)) {
      this.receiver.onCounted(snapshot);
      this.stop();
      onFetched(snapshot);
      return;
    }
    // The snapshot has to reach the batch before the log, just as a follower's has to pass its committed entries.
    this.receiver.work(this.nowMs, firstIndex - 2);
    if (this.receiver.progress === undefined) this.ask();
  }

  private newReceiver(): SnapshotReceiver {
    const { store, peers } = this.parts;
    return new SnapshotReceiver(store, (nodeId, message) => peers.transfer?.(nodeId, message));
  }

  private ask(): void {
    const { ownId, others, peers, clock } = this.parts;
    if (this.nowMs - this.askedMs < ASK_NEXT_MS) return;
    if (this.nowMs - this.toldMs >= TELL_MS) this.report();
    this.askedMs = this.nowMs;
    const nodeId = others[this.turn++ % others.length]!;
    peers.send(fetchSnapshotMessage(ownId, nodeId), clock.wallUs());
  }

  private report(): void {
    const { others, logger } = this.parts;
    this.toldMs = this.nowMs;
    const answers = others.map((nodeId) => `node ${nodeId} ${this.answers.get(nodeId) ?? "does not answer"}`);
    this.answers.clear();
    const text =
      `this node does not take part yet: it waits for another member's snapshot; ${answers.join("; ")}. Start ` +
      "the other members, or restore a snapshot's file from a copy; this node then continues by itself";
    logger.error({}, text);
  }

  private get nowMs(): number {
    return this.parts.clock.monotonicUs() / 1_000;
  }
}
