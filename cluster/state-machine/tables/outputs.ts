import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { lengthened } from "@lockstep/domain/contract/values/typed-arrays";
import { assert } from "../../assert.ts";
import { checksum } from "../../checksum.ts";
import { joinedChecksum } from "../../joined-checksum.ts";
import { BatchWrites } from "./batch-writes.ts";
import { hex32 } from "./digest.ts";

/**
 * Outputs of a batch: replies and events, each in one contiguous buffer that is reused, so that a digest costs one
 * checksum per buffer and a client's replies one write.
 *
 * A record, in both buffers; little-endian, 8-aligned:
 *
 *     0 u32 length     of the record with this header and its padding, a multiple of 8
 *     4 u16 step       numbers the records of one position, replies and events together, from 0
 *     6 u16 flags      RecordFlag
 *     8 u53 position
 *    16 an SBE message, zero padding
 *
 * The replies buffer is a sequence of frames, one per run of the batch, ready for the session's connection:
 *
 *     0 u32 length     of the frame, a multiple of 8
 *     4 u8  type       REPLIES_FRAME_TYPE; three zero bytes
 *     8 u53 sessionId
 *    16 u53 firstCorrelationId   the others follow without a gap
 *    24 u32 count      records; then u32 zero
 *    32 records
 */
export const RECORD_HEADER_BYTES = 16;
export const REPLIES_FRAME_HEADER_BYTES = 32;
export const REPLIES_FRAME_TYPE = 2;

/** Duplicate: this reply was given before, at the position that the record names. */
export const RecordFlag = { Duplicate: 1 } as const;

/** Most bytes of a message that the log's outputs store, with its record header: 1 MiB. */
export const RECORD_BYTES_MAX = 1_048_576;
/** Most records of one position, as their step is 16 bits wide. */
export const STEPS_MAX = 65_536;

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const headerBytes: number = RECORD_HEADER_BYTES;
const lengthMax: number = RECORD_BYTES_MAX - RECORD_HEADER_BYTES;
const stepsMax: number = STEPS_MAX;

const INITIAL_BYTES = 65_536;
const TWO_TO_32 = 4_294_967_296;

/** Position and step of the next record: shared by the replies and the events of a machine. */
export class RecordStamp {
  /** Low half of the position as a signed word: larger numbers would be objects on the heap. */
  positionLow = 0;
  positionHigh = 0;
  step = 0;

  /** Begins the records of another position. */
  at(position: number): void {
    this.positionLow = position | 0;
    this.positionHigh = (position / TWO_TO_32) | 0;
    this.step = 0;
  }

  /** Begins the records of the position after this one. Hot path: cheaper than `at`. */
  next(): void {
    this.positionLow = (this.positionLow + 1) | 0;
    if (this.positionLow === 0) this.positionHigh++;
    this.step = 0;
  }
}

/** Consecutive records in memory that grows and is reused. Hot path: no allocation. */
export class OutputBuffer {
  bytes!: Uint8Array;
  view!: DataView;
  words!: Int32Array;
  /** Number of bytes used; always a multiple of 8. */
  end = 0;
  /** Number of records claimed since the last `clear`. */
  records = 0;
  /**
   * Contracts that may have messages here: bits at schema id modulo 32. A reader may skip a buffer without its
   * contract.
   */
  schemas = 0;
  /** End of the message begun last, before its padding. */
  messageEnd = 0;
  /** Most bytes to which a record may be extended. */
  recordBytesMax: number = RECORD_BYTES_MAX;
  private recordOffset = 0;
  /** Offset up to which a record needs no further check; 0 while the buffer is closed. */
  private roomEnd: number = INITIAL_BYTES;

  constructor(readonly stamp: RecordStamp) {
    this.use(new Int32Array(INITIAL_BYTES >> 2));
  }

  /** True if a claim throws, as for events of a query. */
  get closed(): boolean {
    return this.roomEnd === 0;
  }
  set closed(isClosed: boolean) {
    this.roomEnd = isClosed ? 0 : this.bytes.length;
  }

  /**
   * Empties the buffer, and zeroes the used bytes, as all behind `end` are: once for all records, which is cheaper than
   * for each.
   */
  clear(): void {
    if (this.end > 0) this.bytes.fill(0, 0, this.end);
    this.end = 0;
    this.records = 0;
    this.schemas = 0;
  }

