import { assert } from "../../assert.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../raft/message.ts";
import { writeDirectly } from "../direct-write.ts";
import { PEER_HEAD_BYTES_MAX } from "./peer-frame.ts";
import { peerBodyBytes, peerHeadBytes, writePeerHead } from "./peer-message.ts";
import type { PeerSocket } from "./peer-wire.ts";

/** Size of a chunk: the largest batch, its envelope and what waited before it leave in one write. */
const CHUNK_BYTES = 278_528;
const POOL_MAX = 32;
/**
 * Chunks in a write. The system reports only whole writes: these are small enough to show that a slow peer still takes
 * some.
 */
const CHUNKS_PER_WRITE = 4;
/** Size from which an append leaves at once, without waiting for others. */
const AT_ONCE_BYTES = 4_096;
/** Bytes that may wait above the bound: about 8,000 messages without batches. */
const RESERVE_BYTES = 1_048_576;
/** Bytes that may wait behind all else; more than a receiver asks for at a time. */
const LOW_PRIORITY_BYTES_MAX = 1_048_576;

/** Socket methods that an outbox uses. */
export type WritableSocket = Pick<PeerSocket, "write" | "cork" | "uncork" | "writableLength">;

export class PeerChunk {
  readonly bytes: Uint8Array = new Uint8Array(CHUNK_BYTES);
  readonly view: DataView = new DataView(this.bytes.buffer);
  used = 0;
}

/** Memory for what is being sent, shared by the connections of a node. */
export class PeerChunks {
  private readonly pool: PeerChunk[] = [];

  constructor() {
    assert(PEER_HEAD_BYTES_MAX <= CHUNK_BYTES && limits.batchBytesMax + 4_096 <= CHUNK_BYTES);
  }

  take(): PeerChunk {
    return this.pool.pop() ?? new PeerChunk();
  }

  giveBack(chunk: PeerChunk): void {
    chunk.used = 0;
    if (this.pool.length < POOL_MAX) this.pool.push(chunk);
  }
}

/**
 * Queue of the messages to one peer. Heads and batches alike are copied into chunks that go to the socket as they are:
 * the kernel takes only part of every fourth large write at once (measured), and reads the rest after the node has
 * filled the batch's memory anew. A copy costs 10 to 15 us for 256 KiB.
 *
 * While the system has not taken the last write, new messages are gathered: a peer that does not read costs the bytes
 * of its messages, and no write.
 *
 * Pieces of snapshots wait behind all messages, and leave one by one when nothing else does: they use the bandwidth
 * that the messages leave.
 */
export class PeerOutbox {
  private open: PeerChunk | undefined;
  /** Full chunks, oldest first. */
  private readonly full: PeerChunk[] = [];
  /** Chunks that the system has and has not yet copied. */
  private readonly written: PeerChunk[] = [];
  /** Frames that leave only when nothing else waits. */
  private readonly lowPriority: Uint8Array[] = [];
  private lowPriorityBytes = 0;
  private gatheredBytes = 0;
  private writtenBytes = 0;
  private isClosed = false;
  /** Number of times that the system has taken everything. */
  drains = 0;

  constructor(
    private readonly socket: WritableSocket,
    private readonly chunks: PeerChunks,
    private readonly bytesMax: number,
  ) {}

  /** Bytes not yet taken by the system. */
  get pendingBytes(): number {
    return this.gatheredBytes + this.writtenBytes;
  }

