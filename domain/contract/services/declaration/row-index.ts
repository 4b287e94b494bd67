import { ContractError } from "../../errors/contract-error.ts";
import type { Page } from "./declaration.ts";
import { checkSearch, compareValues, isBounds, misplacedKeys, sideOfValue } from "./row-order.ts";
import { rowReads } from "./row-reads.ts";
import type { Row } from "./row-type.ts";
import { SortedList } from "./sorted-list.ts";

type Key = number | string;
/** Values of a row's indexed fields, and then its key. */
type Entry = readonly unknown[];

/** Keys of a table's rows in the order of some fields, and then of the key. */
export class RowIndex {
  private entries = new SortedList<Entry>(compareEntries);
  private readonly blank: readonly unknown[];

  /** @param path name in messages: `bookings.byRoom` */
  constructor(
    private readonly path: string,
    private readonly fields: readonly string[],
  ) {
    this.blank = [...fields, "key"];
  }

  /** Follows a change. @param before undefined for a new row @param row undefined for a deleted one */
  update(key: Key, before: Readonly<Row> | undefined, row: Readonly<Row> | undefined): void {
    if (before && row && this.fields.every((name) => before[name] === row[name])) return;
    if (before !== undefined) this.entries.delete(this.entryOf(key, before));
    if (row !== undefined) this.entries.add(this.entryOf(key, row));
  }

  /** Replaces all entries. One sort is cheaper than an insertion for each row. */
  fill(rows: Iterable<readonly [Key, Readonly<Row>]>): void {
    const entries: Entry[] = [];
    for (const [key, row] of rows) entries.push(this.entryOf(key, row));
    this.entries = new SortedList(compareEntries, entries);
  }

  /** Lists the conditions of a search in the order of the fields. @throws ContractError unless the index can answer it */
  conditionsOf(where: Readonly<Row>): unknown[] {
    const { path, fields } = this;
    const names = Object.keys(where);
    const leading = fields.slice(0, names.length);
    const other = names.find((name) => !leading.includes(name));
    if (other !== undefined) {
      const expected = `the first fields of ${fields.join(", ")}, without a gap`;
      throw new ContractError("OUT_OF_RANGE", `a field in the search of ${path}`, other, expected);
    }
    const early = leading.slice(0, -1).find((name) => isBounds(where[name]));
    if (early !== undefined) {
      const expected = "one value: only the last field of a search may have a range";
      throw new ContractError("OUT_OF_RANGE", `${path}.${early}`, where[early], expected);
    }
    return leading.map((name) => where[name]);
  }

  /** @param given values of the first fields; the last one may be `Bounds` */
  keys(given: readonly unknown[], page: Page): Key[] {
    const { limit = Infinity, reverse = false, keys } = page;
    if (keys !== undefined && (given.length !== this.fields.length || given.some(isBounds))) {
      throw misplacedKeys(this.path, keys);
    }
    const conditions = keys === undefined ? given : [...given, keys];
    checkSearch(this.path, conditions, limit);
    const found: Key[] = [];
    for (const entry of this.entries.within((each) => sideOf(each, conditions), reverse)) {
      if (found.length === limit) break;
      rowReads.add();
      found.push(entry.at(-1) as Key);
    }
    return found;
  }

  private entryOf(key: Key, row: Readonly<Row>): Entry {
    const { fields } = this;
    // A copy of one array has no spare room, and one kind of elements, which keeps the comparisons monomorphic.
    const entry = this.blank.slice();
    for (let at = 0; at < fields.length; at++) entry[at] = row[fields[at]!];
    entry[fields.length] = key;
    return entry;
  }
}

/** Returns -1 for an entry before all that meet the conditions, 1 for one behind them, and else 0. */
function sideOf(entry: Entry, conditions: readonly unknown[]): number {
  for (let at = 0; at < conditions.length; at++) {
    const side = sideOfValue(entry[at], conditions[at]);
    if (side !== 0) return side;
  }
  return 0;
}

function compareEntries(one: Entry, other: Entry): number {
  for (let at = 0; at < one.length; at++) {
    const order = compareValues(one[at], other[at]);
    if (order !== 0) return order;
  }
  return 0;
}
