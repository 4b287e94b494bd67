import type { Bounds, Page } from "./declaration.ts";
import { checkSearch, compareValues, sideOfValue } from "./row-order.ts";
import { rowReads } from "./row-reads.ts";
import { SortedList } from "./sorted-list.ts";

type Key = number | string;

/**
 * Keys of a table in their order, with the running command's changes.
 *
 * Ascending keys cost nothing to keep in order. Others do, so their order is given up until a handler asks for it.
 */
export class KeyOrder {
  private list: SortedList<Key> | undefined = new SortedList<Key>(compareValues);
  private isWanted = false;
  /** Iterations that the running command has begun. */
  private iterationCount = 0;
  /** `iterationCount` at each time that a key has come or gone since the first of them. */
  private readonly changes = new Map<Key, number[]>();

  /** @param present lists the table's keys in any order */
  constructor(
    private readonly path: string,
    private readonly present: () => Key[],
  ) {}

  add(key: Key): void {
    if (!this.isWanted && this.list?.isBehindAll(key) !== true) this.list = undefined;
    this.list?.add(key);
    this.noteChange(key);
  }

  delete(key: Key): void {
    this.list?.delete(key);
    this.noteChange(key);
  }

  /** Gives the order up until it is needed: one sort of a snapshot's keys is cheaper than inserting each. */
  addRestored(key: Key): void {
    if (this.list?.isBehindAll(key) === true) this.list.add(key);
    else this.list = undefined;
  }

  clear(): void {
    this.list = new SortedList<Key>(compareValues);
  }

  endCommand(): void {
    this.iterationCount = 0;
    if (this.changes.size > 0) this.changes.clear();
  }

  /** Keeps the keys in order from now on. */
  want(): void {
    this.isWanted = true;
  }

  /** Sorts the keys now, if their order is wanted, to spare a later command that pause. */
  prepare(): void {
    if (this.isWanted) this.sorted();
  }

  /** Lists the keys that the table has now, except those that it no longer has at their turn. */
  *all(): Generator<Key> {
    const nth = ++this.iterationCount;
    for (const key of this.sorted()) {
      // The key is present. So it was at the beginning, if it has come as often as it has gone since then.
      const changes = this.changes.size > 0 ? this.changes.get(key) : undefined;
      if (changes === undefined || (changes.length - changes.findLastIndex((at) => at < nth)) % 2 === 1) {
        yield key;
      }
    }
  }

  /** @throws ContractError */
  range(bounds: Bounds<Key>, { limit = Infinity, reverse = false }: Page): Key[] {
    checkSearch(this.path, [bounds], limit);
    const found: Key[] = [];
    for (const key of this.sorted().within((each) => sideOfValue(each, bounds), reverse)) {
      if (found.length === limit) break;
      rowReads.add();
      found.push(key);
    }
    return found;
  }

  private sorted(): SortedList<Key> {
    this.isWanted = true;
    return (this.list ??= new SortedList<Key>(compareValues, this.present()));
  }

  private noteChange(key: Key): void {
    if (this.iterationCount > 0) this.changes.getOrInsert(key, []).push(this.iterationCount);
  }
}
