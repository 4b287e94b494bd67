import type { Fields } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { defaultOf, defaultOfForm, type Enums, formCheck, isData, valueCheck } from "./field-values.ts";
import type { PartNumbers } from "./numbers.ts";
import { type RowFunctions, rowFunctions } from "./row-functions.ts";

/** Values of the fields of a table or of the state. Their lists are frozen. */
export type Row = Record<string, unknown>;

interface Column {
  readonly name: string;
  /** Index among the numbers of the row's parts; undefined for a removed field, and for a table. */
  readonly place: number | undefined;
  readonly since: number;
  readonly initial: unknown;
  /** Checks a value; of a list only the length. */
  readonly fits: (value: unknown) => boolean;
  /** Rules for the entries of a list. */
  readonly entries: RowType | undefined;
  /** True if a row may have another value than the default. */
  isFilled: boolean;
}

/** Rules for the rows of a table, the values of a state, or the entries of a list. */
export class RowType {
  readonly path: string;
  private readonly columns: readonly Column[];
  private readonly initial: Readonly<Row>;
  /** Fields whose values are or contain bytes, which cannot be frozen. */
  private readonly bytes: readonly string[];
  private readonly lists: readonly string[];
  private readonly functions: RowFunctions;

  /**
   * @param path name of the table in messages
   * @param places all fields that the rows ever had. Rows keep the values of removed fields, which no handler sees
   * @param tables further members, which no handler replaces
   */
  constructor(path: string, fields: Fields, places: PartNumbers, enums: Enums, tables: Readonly<Row> = {}) {
    this.path = path;
    const columns = Object.entries(places).flatMap(([name, part], place): Column[] => {
      const { form, since = 0, fields: inner } = part;
      if (form.startsWith("table")) return [];
      const field = fields[name];
      const ofEntries = field?.kind === "group" ? field.fields : {};
      const isList = (value: unknown): boolean =>
        Array.isArray(value) && field?.kind === "group" && value.length <= field.entriesMax;
      return [
        {
          name,
          place: field === undefined ? undefined : place,
          since,
          initial: field === undefined ? defaultOfForm(form) : defaultOf(field, enums),
          fits: field === undefined ? formCheck(form) : form === "group" ? isList : valueCheck(field, enums),
          entries: inner && new RowType(`${path}.${name}`, ofEntries, inner, enums),
          isFilled: false,
        },
      ];
    });
    const fixed = Object.entries(tables).map(([name, initial]): Column => ({
      name,
      place: undefined,
      since: 0,
      initial,
      fits: () => false,
      entries: undefined,
      isFilled: false,
    }));
    this.columns = [...columns, ...fixed];
    this.initial = Object.fromEntries(this.columns.map(({ name, initial }) => [name, initial]));
    this.bytes = columns
      .filter(
        ({ name, entries }) => places[name]!.form.startsWith("data") || (entries?.bytes.length ?? 0) > 0,
      )
      .map(({ name }) => name);
    this.lists = columns.filter(({ entries }) => entries !== undefined).map(({ name }) => name);
    this.functions = rowFunctions(Object.keys(this.initial));
  }

  /** Completes a row with defaults, and drops members that are no fields. */
  complete(given: Readonly<Row>): Row {
    return this.functions.complete(given, this.initial);
  }

  /** Makes a kept row of one from a snapshot. Its lists must be as frozen as on a node that has never restarted. */
  restored(given: Readonly<Row>): Row {
    const row = this.complete(given);
    for (const name of this.lists) row[name] = frozenCopy(row[name]);
    return row;
  }

  /** Copies a checked row into the kept one, or into a new one. The handler may still hold the row itself. */
  store(row: Readonly<Row>, kept: Row | undefined): Row {
    if (kept === undefined) return this.functions.copy(row);
    this.functions.assign(kept, row);
    return kept;
  }

  /** Copies a row for a handler to change. */
  draft(row: Readonly<Row>): Row {
    const draft = this.functions.copy(row);
    if (this.bytes.length === 0) return draft;
    for (const name of this.bytes) draft[name] = frozenCopy(draft[name]);
    return draft;
  }

  /** True if a handler has changed no value of its copy. */
  isUnchanged(row: Readonly<Row>, before: Readonly<Row> | undefined): boolean {
    return before !== undefined && this.functions.areEqual(row, before);
  }

  /**
   * Checks the values that a handler has changed, and replaces lists and bytes by copies that have only what a snapshot keeps.
   * Fields that are newer than the active version keep their defaults, so that all nodes have the same state when the version begins.
   *
   * @throws ContractError naming the field
   */
  check(row: Row, before: Readonly<Row> = this.initial, version: number): void {
    if (!this.isUnchanged(row, before)) this.checkChanged(row, before, version);
  }

  private checkChanged(row: Row, before: Readonly<Row>, version: number): void {
    this.functions.compare(row, before, (index) => this.checkValue(row, before, index, version));
  }

  /** Lists the places of the fields that may have data, such as `2` and `3.0`. */
  filled(): string[] {
    return this.columns.flatMap(({ place, isFilled, entries }) =>
      place === undefined || !isFilled
        ? []
        : [`${place}`, ...(entries?.filled() ?? []).map((inner) => `${place}.${inner}`)],
    );
  }

  /** Makes `filled` exact. @param rows all rows of this type */
  scan(rows: readonly Readonly<Row>[]): void {
    for (const column of this.columns) {
      const { name, initial, entries } = column;
      column.isFilled = rows.some((row) => isData(row[name], initial));
      entries?.scan(rows.flatMap((row) => (row[name] ?? []) as Row[]));
    }
  }

  private checkValue(row: Row, before: Readonly<Row>, index: number, version: number): void {
    const column = this.columns[index]!;
    const { name } = column;
    const value = row[name];
    if (column.since > version) {
      row[name] = column.initial;
      return;
    }
    if (!column.fits(value)) {
      throw new ContractError("OUT_OF_RANGE", `${this.path}.${name}`, value, "a value of its field");
    }
    column.isFilled = true;
    if (typeof value !== "object") return;
    row[name] = column.entries?.checkedList(value as Row[], before[name], version) ?? frozenCopy(value);
  }

  /** @param before list that the field had, whose entries are checked already */
  private checkedList(list: readonly unknown[], before: unknown, version: number): readonly Row[] {
    const known = (before ?? []) as readonly Row[];
    const entries: Row[] = [];
    for (let at = 0; at < list.length; at++) {
      const entry = list[at];
      entries.push(at < known.length && entry === known[at] ? known[at]! : this.checkedEntry(entry, version));
    }
    return Object.freeze(entries);
  }

  private checkedEntry(given: unknown, version: number): Row {
    if (typeof given !== "object" || given === null) {
      throw new ContractError("OUT_OF_RANGE", `an entry of ${this.path}`, given, "an object");
    }
    const entry = this.functions.copy(given);
    for (const { name, place, initial } of this.columns) if (place === undefined) entry[name] ??= initial;
    this.check(entry, this.initial, version);
    return Object.freeze(entry);
  }
}

/** Copies bytes, or a list with its entries. Handlers replace lists instead of changing them. */
function frozenCopy(value: unknown): unknown {
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (!Array.isArray(value)) return value;
  const copyOf = (entry: Row): Row =>
    Object.fromEntries(Object.entries(entry).map(([name, each]) => [name, frozenCopy(each)]));
  return Object.freeze(value.map((entry: Row) => Object.freeze(copyOf(entry))));
}
