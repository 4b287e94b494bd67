import { ContractError } from "../../errors/contract-error.ts";
import type { Bounds, Page } from "./declaration.ts";
import { rowReads } from "./row-reads.ts";
import type { Row } from "./row-type.ts";
import { SortedList } from "./sorted-list.ts";

type Key = number | string;
/** Values of a row's indexed fields, and then its key. */
type Entry = readonly unknown[];

/** Rows that the running handler has got, set or deleted; undefined for a deleted one. */
export type PendingRows = ReadonlyMap<Key, Readonly<Row> | undefined>;

/**
 * Keys of a table's rows in the order of some fields, and then of the key. It has only kept rows, and a search merges the
 * pending ones in. So a rollback has nothing to undo, and a handler may change the rows that it holds at any time.
 */
export class RowIndex {
  private readonly entries = new SortedList<Entry>(compareEntries);
  private readonly blank: readonly unknown[];

  /** @param path name in messages: `bookings.byRoom` */
  constructor(
    private readonly path: string,
    private readonly fields: readonly string[],
  ) {
    this.blank = [...fields, "key"];
  }

  /** Follows a kept change. @param before undefined for a new row @param row undefined for a deleted one */
  update(key: Key, before: Readonly<Row> | undefined, row: Readonly<Row> | undefined): void {
    if (before && row && this.fields.every((name) => before[name] === row[name])) return;
    if (before !== undefined) this.entries.delete(this.entryOf(key, before));
    if (row !== undefined) this.entries.add(this.entryOf(key, row));
  }

  clear(): void {
    this.entries.clear();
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
  keys(given: readonly unknown[], page: Page, pending: PendingRows): Key[] {
    const { limit = Infinity, reverse = false, keys } = page;
    if (keys !== undefined && (given.length !== this.fields.length || given.some(isBounds))) {
      const expected = "a search with one value for each field of the index";
      throw new ContractError("OUT_OF_RANGE", `the range of keys in ${this.path}`, keys, expected);
    }
    const conditions = keys === undefined ? given : [...given, keys];
    if (limit !== Infinity && !(Number.isInteger(limit) && limit >= 0)) {
      throw new ContractError("OUT_OF_RANGE", `the limit of ${this.path}`, limit, "an integer from 0");
    }
    for (const condition of conditions) this.checkCondition(condition);
    const side = (entry: Entry): number => sideOf(entry, conditions);
    const found: Entry[] = [];
    for (const entry of this.entries.within(side, reverse)) {
      if (found.length === limit) break;
      rowReads.add();
      if (!pending.has(entry.at(-1) as Key)) found.push(entry);
    }
    for (const [key, row] of pending) {
      const entry = row && this.entryOf(key, row);
      if (entry !== undefined && side(entry) === 0) found.push(entry);
    }
    if (pending.size > 0) found.sort((one, other) => compareEntries(one, other) * (reverse ? -1 : 1));
    return found.slice(0, limit).map((entry) => entry.at(-1) as Key);
  }

  private checkCondition(condition: unknown): void {
    const other = isBounds(condition) ? Object.keys(condition).find((name) => !BOUNDS.has(name)) : undefined;
    if (other === undefined) return;
    throw new ContractError("OUT_OF_RANGE", `a bound of ${this.path}`, other, "gt, gte, lt or lte");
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

const BOUNDS = new Set(["gt", "gte", "lt", "lte"]);

const isBounds = (condition: unknown): condition is Bounds<unknown> =>
  typeof condition === "object" && condition !== null;

/** Returns -1 for an entry before all that meet the conditions, 1 for one behind them, and else 0. */
function sideOf(entry: Entry, conditions: readonly unknown[]): number {
  for (let at = 0; at < conditions.length; at++) {
    const condition = conditions[at];
    const side = isBounds(condition) ? sideOfBounds(entry[at], condition) : compare(entry[at], condition);
    if (side !== 0) return side;
  }
  return 0;
}

function sideOfBounds(value: unknown, { gt, gte, lt, lte }: Bounds<unknown>): number {
  if (value === undefined) return -1; // No range has an absent value.
  if ((gt !== undefined && compare(value, gt) <= 0) || (gte !== undefined && compare(value, gte) < 0)) {
    return -1;
  }
  if ((lt !== undefined && compare(value, lt) >= 0) || (lte !== undefined && compare(value, lte) > 0)) {
    return 1;
  }
  return 0;
}

function compareEntries(one: Entry, other: Entry): number {
  for (let at = 0; at < one.length; at++) {
    const order = compare(one[at], other[at]);
    if (order !== 0) return order;
  }
  return 0;
}

/** Orders values of one field: an absent one first, texts by their UTF-16 code units. */
function compare(one: unknown, other: unknown): number {
  if (typeof one === "number" && typeof other === "number") return one === other ? 0 : one < other ? -1 : 1;
  if (one === other) return 0;
  return one === undefined || (other !== undefined && (one as number) < (other as number)) ? -1 : 1;
}
