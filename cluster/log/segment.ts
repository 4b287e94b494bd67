import { mkdirSync, readdirSync, rmSync, unlinkSync, writeFileSync } from "node:fs";
import { unlink } from "node:fs/promises";
import { join } from "node:path";
import * as lmdb from "lmdb";
import { at, block, constant, encode, type ValueOf } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";
import { checkAddressSpace } from "./disk/address-space.ts";
import { assert } from "../assert.ts";
import { BATCH_FORMAT } from "./batches/batch.ts";
import { formatOf, seal } from "../checksum.ts";
import { syncDirectory, syncFile } from "./disk/directory.ts";
import { openLmdb } from "./disk/lmdb-environment.ts";
import { LogWriteError } from "./log-errors.ts";
import { logPoint } from "./log-store.ts";
import { isDirectory } from "../optional-file.ts";

/**
 * A segment is one LMDB file of consecutive batches and nothing else. Key 0 is its header, key k the batch at index
 * firstIndex + k - 1, the same bytes as on the wire. Only the process that created it appends to it: a restart, a full
 * segment and a replaced suffix all begin a new one. So nothing is ever deleted in it (which makes LMDB slow and
 * fragile), and LMDB never reuses pages by a free list that it read back from a disk and cannot check.
 *
 * Where two segments hold an index, the one with the higher number counts: replacing a suffix is one commit in a new
 * segment whose firstIndex marks from where on the older batches are void.
 */
export type Segment = lmdb.RootDatabase<Uint8Array, number>;

export const SEGMENT_HEADER_KEY = 0;
/** Size of an LMDB file without a record: its two meta pages. A smaller one crashes the process that opens it. */
export const SEGMENT_BYTES_MIN = 8_192;
export const SEGMENT_MAP_BYTES: number = 2 ** 33;

const MAGIC = 0x4745_534c; // "LSEG"

/** Fields of a segment's header, behind its checksum. */
export const segmentHeader = block(
  {
    magic: at(4, constant(MAGIC, u32('"LSEG"'))),
    format: constant(BATCH_FORMAT, u32("that of the batches")),
    clusterId: at(16, u53("of the log")),
    nodeId: u53("of the member"),
    number: u53("of the segment"),
    previous: logPoint, // Before its first batch.
  },
  64,
);
/** First record of a segment; it becomes durable with the first batch. */
export type SegmentHeader = ValueOf<typeof segmentHeader>;

const NAME = /^(\d{12})\.lmdb$/;
/** Size of LMDB's file of locks, with its table of readers. */
const LOCK_BYTES = 8_272;

/** A port: LMDB commits in a thread of its own, so the simulator puts other files in its place. */
export const segmentFiles: { open: typeof openLmdb } = { open: openLmdb };

/**
 * Opens a segment. Each option is there for a reason found by measurement (durability): in particular `overlappingSync`
 * makes a failed commit visible and later permanent.
 *
 * Close it with `closeSegment`.
 */
export function openSegment(path: string, readOnly: boolean): Segment {
  checkAddressSpace(SEGMENT_MAP_BYTES, "a segment of the log");
  makeLockFile(path, readOnly);
  return segmentFiles.open<Uint8Array, number>(path, {
    overlappingSync: false,
    eventTurnBatching: false, // See `appendAtOnce`.
    ...({ txnStartThreshold: 1 } as object), // The typings lack this option.
    encoding: "binary",
    keyEncoding: "uint32",
    noMemInit: false, // The unused ends of pages would have freed memory, with personal data in plain text.
    cache: false,
    compression: false,
    maxDbs: 1,
    mapSize: SEGMENT_MAP_BYTES,
    noSubdir: true,
    readOnly,
  });
}

/**
 * Creates the file in which LMDB notes the readers of a segment, if there is none. LMDB would create it without content
 * and write it through memory: on a full disk that kills the process.
 *
 * @throws the system's errors: ENOSPC
 */
export function makeLockFile(segmentFile: string, readOnly: boolean): void {
  const path = `${segmentFile}-lock`;
  try {
    // Appended, because another process may find the empty file and initialise it first.
    writeFileSync(path, new Uint8Array(LOCK_BYTES), { flag: "ax" });
  } catch (error) {
    const { code = "" } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") return;
    if (readOnly && ["EACCES", "EROFS"].includes(code)) return; // LMDB then reads without the file.
    rmSync(path, { force: true });
    throw error;
  }
}

/** Databases that LMDB's package has opened. It keeps each of them, 81 KiB, also after it was closed. */
const opened = (lmdb as unknown as { allDbs: Map<string, unknown> }).allDbs;

