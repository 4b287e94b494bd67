import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { checksum } from "../checksum.ts";
import type { NoteSource } from "../consistency/answer-notes.ts";
import { Batch } from "../log/batches/batch.ts";
import type { LogPoint, LogStore } from "../log/log-store.ts";
import { decodeRecord, encodeRecord, getRequired, unlessDamage } from "./backup-records.ts";
import type { ObjectStore } from "./object-store.ts";
import { TurnShare } from "./turn-share.ts";

/*
 * A chunk is an object with consecutive committed batches, then its ChunkEnd as JSON, then that text's u32 length. The JSON also has
 * the batches' notes, as `notes` in base64: there, earlier releases pass over them.
 *
 * It is named by its first index, and overwritten only if it is damaged. So of all nodes that continue the log at one point, one succeeds,
 * and the others learn where to go on: a deposed leader needs no fencing. Names count down, because stores list in ascending
 * order only, and the newest chunk is wanted most often.
 */

export const LOG_FOLDER = "log/";
const INDEX_END = 10 ** 15 - 1;
const CHUNK_BYTES_MAX = 8_388_608;
export const PAGE_NAMES = 1_000;

/** The last batch of a chunk. */
export interface ChunkEnd extends LogPoint {
  readonly position: number;
  readonly clusterTimeUs: number;
  /** Index after which the backup has had every batch. It changes only if the nodes had to drop unsent log. */
  readonly chainStart: number;
  /** Sum over the names of this chunk and those that it continues, by which a listing shows a lost one. Absent before 0.6.0. */
  readonly namesChecksum?: number;
  /** Digest of all replies and events so far. Only earlier releases wrote it, in place of notes. */
  readonly outputDigest?: string | undefined;
}

export interface Chunk {
  readonly bytes: Uint8Array;
  readonly end: ChunkEnd;
}

export interface StoredChunk extends Chunk {
  /** One after the other; a batch may lack its note. */
  readonly notes: Uint8Array;
}

export function chunkName(firstIndex: number): string {
  const digits = String(INDEX_END - firstIndex).padStart(15, "0");
  return `${LOG_FOLDER}${digits.slice(0, 10)}/${digits.slice(10)}`; // The slash bounds the files in a directory.
}

export const firstIndexOf = (name: string): number => INDEX_END - Number(name.replaceAll(/\D/g, ""));

export const withName = (namesChecksum: number, name: string): number =>
  (namesChecksum + checksum(Buffer.from(name))) >>> 0;

export type ReadableLog = Pick<LogStore, "firstIndex" | "lastIndex" | "read">;

/** Makes chunks of a running node's log, one at a time, between its turns. */
export class ChunkBuilder {
  /**
   * Memory of every chunk, shared with the store's thread. V8 answers some tens of megabytes of new buffers with a full
   * collection, and under load those cost a node more than compression and encryption together.
   */
  private bytes: Buffer = Buffer.alloc(0);

  constructor(
    private readonly log: ReadableLog,
    private readonly notes: NoteSource,
  ) {}