  /**
   * Begins a record. The message's bytes are zero: fields that an encoder leaves out are the same on every replica,
   * whatever the buffer held before.
   *
   * @param length length of the message with its SBE header, in bytes
   * @returns the offset of the message
   */
  claim(length: number): number {
    const recordOffset = this.end;
    const messageOffset = recordOffset + headerBytes;
    const messageEnd = messageOffset + length;
    const end = (messageEnd + 7) & ~7;
    const { stamp, words } = this;
    const { step } = stamp;
    if (end > this.roomEnd || length < 1 || length > lengthMax || step === stepsMax) {
      return this.claimMore(length, end);
    }
    stamp.step = step + 1;
    const at = recordOffset >> 2;
    words[at] = end - recordOffset;
    words[at + 1] = step; // No flags.
    words[at + 2] = stamp.positionLow;
    words[at + 3] = stamp.positionHigh;
    this.recordOffset = recordOffset;
    this.messageEnd = messageEnd;
    this.end = end;
    this.records++;
    return messageOffset;
  }

  /** Extends the last record by `length` bytes, which are zero. */
  extend(length: number): number {
    assert(this.records > 0 && length >= 0);
    const from = this.messageEnd;
    const messageEnd = from + length;
    const end = (messageEnd + 7) & ~7;
    assert(end - this.recordOffset <= this.recordBytesMax);
    if (end > this.bytes.length) this.grow(end);
    this.view.setUint32(this.recordOffset, end - this.recordOffset, true);
    this.messageEnd = messageEnd;
    this.end = end;
    return from;
  }

  /** Returns a function that discards the records after this call. No other buffer may take a step in between. */
  mark(): () => void {
    const { end, records, stamp } = this;
    const { step } = stamp;
    return () => {
      assert(stamp.step - step === this.records - records);
      this.bytes.fill(0, end, this.end);
      this.end = this.messageEnd = end;
      this.records = records;
      stamp.step = step;
    };
  }

  /** Appends a whole record that was made before, with more flags. Cold path: for retries. */
  copyRecord(record: Uint8Array, flags: number): void {
    const offset = this.end;
    const end = offset + record.length;
    assert(record.length >= RECORD_HEADER_BYTES && (end & 7) === 0);
    if (end > this.bytes.length) this.grow(end);
    this.bytes.set(record, offset);
    this.view.setUint16(offset + 6, this.view.getUint16(offset + 6, true) | flags, true);
    this.end = end;
    this.records++;
  }

  /** Begins the frame of a run. @returns its offset, for `endFrame` */
  beginFrame(sessionId: number, firstCorrelationId: number): number {
    const offset = this.end;
    const end = offset + REPLIES_FRAME_HEADER_BYTES;
    if (end > this.bytes.length) this.grow(end);
    this.view.setUint32(offset + 4, REPLIES_FRAME_TYPE, true);
    writeU53(this.view, offset + 8, sessionId);
    writeU53(this.view, offset + 16, firstCorrelationId);
    this.view.setUint32(offset + 28, 0, true);
    this.end = end;
    return offset;
  }

  endFrame(offset: number, count: number): void {
    this.view.setUint32(offset, this.end - offset, true);
    this.view.setUint32(offset + 24, count, true);
  }

  /**
   * Handles the rare claims that need more checks or memory. It is the last call in `claim`: values used after a call
   * have to be saved before it, and checked again.
   */
  private claimMore(length: number, end: number): number {
    assert(!this.closed && length > 0 && length <= lengthMax && this.stamp.step < stepsMax);
    this.grow(end);
    return this.claim(length);
  }

  private grow(bytes: number): void {
    let size = this.bytes.length;
    while (size < bytes) size *= 2;
    const { closed } = this;
    this.use(lengthened(this.words, size >> 2));
    if (closed) this.roomEnd = 0;
  }

  private use(words: Int32Array): void {
    this.words = words;
    this.bytes = new Uint8Array(words.buffer);
    this.view = new DataView(words.buffer);
    this.roomEnd = words.byteLength;
  }
}