/** Closes a segment when its pending writes are done. */
export function closeSegment(segment: Segment): Promise<void> {
  for (const [name, database] of opened) if (database === segment) opened.delete(name);
  return segment.close();
}

export function segmentPath(directory: string, number: number): string {
  return join(directory, `${String(number).padStart(12, "0")}.lmdb`);
}

/**
 * Creates the file and makes it and its name durable. Blocks for a few milliseconds, so call it ahead of time.
 *
 * @throws LogWriteError; then nothing is left of the file
 */
export function createSegment(directory: string, number: number): Segment {
  mkdirSync(directory, { recursive: true });
  const path = segmentPath(directory, number);
  try {
    const segment = openSegment(path, false);
    syncFile(path);
    syncDirectory(directory);
    return segment;
  } catch (error) {
    rmSync(path, { force: true });
    rmSync(`${path}-lock`, { force: true });
    throw new LogWriteError(path, (error as Error).message, { cause: error });
  }
}

/** Lists the numbers of the segments in a directory, rising; none when there is no such directory. */
export function listSegments(directory: string): number[] {
  return isDirectory(directory) ? segmentsAmong(readdirSync(directory)) : [];
}

/** Selects the numbers of the segments among file names, rising. */
export function segmentsAmong(names: readonly string[]): number[] {
  return names
    .map((name) => NAME.exec(name))
    .filter((match) => match !== null)
    .map((match) => Number(match[1]))
    .toSorted((left, right) => left - right);
}

/** Unlinks a segment without waiting for the disk; the caller syncs the directory when it matters. */
export async function unlinkSegment(directory: string, number: number): Promise<void> {
  const path = segmentPath(directory, number);
  await unlink(path);
  await unlink(`${path}-lock`).catch(() => {}); // LMDB creates the file again, and it may never have existed.
}

export function unlinkSegmentNow(directory: string, number: number): void {
  const path = segmentPath(directory, number);
  unlinkSync(path);
  try {
    unlinkSync(`${path}-lock`);
  } catch {
    // As above.
  }
}

/**
 * Reads a record's bytes; `undefined` if there is none. They are in a buffer that the next read of any segment reuses.
 *
 * @throws the errors that LMDB finds in its pages
 */
export function readRecord(segment: Segment, key: number): Uint8Array | undefined {
  const bytes = segment.getBinaryFast(key);
  // LMDB's buffer is longer than the record and only its `length` was shortened.
  return bytes === undefined ? undefined : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}

/**
 * Stores a record after all others. The bytes must not change before the promise resolves.
 *
 * @returns false when the key is not above the last one: then LMDB stored nothing, and did not throw
 */
export function appendRecord(segment: Segment, key: number, bytes: Uint8Array): Promise<boolean> {
  // The typings know these options for putSync only.
  return segment.put(key, bytes, APPEND as unknown as number);
}

const APPEND = { append: true };

/**
 * Begins a transaction with all records that `append` appends. LMDB's package begins one in the next turn of the event
 * loop, which takes as long as a commit in a busy gateway, or as soon as another write follows: so this function adds a
 * write that removes nothing.
 */
export async function appendAtOnce(segment: Segment, append: () => void): Promise<void> {
  await Promise.all([segment.batch(append), segment.remove(NO_KEY)]);
}

/** Key above those of all records. */
const NO_KEY = 0xffff_ffff;

export function encodeSegmentHeader(header: SegmentHeader): Uint8Array {
  return seal(encode(segmentHeader, header));
}

/** Reads the format of a segment's header; `undefined` when the bytes are no header of any format. */
export function segmentFormatOf(bytes: Uint8Array): number | undefined {
  return bytes.byteLength < segmentHeader.bytes ? undefined : formatOf(bytes, MAGIC);
}

/** Decodes a segment's header; `undefined` when the bytes are no header of this format. */
export function decodeSegmentHeader(bytes: Uint8Array): SegmentHeader | undefined {
  if (bytes.byteLength !== segmentHeader.bytes || segmentFormatOf(bytes) !== BATCH_FORMAT) return undefined;
  return segmentHeader.read(new DataView(bytes.buffer, bytes.byteOffset), 0);
}

/** Returns the size that a record of this many bytes takes in the file: its pages, with 16 bytes of LMDB's own. */
export function storedBytes(recordBytes: number): number {
  assert(recordBytes > 0);
  return Math.ceil((recordBytes + 16) / 4_096) * 4_096;
}
