import { hash } from "node:crypto";
import { checksum, formatOf, seal } from "../checksum.ts";

/*
 *     0 u32 checksum   CRC-32 of bytes 4..63
 *     4 u32 magic, 8 u32 format, 12 u32 count of slots, 16 u48 id, 22 u8 1 if destroyed keys have tombstones
 *    32 link count + 1
 *    64 slots, each a u32 checksum and 28 bytes: a key, or a tombstone
 *
 * A tombstone is a fixed text and the key's number, so that neither zeros nor a misdirected write pass as an erasure. Builds of
 * version 4 wrote zeros instead. They take a tombstone for a key that the log has destroyed, so both can use one file.
 */

export const HEADER_BYTES = 64;
export const SLOT_BYTES = 32;
export const LINK_BYTES = 32;
/** Slots that are checked, compared and sent at a time. */
export const PAGE_SLOTS = 4_096;
export const PAGE_BYTES: number = PAGE_SLOTS * SLOT_BYTES;

const MAGIC = 0x5359_454b; // "KEYS"
const FORMAT = 1;
const KEY_BYTES = 28;
const TOMBSTONE = Buffer.from("this key is destroyed:  ");

export interface KeyringHeader {
  readonly id: number;
  /** Number of slots. After a restore to an earlier position, it exceeds the count of the log. */
  readonly count: number;
  /** Link of the ratchet that gives the key after the last slot. */
  readonly link: Buffer;
  /** False if a build of version 4 wrote it. */
  readonly hasTombstones: boolean;
}

/** @returns undefined if it is damaged */
export function readHeader(bytes: Buffer): KeyringHeader | undefined {
  const header = bytes.subarray(0, HEADER_BYTES);
  if (header.length < HEADER_BYTES || formatOf(header, MAGIC) !== FORMAT) return undefined;
  const link = Buffer.from(header.subarray(HEADER_BYTES - LINK_BYTES));
  return {
    id: header.readUIntLE(16, 6),
    count: header.readUInt32LE(12),
    link,
    hasTombstones: header[22] === 1,
  };
}

export function headerBytes({ id, count, link }: Omit<KeyringHeader, "hasTombstones">): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32LE(MAGIC, 4);
  header.writeUInt32LE(FORMAT, 8);
  header.writeUInt32LE(count, 12);
  header.writeUIntLE(id, 16, 6);
  header[22] = 1;
  header.set(link, HEADER_BYTES - LINK_BYTES);
  seal(header);
  return header;
}

/** Turns the ratchet: SHA-512 of link n gives key n and link n + 1. */
export function step(link: Buffer): [key: Buffer, link: Buffer] {
  const digest = hash("sha512", link, "buffer");
  return [digest.subarray(0, KEY_BYTES), digest.subarray(LINK_BYTES)];
}

export const pageOf = (number: number): number => Math.floor((number - 1) / PAGE_SLOTS);

/** Returns the slot of a key within the bytes of its page; a short or empty one beyond their end. */
export function slotIn(page: Buffer, number: number): Buffer {
  const at = ((number - 1) % PAGE_SLOTS) * SLOT_BYTES;
  return page.subarray(at, at + SLOT_BYTES);
}

export function writeKey(slot: Buffer, key: Buffer): void {
  slot.set(key, 4);
  seal(slot);
}

export function writeTombstone(slot: Buffer, number: number): void {
  slot.set(TOMBSTONE, 4);
  slot.writeUInt32LE(number, 4 + TOMBSTONE.length);
  seal(slot);
}

export function isTombstone(slot: Buffer): boolean {
  return slot.readInt32LE(4) === TOMBSTONE.readInt32LE(0) && slot.readInt32LE(8) === TOMBSTONE.readInt32LE(4);
}

/** Counts the tombstones among slots. */
export function tombstonesIn(slots: Buffer): number {
  const [first, second] = [TOMBSTONE.readInt32LE(0), TOMBSTONE.readInt32LE(4)];
  let count = 0;
  for (let at = 0; at < slots.length; at += SLOT_BYTES) {
    if (slots.readInt32LE(at + 4) === first && slots.readInt32LE(at + 8) === second) count++;
  }
  return count;
}

export function isZero(slot: Buffer): boolean {
  return slot.readInt32LE(0) === 0 && slot.readInt32LE(4) === 0;
}

/** True if foreign bytes are a key, or the tombstone of this one. */
export function isWhole(slot: Buffer, number: number): boolean {
  if (slot.length < SLOT_BYTES || slot.readUInt32LE() !== checksum(slot.subarray(4))) return false;
  return !isTombstone(slot) || slot.readUInt32LE(4 + TOMBSTONE.length) === number;
}
