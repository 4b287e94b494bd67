import type { Fields } from "../contract.ts";
import { ContractError } from "../errors/contract-error.ts";
import type { Table } from "./declaration.ts";
import { defaultOf, defaultOfForm, type Enums, valueCheck } from "./field-values.ts";
import type { PartNumbers } from "./numbers.ts";
import { type RowFunctions, rowFunctions } from "./row-functions.ts";

/** Values of the fields of a table or of the state. Kept rows are frozen. */
export type Row = Record<string, unknown>;
export type Key = number | string;

interface Column {
  readonly name: string;
  readonly since: number;
  readonly initial: unknown;
  readonly fits: (value: unknown) => boolean;
}

/** Rules for the rows of a table. */
export class RowType {
  readonly path: string;
  private readonly columns: readonly Column[];
  private readonly initial: Readonly<Row>;
  private readonly bytes: readonly string[];
  private readonly functions: RowFunctions;

  /**
   * @param path name of the table in messages
   * @param places all fields that the rows ever had. Rows keep the values of removed fields, which no handler sees
   * @param tables further members, which no handler replaces
   */
  constructor(path: string, fields: Fields, places: PartNumbers, enums: Enums, tables: Readonly<Row> = {}) {
    this.path = path;
    const columns = Object.entries(places).flatMap(([name, { form, since = 0 }]): Column[] => {
      if (form.startsWith("table")) return [];
      const field = fields[name];
      return [
        {
          name,
          since,
          initial: field === undefined ? defaultOfForm(form) : defaultOf(field, enums),
          fits: field === undefined ? () => true : valueCheck(field, enums),
        },
      ];
    });
    const fixed = Object.entries(tables).map(([name, initial]): Column => ({
      name,
      since: 0,
      initial,
      fits: () => false,
    }));
    this.columns = [...columns, ...fixed];
    this.initial = Object.fromEntries(this.columns.map(({ name, initial }) => [name, initial]));
    this.bytes = Object.keys(places).filter((name) => places[name]!.form.startsWith("data"));
    this.functions = rowFunctions(Object.keys(this.initial));
  }

  /** Completes a row with defaults, and drops members that are no fields. */
  complete(given: Readonly<Row>): Row {
    return this.functions.complete(given, this.initial);
  }

  /** Copies a row for a handler to change. */
  draft(row: Readonly<Row>): Row {
    const draft = this.functions.copy(row);
    for (const name of this.bytes) draft[name] = (draft[name] as Uint8Array | undefined)?.slice();
    return draft;
  }

  /**
   * Checks the values that a handler has changed. Fields that are newer than the active version keep their defaults, so that all
   * nodes have the same state when the version begins.
   *
   * @throws ContractError naming the field
   */
  check(row: Row, before: Readonly<Row> = this.initial, version: number): void {
    this.functions.compare(row, before, (index) => this.checkValue(row, index, version));
  }

  private checkValue(row: Row, index: number, version: number): void {
    const { name, since, initial, fits } = this.columns[index]!;
    const value = row[name];
    if (since > version) row[name] = initial;
    else if (!fits(value)) {
      throw new ContractError("OUT_OF_RANGE", `${this.path}.${name}`, value, "a value of its field");
    } else if (typeof value === "object") freezeList(value);
  }
}

/** Freezes a list with its entries: handlers replace lists instead of changing them. */
function freezeList(value: unknown): void {
  if (!Array.isArray(value) || Object.isFrozen(value)) return;
  for (const entry of value) Object.values(Object.freeze(entry) as object).forEach(freezeList);
  Object.freeze(value);
}

/** Place of a row, which a command changes at most until its end. */
interface Slot {
  readonly key: Key;
  /** Row as handlers see it; undefined if the present command has deleted it. */
  row: Row | undefined;
  /** Row before the present command; undefined for a new one. */
  before: Row | undefined;
  /** True if the present command has asked for the row, or has set or deleted it. */
  isTouched: boolean;
  /** Slot that the command has touched next. */
  next: Slot | undefined;
}

/**
 * Table of a state. A handler that gets a row gets a copy, which takes the row's place until `drop`; `keep` freezes it. So only a
 * handler that succeeds can change the state.
 */
export class Rows implements Table<Key, Row> {
  /** True while a query runs, which gets the rows themselves. */
  isReading = false;
  private readonly type: RowType;
  /** First version that has the table. */
  private readonly since: number;
  private readonly slots = new Map<Key, Slot>();
  private count = 0;
  private countBefore = 0;
  /** Slots that the present command has touched, in a chain. */
  private first: Slot | undefined;
  private last: Slot | undefined;
  /** Keys in their order; undefined after a change that has disturbed it. */
  private sorted: Key[] | undefined = [];

  private readonly isKey: (key: unknown) => boolean;

