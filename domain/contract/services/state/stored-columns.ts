import type { ArrayCopier, CopiedArray, StateReader, StateWriter } from "../../context.ts";
import { number, type StoredField } from "./stored-entity.ts";

/**
 * Field of a table, which keeps many entities in few arrays: one for each field, by row. A list of fields describes the table
 * once; its arrays, their copy for another thread, and the rows in snapshots follow.
 *
 *     const seatFields = { category: u8, price: since(2, f64, 0) };
 *     class Seats extends tableOf(seatFields) {}
 *
 *     const rows = new StoredRows(seatFields, version);
 *     rows.write(writer, seats, row);
 */
export interface Column<Values extends CopiedArray> extends StoredField<number> {
  readonly create: (rows: number) => Values;
}

export const u8: Column<Uint8Array> = { ...number, create: (rows) => new Uint8Array(rows) };
export const u32: Column<Uint32Array> = { ...number, create: (rows) => new Uint32Array(rows) };
export const i32: Column<Int32Array> = { ...number, create: (rows) => new Int32Array(rows) };
export const f64: Column<Float64Array> = { ...number, create: (rows) => new Float64Array(rows) };

type Columns = Readonly<Record<string, Column<CopiedArray>>>;
export type TableOf<Fields> = {
  readonly [Name in keyof Fields]: Fields[Name] extends Column<infer Values> ? Values : never;
};

/** Makes the class of a table, to be extended. */
export function tableOf<Fields extends Columns>(fields: Fields): new (rows: number) => TableOf<Fields> {
  class Table {
    constructor(rows: number) {
      for (const [name, { create }] of Object.entries(fields)) Object.assign(this, { [name]: create(rows) });
    }
  }
  return Table as new (rows: number) => TableOf<Fields>;
}

/** Copies a table, or its first `rows`, for another thread. */
export function copyTable<Fields extends Columns>(
  fields: Fields,
  table: TableOf<Fields>,
  copy: ArrayCopier,
  rows?: number,
): TableOf<Fields> {
  const columns = Object.keys(fields).map((name) => [name, copy(table[name] as CopiedArray, rows)]);
  return Object.fromEntries(columns) as TableOf<Fields>;
}

/** Writes and reads rows as a version has them. */
export class StoredRows<Fields extends Columns> {
  private readonly names: readonly string[];
  private readonly absent: readonly (readonly [name: string, column: Column<CopiedArray>])[];
  private table: TableOf<Fields> | undefined;
  /** Arrays of the table above, by name. */
  private columns: readonly CopiedArray[] = [];
  private rows = 0;

  constructor(fields: Fields, version: number) {
    const isStored = ({ since = 0 }: Column<CopiedArray>): boolean => version >= since;
    const all = Object.entries(fields);
    this.names = all.filter(([, column]) => isStored(column)).map(([name]) => name);
    this.absent = all.filter(([, column]) => !isStored(column));
  }

  write(writer: StateWriter, table: TableOf<Fields>, row: number): void {
    if (table !== this.table || row >= this.rows) this.open(table);
    const { names, columns } = this;
    for (let at = 0; at < names.length; at++) writer.number(names[at], columns[at][row]);
  }

  read(reader: StateReader, table: TableOf<Fields>, row: number): void {
    if (table !== this.table || row >= this.rows) this.open(table);
    const { names, columns } = this;
    for (let at = 0; at < names.length; at++) columns[at][row] = reader.number(names[at]);
    for (const [name, { fallback }] of this.absent) (table[name] as CopiedArray)[row] = Number(fallback ?? 0);
  }

  /** Looks up the arrays of a table; one that has grown has others. */
  private open(table: TableOf<Fields>): void {
    this.table = table;
    this.columns = this.names.map((name) => table[name] as CopiedArray);
    this.rows = this.columns[0].length;
  }
}
