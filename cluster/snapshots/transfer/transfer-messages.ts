/**
 * Message between members about the bytes of a snapshot, beside the Raft core. Index and checksum identify the
 * snapshot: its bytes are the same on all nodes that have it.
 */
export type TransferMessage = PieceRequest | Piece;

export interface PieceRequest {
  readonly kind: "request";
  readonly index: number;
  readonly checksum: number;
  readonly offset: number;
  /**
   * At most PIECE_BYTES_MAX. 0 asks for no bytes, but shows that the member is still receiving: the sender keeps the
   * log behind the snapshot.
   */
  readonly length: number;
}

export interface Piece extends Pick<PieceRequest, "index" | "checksum" | "offset"> {
  readonly kind: "piece";
  /** Empty if the sender no longer has the snapshot. */
  readonly bytes: Uint8Array;
}

/** Largest piece: small enough that a command waits little behind one, and that reading one causes no stall. */
export const PIECE_BYTES_MAX = 131_072;
