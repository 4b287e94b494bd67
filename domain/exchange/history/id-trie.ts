import type { Table } from "../../contract/projection.ts";

interface Node {
  /** Pairs of 32-bit words, the oldest first: a hash and a block. */
  readonly entries: Uint8Array;
  /** True if it has passed entries on to its children. */
  readonly isSplit: boolean;
}

const ROOT = 1;
const DIGIT_BITS = 3;
const CHILDREN = 1 << DIGIT_BITS;
/** A node this deep has no bits of the hash left to split by. */
const DEPTH_MAX = 10;

/**
 * Blocks by the hash of an id, for each account. A row for each id would cost more than executing its order, so this is a buffer
 * tree: entries gather in a node, and move on to its children together when it is full. A look-up reads one row for each level,
 * and seven levels hold a billion entries.
 */
export class IdTrie {
  /** Node with which `forget` goes on. */
  private nextToTrim = ROOT;

  constructor(private readonly nodes: Table<Node>) {}

  /** @param added pairs of a hash and a block, which is not lower than any earlier one */
  add(accountId: number, added: Int32Array, node: number = ROOT, depth: number = 0): void {
    const { entries, isSplit = false } = this.nodes.get([accountId, node]) ?? {};
    const all = wordsOf(entries, added);
    if (all.length <= 2 * capacityOf(node) || depth === DEPTH_MAX) {
      return this.nodes.set([accountId, node], { entries: new Uint8Array(all.buffer), isSplit });
    }
    this.nodes.set([accountId, node], { entries: new Uint8Array(0), isSplit: true });
    for (const [digit, part] of split(all, depth).entries()) {
      if (part.length > 0) this.add(accountId, part, node * CHILDREN + digit, depth + 1);
    }
  }

  /** Returns the blocks of each hash, in no order. Another id may have had the same hash. For queries only. */
  find(accountId: number, hashes: readonly number[]): Map<number, number[]> {
    const found = new Map(hashes.map((hash) => [hash, [] as number[]]));
    const visit = (node: number, depth: number, wanted: readonly number[]): void => {
      // Unlike `get`, a range leaves no rows in memory.
      const [row] = this.nodes.range({ from: [accountId, node], to: [accountId, node + 1] });
      if (row === undefined) return;
      const words = wordsOf(row.value.entries);
      for (const hash of wanted) {
        for (let at = words.indexOf(hash); at >= 0; at = words.indexOf(hash, at + 1)) {
          if (at % 2 === 0) found.get(hash)!.push(words[at + 1]);
        }
      }
      if (!row.value.isSplit) return;
      for (const [digit, part] of Map.groupBy(wanted, (hash) => digitOf(hash, depth))) {
        visit(node * CHILDREN + digit, depth + 1, part);
      }
    };
    visit(ROOT, 0, [...found.keys()]);
    return found;
  }

  /** Removes an account's entries of the blocks before `first`. @returns true if it must be called again for the rest */
  forget(accountId: number, first: number, rowsMax: number): boolean {
    const range = this.nodes.range({ from: [accountId, this.nextToTrim], to: [accountId + 1] });
    const rows = Iterator.from(range).take(rowsMax).toArray();
    for (const { key, value } of rows) {
      const words = wordsOf(value.entries);
      let at = 0;
      while (at < words.length && words[at + 1] < first) at += 2;
      if (at === words.length && !value.isSplit) this.nodes.delete(key);
      else if (at > 0) this.nodes.set(key, { ...value, entries: new Uint8Array(words.slice(at).buffer) });
    }
    this.nextToTrim = rows.length === rowsMax ? (rows.at(-1)!.key[1] as number) + 1 : ROOT;
    return rows.length === rowsMax;
  }
}

/** Copies stored entries, which need not be aligned, and appends others. */
function wordsOf(entries: Uint8Array | undefined, added: ArrayLike<number> = []): Int32Array<ArrayBuffer> {
  const count = (entries?.length ?? 0) / 4;
  const words = new Int32Array(count + added.length);
  if (entries !== undefined) new Uint8Array(words.buffer).set(entries);
  words.set(added, count);
  return words;
}

/** Most entries of a node. It varies, or all nodes of a level would fill up, and be written, at the same time. */
function capacityOf(node: number): number {
  return 1_024 + (Math.imul(node, 0x9e3779b1) >>> 21);
}

/** Divides entries by their next digits, and keeps their order. */
function split(words: Int32Array, depth: number): Int32Array[] {
  const ends = new Int32Array(CHILDREN + 1);
  for (let at = 0; at < words.length; at += 2) ends[digitOf(words[at], depth) + 1] += 2;
  for (let digit = 1; digit <= CHILDREN; digit++) ends[digit] += ends[digit - 1];
  const sorted = new Int32Array(words.length);
  const parts = Array.from({ length: CHILDREN }, (_, digit) => sorted.subarray(ends[digit], ends[digit + 1]));
  for (let at = 0; at < words.length; at += 2) {
    const digit = digitOf(words[at], depth);
    sorted[ends[digit]++] = words[at];
    sorted[ends[digit]++] = words[at + 1];
  }
  return parts;
}

function digitOf(hash: number, depth: number): number {
  return (hash >>> (DIGIT_BITS * depth)) & (CHILDREN - 1);
}
