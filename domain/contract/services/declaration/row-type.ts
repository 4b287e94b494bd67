import type { FieldDefinition, Fields } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { NotActiveError } from "./activation-checks.ts";
import {
  defaultOf,
  defaultOfForm,
  type Enums,
  formCheck,
  isData,
  valueCheck,
  versionedCheck,
} from "./field-values.ts";
import type { PartNumbers } from "./numbers.ts";
import { type RowFunctions, rowFunctions } from "./row-functions.ts";

/** Values of the fields of a table or of the state. Their lists are frozen. */
export type Row = Record<string, unknown>;

interface Column {
  readonly name: string;
  /** True for a field that the declaration no longer has. */
  readonly isDropped: boolean;
  readonly since: number;
  /** See `storedForm`; with `?` for an optional field. */
  readonly form: string;
  readonly initial: unknown;
  /** Checks a value; of a list only the length. */
  readonly fits: (value: unknown, version: number) => boolean;
  /** Rules for the entries of a list. */
  readonly entries: RowType | undefined;
}

/** Types of the values that an index can have, by their form. */
const TYPES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({ number: "number", flag: "boolean", text: "string", u64: "bigint" }).flatMap(
    ([form, type]) => [form, `${form}?`].map((each) => [each, type]),
  ),
);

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
   * @param places all fields that the rows ever had. Snapshots keep the removed ones, which no handler sees
   * @param tables further members, which no handler replaces
   * @param strictSince see `Numbers.strictSince`
   */
  constructor(
    path: string,
    fields: Fields,
    places: PartNumbers,
    enums: Enums,
    tables: Readonly<Row> = {},
    readonly strictSince: number = Infinity,
  ) {
    this.path = path;
    const checkOf = (field: FieldDefinition): ((value: unknown) => boolean) =>
      field.kind === "group"
        ? (value) => Array.isArray(value) && value.length <= field.entriesMax
        : valueCheck(field, enums);
    const columns = Object.entries(places).flatMap(([name, part]): Column[] => {
      const { form, since = 0, fields: inner } = part;
      if (form.startsWith("table")) return [];
      const field = fields[name];
      const ofEntries = field?.kind === "group" ? field.fields : {};
      return [
        {
          name,
          isDropped: field === undefined,
          since,
          form,
          initial: field === undefined ? defaultOfForm(form) : defaultOf(field, enums),
          fits: field === undefined ? formCheck(form) : versionedCheck(field, part, checkOf),
          entries: inner && new RowType(`${path}.${name}`, ofEntries, inner, enums, {}, strictSince),
        },
      ];
    });
    const fixed = Object.entries(tables).map(([name, initial]): Column => ({
      name,
      isDropped: false,
      since: 0,
      form: "table",
      initial,
      fits: () => false,
      entries: undefined,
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

  isOptional(name: string): boolean {
    return this.columnOf(name).form.endsWith("?");
  }

  /**
   * Copies some fields of a draft for an index. A draft is checked only at the command's end, and a value of another type would
   * break the index's order, so it counts as absent.
   */
  comparable(draft: Readonly<Row>, names: readonly string[]): Row {
    const values: Row = {};
    for (const name of names) {
      const value = draft[name];
      const isComparable = typeof value === TYPES[this.columnOf(name).form] && !Number.isNaN(value);
      values[name] = isComparable ? value : undefined;
    }
    return values;
  }

  private columnOf(name: string): Column {
    return this.columns.find((column) => column.name === name)!;
  }

  /** True if a handler has changed no value of its copy. */
  isUnchanged(row: Readonly<Row>, before: Readonly<Row> | undefined): boolean {
    return before !== undefined && this.functions.areEqual(row, before);
  }

  /**
   * Checks the values that a handler has changed, and replaces lists and bytes by copies that have only what a snapshot keeps.
   * Fields that are newer than the active version must keep their defaults, so that all nodes have the same state when the version begins.
   *
   * @throws ContractError naming the field; NotActiveError
   */
  check(row: Row, before: Readonly<Row> = this.initial, version: number): void {
    if (!this.isUnchanged(row, before)) this.checkChanged(row, before, version);
  }

  private checkChanged(row: Row, before: Readonly<Row>, version: number): void {
    this.functions.compare(row, before, (index) => this.checkValue(row, before, index, version));
  }

  get hasDropped(): boolean {
    return this.columns.some(({ isDropped, entries }) => isDropped || entries?.hasDropped);
  }

  /** Copies a row with the defaults of its removed fields. */
  withoutDropped(row: Readonly<Row>): Row {
    const copy = this.functions.copy(row);
    for (const { name, isDropped, initial, entries } of this.columns) {
      if (isDropped) copy[name] = initial;
      else if (entries) copy[name] = (row[name] as Row[]).map((entry) => entries.withoutDropped(entry));
    }
    return copy;
  }

  private checkValue(row: Row, before: Readonly<Row>, index: number, version: number): void {
    const column = this.columns[index]!;
    const { name } = column;
    const value = row[name];
    if (column.since > version) {
      if (column.since >= this.strictSince && isData(value, column.initial)) {
        throw new NotActiveError(`${this.path}.${name}`, column.since);
      }
      row[name] = column.initial;
      return;
    }
    if (!column.fits(value, version)) {
      throw new ContractError("OUT_OF_RANGE", `${this.path}.${name}`, value, "a value of its field");
    }
    if (typeof value !== "object") return;
    row[name] = column.entries?.checkedList(value as Row[], before[name], version) ?? frozenCopy(value);
  }

  /** @param before list that the field had, whose entries are checked already */
  // oxlint-disable-next-line no-unused-private-class-members -- The type of the enclosing row calls it.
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
    for (const { name, isDropped, initial } of this.columns) if (isDropped) entry[name] ??= initial;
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
