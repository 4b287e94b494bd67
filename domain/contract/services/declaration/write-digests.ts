import type { WriteDigests, WrittenPart } from "../../context.ts";
import type { FieldDefinition } from "../../contract.ts";
import type { AnyTable } from "./any-declaration.ts";
import { defaultOf, type Enums } from "./field-values.ts";
import type { PartNumbers } from "./numbers.ts";
import { firstName } from "./renames.ts";
import { compiled } from "./row-functions.ts";

type Values = Readonly<Record<string, unknown>>;
type Writes = Pick<WriteDigests, "add">;
type AddRow = (writes: Writes, key: number, before: Values | undefined, row: Values | undefined) => void;

/** The state, a table, a list, a timer or an effect. */
export interface DigestedRecord {
  /** Present name with that of the service: `desk.rooms`. */
  readonly path: string;
  /** Identifies it in every build, whatever it is renamed to. */
  readonly place: string;
  readonly fields: Readonly<Record<string, FieldDefinition | AnyTable>>;
  readonly places: PartNumbers;
}

interface Column {
  readonly name: string;
  readonly initial: unknown;
  readonly part: WrittenPart;
  readonly entries: RowDigest | undefined;
}

/**
 * Adds the changes of rows to a digest for each field, by which a later build finds that it would have written something else.
 *
 * A change adds the hash of the new value and subtracts that of the old one. So a digest depends only on the net change, and a
 * handler may write in another order, twice, or not at all where nothing changes. A field that keeps its default adds nothing,
 * so a new one is no difference. Digests are stored: the hash must not change.
 */
export class RowDigest {
  /** Has the digest of which rows exist. */
  readonly part: WrittenPart;
  private readonly columns: readonly Column[];
  private readonly addFields: AddRow;

  constructor({ path, place, fields, places }: DigestedRecord, enums: Enums) {
    this.part = writtenPart(path, place);
    this.columns = Object.entries(fields).flatMap(([name, field]): Column[] => {
      if (field.kind === "table") return [];
      const own = recordIn({ path, place, fields, places }, name);
      const entries = field.kind === "group" ? new RowDigest(own, enums) : undefined;
      return [{ name, initial: defaultOf(field, enums), part: writtenPart(own.path, own.place), entries }];
    });
    this.addFields = fieldsAdder(this.columns);
  }

  get parts(): WrittenPart[] {
    return [this.part, ...this.columns.flatMap(({ part, entries }) => entries?.parts ?? [part])];
  }

  /** @param key hash of the row's key @param before undefined for a new row @param row undefined for a deleted one */
  add(writes: Writes, key: number, before: Values | undefined, row: Values | undefined): void {
    if ((before === undefined) !== (row === undefined)) writes.add(this.part, row === undefined ? -key : key);
    this.addFields(writes, key, before, row);
  }

  addList(writes: Writes, key: number, before: readonly Values[], list: readonly Values[]): void {
    for (let at = 0; at < Math.max(before.length, list.length); at++) {
      if (before[at] !== list[at]) this.add(writes, mixed(key, at), before[at], list[at]);
    }
  }
}

/** Compiles the loop over a row's fields: reading them by a name in a variable costs the wallet example a tenth of its throughput. */
function fieldsAdder(columns: readonly Column[]): AddRow {
  const constants = columns.map(
    (_, at) => `{ initial: initial${at}, part: part${at}, entries: entries${at} }`,
  );
  const steps = columns.map(({ name, entries }, at) => {
    const [was, is] = ["before", "row"].map((from) => `${from}?.[${JSON.stringify(name)}] ?? initial${at}`);
    const add = entries
      ? `entries${at}.addList(writes, key, was, is)`
      : `writes.add(part${at}, (hashOf(is, key) - hashOf(was, key)) | 0)`;
    return `{ const was = ${was}, is = ${is}; if (was !== is) ${add}; }`;
  });
  return compiled<(of: readonly Column[], hash: typeof hashOf) => AddRow>(
    `[${constants.join(", ")}], hashOf`,
    `(writes, key, before, row) => { ${steps.join(" ")} }`,
  )(columns, hashOf);
}

/** Returns a table, list or field of a record. */
export function recordIn({ path, place, fields, places }: DigestedRecord, name: string): DigestedRecord {
  const [field, number] = [fields[name]!, places[name]!];
  return {
    path: `${path}.${name}`,
    place: `${place}.${firstName(name, number)} ${number.since ?? 1}`,
    fields: "fields" in field ? field.fields : {},
    places: number.fields ?? {},
  };
}

/** Hashes the value of a field to 32 bits. */
export function hashOf(value: unknown, seed: number = 0): number {
  if (typeof value === "number") return mixed(mixed(seed, value), Math.floor(value / 4_294_967_296));
  return hashOfOther(value, seed);
}

function hashOfOther(value: unknown, seed: number): number {
  if (typeof value === "boolean" || value === undefined) {
    return mixed(seed, value === undefined ? -1 : +value);
  }
  if (value instanceof Uint8Array) return value.reduce(mixed, mixed(seed, value.length));
  const text = `${value as string | bigint}`;
  let hash = mixed(seed, text.length);
  for (let at = 0; at < text.length; at++) hash = mixed(hash, text.charCodeAt(at));
  return hash;
}

/** Returns what a change of one part adds to a digest of several. The factor is odd, so no change is lost. */
export function weighted({ id }: WrittenPart, change: number): number {
  return Math.imul(id | 1, change);
}

function writtenPart(path: string, place: string): WrittenPart {
  return { path, id: hashOf(place), digest: 0, isWritten: false, total: 0 };
}

function mixed(hash: number, word: number): number {
  const once = Math.imul((hash + 0x3c6ef372) ^ word, 0x7feb352d);
  const twice = Math.imul(once ^ (once >>> 15), 0x846ca68b);
  return twice ^ (twice >>> 16);
}
