import type { ArrayCopier } from "@lockstep/domain/contract/context";
import { assert } from "../../assert.ts";

const INITIAL_BYTES = 4_096;
/** Memory that is not given back, so that a ring with a record at a time does not allocate for each. */
const KEPT_BYTES = 1_024;
/** Length up to which a loop copies faster than `subarray` and `set`. */
const LOOPED_BYTES_MAX = 96;
const EMPTY = new Uint8Array(0);

/** Content of a ring, oldest bytes first. A record may continue in the next piece. */
export type RingPieces = readonly Uint8Array[];

/**
 * Queue of records in memory that grows to the largest size in use. Records are multiples of 8 bytes and begin with
 * their length (u32), so a length never lies across the seam. Hot path: `append` copies once per call, twice where the
 * seam is.
 */
export class ByteRing {
  /** Bytes in the queue. */
  used = 0;
  private bytes: Uint8Array = EMPTY;
  private view: DataView = new DataView(EMPTY.buffer);
  /** Offset of the oldest byte. */
  private head = 0;

  /** @param smallestBytes size of its first memory: a power of two */
  constructor(private readonly smallestBytes: number = INITIAL_BYTES) {}

  append(source: Uint8Array, from: number, to: number): void {
    const length = to - from;
    assert((length & 7) === 0);
    if (this.used + length > this.bytes.length) this.resize(this.used + length);
    const capacity = this.bytes.length;
    const tail = (this.head + this.used) & (capacity - 1);
    const untilSeam = capacity - tail;
    if (length <= Math.min(untilSeam, LOOPED_BYTES_MAX)) {
      const { bytes } = this;
      for (let at = 0; at < length; at++) bytes[tail + at] = source[from + at];
    } else if (length <= untilSeam) {
      this.bytes.set(length === source.length ? source : source.subarray(from, to), tail);
    } else {
      this.bytes.set(source.subarray(from, from + untilSeam), tail);
      this.bytes.set(source.subarray(from + untilSeam, to), 0);
    }
    this.used += length;
  }

  /** Appends a short record, 8 bytes at a time. */
  appendShort(source: DataView, from: number, to: number): void {
    const length = to - from;
    assert((length & 7) === 0);
    if (this.used + length > this.bytes.length) this.resize(this.used + length);
    const { view } = this;
    const mask = this.bytes.length - 1;
    for (let at = from, tail = this.head + this.used; at < to; at += 8, tail += 8) {
      view.setInt32(tail & mask, source.getInt32(at, true), true);
      view.setInt32((tail & mask) + 4, source.getInt32(at + 4, true), true);
    }
    this.used += length;
  }

  /** Returns the length of the record that begins `distance` bytes after the oldest byte. */
  lengthAt(distance: number): number {
    return this.wordAt(distance);
  }

  /** Reads the u32 at a distance after the oldest byte, which is a multiple of 4. */
  wordAt(distance: number): number {
    assert(distance < this.used);
    return this.view.getUint32((this.head + distance) & (this.bytes.length - 1), true);
  }

  /** Removes the oldest bytes. */
  drop(length: number): void {
    assert(length <= this.used);
    this.used -= length;
    this.head = (this.head + length) & (this.bytes.length - 1);
  }

  /** Copies `length` bytes from `distance` after the oldest. Cold path. */
  copy(distance: number, length: number): Uint8Array {
    assert(distance + length <= this.used);
    const copy = new Uint8Array(length);
    if (length === 0) return copy;
    const from = (this.head + distance) & (this.bytes.length - 1);
    const untilSeam = Math.min(length, this.bytes.length - from);
    copy.set(this.bytes.subarray(from, from + untilSeam));
    copy.set(this.bytes.subarray(0, length - untilSeam), untilSeam);
    return copy;
  }

  /** Copies the content for another thread, without allocating: a busy node calls this often to estimate its size. */
  copyState(copy: ArrayCopier): RingPieces {
    const { bytes, head, used } = this;
    const untilSeam = Math.min(used, bytes.length - head);
    return [copy(bytes.subarray(head, head + untilSeam)), copy(bytes.subarray(0, used - untilSeam))];
  }

  /** Appends copied content. */
  adoptState(pieces: RingPieces): void {
    for (const piece of pieces) this.append(piece, 0, piece.length);
  }

  /** Gives memory back when less than a quarter of it is in use. */
  shrink(): void {
    if (this.bytes.length > Math.max(KEPT_BYTES, 4 * this.used)) this.resize(Math.max(KEPT_BYTES, this.used));
  }

  private resize(needed: number): void {
    let capacity = this.smallestBytes;
    while (capacity < needed) capacity *= 2;
    const resized = new Uint8Array(capacity);
    resized.set(this.copy(0, this.used));
    this.bytes = resized;
    this.view = new DataView(resized.buffer);
    this.head = 0;
  }
}
