import type { GradualCopy, WriteDigests } from "../../context.ts";
import { NotActiveError } from "./activation-checks.ts";
import { ContractError } from "../../errors/contract-error.ts";
import type { Bounds, Indexes, Page, Table } from "./declaration.ts";
import { KeyOrder } from "./key-order.ts";
import { misplacedKeys } from "./row-order.ts";
import type { Row, RowType } from "./row-type.ts";
import { rowReads } from "./row-reads.ts";
import { type IndexedTable, TableIndex } from "./table-index.ts";
import { hashOf, type RowDigest } from "./write-digests.ts";

export type Key = number | string;

/** Is told which rows a handler is about to see. It throws to keep them from the handler. */
export interface RowGuard {
  reach(table: Rows, keys: readonly Key[]): void;
  /** The handler goes through the rows, and reaches each in its turn. */
  scan(table: Rows): void;
  /** The answer depends on the values of all rows. */
  search(table: Rows): void;
  add(table: Rows, key: Key): void;
}

/** Place of a row, which a command changes at most until its end. */
export interface Slot {
  readonly key: Key;
  /** Row as handlers see it; undefined if the present command has deleted it. */
  row: Row | undefined;
  /** Row before the present command; undefined for a new one. */
  before: Row | undefined;
  /** True if the present command has asked for the row, or has set or deleted it. */
  isTouched: boolean;
  /** Slot that the command has touched next. */
  next: Slot | undefined;
  /** Number of copies that had begun when the kept row was made. If there are more now, a copy has it. */
  copyCount: number;
}

/** Keys of a table, in no certain order, and the row of each. */
export interface RowLists {
  readonly keys: readonly Key[];
  readonly rows: readonly Row[];
}

/** Keys and rows of a table at one moment. The lists are whole when the last step is done. */
export type RowsCopy = RowLists & GradualCopy;

/** Rows that one step of a copy lists: about a millisecond. */
const STEP_ROWS = 16_384;
const ESTIMATED_ROW_BYTES = 64;

/**
 * Table of a state. A handler that gets a row gets a copy, which takes the row's place until the command ends. `keep` writes its values
 * into the row, so only a handler that succeeds can change the state, and the copy dies young, which costs the garbage collector
 * nothing.
 */
export class Rows implements Table<Key, Row, Indexes> {
  /** True while a query runs, which gets frozen copies. */
  isReading = false;
  /** Set while a handler runs and a migration of this table has rows left. */
  guard: RowGuard | undefined = undefined;
  readonly type: RowType;
  /** First version that has the table. */
  private readonly since: number;
  private readonly slots = new Map<Key, Slot>();
  private count = 0;
  private countBefore = 0;
  /** Slots that the present command has touched, in a chain. */
  private first: Slot | undefined;
  private last: Slot | undefined;

  private copyCount = 0;
  /** Rows that have been replaced since an unfinished copy began. */
  private replaced: Map<Slot, Row | undefined> | undefined;

  private readonly isKey: (key: unknown) => boolean;
  /** The order of the keys and the indexes follow from the rows, so no snapshot has them. */
  private readonly order: KeyOrder;
  /** An index without fields is the order of the keys. */
  private readonly indexByName: ReadonlyMap<string, TableIndex | KeyOrder>;
  private readonly indexes: readonly TableIndex[];

  constructor(
    type: RowType,
    since: number,
    isKey: (key: unknown) => boolean = () => true,
    indexes: Indexes = {},
  ) {
    const table: IndexedTable = {
      type,
      keptRows: () => this.keptRows(),
      noteChange: (slot) => this.noteChange(slot),
    };
    this.order = new KeyOrder(type.path, () => this.presentKeys());
    this.indexByName = new Map(
      Object.entries(indexes).map(([name, fields]) => [
        name,
        fields.length === 0 ? this.order : new TableIndex(name, fields, table),
      ]),
    );
    this.indexes = [...this.indexByName.values()].filter((index) => index instanceof TableIndex);
    if (this.indexes.length < this.indexByName.size) this.order.want();
    this.isKey = isKey;
    this.type = type;
    this.since = since;
  }

  get size(): number {
    return this.count;
  }

  has(key: Key): boolean {
    if (this.slots.get(key)?.row === undefined) return false;
    this.guard?.reach(this, [key]);
    return true;
  }

  /** Returns the row itself, which the caller must not change. The guard is not told. */
  peek(key: Key): Readonly<Row> | undefined {
    return this.slots.get(key)?.row;
  }

  get(key: Key): Row | undefined {
    rowReads.add();
    return this.rowAt(key);
  }

  private rowAt(key: Key): Row | undefined {
    const slot = this.slots.get(key);
    if (slot?.row === undefined) return undefined;
    this.guard?.reach(this, [key]);
    if (this.isReading) return Object.freeze(this.type.draft(slot.row));
    if (slot.isTouched) return slot.row;
    this.touch(slot);
    slot.row = this.type.draft(slot.row);
    return slot.row;
  }

