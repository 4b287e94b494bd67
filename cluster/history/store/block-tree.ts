import { type BlockReference, type ByteString, type CheckedBlocks, PAGE, REFERENCE_BYTES } from "./blocks.ts";
import { HistoryDamagedError } from "./history-damage.ts";
import { childFor, countBefore, decodeNode, encodeNode, splitNode, type TreeNode } from "./tree-node.ts";

/** A leaf's value: `INLINE` and the bytes, or `APART` and references to their one or two blocks. */
export type StoredValue = ByteString;

const INLINE = "i";
const APART = "a";
const INLINE_BYTES_MAX = 256;
const CACHED_NODES_MAX = 2_048;
const EMPTY: TreeNode = { isLeaf: true, keys: [], values: [] };

/**
 * A B+ tree in which each node has the checksums of its children, as in ZFS.
 *
 * LMDB's pages have no checksums. One in each value would not do: a flipped bit in a key or a page header hides entries,
 * and a balance that is not found counts as zero. Here every read is checked from the root down, so it also proves that
 * a key is absent and that a range is complete. Otherwise it throws HistoryDamagedError.
 */
export class BlockTree {
  /** Values for the next `flush`; undefined deletes. Reads do not see them. */
  private readonly changes = new Map<ByteString, StoredValue | undefined>();
  private readonly cache = new Map<BlockReference, TreeNode>();

  /** @param root undefined for an empty tree */
  constructor(
    private readonly blocks: CheckedBlocks,
    public root: BlockReference | undefined,
  ) {}

  get(key: ByteString): StoredValue | undefined {
    let node = this.nodeAt(this.root);
    while (!node.isLeaf) node = this.nodeAt(node.values[childFor(node, key)]);
    const at = countBefore(node.keys, key);
    return node.keys[at] === key ? node.values[at] : undefined;
  }

  /** Reads the entries from one key up to another, which is excluded. No `flush` may run meanwhile. */
  *range(
    from: ByteString,
    to: ByteString,
    isReverse: boolean,
    below: BlockReference | undefined = this.root,
  ): Iterable<[ByteString, StoredValue]> {
    const node = this.nodeAt(below);
    const first = node.isLeaf ? countBefore(node.keys, from) : childFor(node, from);
    const last = countBefore(node.keys, to) - 1;
    for (let at = isReverse ? last : first; first <= at && at <= last; at += isReverse ? -1 : 1) {
      if (node.isLeaf) yield [node.keys[at], node.values[at]];
      else yield* this.range(from, to, isReverse, node.values[at]);
    }
  }

  /** @returns bytes that are valid until the next read */
  bytesOf(value: StoredValue): Buffer {
    if (value[0] === INLINE) return Buffer.from(value.slice(1), "latin1");
    const [head, tail] = referencesIn(value);
    if (tail === undefined) return this.blocks.read(head);
    const end = Buffer.from(this.blocks.read(tail));
    return Buffer.concat([this.blocks.read(head), end]);
  }

  set(key: ByteString, bytes: Buffer): void {
    const isSmall = bytes.length <= INLINE_BYTES_MAX;
    this.change(key, isSmall ? INLINE + bytes.toString("latin1") : APART + this.writeApart(bytes));
  }

  delete(key: ByteString): void {
    this.change(key, undefined);
  }

  /** Writes the changes, and each node above them once. */
  flush(): void {
    if (this.changes.size === 0) return;
    let top = this.update(this.root, [...this.changes.keys()].sort());
    while (top.keys.length > 1) top = this.write(splitNode(top, true), undefined);
    this.root = top.values[0];
    this.changes.clear();
  }

  /** Returns to an earlier root, after a transaction has failed. */
  rollBack(root: BlockReference | undefined): void {
    this.root = root;
    this.changes.clear();
  }

  /** Reads every block, and yields for each its contained damage, if any. @throws HistoryDamagedError for other damage */
  *scrub(
    reference: BlockReference | undefined = this.root,
    isNode = true,
  ): Iterable<HistoryDamagedError | undefined> {
    if (reference === undefined) return;
    let node = EMPTY;
    try {
      const bytes = this.blocks.read(reference);
      if (isNode) node = decodeNode(bytes);
      yield undefined;
    } catch (error) {
      if (!(error instanceof HistoryDamagedError && error.damage.isContained)) throw error;
      yield error;
    }
    for (const value of node.values) {
      if (!node.isLeaf) yield* this.scrub(value);
      else for (const part of referencesIn(value)) yield* this.scrub(part, false);
    }
  }

