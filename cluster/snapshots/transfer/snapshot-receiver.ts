import { memberOf } from "../../members/member-id.ts";
import type { Message } from "../../raft/message.ts";
import { decodeOffer, type SnapshotOffer } from "./snapshot-offer.ts";
import type { OfferedSnapshot, SnapshotInfo, SnapshotStore } from "../snapshot-store.ts";
import { type Piece, PIECE_BYTES_MAX, type TransferMessage } from "./transfer-messages.ts";

/** Greatest number of requested pieces that have not arrived. */
const WINDOW_PIECES = 4;
/** Limit of a transfer's share of the network, and of the sending member's disk: 64 MiB per second. */
const BYTES_PER_MS = 67_109;
/** Time without a piece after which it is requested again; after the attempts below, another member is asked. */
const PIECE_TIMEOUT_MS = 500;
const ATTEMPTS_MAX = 4;

interface Transfer {
  readonly offered: OfferedSnapshot;
  /** Members to request pieces from, in turn; the first one is in use. */
  sources: number[];
  received: number;
  asked: number;
  receivedMs: number;
  attempts: number;
}

/** A verified snapshot on this node, which the leader's log continues. */
export interface ArrivedSnapshot {
  readonly snapshot: SnapshotInfo;
  readonly message: Message;
}

/**
 * Fetches a snapshot from other members, piece by piece: from the member that the leader names, or from the leader. The
 * transfer survives lost connections and changes of the leader. This node's state stays unchanged until the snapshot is
 * complete and verified.
 */
export class SnapshotReceiver {
  /** Newest offer of a leader. */
  private offer: { readonly message: Message; readonly announced: SnapshotOffer } | undefined;
  private transfer: Transfer | undefined;
  /** Members whose bytes gave another state than the snapshot's hash. */
  private readonly distrusted = new Set<number>();
  private readonly windowBytes: number;
  private allowanceBytes = 0;
  private workedMs = 0;

  /** @param pieceBytes size of a requested piece */
  constructor(
    private readonly store: SnapshotStore,
    private readonly send: (nodeId: number, message: TransferMessage) => void,
    private readonly pieceBytes: number = PIECE_BYTES_MAX,
  ) {
    this.windowBytes = WINDOW_PIECES * pieceBytes;
  }

  /** Progress of the transfer, for status reports and tests; `undefined` if none is in progress. */
  get progress(): { readonly index: number; readonly received: number; readonly bytes: number } | undefined {
    if (this.transfer === undefined) return undefined;
    const { offered, received } = this.transfer;
    return { index: offered.index, received, bytes: offered.bytes };
  }

  /** Handles the offer of a leader whose log does not reach back to where this node's ends. */
  onOffer(message: Message): void {
    const announced = decodeOffer(message.snapshot!.data);
    if (announced === undefined) return;
    this.offer = { message, announced };
    const { transfer } = this;
    if (transfer === undefined) return;
    const { offered } = transfer;
    if (!leadsOn(offered, announced)) {
      this.giveUp();
      return;
    }
    for (const source of sourcesOf(message)) {
      if (!transfer.sources.includes(source)) transfer.sources.push(source);
    }
    // The leader keeps the log behind the snapshot, whichever member sends the bytes.
    const { index, checksum } = offered;
    this.send(memberOf(message.from), { kind: "request", index, checksum, offset: 0, length: 0 });
  }

  onPiece(nodeId: number, piece: Piece, nowMs: number): void {
    const { transfer } = this;
    if (transfer === undefined || !isOf(piece, transfer.offered)) return;
    if (piece.bytes.byteLength === 0) {
      transfer.sources = transfer.sources.filter((source) => source !== nodeId);
      transfer.asked = transfer.received;
      if (transfer.sources.length > 0) return;
      // The leader will offer a newer one.
      if (this.offer !== undefined && isOf(piece, offeredIn(this.offer))) this.offer = undefined;
      this.giveUp();
      return;
    }
    if (piece.offset !== transfer.received) return; // The piece is late, or follows a lost one.
    const { bytes } = transfer.offered;
    if (piece.offset + piece.bytes.byteLength > bytes) return;
    transfer.received += piece.bytes.byteLength;
    transfer.asked = Math.max(transfer.asked, transfer.received);
    transfer.receivedMs = nowMs;
    transfer.attempts = 0;
    this.store.receivePiece(piece.offset, piece.bytes);
  }

