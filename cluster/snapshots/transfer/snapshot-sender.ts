import type { SnapshotStore } from "../snapshot-store.ts";
import { PIECE_BYTES_MAX, type PieceRequest, type TransferMessage } from "./transfer-messages.ts";

/** Time without a request after which a receiver has given up, or died: its snapshot may go. */
const HELD_MS = 10_000;

/** Sends the bytes of this node's snapshots to members that ask for them, and keeps a snapshot until they have it. */
export class SnapshotSender {
  /** Snapshot that each member is receiving, from here or from another member. */
  private readonly held = new Map<number, { readonly index: number; readonly untilMs: number }>();

  constructor(
    private readonly store: SnapshotStore,
    private readonly send: (nodeId: number, message: TransferMessage) => void,
  ) {}

  answer(nodeId: number, request: PieceRequest, nowMs: number): void {
    const { index, checksum, offset, length } = request;
    const snapshot = this.store.list.find((one) => one.index === index && one.checksum === checksum);
    if (snapshot !== undefined) this.held.set(nodeId, { index, untilMs: nowMs + HELD_MS });
    if (length === 0) return;
    const bytes =
      snapshot === undefined || offset >= snapshot.bytes
        ? undefined
        : this.store.read(snapshot, offset, Math.min(length, PIECE_BYTES_MAX));
    this.send(nodeId, { kind: "piece", index, checksum, offset, bytes: bytes ?? NONE });
  }

  /**
   * Returns the index of the oldest snapshot that a member is receiving; Infinity without one. Called once per turn.
   */
  heldFrom(nowMs: number): number {
    let from = Infinity;
    for (const [nodeId, { index, untilMs }] of this.held) {
      if (untilMs < nowMs) this.held.delete(nodeId);
      else from = Math.min(from, index);
    }
    return from;
  }
}

const NONE = new Uint8Array(0);
