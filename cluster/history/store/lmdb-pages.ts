import { closeSync, openSync, readSync } from "node:fs";
import { unreadable } from "./lmdb-errors.ts";

/** What LMDB reports of an open file. */
export interface FileStats {
  readonly pageSize: number;
  readonly lastPageNumber: number;
  readonly lastTxnId: number;
}

// Offsets and flags of MDB_meta, MDB_db, MDB_page and MDB_node in the pinned version's mdb.c, for 64 bits.
const META = { freeTree: 48, mainTree: 96, txnId: 152, bytes: 160 };
const TREE_ROOT = 40;
const PAGE = { number: 0, txnId: 8, flags: 18, lower: 20, upper: 22, overflowCount: 20, bytes: 24 };
const NODE = { flags: 4, keyBytes: 6, bytes: 8 };
const OVERFLOW_COUNT = 16;
const P_BRANCH = 1;
const F_BIGDATA = 1;
const F_SUBDATA = 2;
const P_INVALID = 2 ** 64;

/**
 * Checks the fields of page headers that LMDB uses only when it writes. With a flipped bit in one, every read is right,
 * and each start ends in a crash: a page from a later transaction counts as dirty, and is changed in the read-only map.
 *
 * The caller must hold a read transaction, so that no writer reuses a page.
 *
 * @throws HistoryDamagedError
 */
export function checkPages(path: string, { pageSize, lastTxnId }: FileStats, goesOn: () => boolean): void {
  const file = openSync(path, "r");
  const read = (number: number, bytes: number): Buffer => {
    const page = Buffer.alloc(bytes);
    readSync(file, page, 0, bytes, number * pageSize);
    return page;
  };
  const readChecked = (number: number, bytes: number): Buffer => {
    const page = read(number, bytes);
    check(number, u64(page, PAGE.number) === number && u64(page, PAGE.txnId) <= lastTxnId);
    return page;
  };
  const visit = (number: number): void => {
    if (number === P_INVALID || !goesOn()) return;
    const page = readChecked(number, pageSize);
    const [lower, upper] = [page.readUInt16LE(PAGE.lower), page.readUInt16LE(PAGE.upper)];
    const offsets = Array.from({ length: lower / 2 }, (_, at) => page.readUInt16LE(PAGE.bytes + 2 * at));
    check(number, lower <= upper && upper <= Math.min(...offsets));
    for (const node of offsets.map((offset) => PAGE.bytes + offset)) {
      const flags = page[node + NODE.flags];
      const data = node + NODE.bytes + page.readUInt16LE(node + NODE.keyBytes);
      if ((page[PAGE.flags] & P_BRANCH) !== 0) visit(page.readUIntLE(node, 6));
      else if ((flags & F_SUBDATA) !== 0) visit(u64(page, data + TREE_ROOT));
      else if ((flags & F_BIGDATA) !== 0) {
        const overflow = readChecked(u64(page, data), PAGE.bytes);
        check(number, overflow.readUInt32LE(PAGE.overflowCount) === u64(page, data + OVERFLOW_COUNT));
      }
    }
  };
  try {
    // Absent if a writer has committed twice since.
    const meta = [0, 1]
      .map((number) => read(number, META.bytes))
      .find((each) => u64(each, META.txnId) === lastTxnId);
    if (meta !== undefined) {
      for (const tree of [META.freeTree, META.mainTree]) visit(u64(meta, tree + TREE_ROOT));
    }
  } catch (error) {
    throw error instanceof RangeError ? unreadable("one of LMDB's pages has an invalid offset") : error;
  } finally {
    closeSync(file);
  }
}

function check(page: number, isValid: boolean): void {
  if (!isValid) throw unreadable(`page ${page} has an invalid header`);
}

function u64(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}