  set(key: Key, given: Readonly<Row>): Row {
    this.checkWriting();
    if (!this.isKey(key)) {
      throw new ContractError("OUT_OF_RANGE", this.type.path, key, "a value of its key's field");
    }
    if (this.guard !== undefined && !this.has(key)) this.guard.add(this, key);
    const slot = this.slots.get(key) ?? this.newSlot(key);
    if (slot.isTouched) this.noteChange(slot);
    else this.touch(slot);
    const row = this.type.complete(given);
    if (slot.row === undefined) {
      this.count++;
      this.order.add(key);
    }
    return (slot.row = row);
  }

  delete(key: Key): boolean {
    const slot = this.slots.get(key);
    if (slot?.row === undefined) return false;
    this.checkWriting();
    this.guard?.reach(this, [key]);
    if (slot.isTouched) this.noteChange(slot);
    else this.touch(slot);
    slot.row = undefined;
    this.count--;
    this.order.delete(key);
    return true;
  }

  *keys(): IterableIterator<Key> {
    this.guard?.scan(this);
    for (const key of this.order.all()) {
      rowReads.add();
      this.guard?.reach(this, [key]);
      yield key;
    }
  }

  *entries(): IterableIterator<[Key, Row]> {
    for (const key of this.keys()) yield [key, this.rowAt(key)!];
  }

  *values(): IterableIterator<Row> {
    for (const key of this.keys()) yield this.rowAt(key)!;
  }

  [Symbol.iterator](): IterableIterator<[Key, Row]> {
    return this.entries();
  }

  find(name: string, where: Readonly<Row> = {}, page: Page = {}): [Key, Row][] {
    this.guard?.search(this);
    return this.rowsOf(this.findKeys(name, where, page));
  }

  /** Lists the keys of `find`. The guard is not told. */
  findKeys(name: string, where: Readonly<Row>, page: Page = {}): Key[] {
    const index = this.indexByName.get(name);
    if (index === undefined) {
      throw new ContractError("OUT_OF_RANGE", `an index of ${this.type.path}`, name, "a declared index");
    }
    if (index instanceof TableIndex) return index.keys(where, page, this.first);
    const [field] = Object.keys(where);
    if (field === undefined) return index.range(page.keys ?? {}, page);
    throw new ContractError(
      "OUT_OF_RANGE",
      `a field in the search of ${this.type.path}.${name}`,
      field,
      "none",
    );
  }

  range(keys: Bounds<Key> = {}, page: Page = {}): [Key, Row][] {
    return this.rowsOf(this.rangeKeys(keys, page));
  }

  /** Lists the keys of `range`. The guard is not told. */
  rangeKeys(keys: Bounds<Key>, page: Page = {}): Key[] {
    if (page.keys !== undefined) throw misplacedKeys(this.type.path, page.keys);
    return this.order.range(keys, page);
  }

  /** Keeps the keys in order from the start, so that no `range` has to sort them. */
  keepKeyOrder(): void {
    this.order.want();
  }

  /** Sorts the rows of a snapshot, which the first search would do otherwise. */
  buildIndexes(): void {
    this.order.prepare();
    for (const index of this.indexes) index.prepare();
  }

  /** Lists the rows themselves, for snapshots. Later commands change them. */
  lists(): RowLists {
    const slots = [...this.slots.values()];
    return { keys: slots.map(({ key }) => key), rows: slots.map(({ row }) => row!) };
  }

  /** Lists the rows themselves, between two commands. */
  *all(): Iterable<[Key, Row]> {
    for (const { key, row } of this.slots.values()) yield [key, row!];
  }

  /**
   * Lists the keys and the rows as they are now, between two commands. Those rows never change again.
   *
   * @param isGradual true if the caller takes the steps. That ends an unfinished copy.
   */
  copy(isGradual: boolean): RowsCopy {
    this.copyCount++;
    const replaced = new Map<Slot, Row | undefined>();
    if (isGradual) this.replaced = replaced;
    const slots = [...this.slots.values()];
    const [keys, rows]: [Key[], Row[]] = [[], []];
    const step = (): boolean => {
      for (const slot of slots.slice(rows.length, rows.length + STEP_ROWS)) {
        keys.push(slot.key);
        rows.push(replaced.get(slot) ?? slot.row!);
      }
      if (rows.length < slots.length) return false;
      if (this.replaced === replaced) this.replaced = undefined;
      return true;
    };
    if (!isGradual) while (!step());
    return { keys, rows, step, bytes: slots.length * ESTIMATED_ROW_BYTES, buffers: [] };
  }

