import type { RowKey, RowRange, Table as RowTable } from "@lockstep/domain/contract/projection";
import { IdMap } from "@lockstep/domain/contract/values/id-map";
import type { SortedValues } from "./history-store.ts";
import { compareKeys, firstFrom } from "./row-keys.ts";

/** Most rows kept in memory, so that the next event that changes them need not read them again. */
const KEPT_MAX = 131_072;
/** Most rows that stay in memory although a commit has not changed them, such as those of delisted markets. */
const IDLE_MAX = 4_096;

/** Row in its present state. */
class KeptRow {
  /** `undefined` if there is no such row. */
  row: object | undefined = undefined;
  /** True if `row` is known; otherwise the store has it. */
  isKnown = false;
  /** True if the row was changed since the last commit. */
  isChanged = false;

  constructor(readonly key: RowKey) {}
}

/** Kept rows whose keys begin alike, by the next part of the key: a text for each key would cost more than all else. */
class Branch {
  kept: KeptRow | undefined = undefined;
  branches: Map<number | string, Branch> | undefined = undefined;
}

/**
 * Rows of one kind in a projection. Changes are gathered until the next commit, so that a row that a thousand events
 * change is written once.
 */
export class Table implements RowTable<object> {
  private root = new Branch();
  private keptCount = 0;
  /** Rows whose key has one part: most of those that events use again and again. */
  private byId = new IdMap<KeptRow>();
  private readonly changed: KeptRow[] = [];
  /** Number of changed rows when they were last sorted by their keys. */
  private sortedCount = 0;

  constructor(
    private readonly name: string,
    private readonly rows: SortedValues<object>,
  ) {}

  get(key: RowKey): object | undefined {
    if (this.keptCount > KEPT_MAX && this.changed.length === 0) this.forget(); // Queries read rows, too.
    const kept = this.keptAt(key);
    if (!kept.isKnown) {
      kept.row = this.rows.get([this.name, ...key]);
      kept.isKnown = true;
    }
    return kept.row;
  }

  set(key: RowKey, row: object): void {
    this.change(key, row);
  }

  delete(key: RowKey): void {
    this.change(key, undefined);
  }

  /** Reads the rows of the store, with the changes since the last commit. */
  *range({ from, to, isReverse = false }: RowRange): Iterable<{ key: RowKey; value: object }> {
    const { name } = this;
    const direction = isReverse ? -1 : 1;
    const changed = this.changedBetween(from, to);
    if (!isReverse) changed.reverse(); // The next one is the last.
    for (const stored of this.rows.range({ from: [name, ...from], to: [name, ...to], isReverse })) {
      const key = stored.key.slice(1);
      let order = -1;
      while (order < 0 && changed.length > 0) {
        order = direction * compareKeys(changed.at(-1)!.key, key);
        if (order <= 0) yield* present(changed.pop()!);
      }
      if (order !== 0) yield { key, value: stored.value };
    }
    while (changed.length > 0) yield* present(changed.pop()!);
  }

  /** Writes the changed rows. Called within a transaction. */
  write(): void {
    for (const kept of this.changed) {
      if (kept.row === undefined) this.rows.delete([this.name, ...kept.key]);
      else this.rows.set([this.name, ...kept.key], kept.row);
      kept.isChanged = false;
    }
    if (this.keptCount - this.changed.length > IDLE_MAX) this.forget();
    this.changed.length = this.sortedCount = 0;
  }

  private changedBetween(from: RowKey, to: RowKey): KeptRow[] {
    const { changed } = this;
    if (this.sortedCount < changed.length) changed.sort((one, other) => compareKeys(one.key, other.key));
    this.sortedCount = changed.length;
    return changed.slice(firstFrom(changed, from), firstFrom(changed, to));
  }

  private forget(): void {
    this.root = new Branch();
    this.keptCount = 0;
    this.byId = new IdMap();
  }

  private change(key: RowKey, row: object | undefined): void {
    const kept = this.keptAt(key);
    kept.row = row;
    kept.isKnown = true;
    if (kept.isChanged) return;
    kept.isChanged = true;
    this.changed.push(kept);
  }

  /** Hot path of the history's thread. */
  private keptAt(key: RowKey): KeptRow {
    return (key.length === 1 ? this.byId.get(key[0]) : undefined) ?? this.find(key);
  }

  private find(key: RowKey): KeptRow {
    let branch = this.root;
    for (const part of key) {
      const branches = (branch.branches ??= new Map<number | string, Branch>());
      let next = branches.get(part);
      if (next === undefined) {
        next = new Branch();
        branches.set(part, next);
      }
      branch = next;
    }
    if (branch.kept === undefined) {
      branch.kept = new KeptRow(key);
      this.keptCount++;
      if (key.length === 1) this.byId.set(key[0], branch.kept);
    }
    return branch.kept;
  }
}

/** Copies a row, as the store would, unless it is deleted. */
function present({ key, row }: KeptRow): { key: RowKey; value: object }[] {
  return row === undefined ? [] : [{ key, value: structuredClone(row) }];
}
