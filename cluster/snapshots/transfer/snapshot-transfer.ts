import type { NodeCore } from "../../node/node-parts.ts";
import { memberOf } from "../../members/member-id.ts";
import type { Message } from "../../raft/message.ts";
import { ProgressState } from "../../raft/progress.ts";
import { SnapshotReceiver } from "./snapshot-receiver.ts";
import { SnapshotSender } from "./snapshot-sender.ts";
import { lastUnneededIndex, type SnapshotInfo, type SnapshotStore } from "../snapshot-store.ts";
import type { TransferMessage } from "./transfer-messages.ts";

/** Interval at which a snapshot is offered to a member that needs one, until it has arrived. */
const OFFER_INTERVAL_MS = 1_000;

interface SnapshotTransferParts extends NodeCore {
  readonly store: SnapshotStore;
  readonly pieceBytes?: number | undefined;
}

/**
 * Brings members up to date that need log which was trimmed. The leader's core offers a snapshot in a message; the
 * bytes are sent beside the core, from member to member; the receiver's core gets the message only when the bytes are
 * there and verified.
 */
export class SnapshotTransfer {
  readonly receiver: SnapshotReceiver;
  private readonly sender: SnapshotSender;
  private readonly messages: { readonly nodeId: number; readonly message: TransferMessage }[] = [];
  private offeredMs = 0;

  constructor(private readonly parts: SnapshotTransferParts) {
    const { store, peers, pieceBytes } = parts;
    const send = (nodeId: number, message: TransferMessage): void => peers.transfer?.(nodeId, message);
    this.receiver = new SnapshotReceiver(store, send, pieceBytes);
    this.sender = new SnapshotSender(store, send);
  }

  /** Queues a member's message about a snapshot until the next turn. */
  onMessage(nodeId: number, message: TransferMessage): void {
    this.messages.push({ nodeId, message });
  }

  /**
   * Handles a leader's offer of a snapshot.
   *
   * @returns false when this node does not need it, and the core is to reply at once
   */
  accept(message: Message): boolean {
    const { raft, logger } = this.parts;
    const { index, term } = message.snapshot!;
    const isNeeded =
      message.term >= raft.term && index > raft.commitIndex && !raft.core.log.matches(index, term);
    if (!isNeeded) return false;
    if (this.receiver.progress === undefined) {
      const facts = { leaderId: memberOf(message.from), index, commitIndex: raft.commitIndex };
      logger.info(facts, "the leader's log begins after the end of this node's log: a snapshot is needed");
    }
    this.receiver.onOffer(message);
    return true;
  }

  /** Names the member that is to send the bytes. Called for each offer that leaves. Leader only. */
  nameSource(message: Message): void {
    const { raft } = this.parts;
    let source = 0;
    let least = Infinity;
    for (const [id, progress] of raft.core.progress) {
      const isOther = id !== raft.id && id !== message.to;
      const isInStep = progress.isRecentlyActive && progress.state === ProgressState.Replicate;
      if (!isOther || !isInStep || progress.match < message.snapshot!.index) continue;
      // The slowest member: a majority is the least likely to wait for it.
      if (progress.match < least) [source, least] = [memberOf(id), progress.match];
    }
    message.context = source;
  }

  /** Handles the queued messages, and continues transfers. Called once per turn. */
  work(nowMs: number): void {
    const { store, raft } = this.parts;
    for (const { nodeId, message } of this.messages.splice(0)) {
      if (message.kind === "request") this.sender.answer(nodeId, message, nowMs);
      else this.receiver.onPiece(nodeId, message, nowMs);
    }
    this.receiver.work(nowMs, raft.commitIndex);
    store.heldFrom = this.sender.heldFrom(nowMs);
    this.offerAgain(nowMs);
  }

  /** Handles a verified snapshot of this node. */
  onCounted(snapshot: SnapshotInfo): void {
    this.receiver.onCounted(snapshot);
  }

  /** Trims the log before the snapshots that are kept. */
  trimLog(): void {
    const index = lastUnneededIndex(this.parts.store);
    if (index > 0) this.parts.log.trimBefore(index + 1);
  }

  /**
   * Offers a snapshot again, once in a while: the core sends nothing while it waits for an acknowledgement, and the
   * offer, or the member, may be lost. A transfer that is under way goes on.
   */
  private offerAgain(nowMs: number): void {
    const { raft } = this.parts;
    if (!raft.isLeader || nowMs - this.offeredMs < OFFER_INTERVAL_MS) return;
    this.offeredMs = nowMs;
    for (const [id, progress] of raft.core.progress) {
      if (progress.state === ProgressState.Snapshot) raft.reportSnapshot(id, false);
    }
  }
}
