import type { Page } from "./declaration.ts";
import { compiled } from "./row-functions.ts";
import { RowIndex } from "./row-index.ts";
import type { Row, RowType } from "./row-type.ts";
import type { Key, Slot } from "./rows.ts";

/** What an index needs of its table. */
export interface IndexedTable {
  readonly type: RowType;
  /** Lists the rows as they were before the running command. */
  keptRows(): Iterable<readonly [Key, Readonly<Row>]>;
  /** Tells all indexes of the table that a touched row has changed. */
  noteChange(slot: Slot): void;
}

/** Row that the running command had touched before one of its searches. */
interface Followed {
  readonly slot: Slot;
  /** Values under which the index has the row; undefined if it does not have it. */
  indexed: Readonly<Row> | undefined;
  /** Searches that have compared those with the handler's draft. */
  lookCount: number;
  /** True if it is not in `unsettled`, because the index is told of its next change. */
  isSettled: boolean;
}

/** Comparisons of a draft that cost about as much as watching it. */
const LOOKS_MAX = 32;

/**
 * Declared index of a table. A handler may change the drafts that it holds at any time, so a search first brings the index up
 * to them, and the command's end moves those rows to their final or their former places.
 *
 * Comparing all drafts before each search would make a loop of searches quadratic. So the indexed fields of a draft that many
 * searches have compared become accessors, which report changes. An index with an optional field keeps comparing, because no
 * accessor sees a `delete`.
 */
export class TableIndex {
  private readonly index: RowIndex;
  /** True from the load of a snapshot until `prepare`. The thread that writes and verifies a snapshot never sorts its rows. */
  private isStale = false;
  private readonly followed = new Map<Slot, Followed>();
  /** Last of them in the chain of touched slots. */
  private lastFollowed: Slot | undefined;
  /** Those that the next search must compare. */
  private readonly unsettled: Followed[] = [];
  private readonly looksMax: number;
  private readonly areEqual: (one: Readonly<Row>, other: Readonly<Row>) => boolean;

  constructor(
    name: string,
    private readonly fields: readonly string[],
    private readonly table: IndexedTable,
  ) {
    this.index = new RowIndex(`${table.type.path}.${name}`, fields);
    this.looksMax = fields.some((field) => table.type.isOptional(field)) ? Infinity : LOOKS_MAX;
    const tests = fields.map((field) => `one[${JSON.stringify(field)}] === other[${JSON.stringify(field)}]`);
    this.areEqual = compiled("one, other", tests.join(" && "));
  }

  /** @param first first slot that the running command has touched @throws ContractError */
  keys(where: Readonly<Row>, page: Page, first: Slot | undefined): Key[] {
    const conditions = this.index.conditionsOf(where);
    this.prepare();
    if (first !== undefined) this.followDrafts(first);
    return this.index.keys(conditions, page);
  }

  noteChange(slot: Slot): void {
    const row = this.followed.get(slot);
    if (row?.isSettled !== true) return;
    row.isSettled = false;
    this.unsettled.push(row);
  }

  /** Follows the checked changes of a command, before the table keeps them. */
  keep(first: Slot): void {
    if (this.isStale) return;
    for (let slot: Slot | undefined = first; slot !== undefined; slot = slot.next) {
      const row = this.lastFollowed && this.followed.get(slot);
      this.index.update(slot.key, row === undefined ? slot.before : row.indexed, slot.row);
    }
    this.endCommand();
  }

  /** Takes back the changes of a command, before the table does. */
  drop(): void {
    if (this.lastFollowed === undefined) return;
    for (const { slot, indexed } of this.followed.values()) this.index.update(slot.key, indexed, slot.before);
    this.endCommand();
  }

  /** Notes that the table's rows are being replaced, between two commands. */
  invalidate(): void {
    this.isStale = true;
  }

  prepare(): void {
    if (this.isStale) this.index.fill(this.table.keptRows());
    this.isStale = false;
  }

  private followDrafts(first: Slot): void {
    const { unsettled } = this;
    for (let slot = this.lastFollowed ? this.lastFollowed.next : first; slot; slot = slot.next) {
      const row = { slot, indexed: slot.before, lookCount: 0, isSettled: false };
      this.followed.set(slot, row);
      this.lastFollowed = slot;
      unsettled.push(row);
    }
    let count = 0;
    for (const row of unsettled) {
      const draft = row.slot.row;
      if (!(draft && row.indexed && this.areEqual(draft, row.indexed))) this.move(row);
      row.isSettled =
        draft === undefined || (++row.lookCount >= this.looksMax && this.watch(row.slot, draft));
      if (!row.isSettled) unsettled[count++] = row;
    }
    unsettled.length = count;
  }

  private move(row: Followed): void {
    const { key, row: draft } = row.slot;
    const values = draft && this.table.type.comparable(draft, this.fields);
    this.index.update(key, row.indexed, values);
    row.indexed = values;
  }

  /** @returns false if the draft does not allow it, as when the handler has frozen it */
  private watch(slot: Slot, draft: Row): boolean {
    return this.fields.every((name) => {
      const property = Object.getOwnPropertyDescriptor(draft, name);
      if (property?.set !== undefined) return true;
      if (property?.configurable !== true) return false;
      let value: unknown = property.value;
      return Reflect.defineProperty(draft, name, {
        get: () => value,
        set: (changed: unknown) => {
          value = changed;
          this.table.noteChange(slot);
        },
      });
    });
  }

  private endCommand(): void {
    if (this.lastFollowed === undefined) return;
    this.lastFollowed = undefined;
    this.followed.clear();
    this.unsettled.length = 0;
  }
}
