import { randomInt } from "node:crypto";
import { closeSync, rmSync, write } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { assert } from "../../assert.ts";
import { syncDirectory, syncDirectoryLater, syncFileLater } from "../disk/directory.ts";
import type { StateFile } from "../disk/state-file.ts";
import { openSynchronous, type SynchronousFile } from "../disk/synchronous-file.ts";
import { LogWriteError } from "../log-errors.ts";
import {
  FRAME_HEADER_BYTES,
  framedBytes,
  sealFrame,
  TAIL_BYTES,
  TAIL_PAGE_BYTES,
  tailPath,
} from "./tail-format.ts";
import { isPresent } from "../../optional-file.ts";

/** Largest frame. More bytes than this share the cost of an LMDB commit, and are not worth writing twice. */
const FRAME_BYTES_MAX = 65_536;
const HALF_BYTES = TAIL_BYTES / 2;

/** Batch on its way to the tail. */
export interface TailBatch {
  readonly index: number;
  /** The tail replaces them with its own copy, which is valid until the batch is stored in its segment. */
  bytes: Uint8Array;
}

/**
 * Makes small batches durable with one write and one flush of the device, where an LMDB commit takes several pages and
 * two flushes. The halves of the ring are filled in turn: the segments take the batches of one while the other fills.
 * One write is in flight at a time, in the thread pool, so that a disk that hangs does not stop the node.
 */
export class WriteAheadTail {
  private readonly view: DataView;
  private offset = 0;
  private half = 0;
  /** Index that the segments must have before a half is overwritten. */
  private readonly lastIndexes = [0, 0];
  private writingBytes = 0;
  /** Called when a write has completed, or failed. */
  onWritten: (error: LogWriteError | undefined) => void = () => {};

  private constructor(
    private readonly path: string,
    private readonly file: SynchronousFile,
    readonly id: number,
  ) {
    const { buffer, byteOffset, byteLength } = file.memory;
    this.view = new DataView(buffer, byteOffset, byteLength);
  }

  /**
   * Creates the file with all its blocks, so that later writes change no metadata. It counts once the state file has
   * its id.
   *
   * @param directory directory of the segments
   * @throws the system's errors; then nothing is left of the file
   */
  static async create(directory: string): Promise<WriteAheadTail> {
    const path = tailPath(directory);
    try {
      await writeFile(path, new Uint8Array(TAIL_BYTES), { flag: "wx" });
      await syncFileLater(path);
      await syncDirectoryLater(directory);
      return new WriteAheadTail(path, openSynchronous(path, TAIL_BYTES), randomInt(1, 2 ** 32));
    } catch (error) {
      await rm(path, { force: true });
      throw error;
    }
  }

  get isWriting(): boolean {
    return this.writingBytes > 0;
  }

  /** True if the segments should take batches now, because the next half is not free. */
  needsRoom(storedIndex: number): boolean {
    return this.lastIndexes[1 - this.half] > storedIndex;
  }

  /**
   * Begins to write the batches from `from` on as one frame. Hot path.
   *
   * @param storedIndex index up to which the segments have the log
   * @returns false if they are too large for a frame, or the ring is full
   */
  write(batches: readonly TailBatch[], from: number, segment: number, storedIndex: number): boolean {
    assert(!this.isWriting);
    let length = FRAME_HEADER_BYTES;
    for (let at = from; at < batches.length; at++) {
      length += framedBytes(batches[at].bytes.byteLength);
      if (length > FRAME_BYTES_MAX) return false;
    }
    const size = Math.ceil(length / TAIL_PAGE_BYTES) * TAIL_PAGE_BYTES;
    if (this.offset + size > (this.half + 1) * HALF_BYTES) {
      if (this.needsRoom(storedIndex)) return false;
      this.half = 1 - this.half;
      this.offset = this.half * HALF_BYTES;
    }
    const { offset } = this;
    const { descriptor, memory } = this.file;
    memory.fill(0, offset, offset + size);
    for (let at = from, end = offset + FRAME_HEADER_BYTES; at < batches.length; at++) {
      const batch = batches[at];
      memory.set(batch.bytes, end);
      batch.bytes = memory.subarray(end, end + batch.bytes.byteLength);
      end += framedBytes(batch.bytes.byteLength);
    }
    sealFrame(memory, this.view, offset, length, this.id, segment);
    this.lastIndexes[this.half] = batches[batches.length - 1].index;
    this.offset += size;
    this.writingBytes = size;
    write(descriptor, memory, offset, size, offset, this.onCompleted);
    return true;
  }

  /** Frees the whole ring when a suffix is replaced: the next frame follows a commit that leaves nothing in the tail. */
  freeAll(): void {
    this.lastIndexes.fill(0);
  }

  close(): void {
    assert(!this.isWriting);
    closeSync(this.file.descriptor);
  }

  private readonly onCompleted = (error: Error | null, written: number): void => {
    const { writingBytes } = this;
    this.writingBytes = 0;
    if (error === null && written === writingBytes) return this.onWritten(undefined);
    const reason = error?.message ?? `${written} of ${writingBytes} bytes written`;
    this.onWritten(new LogWriteError(this.path, reason, { cause: error }));
  };
}

/**
 * Removes the tail, if there is one, when the segments have all its batches. Builds that know no tail can then open
 * the directory again.
 *
 * @param directory directory of the segments
 */
export async function removeTail(directory: string, state: StateFile): Promise<void> {
  const path = tailPath(directory);
  if (state.state.tailId === undefined && !isPresent(path)) return;
  await state.forgetTail();
  rmSync(path, { force: true });
  syncDirectory(directory);
}
