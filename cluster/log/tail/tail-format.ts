import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { checksum } from "../../checksum.ts";
import { Batch, BATCH_HEADER_BYTES } from "../batches/batch.ts";
import { syncFile } from "../disk/directory.ts";
import { readIfPresent } from "../../optional-file.ts";

/**
 * The write-ahead tail holds the newest batches of the newest segment until LMDB has them. It is a preallocated ring
 * of frames. A frame is one write and begins a page, so a torn write cannot harm an earlier one:
 *
 *     0 u32 checksum   CRC-32 of the frame's other bytes
 *     4 u32 magic      "LSTL"
 *     8 u32 tailId     random for each file; the state file names it, and a command's bytes cannot imitate it
 *    12 u32 length     of the frame with this header, without the zeros up to the end of its last page
 *    16 u53 segment    number of the segment that its batches belong to
 *    24 consecutive batches, each padded to a multiple of 8 bytes
 */
export const TAIL_NAME = "tail.wal";
export const TAIL_BYTES = 4_194_304;
export const TAIL_PAGE_BYTES = 4_096;
export const FRAME_HEADER_BYTES = 24;

const MAGIC = 0x4c54_534c;

/** Batches that a tail has of its newest segment. Most of them are in that segment, too. */
export interface TailContent {
  readonly segment: number;
  /** Batches by index. Damage and large batches, which bypass the tail, leave gaps. */
  readonly batches: ReadonlyMap<number, Uint8Array>;
}

/** @param directory directory of the segments */
export function tailPath(directory: string): string {
  return join(directory, TAIL_NAME);
}

/** Returns the size that a batch takes in a frame. */
export function framedBytes(batchBytes: number): number {
  return (batchBytes + 7) & ~7;
}

/** Writes the header of the frame at `offset`, whose batches are in place. */
export function sealFrame(
  ring: Uint8Array,
  view: DataView,
  offset: number,
  length: number,
  tailId: number,
  segment: number,
): void {
  view.setUint32(offset + 4, MAGIC, true);
  view.setUint32(offset + 8, tailId, true);
  view.setUint32(offset + 12, length, true);
  writeU53(view, offset + 16, segment);
  view.setUint32(offset, checksum(ring.subarray(offset + 4, offset + length)), true);
}

/**
 * Reads the tail, also while a node writes it. Read it before the segments: a frame is only overwritten when they have
 * its batches.
 *
 * @param tailId from the state file; without one, the first frame's counts
 * @returns `undefined` if the file is missing or truncated
 */
export function readTail(directory: string, tailId?: number): TailContent | undefined {
  const first = readFrames(directory, tailId);
  if (first === undefined) return undefined;
  const segment = Math.max(0, ...first.map((frame) => frame.segment));
  const batchesOf = (frames: readonly Frame[]): [number, Uint8Array][] =>
    frames.filter((frame) => frame.segment === segment).flatMap(batchesIn);
  const batches = new Map(batchesOf(first));
  // A writer may have overtaken the first read. The frames that it missed are complete now.
  const lastIndex = [...batches.keys()].reduce((highest, index) => Math.max(highest, index), 0);
  for (const [index, bytes] of batchesOf(readFrames(directory, first[0]?.tailId) ?? [])) {
    if (index < lastIndex) batches.set(index, bytes);
  }
  return { segment, batches };
}

interface Frame {
  readonly tailId: number;
  readonly segment: number;
  readonly bytes: Uint8Array;
}

function readFrames(directory: string, tailId: number | undefined): Frame[] | undefined {
  const file = readIfPresent(tailPath(directory), (path) => {
    syncFile(path); // The last write of a killed process may be in the cache only.
    return readFileSync(path);
  });
  if (file?.length !== TAIL_BYTES) return undefined;
  const view = new DataView(file.buffer, file.byteOffset, file.length);
  const id = tailId ?? view.getUint32(8, true);
  const frames: Frame[] = [];
  for (let at = 0; at < file.length; at += TAIL_PAGE_BYTES) {
    if (view.getUint32(at + 4, true) !== MAGIC || view.getUint32(at + 8, true) !== id) continue;
    const length = view.getUint32(at + 12, true);
    if (length < FRAME_HEADER_BYTES || at + length > file.length) continue;
    if (view.getUint32(at, true) !== checksum(file.subarray(at + 4, at + length))) continue;
    const bytes = new Uint8Array(file.buffer, file.byteOffset + at, length);
    frames.push({ tailId: id, segment: readU53(view, at + 16), bytes });
  }
  return frames;
}

function batchesIn({ bytes }: Frame): [number, Uint8Array][] {
  const batches: [number, Uint8Array][] = [];
  for (let at = FRAME_HEADER_BYTES; at + BATCH_HEADER_BYTES <= bytes.length;) {
    const { index, length } = new Batch(bytes.subarray(at));
    if (length < BATCH_HEADER_BYTES) break;
    batches.push([index, bytes.subarray(at, at + length)]);
    at += framedBytes(length);
  }
  return batches;
}
