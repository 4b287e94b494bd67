import { closeSync, existsSync, fstatSync, openSync, readSync, writeFileSync, writeSync } from "node:fs";
import { DirectoryLock } from "@lockstep/cluster/log/disk/directory-lock";
import { verifySegments } from "@lockstep/cluster/log/recovery/segment-verification";
import { verifiers } from "@lockstep/cluster/log/recovery/verifier-process";
import { SEGMENT_BYTES_MIN, segmentFiles } from "@lockstep/cluster/log/segment";
import { whenWritten } from "./runtime/files.ts";

const LENGTH_BYTES = 4;

/** Lets the real log, its archive and its tools run in simulated processes: without LMDB, `flock` and the verifier's process. */
export function simulateSegments(): void {
  const open = (path: string, { readOnly }: { readOnly: boolean }): object =>
    new SimulatedSegment(path, readOnly);
  Object.assign(segmentFiles, { open });
  Object.assign(DirectoryLock, { acquire: async () => ({ release: async () => {} }) });
  verifiers.run = async (request) => {
    const verdicts = [];
    for await (const verdict of verifySegments(request, { begin: () => {}, key: () => {} })) {
      verdicts.push(verdict);
    }
    return { verdicts, key: 0, reason: "" };
  };
}

/**
 * The part of LMDB that a segment uses. The file begins with the number of records, and has each after its length. Like
 * LMDB's, it has no checksum, and a transaction is written whole or not at all.
 */
class SimulatedSegment {
  readonly #descriptor: number;
  /** Offsets of the records that were found so far, and of the next. */
  readonly #offsets = [SEGMENT_BYTES_MIN];
  readonly #pending: Uint8Array[] = [];
  #committed: Promise<boolean> = Promise.resolve(true);

  constructor(path: string, readOnly: boolean) {
    if (!readOnly && !existsSync(path)) writeFileSync(path, new Uint8Array(SEGMENT_BYTES_MIN));
    this.#descriptor = openSync(path, readOnly ? "r" : "r+");
  }

  getStats(): object {
    return { entryCount: this.#numberAt(0), lastPageNumber: 0, pageSize: SEGMENT_BYTES_MIN };
  }

  getBinaryFast(key: number): Uint8Array | undefined {
    const offsets = this.#offsets;
    while (offsets.length <= key + 1) {
      if (offsets.length > this.#numberAt(0)) return undefined;
      const end = offsets.at(-1)! + LENGTH_BYTES + this.#numberAt(offsets.at(-1)!);
      if (end > fstatSync(this.#descriptor).size) {
        throw new Error("MDB_CORRUPTED: a record ends after its file");
      }
      offsets.push(end);
    }
    return this.#read(offsets[key] + LENGTH_BYTES, offsets[key + 1]);
  }

  put(key: number, bytes: Uint8Array): Promise<boolean> {
    if (key !== this.#offsets.length - 1 + this.#pending.length) return Promise.resolve(false);
    if (this.#pending.push(bytes) === 1) {
      this.#committed = new Promise((resolve) => whenWritten(() => resolve(this.#commit())));
    }
    return this.#committed;
  }

  async batch(append: () => void): Promise<void> {
    append();
    await this.#committed;
  }

  async remove(): Promise<void> {}

  async close(): Promise<void> {
    await this.#committed;
    closeSync(this.#descriptor);
  }

  #commit(): true {
    const offsets = this.#offsets;
    for (const bytes of this.#pending.splice(0)) {
      const record = Buffer.concat([bytesOf(bytes.length), bytes]);
      offsets.push(offsets.at(-1)! + writeSync(this.#descriptor, record, 0, record.length, offsets.at(-1)));
    }
    writeSync(this.#descriptor, bytesOf(offsets.length - 1), 0, LENGTH_BYTES, 0);
    return true;
  }

  #numberAt(offset: number): number {
    return new Uint32Array(this.#read(offset, offset + LENGTH_BYTES).buffer)[0];
  }

  #read(from: number, to: number): Uint8Array {
    const bytes = new Uint8Array(to - from);
    readSync(this.#descriptor, bytes, 0, bytes.length, from);
    return bytes;
  }
}

const bytesOf = (number: number): Uint8Array => new Uint8Array(Uint32Array.of(number).buffer);
