import type { ArrayCopier } from "@lockstep/domain/contract/context";
import { Holdings, isWithinShare } from "@lockstep/domain/contract/values/shares";
import { assert } from "../../assert.ts";
import { type OutputBuffer, RecordFlag, recordLength, recordPosition } from "./outputs.ts";
import { SlotIndex } from "./slot-index.ts";

export interface IdempotencyLimits {
  idempotencyKeysMax: number;
  idempotencyBytesMax: number;
  idempotencyKeptUs: number;
  replyBytesMax: number;
}

/** Entry as a value, for snapshots. */
export interface IdempotencyEntry {
  /** 32 bytes: hash of the key, hash of the content. */
  hashes: Uint8Array;
  expiresUs: number;
  position: number;
  /** Principal whose share the entry uses; 0 for entries from before the shares. */
  principalId: number;
  reply: Uint8Array;
}

export interface IdempotencyCopy {
  readonly count: number;
  /** All entries, oldest first, without gaps. */
  readonly entries: Uint8Array;
}

/**
 * Offsets in an entry, whose length is a multiple of 4. The reply's record has its own length and the command's position.
 *
 *     0 hash of the key, 16 hash of the content, 32 f64 expiry, 40 u32 principal, 44 the reply's record
 */
const CONTENT = 16;
const EXPIRY = 32;
const PRINCIPAL = 40;
const REPLY = 44;
const HASH_BYTES = 16;

/** A slot is the number of a page, modulo 2^15, and an offset in it in words of 4 bytes, in the lower 16 bits. */
const PAGE_BYTES = 262_144;
const PAGE_NUMBER_MASK = 0x7fff;

/**
 * A large table cuts its pages from slabs. glibc keeps freed blocks of less than 32 MiB for itself, so single pages would never
 * return to the system. The part of a slab that no page has used takes no memory.
 */
const SLAB_BYTES = 33_554_432;
const SINGLE_PAGES_MAX = 32;

/** The index has so many parts, by hash. Each grows and shrinks by itself, in about a millisecond at the largest size. */
const INDEX_PARTS = 256;
const SMALLEST_INDEX_CELLS = 16;

/** Entries in the order in which they were added. The bytes before `end` never change. */
class Page {
  readonly view: DataView;
  /** Offset of the oldest entry that has not expired. */
  start = 0;
  end = 0;
  lastExpiryUs = 0;

  constructor(readonly bytes: Uint8Array) {
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }
}

/**
 * Replies by idempotency key, for a fixed span of cluster time after the command. Replicated. All are kept equally long
 * and time never goes back, so they expire in the order in which they were added: the entries are a queue of pages, and
 * an index finds an entry by its key. A full table takes no new key; none is evicted before its time.
 * Each lifetime needs a table of its own: in a shared one, a long-lived key would hold back the expiry of all others.
 *
 * With millions of keys, nothing may touch all of them in one turn. So no entry ever moves, and a snapshot copies the pages later.
 */
export class IdempotencyTable {
  count = 0;
  /** Size of the replies. */
  replyBytes = 0;
  private pages: Page[] = [];
  private firstPageNumber = 0;
  private index: (SlotIndex | undefined)[] = [];
  private keysHeld = new Holdings();
  private bytesHeld = new Holdings();

  /** @param limits read for each new key, so the sizes may change */
  constructor(readonly limits: Readonly<IdempotencyLimits>) {}

  /** True if the table has room for one more entry of any size. */
  get hasRoom(): boolean {
    const { idempotencyKeysMax, idempotencyBytesMax, replyBytesMax } = this.limits;
    return this.count < idempotencyKeysMax && this.replyBytes + replyBytesMax <= idempotencyBytesMax;
  }

  /** Size of the pages and the index. */
  get memoryBytes(): number {
    return this.index.reduce((sum, part) => sum + (part?.memoryBytes ?? 0), this.pages.length * PAGE_BYTES);
  }

  /** Cluster time from which `expire` frees a full page; Infinity if there is none. */
  get nextFreeingUs(): number {
    return this.pages.length > 1 ? this.pages[0].lastExpiryUs : Infinity;
  }

  /** True if the table has room, and the principal has used up neither its share of the keys nor that of the bytes. */
  hasRoomFor(principalId: number): boolean {
    const { idempotencyKeysMax, idempotencyBytesMax } = this.limits;
    return (
      this.hasRoom &&
      isWithinShare(this.keysHeld.of(principalId), this.count, idempotencyKeysMax) &&
      isWithinShare(this.bytesHeld.of(principalId), this.replyBytes, idempotencyBytesMax)
    );
  }

