import { at, block, padded } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53, u8 } from "@lockstep/domain/contract/fields";
import { checksum } from "../../checksum.ts";
import {
  type PieceRequest,
  PIECE_BYTES_MAX,
  type TransferMessage,
} from "../../snapshots/transfer/transfer-messages.ts";
import { PeerError } from "./peer-error.ts";
import { PeerFrameType, writePeerFrameHeader } from "./peer-frame.ts";

const REQUEST = 1;
const PIECE = 2;

/** Head of a Transfer frame: a request for a piece of a snapshot, or the piece, whose bytes are the body. */
export const transferHead = block({
  kind: at(16, u8("1 request, 2 piece")),
  checksum: at(20, u32("of the snapshot")),
  index: u53("of the snapshot"),
  offset: u53("of the piece in the snapshot"),
  length: u32("bytes asked for, or in the body"),
  bodyChecksum: u32("CRC-32 of the piece; 0 without one"),
});

export function encodeTransfer(message: TransferMessage): Uint8Array {
  const isPiece = message.kind === "piece";
  const bytes = isPiece ? message.bytes : NO_BYTES;
  const frame = new Uint8Array(transferHead.bytes + padded(bytes.byteLength));
  const view = new DataView(frame.buffer);
  transferHead.write(view, 0, {
    ...message,
    kind: isPiece ? PIECE : REQUEST,
    length: isPiece ? bytes.byteLength : message.length,
    bodyChecksum: bytes.byteLength === 0 ? 0 : checksum(bytes),
  });
  frame.set(bytes, transferHead.bytes);
  writePeerFrameHeader(frame, view, 0, PeerFrameType.Transfer, transferHead.bytes, frame.byteLength);
  return frame;
}

/** Puts a Transfer together: `begin`, the body piece by piece in `take`, then `finish`. */
export class PeerTransferReader {
  private message: PieceRequest = NO_REQUEST;
  private isPiece = false;
  private bodyChecksum = 0;
  private bytes: Uint8Array = NO_BYTES;
  private filled = 0;

  /** @throws PeerError when the head is not that of a Transfer */
  begin(view: DataView, offset: number, headBytes: number, bodyBytes: number): void {
    if (headBytes !== transferHead.bytes) throw malformed(`its head has ${headBytes} bytes`);
    const { kind, bodyChecksum, ...piece } = transferHead.read(view, offset);
    const { length } = piece;
    if (kind !== REQUEST && kind !== PIECE) throw malformed(`it is of kind ${kind}`);
    if (transferHead.tooLarge(view, offset) !== undefined) throw malformed("a number is above 2^53");
    if (length > PIECE_BYTES_MAX) throw malformed(`a piece of ${length} bytes is too large`);
    this.isPiece = kind === PIECE;
    const expected = this.isPiece ? padded(length) : 0;
    if (bodyBytes !== expected) throw malformed(`its body has ${bodyBytes} bytes, not ${expected}`);
    this.message = { kind: "request", ...piece };
    this.bodyChecksum = bodyChecksum;
    this.bytes = this.isPiece && length > 0 ? new Uint8Array(length) : NO_BYTES;
    this.filled = 0;
  }

  take(bytes: Uint8Array, from: number, to: number): void {
    const size = Math.min(to - from, this.bytes.byteLength - this.filled);
    if (size <= 0) return; // Only the zeros behind the piece are left.
    this.bytes.set(bytes.subarray(from, from + size), this.filled);
    this.filled += size;
  }

  /** @throws PeerError when the piece differs from the one that was sent: the receiver has to ask again */
  finish(): TransferMessage {
    const { message, bytes } = this;
    if (!this.isPiece) return message;
    this.bytes = NO_BYTES;
    const { index, checksum: snapshot, offset } = message;
    if (bytes.byteLength > 0 && checksum(bytes) !== this.bodyChecksum) {
      const place = `offset ${offset} of the snapshot at index ${index}`;
      throw new PeerError("PEER_TRANSFER", `the piece at ${place} does not match its checksum`);
    }
    return { kind: "piece", index, checksum: snapshot, offset, bytes };
  }
}

const NO_BYTES = new Uint8Array(0);
const NO_REQUEST: PieceRequest = { kind: "request", index: 0, checksum: 0, offset: 0, length: 0 };

function malformed(what: string): PeerError {
  return new PeerError("PEER_TRANSFER", `a transfer of a snapshot is malformed: ${what}`);
}