  constructor(type: RowType, since: number, isKey: (key: unknown) => boolean = () => true) {
    this.isKey = isKey;
    this.type = type;
    this.since = since;
  }

  get size(): number {
    return this.count;
  }

  has(key: Key): boolean {
    return this.slots.get(key)?.row !== undefined;
  }

  get(key: Key): Row | undefined {
    const slot = this.slots.get(key);
    if (slot === undefined || slot.isTouched || this.isReading) return slot?.row;
    this.touch(slot);
    slot.row = this.type.draft(slot.row!);
    return slot.row;
  }

  set(key: Key, given: Readonly<Row>): Row {
    this.checkWriting();
    if (!this.isKey(key)) {
      throw new ContractError("OUT_OF_RANGE", this.type.path, key, "a value of its key's field");
    }
    const slot = this.slots.get(key) ?? this.newSlot(key);
    if (!slot.isTouched) this.touch(slot);
    if (slot.row === undefined) {
      this.count++;
      this.addKey(key);
    }
    slot.row = this.type.complete(given);
    return slot.row;
  }

  delete(key: Key): boolean {
    const slot = this.slots.get(key);
    if (slot?.row === undefined) return false;
    this.checkWriting();
    if (!slot.isTouched) this.touch(slot);
    slot.row = undefined;
    this.count--;
    this.sorted = undefined;
    return true;
  }

  *keys(): IterableIterator<Key> {
    this.sorted ??= this.sortedKeys();
    const { sorted } = this;
    const { length } = sorted; // The iteration leaves out rows that the handler adds meanwhile.
    for (let at = 0; at < length; at++) if (this.has(sorted[at]!)) yield sorted[at]!;
  }

  *entries(): IterableIterator<[Key, Row]> {
    for (const key of this.keys()) yield [key, this.get(key)!];
  }

  *values(): IterableIterator<Row> {
    for (const key of this.keys()) yield this.get(key)!;
  }

  [Symbol.iterator](): IterableIterator<[Key, Row]> {
    return this.entries();
  }

  /** Lists the rows themselves, for snapshots. */
  *all(): Iterable<[Key, Row]> {
    for (const { key, row } of this.slots.values()) yield [key, row!];
  }

  /** Adds a row of a snapshot. */
  restore(key: Key, row: Row): void {
    const slot = this.slots.get(key) ?? this.newSlot(key);
    if (slot.row === undefined) {
      this.count = ++this.countBefore;
      this.addKey(key);
    }
    slot.row = Object.freeze(this.type.complete(row));
  }

  /** Removes all rows, between two commands. */
  clear(): void {
    this.slots.clear();
    this.count = this.countBefore = 0;
    this.sorted = [];
  }

  /** Checks the changes of a command. @throws ContractError */
  check(version: number): void {
    if (version < this.since) this.drop();
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      if (slot.row !== undefined) this.type.check(slot.row, slot.before, version);
    }
  }

  /** Keeps the changes of a command. */
  keep(): void {
    for (let slot = this.first; slot !== undefined; slot = this.release(slot)) {
      if (slot.row === undefined) this.slots.delete(slot.key);
      else Object.freeze(slot.row);
    }
    this.countBefore = this.count;
  }

  /** Takes back the changes of a command. */
  drop(): void {
    for (let slot = this.first; slot !== undefined; slot = this.release(slot)) {
      if (slot.before === undefined || slot.row === undefined) this.sorted = undefined;
      if (slot.before === undefined) this.slots.delete(slot.key);
      slot.row = slot.before;
    }
    this.count = this.countBefore;
  }

  private touch(slot: Slot): void {
    slot.isTouched = true;
    slot.before = slot.row;
    if (this.last === undefined) this.first = slot;
    else this.last.next = slot;
    this.last = slot;
  }

  /** Ends the command for the first slot of the chain. @returns the next one */
  private release(slot: Slot): Slot | undefined {
    const { next } = slot;
    slot.isTouched = false;
    slot.before = undefined;
    slot.next = undefined;
    this.first = next;
    if (next === undefined) this.last = undefined;
    return next;
  }

  private newSlot(key: Key): Slot {
    const slot: Slot = { key, row: undefined, before: undefined, isTouched: false, next: undefined };
    this.slots.set(key, slot);
    return slot;
  }

  private checkWriting(): void {
    if (!this.isReading) return;
    throw new TypeError("a query cannot change the state: only handlers of commands and timers can");
  }

  private sortedKeys(): Key[] {
    const keys = [...this.slots.values()].flatMap(({ key, row }) => (row === undefined ? [] : [key]));
    return keys.sort((one, other) => (one < other ? -1 : 1));
  }

  private addKey(key: Key): void {
    const { sorted } = this;
    if (sorted === undefined) return;
    if (sorted.length > 0 && key <= sorted.at(-1)!) this.sorted = undefined;
    else sorted.push(key);
  }
}
