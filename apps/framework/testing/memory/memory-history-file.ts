import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeSync, ftruncateSync } from "node:fs";
import { join } from "node:path";
import type { HistoryFile } from "@lockstep/cluster/history/history-store";
import type { BlockStore } from "@lockstep/cluster/history/store/blocks";
import { CheckedStore } from "@lockstep/cluster/history/store/checked-store";

const HEADER_BYTES = 8;

/** Blocks in memory. Their image is u32 id, u32 length and the bytes of each; like LMDB, it has no checksum. */
export class MemoryBlocks implements BlockStore {
  private blocks = new Map<number, Buffer>();

  get image(): Buffer {
    return Buffer.concat(
      [...this.blocks].flatMap(([id, bytes]) => [
        Buffer.from(Uint32Array.of(id, bytes.length).buffer),
        bytes,
      ]),
    );
  }

  set image(image: Buffer) {
    this.blocks.clear();
    for (let at = 0, end = 0; at + HEADER_BYTES <= image.length; at = end) {
      end = at + HEADER_BYTES + image.readUInt32LE(at + 4);
      this.blocks.set(image.readUInt32LE(at), image.subarray(at + HEADER_BYTES, end));
    }
  }

  get(id: number): Buffer | undefined {
    return this.blocks.get(id);
  }

  put(id: number, bytes: Uint8Array): void {
    this.blocks.set(id, Buffer.from(bytes));
  }

  delete(id: number): void {
    this.blocks.delete(id);
  }

  transaction(work: () => void): void {
    const before = new Map(this.blocks);
    try {
      work();
    } catch (error) {
      this.blocks = before;
      throw error;
    }
  }
}

/** The history's real format without LMDB. Each commit saves the image as `data.mdb`, for restarts, members and backups. */
export class MemoryHistoryFile extends CheckedStore implements HistoryFile {
  readonly format = "checked";
  /** Follows the file when its directory is renamed. Undefined once it is closed. */
  descriptor: number | undefined;
  private readonly memory: MemoryBlocks;
  private bytes = 0;

  constructor(directory: string) {
    const path = join(directory, "data.mdb");
    const memory = new MemoryBlocks();
    if (existsSync(path)) memory.image = readFileSync(path);
    else CheckedStore.create(memory);
    super(memory);
    mkdirSync(directory, { recursive: true });
    this.memory = memory;
    this.descriptor = openSync(path, "w");
    this.save();
  }

  override transaction(work: () => void): void {
    super.transaction(work);
    this.save();
  }

  /** Shows it bytes that were changed in its file, as a memory map would. */
  reload(image: Buffer): void {
    this.memory.image = image;
  }

  size(): { readonly usedBytes: number; readonly fileBytes: number } {
    return { usedBytes: this.bytes, fileBytes: this.bytes };
  }

  async close(): Promise<void> {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  private save(): void {
    const { image } = this.memory;
    this.bytes = writeSync(this.descriptor!, image, 0, image.length, 0);
    ftruncateSync(this.descriptor!, this.bytes);
  }
}