  /**
   * Adds a message; it leaves with the next `flush`, or at once when it is large.
   *
   * @returns false when too much waits already: the message is dropped. Messages without batches are dropped later than
   *   batches, so that votes and heartbeats get through.
   */
  send(message: Message, wallUs: number): boolean {
    const headBytes = peerHeadBytes(message);
    const bodyBytes = peerBodyBytes(message);
    const bound = bodyBytes > 0 ? this.bytesMax : this.bytesMax + RESERVE_BYTES;
    if (this.pendingBytes + headBytes + bodyBytes > bound) return false;
    if (this.isClosed) return false;
    const chunk = this.roomFor(headBytes);
    writePeerHead(chunk.bytes, chunk.view, chunk.used, message, wallUs, headBytes, bodyBytes);
    chunk.used += headBytes;
    this.gatheredBytes += headBytes + bodyBytes;
    for (let i = 0; i < message.entries.length; i++) this.append(message.entries[i].data);
    if (bodyBytes >= AT_ONCE_BYTES) this.flush();
    return true;
  }

  /** Adds a frame that is complete. */
  sendFrame(frame: Uint8Array): void {
    if (this.isClosed) return;
    this.gatheredBytes += frame.byteLength;
    this.append(frame);
  }

  /** Adds a frame that leaves when nothing else waits. @returns false when too many frames wait: it is dropped */
  sendBehind(frame: Uint8Array): boolean {
    if (this.isClosed || this.lowPriorityBytes + frame.byteLength > LOW_PRIORITY_BYTES_MAX) return false;
    this.lowPriority.push(frame);
    this.lowPriorityBytes += frame.byteLength;
    return true;
  }

  /** Writes the waiting messages as one, unless the system still has some of the last write. */
  flush(): void {
    while (this.writtenBytes === 0 && !this.isClosed) {
      if (this.gatheredBytes === 0) {
        const frame = this.lowPriority.shift();
        if (frame === undefined) return;
        this.lowPriorityBytes -= frame.byteLength;
        this.sendFrame(frame);
      }
      this.write();
    }
  }

  /** Drops all that waits. The chunks that the system still has are not used again. */
  close(): void {
    this.isClosed = true;
    this.written.length = 0;
    this.full.length = 0;
    this.lowPriority.length = 0;
    this.open = undefined;
  }

  private readonly onWritten = (): void => {
    // Also called for writes that the system took at once; others may then be on their way.
    this.release();
    this.flush();
  };

  private write(): void {
    const { socket, full } = this;
    if (full.length < CHUNKS_PER_WRITE && this.open !== undefined) {
      full.push(this.open);
      this.open = undefined;
    }
    const count = Math.min(full.length, CHUNKS_PER_WRITE);
    const taken = count === 1 ? writeDirectly(socket, full[0].bytes, full[0].used) : 0;
    if (count > 1) socket.cork();
    for (let i = 0; i < count; i++) {
      const chunk = full.shift()!;
      this.written.push(chunk);
      this.writtenBytes += chunk.used;
      if (taken < chunk.used) socket.write(chunk.bytes.subarray(taken, chunk.used), this.onWritten);
    }
    this.gatheredBytes -= this.writtenBytes;
    if (count > 1) socket.uncork();
    this.release();
  }

  /** Gives the written chunks back. The system takes most writes before `write` returns. */
  private release(): void {
    if (this.writtenBytes === 0 || this.socket.writableLength > 0 || this.isClosed) return;
    for (const chunk of this.written) this.chunks.giveBack(chunk);
    this.written.length = 0;
    this.writtenBytes = 0;
    this.drains++;
  }

  private append(bytes: Uint8Array): void {
    for (let from = 0; from < bytes.byteLength;) {
      const chunk = this.roomFor(8);
      const size = Math.min(bytes.byteLength - from, CHUNK_BYTES - chunk.used);
      chunk.bytes.set(size === bytes.byteLength ? bytes : bytes.subarray(from, from + size), chunk.used);
      chunk.used += size;
      from += size;
    }
    const chunk = this.open!;
    while (chunk.used % 8 !== 0) chunk.bytes[chunk.used++] = 0;
  }

  private roomFor(bytes: number): PeerChunk {
    if (this.open !== undefined && this.open.used + bytes > CHUNK_BYTES) {
      this.full.push(this.open);
      this.open = undefined;
    }
    this.open ??= this.chunks.take();
    return this.open;
  }
}
