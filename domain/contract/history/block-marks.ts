import type { Table } from "../projection.ts";

/** For each mark, in ascending order, a bit for each of the row's parts that has it. */
interface MarkRow {
  readonly marks: number[];
  readonly bits: number[];
}

/** Parts of a row: blocks on level 0, and rows of level 0 on level 1. */
const PARTS = 30;
const TOP_LEVEL = 1;
/** Blocks in one part, by level. */
const PART_BLOCKS = [1, PARTS];

/** Blocks by marks that many of them share, such as "has fills in market 5". A block changes two rows, however many marks it has. */
export class BlockMarks {
  /** @param rows by account, level and number */
  constructor(private readonly rows: Table<MarkRow>) {}

  add(accountId: number, block: number, marks: ReadonlySet<number>): void {
    for (let level = 0, part = block; level <= TOP_LEVEL; level++, part = Math.floor(part / PARTS)) {
      const key = [accountId, level, Math.floor(part / PARTS)];
      const row = this.rows.get(key) ?? { marks: [], bits: [] };
      for (const mark of marks) {
        const at = placeOf(row.marks, mark);
        if (row.marks[at] !== mark) {
          row.marks.splice(at, 0, mark);
          row.bits.splice(at, 0, 0);
        }
        row.bits[at] |= 1 << (part % PARTS);
      }
      this.rows.set(key, row);
    }
  }

  /** Lists the blocks with a mark, from `from` up to `to`, which is excluded. For queries only. */
  *find(
    accountId: number,
    mark: number,
    from: number,
    to: number,
    isReverse: boolean,
    level: number = TOP_LEVEL,
  ): Iterable<number> {
    const partBlocks = PART_BLOCKS[level];
    const rowBlocks = PARTS * partBlocks;
    const range = {
      from: [accountId, level, Math.floor(from / rowBlocks)],
      to: [accountId, level, Math.ceil(to / rowBlocks)],
    };
    for (const { key, value } of this.rows.range({ ...range, isReverse })) {
      const at = placeOf(value.marks, mark);
      if (value.marks[at] !== mark) continue;
      for (let nth = 0; nth < PARTS; nth++) {
        const part = isReverse ? PARTS - 1 - nth : nth;
        const first = (key[2] as number) * rowBlocks + part * partBlocks;
        const [begin, end] = [Math.max(from, first), Math.min(to, first + partBlocks)];
        if (begin >= end || (value.bits[at] & (1 << part)) === 0) continue;
        yield* level === 0 ? [begin] : this.find(accountId, mark, begin, end, isReverse, level - 1);
      }
    }
  }

  /** Deletes the rows that have only blocks before `first`. */
  forget(accountId: number, first: number): void {
    for (let level = 0; level <= TOP_LEVEL; level++) {
      const to = [accountId, level, Math.floor(first / (PARTS * PART_BLOCKS[level]))];
      for (const { key } of this.rows.range({ from: [accountId, level], to })) this.rows.delete(key);
    }
  }
}

/** Finds the first of ascending numbers that is not lower than one. */
function placeOf(numbers: readonly number[], number: number): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (numbers[middle] < number) low = middle + 1;
    else high = middle;
  }
  return low;
}