  /** A short end gets a block of its own, which shares a page with others. */
  private writeApart(bytes: Buffer): ByteString {
    const tail = (PAGE.headerBytes + bytes.length) % PAGE.bytes;
    if (tail === 0 || tail > Math.min(bytes.length, PAGE.sharedBytesMax)) return this.blocks.write(bytes);
    return this.blocks.write(bytes.subarray(0, -tail)) + this.blocks.write(bytes.subarray(-tail));
  }

  private change(key: ByteString, value: StoredValue | undefined): void {
    this.release(this.changes.get(key));
    this.changes.set(key, value);
  }

  private release(value: StoredValue | undefined): void {
    if (value?.[0] === APART) for (const part of referencesIn(value)) this.blocks.delete(part);
  }

  /** Applies the changes of some ascending keys below a node. @returns a branch of the nodes that replace it */
  private update(reference: BlockReference | undefined, changed: readonly ByteString[]): TreeNode {
    const node = this.nodeAt(reference);
    const merged = node.isLeaf ? this.mergeLeaf(node, changed) : this.mergeBranch(node, changed);
    return this.write(splitNode(merged, changed[0] >= (node.keys.at(-1) ?? "")), reference);
  }

  private mergeLeaf(leaf: TreeNode, changed: readonly ByteString[]): TreeNode {
    const merged: TreeNode = { isLeaf: true, keys: [], values: [] };
    let next = 0;
    for (const key of changed) {
      if (next < leaf.keys.length) next = append(merged, leaf, next, countBefore(leaf.keys, key));
      if (leaf.keys[next] === key) this.release(leaf.values[next++]);
      const value = this.changes.get(key);
      if (value === undefined) continue;
      merged.keys.push(key);
      merged.values.push(value);
    }
    append(merged, leaf, next);
    return merged;
  }

  private mergeBranch(branch: TreeNode, changed: readonly ByteString[]): TreeNode {
    const merged: TreeNode = { isLeaf: false, keys: [], values: [] };
    let next = 0;
    for (let from = 0, to = 0; from < changed.length; from = to) {
      const child = append(merged, branch, next, childFor(branch, changed[from]));
      next = child + 1;
      to = next < branch.keys.length ? countBefore(changed, branch.keys[next]) : changed.length;
      append(merged, this.update(branch.values[child], changed.slice(from, to)), 0);
    }
    append(merged, branch, next);
    return merged;
  }

  /** Small nodes are not joined: a history deletes whole ranges, and an empty node goes. */
  private write(nodes: readonly TreeNode[], replaced: BlockReference | undefined): TreeNode {
    if (replaced !== undefined) this.cache.delete(replaced);
    if (replaced !== undefined && nodes.length === 0) this.blocks.delete(replaced);
    return {
      isLeaf: false,
      keys: nodes.map(({ keys }) => keys[0]),
      values: nodes.map((node, at) => this.blocks.write(encodeNode(node), at === 0 ? replaced : undefined)),
    };
  }

  private nodeAt(reference: BlockReference | undefined): TreeNode {
    if (reference === undefined) return EMPTY;
    let node = this.cache.get(reference);
    if (node === undefined) {
      if (this.cache.size === CACHED_NODES_MAX) this.cache.clear();
      node = decodeNode(this.blocks.read(reference));
      this.cache.set(reference, node);
    }
    return node;
  }
}

function referencesIn(value: StoredValue): BlockReference[] {
  if (value[0] === INLINE) return [];
  return [value.slice(1, 1 + REFERENCE_BYTES), value.slice(1 + REFERENCE_BYTES)].filter(Boolean);
}

/** @returns `to` */
function append(target: TreeNode, { keys, values }: TreeNode, from: number, to = keys.length): number {
  for (let at = from; at < to; at++) {
    target.keys.push(keys[at]);
    target.values.push(values[at]);
  }
  return to;
}
