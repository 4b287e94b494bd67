import { type ByteString, PAGE } from "./blocks.ts";

/**
 * A node of a `BlockTree`, with ascending keys. A branch's values refer to its children, and its keys are their first ones.
 * As a block, little-endian:
 *
 *     u16 1 for a leaf, u16 count, count x (u16 key length, u16 value length), the keys, the values
 */
export interface TreeNode {
  readonly isLeaf: boolean;
  readonly keys: ByteString[];
  readonly values: ByteString[];
}

const HEADER_BYTES = 4;
const LENGTHS_BYTES = 4;
/** Room for entries in a block that takes one of LMDB's pages. */
const ENTRIES_BYTES_MAX = PAGE.bytes - PAGE.headerBytes - HEADER_BYTES;

const scratch = Buffer.alloc(32_768);

/** @returns bytes that are valid until the next call */
export function encodeNode({ isLeaf, keys, values }: TreeNode): Uint8Array {
  scratch.writeUInt16LE(Number(isLeaf), 0);
  let end = scratch.writeUInt16LE(keys.length, 2);
  for (let at = 0; at < keys.length; at++) {
    end = scratch.writeUInt32LE(keys[at].length | (values[at].length << 16), end);
  }
  end += scratch.write(keys.join(""), end, "latin1");
  end += scratch.write(values.join(""), end, "latin1");
  return scratch.subarray(0, end);
}

export function decodeNode(bytes: Buffer): TreeNode {
  const lengthsEnd = HEADER_BYTES + LENGTHS_BYTES * bytes.readUInt16LE(2);
  const text = bytes.toString("latin1", lengthsEnd);
  let end = 0;
  const readAll = (firstLength: number): ByteString[] => {
    const found = [];
    for (let at = firstLength; at < lengthsEnd; at += LENGTHS_BYTES) {
      found.push(text.slice(end, (end += bytes.readUInt16LE(at))));
    }
    return found;
  };
  return { isLeaf: bytes[0] === 1, keys: readAll(HEADER_BYTES), values: readAll(HEADER_BYTES + 2) };
}

/**
 * Divides a node into nodes that fit a page; an empty one into none.
 *
 * @param growsAtEnd true to fill all but the last; otherwise each gets the same room for later keys
 */
export function splitNode({ isLeaf, keys, values }: TreeNode, growsAtEnd: boolean): TreeNode[] {
  const sizeAt = (at: number): number => LENGTHS_BYTES + keys[at].length + values[at].length;
  const total = keys.reduce((sum, _key, at) => sum + sizeAt(at), 0);
  const share = growsAtEnd ? Infinity : total / Math.ceil(total / ENTRIES_BYTES_MAX);
  const parts: TreeNode[] = [];
  for (let from = 0, to = 0; from < keys.length; from = to) {
    for (let size = 0; to < keys.length; size += sizeAt(to++)) {
      // At least two entries, so that each level is smaller than the one below it.
      if (to - from >= 2 && (size >= share || size + sizeAt(to) > ENTRIES_BYTES_MAX)) break;
    }
    parts.push({ isLeaf, keys: keys.slice(from, to), values: values.slice(from, to) });
  }
  return parts;
}

/** Counts the ascending keys that are less than a key. */
export function countBefore(keys: readonly ByteString[], key: ByteString): number {
  let low = 0;
  for (let high = keys.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (keys[middle] < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Finds the child of a branch to which a key belongs. */
export function childFor({ keys }: TreeNode, key: ByteString): number {
  const at = countBefore(keys, key);
  return at === 0 || keys[at] === key ? at : at - 1;
}
