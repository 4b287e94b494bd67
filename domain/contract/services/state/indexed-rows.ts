import type { Indexes, Page } from "../declaration/declaration.ts";
import { RowIndex } from "../declaration/row-index.ts";

/** A map with the indexes of a declared table, for a service in classes. Its rows are replaced, never changed. */
export class IndexedRows<Key extends number | string, Row extends object> {
  private readonly rows = new Map<Key, Row>();
  private readonly indexes: ReadonlyMap<string, RowIndex>;

  /** @param onChange gets each row that comes with 1, and each that goes with -1 */
  constructor(
    indexes: Indexes,
    private readonly onChange?: (row: Row, sign: 1 | -1) => void,
  ) {
    this.indexes = new Map(
      Object.entries(indexes).map(([name, fields]) => [name, new RowIndex(name, fields)]),
    );
  }

  get size(): number {
    return this.rows.size;
  }

  get(key: Key): Row | undefined {
    return this.rows.get(key);
  }

  set(key: Key, row: Row): void {
    this.reindex(key, row);
    this.rows.set(key, row);
  }

  delete(key: Key): boolean {
    this.reindex(key, undefined);
    return this.rows.delete(key);
  }

  find(name: string, where: object = {}, page: Page = {}): [Key, Row][] {
    const index = this.indexes.get(name)!;
    const keys = index.keys(index.conditionsOf({ ...where }), page) as Key[];
    return keys.map((key) => [key, this.rows.get(key)!]);
  }

  /** Lists the rows in no certain order, for snapshots. */
  all(): Iterable<[Key, Row]> {
    return this.rows;
  }

  values(): Iterable<Row> {
    return this.rows.values();
  }

  private reindex(key: Key, row: Row | undefined): void {
    const before = this.rows.get(key);
    for (const index of this.indexes.values()) index.update(key, before as never, row as never);
    if (before !== undefined) this.onChange?.(before, -1);
    if (row !== undefined) this.onChange?.(row, 1);
  }
}