  /** Removes expired entries. Called once per batch. */
  expire(now: number): void {
    const { pages } = this;
    if (pages.length === 0) return;
    if (pages[pages.length - 1].lastExpiryUs <= now) return this.clear();
    while (pages[0].view.getFloat64(pages[0].start + EXPIRY, true) <= now) this.forgetOldest();
  }

  /** @param offset offset of the 16 bytes of the key's hash @returns the entry's slot, or -1 */
  find(view: DataView, offset: number): number {
    const index = this.index[indexPartOf(view, offset)];
    if (index === undefined) return -1;
    for (let cell = index.first(view.getUint32(offset, true)); ; cell = index.next(cell)) {
      const slot = index.slots[cell];
      if (slot < 0 || isSameHash(this.pageOf(slot).view, offsetOf(slot), view, offset)) return slot;
    }
  }

  /** True if the entry was made for this content. @param offset offset of the 16 bytes of its hash */
  isFor(slot: number, view: DataView, offset: number): boolean {
    return isSameHash(this.pageOf(slot).view, offsetOf(slot) + CONTENT, view, offset);
  }

  /** Returns the hash of the content for which the entry was made. */
  contentOf(slot: number): Uint8Array {
    const at = offsetOf(slot) + CONTENT;
    return this.pageOf(slot).bytes.slice(at, at + HASH_BYTES);
  }

  /** Returns the position of the command that the entry's reply answered. */
  positionOf(slot: number): number {
    return recordPosition(this.pageOf(slot).view, offsetOf(slot) + REPLY);
  }

  /** Replies with the entry's reply. */
  repeat(slot: number, output: OutputBuffer): void {
    const { bytes, view } = this.pageOf(slot);
    const at = offsetOf(slot) + REPLY;
    output.copyRecord(bytes.subarray(at, at + recordLength(view, at)), RecordFlag.Duplicate);
  }

  /**
   * Adds a reply. The key must not be in the table, and `hasRoom` must be true.
   *
   * @param offset offset of the key's hash, which the content's follows
   * @param replies buffer in which the record lies between `from` and `to`
   */
  add(
    view: DataView,
    offset: number,
    now: number,
    position: number,
    replies: Uint8Array,
    from: number,
    to: number,
    principalId = 0,
  ): void {
    const page = this.pageFor(to - from);
    const { bytes, end } = page;
    for (let at = 0; at < 2 * HASH_BYTES; at += 4) page.view.setInt32(end + at, view.getInt32(offset + at));
    for (let at = from; at < to; at++) bytes[end + REPLY + at - from] = replies[at];
    this.completeEntry(page, to - from, now + this.limits.idempotencyKeptUs, position, principalId);
  }

  /** Lists the entries, oldest first: the one order that does not depend on how the tables grew. */
  *entries(): Generator<IdempotencyEntry> {
    for (const { bytes, view, start, end } of this.pages) {
      for (let at = start; at < end; at += REPLY + recordLength(view, at + REPLY)) {
        yield {
          hashes: bytes.slice(at, at + 2 * HASH_BYTES),
          expiresUs: view.getFloat64(at + EXPIRY, true),
          position: recordPosition(view, at + REPLY),
          principalId: view.getUint32(at + PRINCIPAL, true),
          reply: bytes.slice(at + REPLY, at + REPLY + recordLength(view, at + REPLY)),
        };
      }
    }
  }

  /** Adds an entry of `entries`; call it in the same order. */
  restore({ hashes, reply, expiresUs, position, principalId }: IdempotencyEntry): void {
    const page = this.pageFor(reply.length);
    page.bytes.set(hashes, page.end);
    page.bytes.set(reply, page.end + REPLY);
    this.completeEntry(page, reply.length, expiresUs, position, principalId);
  }

  copyState({ isEstimate, later }: ArrayCopier): IdempotencyCopy {
    const size = this.count * REPLY + this.replyBytes;
    const entries = new Uint8Array(isEstimate === true ? 0 : size);
    const pieces =
      isEstimate === true ? [] : this.pages.map(({ bytes, start, end }) => bytes.subarray(start, end));
    let copied = 0;
    const step = (bytes: number): boolean => {
      for (const until = Math.min(copied + bytes, size); copied < until; copied += pieces.shift()!.length) {
        entries.set(pieces[0], copied);
      }
      return copied === size;
    };
    if (later !== undefined && size > 0) later({ bytes: size, buffers: [entries.buffer], step });
    else if (isEstimate !== true) step(Infinity);
    return { count: this.count, entries };
  }