  /** Requests missing pieces; called once per turn. @param commitIndex a snapshot at or before it is useless */
  work(nowMs: number, commitIndex: number): void {
    const elapsedMs = nowMs - this.workedMs;
    this.workedMs = nowMs;
    this.allowanceBytes = Math.min(this.windowBytes, this.allowanceBytes + elapsedMs * BYTES_PER_MS);
    if (this.offer !== undefined && this.offer.message.snapshot!.index <= commitIndex) this.offer = undefined;
    if (this.transfer !== undefined && this.transfer.offered.index <= commitIndex) this.giveUp();
    if (this.transfer === undefined) this.begin(nowMs);
    const { transfer } = this;
    if (transfer === undefined || isComplete(transfer)) return;
    if (nowMs - transfer.receivedMs >= PIECE_TIMEOUT_MS) {
      transfer.receivedMs = nowMs;
      transfer.asked = transfer.received;
      transfer.attempts++;
      if (transfer.attempts % ATTEMPTS_MAX === 0) transfer.sources.push(transfer.sources.shift()!);
    }
    const { index, checksum, bytes } = transfer.offered;
    while (transfer.asked < bytes && transfer.asked - transfer.received < this.windowBytes) {
      const length = Math.min(this.pieceBytes, bytes - transfer.asked);
      if (this.allowanceBytes < length) return;
      this.allowanceBytes -= length;
      this.send(transfer.sources[0]!, { kind: "request", index, checksum, offset: transfer.asked, length });
      transfer.asked += length;
    }
  }

  /** Called when this node has verified a snapshot, possibly the received one. */
  onCounted(snapshot: SnapshotInfo): void {
    if (this.transfer === undefined || !isOf(snapshot, this.transfer.offered)) return;
    this.transfer = undefined;
    this.distrusted.clear();
  }

  /** Called when a snapshot failed, because of its bytes or of this node's disk. The leader will offer it again. */
  onFailed(): void {
    if (this.transfer === undefined) return;
    this.distrusted.add(this.transfer.sources[0]!);
    this.transfer = undefined;
    this.offer = undefined;
  }

  /**
   * Returns a verified snapshot that is ahead of this node's log and that the leader's log continues.
   *
   * @param term leaders of earlier terms no longer lead
   */
  take(term: number, commitIndex: number): ArrivedSnapshot | undefined {
    const { offer } = this;
    if (offer === undefined) return undefined;
    if (offer.message.term < term) {
      this.offer = undefined; // The next leader makes its own offer.
      return undefined;
    }
    const snapshot = this.store.list.find((one) => one.index > commitIndex && leadsOn(one, offer.announced));
    if (snapshot === undefined) return undefined;
    this.offer = undefined;
    return { snapshot, message: offer.message };
  }

  private begin(nowMs: number): void {
    const { offer, store } = this;
    if (offer === undefined || store.isBusy) return;
    const offered = offeredIn(offer);
    // The snapshot is here already and only has to be installed.
    if (store.list.some((one) => isOf(one, offered))) return;
    const sources = sourcesOf(offer.message);
    const trusted = sources.filter((source) => !this.distrusted.has(source));
    // The bytes may have been damaged on their way, and no other member has the snapshot.
    if (trusted.length === 0) this.distrusted.clear();
    const received = store.receive(offered);
    this.transfer = {
      offered,
      sources: trusted.length === 0 ? sources : trusted,
      received,
      asked: received,
      receivedMs: nowMs,
      attempts: 0,
    };
  }

  private giveUp(): void {
    if (isComplete(this.transfer!)) return;
    this.transfer = undefined;
    this.store.stopReceiving();
  }
}

/** True if all bytes are here; the snapshot is then being verified. */
const isComplete = ({ received, offered }: Transfer): boolean => received === offered.bytes;

/** True if the leader's log continues the snapshot. */
function leadsOn({ index }: { readonly index: number }, { logFirstIndex }: SnapshotOffer): boolean {
  return index + 1 >= logFirstIndex;
}

function offeredIn({
  message,
  announced,
}: {
  readonly message: Message;
  readonly announced: SnapshotOffer;
}): OfferedSnapshot {
  const { index, term } = message.snapshot!;
  const { hash, checksum, bytes, position } = announced;
  return { index, term, hash, checksum, bytes, position };
}

type Named = { readonly index: number; readonly checksum: number };

const isOf = (one: Named, other: Named): boolean =>
  one.index === other.index && one.checksum === other.checksum;

/** Returns the member that the leader names in the message's context, then the leader. */
function sourcesOf({ from, context }: Message): number[] {
  const leader = memberOf(from);
  return context === 0 || context === leader ? [leader] : [context, leader];
}