  /** @returns a chunk whose bytes are valid until the next call; undefined if the log lacks a batch */
  async build(
    firstIndex: number,
    lastIndex: number,
    { chainStart, namesChecksum = 0 }: Pick<ChunkEnd, "chainStart" | "namesChecksum">,
  ): Promise<Chunk | undefined> {
    let { bytes } = this;
    let [lastAt, length] = [0, 0];
    const notes: Uint8Array[] = [];
    const makeRoom = (more: number): void => {
      if (length + more <= bytes.length) return;
      const grown = Buffer.from(new SharedArrayBuffer(2 * (length + more)));
      bytes.copy(grown, 0, 0, length);
      this.bytes = bytes = grown;
    };
    const add = (batch: Uint8Array, index: number): void => {
      makeRoom(batch.length);
      bytes.set(batch, length);
      lastAt = length;
      length += batch.length;
      const note = this.notes.at(index, new Batch(batch).hash);
      if (note !== undefined) notes.push(note.bytes);
    };
    const share = new TurnShare();
    for (let next = firstIndex; next <= lastIndex && length < CHUNK_BYTES_MAX; await share.yieldIfUsed()) {
      if (next < this.log.firstIndex || next > this.log.lastIndex) return undefined;
      next = this.log.read(next, Infinity, add, next);
    }
    const { index, term, hash, firstPosition, count, clusterTimeUs } = new Batch(
      bytes.subarray(lastAt, length),
    );
    const end = {
      index,
      term,
      hash,
      position: firstPosition + count - 1,
      clusterTimeUs,
      chainStart,
      namesChecksum: withName(namesChecksum, chunkName(firstIndex)),
    };
    const text = encodeRecord({ ...end, notes: Buffer.concat(notes).toString("base64") });
    makeRoom(text.length + 4);
    bytes.set(text, length);
    return { bytes: bytes.subarray(0, bytes.writeUInt32LE(text.length, length + text.length)), end };
  }
}

/** @throws BackupDamagedError */
export async function readChunk(store: ObjectStore, name: string): Promise<StoredChunk> {
  const bytes = await getRequired(store, name);
  const { notes = "", ...end } = decodeRecord(bytes.subarray(batchBytesIn(bytes), -4)) as ChunkEnd & {
    notes?: string;
  };
  return { bytes, end, notes: Buffer.from(notes, "base64") };
}

export function* batchesOf({ bytes }: Chunk): Generator<Batch> {
  for (let at = 0, end = batchBytesIn(bytes); at < end;) {
    const { length } = new Batch(bytes.subarray(at));
    yield new Batch(new Uint8Array(bytes.subarray(at, at + length)));
    at += length;
  }
}

/** The end of the newest intact chunk. */
export interface LogEnd extends ChunkEnd {
  readonly name: string;
  /** Names of the damaged chunks after it, newest first. */
  readonly damaged: readonly string[];
}

/** Reads the end of the backup's log; undefined if it has none that is intact. */
export async function readLogEnd(store: ObjectStore): Promise<LogEnd | undefined> {
  for (const damaged: string[] = []; ;) {
    const [name] = await store.list(LOG_FOLDER, { after: damaged.at(-1), limit: 1 });
    if (name === undefined) return undefined;
    const chunk = await readChunk(store, name).catch(unlessDamage);
    if (chunk !== undefined) return { ...chunk.end, name, damaged };
    damaged.push(name);
  }
}

/** Finds the name of the chunk that should have this index. */
export async function chunkWith(store: ObjectStore, index: number): Promise<string | undefined> {
  return (await store.list(LOG_FOLDER, { after: chunkName(index + 1), limit: 1 }))[0];
}

/** Lists the chunks from the one that should have this index on, oldest first. */
export async function listChunksFrom(store: ObjectStore, index: number): Promise<string[]> {
  const names: string[] = [];
  for (;;) {
    const page = await store.list(LOG_FOLDER, { after: names.at(-1), limit: PAGE_NAMES });
    const oldest = page.findIndex((name) => firstIndexOf(name) <= index);
    names.push(...(oldest < 0 ? page : page.slice(0, oldest + 1)));
    if (oldest >= 0 || page.length < PAGE_NAMES) return names.toReversed();
  }
}

/** Deletes the chunks before the one that has this index. */
export async function removeChunksBefore(store: ObjectStore, index: number): Promise<void> {
  const kept = await chunkWith(store, index);
  for (let after = kept; after !== undefined;) {
    const page = await store.list(LOG_FOLDER, { after, limit: PAGE_NAMES });
    await store.remove(page);
    after = page.at(-1);
  }
}

function batchBytesIn(bytes: Uint8Array): number {
  return bytes.length - 4 - viewOf(bytes).getUint32(bytes.length - 4, true);
}