  /** Takes over the copied entries, for `entries` only. */
  adoptState({ count, entries }: IdempotencyCopy): void {
    const page = new Page(entries);
    page.end = entries.length;
    this.pages = count === 0 ? [] : [page];
    this.count = count;
  }

  private pageOf(slot: number): Page {
    return this.pages[((slot >>> 16) - this.firstPageNumber) & PAGE_NUMBER_MASK];
  }

  /** Returns the last page, which has room for an entry with such a reply. */
  private pageFor(replyBytes: number): Page {
    const { pages } = this;
    if (pages.length === 0 || pages[pages.length - 1].end + REPLY + replyBytes > PAGE_BYTES) {
      assert(REPLY + replyBytes <= PAGE_BYTES && pages.length <= PAGE_NUMBER_MASK);
      pages.push(new Page(this.newPageBytes()));
    }
    return pages[pages.length - 1];
  }

  private newPageBytes(): Uint8Array {
    if (this.pages.length < SINGLE_PAGES_MAX) return new Uint8Array(PAGE_BYTES);
    const { buffer, byteOffset } = this.pages[this.pages.length - 1].bytes;
    const next = byteOffset + PAGE_BYTES;
    return next < buffer.byteLength
      ? new Uint8Array(buffer, next, PAGE_BYTES)
      : new Uint8Array(new ArrayBuffer(SLAB_BYTES), 0, PAGE_BYTES);
  }

  /** Adds the entry whose hashes and reply are at the end of the last page. */
  private completeEntry(
    page: Page,
    replyBytes: number,
    expiresUs: number,
    position: number,
    principalId: number,
  ): void {
    const { view, end } = page;
    assert(recordLength(view, end + REPLY) === replyBytes && recordPosition(view, end + REPLY) === position);
    view.setFloat64(end + EXPIRY, expiresUs, true);
    view.setUint32(end + PRINCIPAL, principalId, true);
    page.end = end + REPLY + replyBytes;
    page.lastExpiryUs = expiresUs;
    const index = (this.index[indexPartOf(view, end)] ??= new SlotIndex(SMALLEST_INDEX_CELLS));
    index.insert(view.getUint32(end, true), slotOf(this.firstPageNumber + this.pages.length - 1, end));
    this.account(principalId, 1, replyBytes);
  }

  private forgetOldest(): void {
    const page = this.pages[0];
    const { view, start } = page;
    const slot = slotOf(this.firstPageNumber, start);
    const index = this.index[indexPartOf(view, start)]!;
    let cell = index.first(view.getUint32(start, true));
    while (index.slots[cell] !== slot) {
      assert(index.slots[cell] >= 0);
      cell = index.next(cell);
    }
    index.removeAt(cell);
    index.shrink();
    const replyBytes = recordLength(view, start + REPLY);
    this.account(view.getUint32(start + PRINCIPAL, true), -1, -replyBytes);
    page.start = start + REPLY + replyBytes;
    if (page.start < page.end) return;
    this.pages.shift();
    this.firstPageNumber = (this.firstPageNumber + 1) & PAGE_NUMBER_MASK;
  }

  private account(principalId: number, keys: number, replyBytes: number): void {
    this.count += keys;
    this.replyBytes += replyBytes;
    this.keysHeld.add(principalId, keys);
    this.bytesHeld.add(principalId, replyBytes);
  }

  private clear(): void {
    this.count = this.replyBytes = 0;
    this.pages = [];
    this.index = [];
    this.keysHeld = new Holdings();
    this.bytesHeld = new Holdings();
  }
}

function slotOf(pageNumber: number, offset: number): number {
  return ((pageNumber & PAGE_NUMBER_MASK) << 16) | (offset >>> 2);
}

function offsetOf(slot: number): number {
  return (slot & 0xffff) << 2;
}

/** The hash's first word chooses the cell, and its second the part. */
function indexPartOf(view: DataView, offset: number): number {
  return view.getUint32(offset + 4, true) % INDEX_PARTS;
}

function isSameHash(one: DataView, at: number, other: DataView, offset: number): boolean {
  return (
    one.getInt32(at) === other.getInt32(offset) &&
    one.getInt32(at + 4) === other.getInt32(offset + 4) &&
    one.getInt32(at + 8) === other.getInt32(offset + 8) &&
    one.getInt32(at + 12) === other.getInt32(offset + 12)
  );
}
