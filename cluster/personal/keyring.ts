import { randomBytes, randomInt } from "node:crypto";
import { closeSync, constants, fdatasyncSync, ftruncateSync, mkdirSync, openSync } from "node:fs";
import { readdirSync, readSync, writeSync } from "node:fs";
import { dirname, join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { syncDirectory } from "../log/disk/directory.ts";
import type { KeyTable } from "./key-table.ts";
import { HEADER_BYTES, headerBytes, isTombstone, isWhole, isZero } from "./keyring-format.ts";
import { type KeyringHeader, LINK_BYTES, PAGE_BYTES, PAGE_SLOTS, pageOf } from "./keyring-format.ts";
import { readHeader, SLOT_BYTES, slotIn, step, writeKey, writeTombstone } from "./keyring-format.ts";
import { isPresent, readIfPresent } from "../optional-file.ts";

/** Folder in a node's directory. It has one file, named by the keyring's id. */
export const KEYRING_NAME = "keyring";

type Erasures = Pick<KeyTable, "count" | "isDestroyed">;

/**
 * The keys of personal data, in memory and in a file outside the log (keyring-format.ts).
 *
 * A random key for each person would have to reach a quorum before each person's first command. Here keys come from a hash
 * ratchet instead, so a node that has the file has all future keys too, and the file is distributed once. To destroy key n, the
 * file stores the keys up to n, replaces its link by a later one, and gets a tombstone in the slot: no later link leads back.
 *
 * Memory has only slots whose checksums were right. A damaged one is a hole until `absorb` finds it in any other copy, older or
 * newer. Header and slots are overwritten in place, each within one sector, so that no freed block keeps a key.
 */
export class Keyring {
  /** Pages with holes. */
  readonly damagedPages: Set<number> = new Set();
  /** Slots of the file, then derived ones; zeros for a hole. Null for a page of tombstones, so erased keys take no memory. */
  private readonly pages: (Buffer | null)[] = [];
  /** Number of slots in `pages`, and the link after them. */
  private known: { count: number; link: Buffer };
  /** Pages that have changed since the file was written. */
  private readonly unsaved = new Set<number>();

  /** @param savedHeader bytes that the file should have; empty for a new file */
  private constructor(
    readonly path: string,
    private header: KeyringHeader,
    private savedHeader: Buffer,
  ) {
    this.known = { count: header.count, link: header.link };
    for (let page = 0; page < this.pageCount; page++) this.damagedPages.add(page);
  }

  /** Lists the ids of the keyrings of a node. Several are left by leaders that failed before the log named theirs. */
  static idsIn(nodeDirectory: string): number[] {
    const names = readIfPresent(join(nodeDirectory, KEYRING_NAME), (path) => readdirSync(path)) ?? [];
    return names.filter((name) => /^\d+$/.test(name)).map(Number);
  }

  /** Reads a file, and writes nothing. @returns undefined if there is none @throws CodedError KEYRING_DAMAGED for its header */
  static open(nodeDirectory: string, id: number): Keyring | undefined {
    if (!Keyring.idsIn(nodeDirectory).includes(id)) return undefined;
    const path = keyringPath(nodeDirectory, id);
    const file = openSync(path, "r");
    try {
      // A node writes slots before the header that counts them.
      const bytes = readAt(file, 0, HEADER_BYTES);
      const header = readHeader(bytes);
      if (header?.id !== id) throw new CodedError("KEYRING_DAMAGED", `the header of ${path} is damaged`);
      const keyring = new Keyring(path, header, bytes);
      for (const page of keyring.damagedPages) keyring.absorbSlots(page, keyring.readPage(file, page));
      keyring.unsaved.clear();
      return keyring;
    } finally {
      closeSync(file);
    }
  }

  static create(nodeDirectory: string): Keyring {
    const header = { id: randomInt(1, 2 ** 48), count: 0, link: randomBytes(LINK_BYTES) };
    const keyring = Keyring.from(nodeDirectory, headerBytes(header));
    keyring.save();
    return keyring;
  }

  /** Begins a copy with the header of another keyring. All its slots are holes. @throws CodedError KEYRING_DAMAGED */
  static from(nodeDirectory: string, bytes: Buffer): Keyring {
    const header = readHeader(bytes);
    if (header === undefined) throw new CodedError("KEYRING_DAMAGED", "the copy of the keyring is damaged");
    return new Keyring(keyringPath(nodeDirectory, header.id), header, Buffer.alloc(0));
  }

  get id(): number {
    return this.header.id;
  }

  get storedCount(): number {
    return this.header.count;
  }

  get hasTombstones(): boolean {
    return this.header.hasTombstones;
  }

  get pageCount(): number {
    return Math.ceil(this.storedCount / PAGE_SLOTS);
  }

  get isSaved(): boolean {
    return this.unsaved.size === 0 && this.savedHeader.length > 0;
  }

  /** Returns the header and the stored slots of some pages, as the file has them. */
  bytesOf(...pages: readonly number[]): Buffer {
    return Buffer.concat([headerBytes(this.header), ...pages.map((page) => this.stored(page))]);
  }

  /** @returns undefined if the key is destroyed or damaged */
  key(number: number): Buffer | undefined {
    this.derive(number);
    const page = this.pages[pageOf(number)];
    const slot =
      page === null || number === 0 ? undefined : slotIn(page ?? this.page(pageOf(number)), number);
    return slot === undefined || isZero(slot) || isTombstone(slot) ? undefined : slot.subarray(4);
  }

  isHole(number: number): boolean {
    const page = pageOf(number);
    return (
      number <= this.storedCount && this.damagedPages.has(page) && isZero(slotIn(this.page(page), number))
    );
  }

  /** Lists the holes; with a table, only the keys that the log has alive. */
  holes(table?: Erasures): number[] {
    const isLive = (number: number): boolean =>
      table === undefined || (number <= table.count && !table.isDestroyed(number));
    return [...this.damagedPages].flatMap((page) =>
      this.numbersIn(page).filter((each) => this.isHole(each) && isLive(each)),
    );
  }

  /** Fills holes from another copy. @param bytes its `bytesOf(page)` */
  absorb(page: number, bytes: Buffer): void {
    const header = readHeader(bytes);
    if (header?.id !== this.id) throw new CodedError("KEYRING_DAMAGED", "the copy of the keyring is damaged");
    this.absorbSlots(page, bytes.subarray(HEADER_BYTES));
    this.absorbLink(header);
  }

  /** Destroys keys in memory; by default all that the log has erased. `save` must follow. */
  destroy(table: Erasures, numbers: Iterable<number> = destroyedIn(table)): void {
    const touched = new Set<number>();
    let last = 0;
    for (const number of numbers) {
      if (this.key(number) === undefined && !this.isHole(number)) continue;
      writeTombstone(slotIn(this.page(pageOf(number)), number), number);
      touched.add(pageOf(number));
      last = Math.max(last, number);
    }
    this.store(last);
    for (const page of touched) this.noteChange(page);
  }

  /** Makes the keys up to a number part of the file, and replaces its link by the one after them. `save` must follow. */
  store(through: number): void {
    let { count, link } = this.header;
    if (through <= count) return;
    this.derive(through);
    const firstPage = pageOf(count + 1);
    for (; count < through; count++) [, link] = step(link);
    this.header = { ...this.header, count, link };
    for (let page = firstPage; page <= pageOf(through); page++) this.noteChange(page);
  }

  /**
   * Makes the file equal to memory, in its header, the changed pages and this one; in all pages if it was deleted or replaced.
   * Where memory has a hole, the file is left alone, and fills the hole if it can. A crash leaves the earlier or the later state.
   *
   * @returns true if the file had changed behind this keyring's back
   * @throws the system's errors
   */
  save(checkedPage?: number): boolean {
    const folder = dirname(this.path);
    if (!isPresent(folder)) mkdirSync(folder);
    const file = openSync(this.path, constants.O_RDWR | constants.O_CREAT, 0o600);
    try {
      const found = readAt(file, 0, HEADER_BYTES);
      const isReplaced = found.length === 0 || !found.equals(this.savedHeader);
      let hasChanged = isReplaced && this.savedHeader.length > 0;
      const other = readHeader(found);
      if (isReplaced && other?.id === this.id) this.absorbLink(other);
      if (isReplaced && other !== undefined && other.id !== this.id) ftruncateSync(file, 0);
      const all = isReplaced ? Array.from({ length: this.pageCount }, (_, page) => page) : this.unsaved;
      let hasWritten = false;
      for (const page of new Set([...all, ...(checkedPage === undefined ? [] : [checkedPage])])) {
        const isExpected = this.unsaved.has(page) || isReplaced;
        if (!this.savePage(file, page)) continue;
        hasWritten = true;
        hasChanged ||= !isExpected;
      }
      if (hasWritten) fdatasyncSync(file);
      const header = headerBytes(this.header);
      if (!header.equals(found)) {
        writeAt(file, header, 0);
        ftruncateSync(file, HEADER_BYTES + this.storedCount * SLOT_BYTES);
        fdatasyncSync(file);
      }
      if (isReplaced) for (const each of [folder, dirname(folder)]) syncDirectory(each);
      this.savedHeader = header;
      this.header = { ...this.header, hasTombstones: true };
      this.unsaved.clear();
      return hasChanged;
    } finally {
      closeSync(file);
    }
  }

  /** @returns true if the file differed */
  private savePage(file: number, page: number): boolean {
    const found = this.readPage(file, page);
    this.absorbSlots(page, found);
    const wanted = this.stored(page);
    if (wanted.equals(found)) return false;
    const differs = (number: number): boolean =>
      !this.isHole(number) && !slotIn(wanted, number).equals(slotIn(found, number));
    const numbers = this.numbersIn(page).filter(differs);
    for (let first = 0, end = 1; first < numbers.length; first = end++) {
      while (numbers[end] === numbers[end - 1] + 1) end++;
      const at = ((numbers[first] - 1) % PAGE_SLOTS) * SLOT_BYTES;
      writeAt(
        file,
        wanted.subarray(at, at + (end - first) * SLOT_BYTES),
        HEADER_BYTES + page * PAGE_BYTES + at,
      );
    }
    return numbers.length > 0;
  }

  private absorbSlots(page: number, slots: Buffer): void {
    if (!this.damagedPages.has(page)) return;
    const numbers = this.numbersIn(page);
    // At a start, every page is new and whole.
    if (this.pages[page] === undefined && numbers.every((each) => isWhole(slotIn(slots, each), each))) {
      slots.copy(this.page(page), 0, 0, numbers.length * SLOT_BYTES);
      this.damagedPages.delete(page);
      return this.noteChange(page);
    }
    const found = numbers.filter((each) => this.isHole(each) && isWhole(slotIn(slots, each), each));
    for (const number of found) slotIn(this.page(page), number).set(slotIn(slots, number));
    if (found.length > 0) this.noteChange(page);
  }

  /** Derives the keys that an older copy has not stored yet. */
  private absorbLink({ count, link }: KeyringHeader): void {
    const pages = [...this.damagedPages].filter((page) => page >= pageOf(count + 1));
    const last = Math.min(this.storedCount, (pages.reduce((a, b) => Math.max(a, b), -1) + 1) * PAGE_SLOTS);
    for (let number = count + 1, key: Buffer; number <= last; number++) {
      [key, link] = step(link);
      if (this.isHole(number)) writeKey(slotIn(this.page(pageOf(number)), number), key);
    }
    if (count < last) for (const page of pages) this.noteChange(page);
  }

  private derive(through: number): void {
    for (const { known } = this; known.count < through;) {
      const [key, link] = step(known.link);
      known.link = link;
      writeKey(slotIn(this.page(pageOf(++known.count)), known.count), key);
    }
  }

  private noteChange(page: number): void {
    this.unsaved.add(page);
    const numbers = this.numbersIn(page);
    if (this.damagedPages.has(page) && !numbers.some((each) => this.isHole(each))) {
      this.damagedPages.delete(page);
    }
    const slots = this.page(page);
    if (numbers.length === PAGE_SLOTS && numbers.every((each) => isTombstone(slotIn(slots, each)))) {
      this.pages[page] = null;
    }
  }

  private page(page: number): Buffer {
    if (this.pages[page] !== null) return (this.pages[page] ??= Buffer.alloc(PAGE_BYTES));
    const slots = Buffer.alloc(PAGE_BYTES);
    for (const number of this.numbersIn(page)) writeTombstone(slotIn(slots, number), number);
    return slots;
  }

  private stored(page: number): Buffer {
    const count = this.storedIn(page);
    return count === 0 ? Buffer.alloc(0) : this.page(page).subarray(0, count * SLOT_BYTES);
  }

  private storedIn(page: number): number {
    return Math.max(0, Math.min(PAGE_SLOTS, this.storedCount - page * PAGE_SLOTS));
  }

  private numbersIn(page: number): number[] {
    return Array.from({ length: this.storedIn(page) }, (_, at) => page * PAGE_SLOTS + at + 1);
  }

  private readPage(file: number, page: number): Buffer {
    return readAt(file, HEADER_BYTES + page * PAGE_BYTES, this.storedIn(page) * SLOT_BYTES);
  }
}

export function keyringPath(nodeDirectory: string, id: number): string {
  return join(nodeDirectory, KEYRING_NAME, String(id));
}

function* destroyedIn(table: Erasures): Iterable<number> {
  for (let number = 1; number <= table.count; number++) if (table.isDestroyed(number)) yield number;
}

/** @returns fewer bytes at the end of the file, and none where the disk cannot read them: they count as damaged */
function readAt(file: number, offset: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, length, offset));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EIO") return Buffer.alloc(0);
    throw error;
  }
}

function writeAt(file: number, bytes: Buffer, offset: number): void {
  for (let done = 0; done < bytes.length;) {
    done += writeSync(file, bytes, done, bytes.length - done, offset + done);
  }
}
