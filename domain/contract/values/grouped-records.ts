import { IdMap } from "./id-map.ts";

const INITIAL_BYTES = 65_536;
const INITIAL_RECORDS = 1_024;

/**
 * Records that arrive in any order and leave grouped by a key, as in a counting sort. They follow each other in one
 * memory, which is kept: a record allocates nothing, and touches nothing of its group, which has left the cache. Sizes
 * and indexes count cells of 8 bytes. Hot path of the history's thread.
 */
export class GroupedRecords {
  /** Views of the memory; `claim` may replace them. */
  words: Int32Array = new Int32Array(INITIAL_BYTES / 4);
  numbers: Float64Array = new Float64Array(this.words.buffer);
  private used = 0;
  /** Pairs of a record's group number and its size. */
  private pairs: Int32Array = new Int32Array(2 * INITIAL_RECORDS);
  private pairsEnd = 0;
  private readonly groups = new IdMap<number>();
  /** Key of each group, by its number. */
  private readonly keys: number[] = [];
  /** Memory in which the groups lie side by side. */
  private joined: Int32Array = new Int32Array(0);
  /** For readers: the first cell of each record by group, of the pairs before `listedEnd`, whose cells end at `listedCells`. */
  private readonly cells: number[][] = [];
  private listedEnd = 0;
  private listedCells = 0;

  get bytes(): number {
    return 8 * this.used;
  }

  /** Adds a record, whose cells the caller must all write. @returns the index of its first cell */
  claim(key: number, size: number): number {
    const { used, pairsEnd } = this;
    if (used + size > this.numbers.length) {
      this.words = grown(this.words, 2 * (used + size));
      this.numbers = new Float64Array(this.words.buffer);
    }
    if (pairsEnd === this.pairs.length) this.pairs = grown(this.pairs, pairsEnd + 2);
    this.pairs[pairsEnd] = this.groups.get(key) ?? this.open(key);
    this.pairs[pairsEnd + 1] = size;
    this.pairsEnd = pairsEnd + 2;
    this.used = used + size;
    return used;
  }

  /** Lists the first cell of each record of a key, in the order of the claims. The list is valid until the next claim. */
  cellsOf(key: number): readonly number[] {
    const group = this.groups.get(key);
    if (group === undefined) return [];
    const { cells, pairs, pairsEnd } = this;
    while (cells.length < this.keys.length) cells.push([]);
    for (; this.listedEnd < pairsEnd; this.listedEnd += 2) {
      cells[pairs[this.listedEnd]!]!.push(this.listedCells);
      this.listedCells += pairs[this.listedEnd + 1]!;
    }
    return cells[group]!;
  }

  /**
   * Passes on the records of each key in one piece, in the order of the keys, and empties the memory.
   *
   * @param visit gets records that begin at a multiple of 8 bytes, and are valid during the call
   */
  drain(visit: (key: number, records: Uint8Array) => void): void {
    const sizes = this.sizes();
    const ends = this.join(sizes);
    for (const key of this.keys.sort((one, other) => one - other)) {
      const group = this.groups.get(key)!;
      const size = sizes[group]!;
      visit(key, new Uint8Array(this.joined.buffer, 8 * (ends[group]! - size), 8 * size));
      this.groups.delete(key);
    }
    this.keys.length = 0;
    this.cells.length = 0;
    this.pairsEnd = this.listedEnd = this.listedCells = 0;
    this.used = 0;
  }

  /** @returns the number of a new group */
  private open(key: number): number {
    const group = this.keys.push(key) - 1;
    this.groups.set(key, group);
    return group;
  }

  private sizes(): Int32Array {
    const { pairs, pairsEnd } = this;
    const sizes = new Int32Array(this.keys.length);
    for (let at = 0; at < pairsEnd; at += 2) sizes[pairs[at]!]! += pairs[at + 1]!;
    return sizes;
  }

  /** Reads the memory once, from its beginning to its end, and writes to all groups side by side. @returns their ends */
  private join(sizes: Int32Array): Int32Array {
    if (this.joined.length < this.words.length) this.joined = new Int32Array(this.words.length);
    const { words, joined, pairs, pairsEnd } = this;
    const ends = new Int32Array(sizes.length);
    for (let group = 1; group < ends.length; group++) ends[group] = ends[group - 1]! + sizes[group - 1]!;
    for (let at = 0, from = 0; at < pairsEnd; from += pairs[at + 1]!, at += 2) {
      const group = pairs[at]!;
      ends[group] = copyCells(words, from, joined, ends[group]!, pairs[at + 1]!);
    }
    return ends;
  }
}

/** Copies a few cells: cheaper than a window on each memory. @returns the index behind the copy */
function copyCells(source: Int32Array, from: number, target: Int32Array, to: number, size: number): number {
  const end = 2 * (from + size);
  for (let read = 2 * from, written = 2 * to; read < end; read += 2, written += 2) {
    const low = source[read]!;
    const high = source[read + 1]!;
    target[written] = low;
    target[written + 1] = high;
  }
  return to + size;
}

function grown(words: Int32Array, lengthMin: number): Int32Array {
  const larger = new Int32Array(Math.max(2 * words.length, lengthMin));
  larger.set(words);
  return larger;
}
