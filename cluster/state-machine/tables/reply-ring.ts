import type { ArrayCopier } from "@lockstep/domain/contract/context";
import { assert } from "../../assert.ts";
import { ByteRing, type RingPieces } from "./byte-ring.ts";
import { type OutputBuffer, RecordFlag } from "./outputs.ts";

/**
 * Newest replies of one session, kept until the client acknowledges them: they make a retry safe. Replicated: the log
 * alone decides which replies are kept, never the way in which memory grew.
 *
 * The ring has the replies with correlation ids firstCorrelationId to firstCorrelationId + count - 1.
 */
export class ReplyRing {
  firstCorrelationId = 1;
  count = 0;
  private readonly ring = new ByteRing();

  constructor(
    /** Size of the ring: a new reply removes the oldest ones when it would not fit. */
    readonly limitBytes: number,
  ) {}

  get usedBytes(): number {
    return this.ring.used;
  }

  /** Adds the replies of one run, which lie between `from` and `to`. Hot path: one copy per run. */
  append(replies: Uint8Array, view: DataView, from: number, to: number, count: number): void {
    let start = from;
    let kept = count;
    while (to - start > this.limitBytes) {
      start += view.getUint32(start, true); // The run is larger than the ring: its own oldest replies go.
      kept--;
    }
    if (kept < count) {
      this.dropOldest(this.count);
      this.firstCorrelationId += count - kept;
    }
    while (this.ring.used + (to - start) > this.limitBytes) this.dropOldest(1);
    this.ring.append(replies, start, to);
    this.count += kept;
  }

  /** Frees the replies up to this correlation id, which the client has received. Hot path. */
  free(correlationId: number): void {
    const count = Math.min(this.count, correlationId - this.firstCorrelationId + 1);
    if (count > 0) this.dropOldest(count);
  }

  /** Answers `count` requests again, from this correlation id on; the ring must have them all. Cold path. */
  repeat(output: OutputBuffer, correlationId: number, count: number): void {
    assert(correlationId >= this.firstCorrelationId);
    assert(correlationId + count <= this.firstCorrelationId + this.count);
    let distance = 0;
    for (let before = this.firstCorrelationId; before < correlationId; before++) {
      distance += this.ring.lengthAt(distance);
    }
    for (let left = count; left > 0; left--) {
      const length = this.ring.lengthAt(distance);
      output.copyRecord(this.ring.copy(distance, length), RecordFlag.Duplicate);
      distance += length;
    }
  }

  /** Copies all records, oldest first: for snapshots and hashes. */
  toBytes(): Uint8Array {
    return this.ring.copy(0, this.ring.used);
  }

  /** Copies all records for another thread. */
  copyState(copy: ArrayCopier): RingPieces {
    return this.ring.copyState(copy);
  }

  /** Fills an empty ring with the records of `toBytes` or `copyState`. */
  restore(records: RingPieces, firstCorrelationId: number, count: number): void {
    assert(this.count === 0 && this.ring.used === 0);
    this.ring.adoptState(records);
    this.firstCorrelationId = firstCorrelationId;
    this.count = count;
  }

  private dropOldest(count: number): void {
    let length = 0;
    for (let left = count; left > 0; left--) length += this.ring.lengthAt(length);
    this.ring.drop(length);
    this.count -= count;
    this.firstCorrelationId += count;
  }
}