/**
 * Outputs of the batch applied last; valid until the next `apply`. Frame i of the replies is `replies.bytes` from
 * `runOffsets[i]` to `runOffsets[i + 1]`.
 */
export class Outputs {
  readonly replies: OutputBuffer;
  readonly events: OutputBuffer;
  readonly writes: BatchWrites = new BatchWrites();
  /** Index of the batch. */
  index = 0;
  /** Position of the last command applied. */
  position = 0;
  clusterTimeUs = 0;
  runCount = 0;
  /** Offsets into the replies, runCount + 1 of them. */
  runOffsets: Uint32Array = new Uint32Array(1_025);
  /** Session of each run; 0 for the cluster's own commands. */
  runSessionIds: Float64Array = new Float64Array(1_024);
  /** CRC-32 of the batch's replies and then its events. */
  checksum = 0;
  /** CRC-32 over all replies of all batches so far. */
  repliesDigest = 0;
  /** CRC-32 over all events of all batches so far. */
  eventsDigest = 0;
  /** Both digests before the last `seal`. */
  private repliesDigestBefore = 0;
  private eventsDigestBefore = 0;

  /** @param rejected the rejected commands (rejected-commands.ts) */
  constructor(
    stamp: RecordStamp,
    readonly rejected: OutputBuffer = new OutputBuffer(stamp),
  ) {
    this.replies = new OutputBuffer(stamp);
    this.events = new OutputBuffer(stamp);
  }

  clear(): void {
    this.replies.clear();
    this.events.clear();
    this.rejected.clear();
    this.writes.clear();
    this.runCount = 0;
    this.runOffsets[0] = 0;
  }

  /** Ends the frame of this run at the present end of the replies. */
  addRun(sessionId: number): void {
    if (this.runCount === this.runSessionIds.length) this.growRuns();
    this.runSessionIds[this.runCount] = sessionId;
    this.runCount++;
    this.runOffsets[this.runCount] = this.replies.end;
  }

  /** Computes the checksum and chains the digests; called when the batch is applied. */
  seal(): void {
    const { events, replies } = this;
    const ofReplies = checksum(replies.bytes.subarray(0, replies.end));
    const ofEvents = checksum(events.bytes.subarray(0, events.end));
    this.checksum = joinedChecksum(ofReplies, ofEvents, events.end);
    this.repliesDigestBefore = this.repliesDigest;
    this.eventsDigestBefore = this.eventsDigest;
    this.repliesDigest = joinedChecksum(this.repliesDigest, ofReplies, replies.end);
    this.eventsDigest = joinedChecksum(this.eventsDigest, ofEvents, events.end);
  }

  /** Takes back `seal`, so that a batch that was applied in part can go on. */
  unseal(): void {
    this.repliesDigest = this.repliesDigestBefore;
    this.eventsDigest = this.eventsDigestBefore;
  }

  /** Takes back `addRun` for a run that was applied in part. @returns the offset of its frame */
  reopenRun(): number {
    return this.runOffsets[--this.runCount];
  }

  /** Digest of all outputs since position 1: both digests as 16 hex digits. */
  get digest(): string {
    return hex32(this.repliesDigest) + hex32(this.eventsDigest);
  }

  private growRuns(): void {
    const sessionIds = new Float64Array(this.runSessionIds.length * 2);
    const offsets = new Uint32Array(sessionIds.length + 1);
    sessionIds.set(this.runSessionIds);
    offsets.set(this.runOffsets);
    this.runSessionIds = sessionIds;
    this.runOffsets = offsets;
  }
}

/** Returns the length of the record at `offset`, with header and padding. */
export function recordLength(view: DataView, offset: number): number {
  return view.getUint32(offset, true);
}
export function recordStep(view: DataView, offset: number): number {
  return view.getUint16(offset + 4, true);
}
export function recordFlags(view: DataView, offset: number): number {
  return view.getUint16(offset + 6, true);
}
/** Returns the schema id of the message in the record. */
export function recordSchemaId(view: DataView, offset: number): number {
  return view.getUint16(offset + RECORD_HEADER_BYTES + 4, true);
}
export function recordPosition(view: DataView, offset: number): number {
  return readU53(view, offset + 8);
}