  /** Adds a row of a snapshot. */
  restore(key: Key, row: Row): void {
    const slot = this.slots.get(key) ?? this.newSlot(key);
    if (slot.row === undefined) {
      this.count = ++this.countBefore;
      this.order.addRestored(key);
    }
    this.unshare(slot, slot.row);
    slot.row = this.type.restored(row);
    for (const index of this.indexes) index.invalidate();
  }

  /** Removes all rows, between two commands. */
  clear(): void {
    this.slots.clear();
    this.order.clear();
    for (const index of this.indexes) index.invalidate();
    this.count = this.countBefore = 0;
    this.buildIndexes();
  }

  /** Checks the changes of a command. @throws ContractError, NotActiveError */
  check(version: number): void {
    if (version < this.since) {
      if (this.count > 0 && this.since >= this.type.strictSince) {
        throw new NotActiveError(`state.${this.type.path}`, this.since);
      }
      this.drop();
    }
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      if (slot.row !== undefined) this.type.check(slot.row, slot.before, version);
    }
  }

  /** True if the present command has changed no row. */
  get isUnchanged(): boolean {
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      if (slot.row === undefined || !this.type.isUnchanged(slot.row, slot.before)) return false;
    }
    return true;
  }

  /** Adds the checked changes of the present command to the digests. */
  addChanges(digest: RowDigest, writes: Pick<WriteDigests, "add">): void {
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      digest.add(writes, hashOf(slot.key), slot.before, slot.row);
    }
  }

  /** Keeps the changes of a command. */
  keep(): void {
    this.keepRows();
    this.order.endCommand();
  }

  private keepRows(): void {
    if (this.first === undefined) return;
    for (const index of this.indexes) index.keep(this.first);
    for (let slot: Slot | undefined = this.first; slot !== undefined; slot = this.release(slot)) {
      const kept = this.unshare(slot, slot.before);
      if (slot.row === undefined) this.slots.delete(slot.key);
      else slot.row = this.type.store(slot.row, kept);
    }
    this.countBefore = this.count;
  }

  /** Takes back the changes of a command. */
  drop(): void {
    this.order.endCommand();
    if (this.first === undefined) return;
    for (const index of this.indexes) index.drop();
    for (let slot: Slot | undefined = this.first; slot !== undefined; slot = this.release(slot)) {
      if (slot.before === undefined && slot.row !== undefined) this.order.delete(slot.key);
      if (slot.before !== undefined && slot.row === undefined) this.order.add(slot.key);
      if (slot.before === undefined) this.slots.delete(slot.key);
      slot.row = slot.before;
    }
    this.count = this.countBefore;
  }

  /** Returns a function that takes back the changes after this call. Handlers must not hold rows at either time. */
  savepoint(): () => void {
    const rows: [Key, Row | undefined][] = [];
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      rows.push([slot.key, slot.row && this.type.draft(slot.row)]);
    }
    return () => {
      this.drop();
      for (const [key, row] of rows) {
        if (row === undefined) this.delete(key);
        else this.set(key, row);
      }
    };
  }

  /** Keeps copies of the checked rows, so that the handler can go on changing those that it holds. */
  checkpoint(): void {
    const drafts = new Map<Slot, Row>();
    for (let slot = this.first; slot !== undefined; slot = slot.next) {
      if (slot.row === undefined) continue;
      drafts.set(slot, slot.row);
      slot.row = this.type.draft(slot.row);
    }
    this.keepRows();
    for (const [slot, draft] of drafts) {
      this.touch(slot);
      slot.row = draft;
    }
  }

  private *keptRows(): Iterable<[Key, Row]> {
    for (const { key, row, before, isTouched } of this.slots.values()) {
      const kept = isTouched ? before : row;
      if (kept !== undefined) yield [key, kept];
    }
  }

  private presentKeys(): Key[] {
    const keys: Key[] = [];
    for (const { key, row } of this.slots.values()) if (row !== undefined) keys.push(key);
    return keys;
  }

  private noteChange(slot: Slot): void {
    for (const index of this.indexes) index.noteChange(slot);
  }

  private rowsOf(keys: readonly Key[]): [Key, Row][] {
    this.guard?.reach(this, keys);
    return keys.map((key) => [key, this.rowAt(key)!]);
  }

  /** Leaves a kept row to the copy that has it, before it changes. @returns the row if it may be overwritten */
  private unshare(slot: Slot, kept: Row | undefined): Row | undefined {
    if (slot.copyCount === this.copyCount) return kept;
    slot.copyCount = this.copyCount;
    if (this.replaced?.has(slot) === false) this.replaced.set(slot, kept);
    return undefined;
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
    const { copyCount } = this;
    const slot: Slot = {
      key,
      row: undefined,
      before: undefined,
      isTouched: false,
      next: undefined,
      copyCount,
    };
    this.slots.set(key, slot);
    return slot;
  }

  private checkWriting(): void {
    if (!this.isReading) return;
    throw new TypeError("a query cannot change the state: only handlers of commands and timers can");
  }
}
