import type { Connection } from "./connection.ts";

const CHUNK_BYTES = 65_536;
const POOL_MAX = 256;

/** Memory for bytes to be sent, shared by all connections of a node or client. */
export class ChunkPool {
  private readonly chunks: Uint8Array[] = [];

  take(): Uint8Array {
    return this.chunks.pop() ?? new Uint8Array(CHUNK_BYTES);
  }

  giveBack(chunk: Uint8Array): void {
    if (chunk.byteLength === CHUNK_BYTES && this.chunks.length < POOL_MAX) this.chunks.push(chunk);
  }
}

/**
 * Gathers the frames that one connection is to be sent at the end of the turn. They are copied into chunks, so that a
 * turn costs a connection one write for any number of frames. Hot path: a copy per append.
 */
export class FrameOutbox {
  private chunk: Uint8Array | undefined;
  private used = 0;
  private dirty = false;

  constructor(
    private readonly connection: Connection,
    private readonly pool: ChunkPool,
  ) {}

  /** Bytes not yet taken over by the system. */
  get pendingBytes(): number {
    return this.connection.pendingBytes + this.used;
  }

  append(bytes: Uint8Array): void {
    this.dirty = true;
    let from = 0;
    while (from < bytes.byteLength) {
      this.chunk ??= this.pool.take();
      const size = Math.min(bytes.byteLength - from, this.chunk.byteLength - this.used);
      this.chunk.set(size === bytes.byteLength ? bytes : bytes.subarray(from, from + size), this.used);
      this.used += size;
      from += size;
      if (this.used === this.chunk.byteLength) this.handOver();
    }
  }

  flush(): void {
    if (!this.dirty) return;
    this.dirty = false;
    if (this.used > 0) {
      const taken = this.connection.writeDirectly?.(this.chunk!, this.used) ?? 0;
      if (taken < this.used) this.handOver(taken);
      else this.giveBack();
    }
    this.connection.flush();
  }

  /** Takes a chunk back; called from the connection's `onWritten`. */
  onWritten(bytes: Uint8Array): void {
    this.pool.giveBack(new Uint8Array(bytes.buffer));
  }

  private giveBack(): void {
    this.pool.giveBack(this.chunk!);
    this.chunk = undefined;
    this.used = 0;
  }

  private handOver(from = 0): void {
    this.connection.write(this.chunk!.subarray(from, this.used));
    this.chunk = undefined;
    this.used = 0;
  }
}
