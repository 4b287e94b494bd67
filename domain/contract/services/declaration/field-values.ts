import type { EnumDefinition, FieldDefinition } from "../../contract.ts";
import { camel } from "../../wire/schema/names.ts";
import { flag, list, number, type StoredField, text } from "../state/stored-entity.ts";
import { integerRange } from "../../values/integer-kinds.ts";
import { isFixedText, isUtf8Text } from "../../values/text.ts";
import { storedBytesMax } from "../../values/personal.ts";
import type { PartNumber } from "./numbers.ts";

export type Enums = Readonly<Record<string, EnumDefinition>>;

/** Returns the value of a field before a handler sets it: that of `whenAbsent`, or zero, false, empty. */
export function defaultOf(field: FieldDefinition, enums: Enums): unknown {
  const { absent } = field;
  if (field.kind === "enum") {
    const values = Object.entries(enums[field.of]!.values);
    return (values.find(([name]) => camel(name) === absent) ?? values[0]!)[1];
  }
  if (absent !== undefined && typeof absent !== "object") return absent;
  if (field.optional === true) return undefined;
  switch (field.kind) {
    case "bool":
      return false;
    case "ascii":
    case "utf8":
      return "";
    case "data":
      return new Uint8Array(0);
    case "group":
      return Object.freeze([]);
    case "u64":
      return 0n;
    default:
      return 0;
  }
}

/** Returns the default of a field that the declaration no longer has. */
export function defaultOfForm(form: string): unknown {
  if (form.endsWith("?")) return undefined;
  const defaults: Readonly<Record<StoredForm, unknown>> = {
    number: 0,
    flag: false,
    text: "",
    u64: 0n,
    data: new Uint8Array(0),
    group: Object.freeze([]),
  };
  return defaults[form as StoredForm];
}

/** Makes the function that checks if snapshots can hold a value of a field that the declaration no longer has. */
export function formCheck(form: string): (value: unknown) => boolean {
  const checks: Readonly<Record<StoredForm, (value: unknown) => boolean>> = {
    number: Number.isSafeInteger,
    flag: (value) => typeof value === "boolean",
    text: (value) => isUtf8Text(value as string, Infinity),
    u64: (value) => typeof value === "bigint",
    data: (value) => value instanceof Uint8Array,
    group: Array.isArray,
  };
  const fits = checks[form.replace("?", "") as StoredForm];
  return form.endsWith("?") ? (value) => value === undefined || fits(value) : fits;
}

/** True if a value says more than its field's default. */
export function isData(value: unknown, initial: unknown): boolean {
  if (value === undefined || value === null) return false;
  return typeof value === "object" ? (value as ArrayLike<unknown>).length > 0 : value !== initial;
}

/** Returns a field with the limit that it has in a version. */
export function fieldIn(
  version: number,
  field: FieldDefinition,
  { limitsBefore = {} }: PartNumber,
): FieldDefinition {
  const [, limit] = Object.entries(limitsBefore).find(([end]) => version < Number(end)) ?? [];
  return limit === undefined ? field : ({ ...field, ...limit } as FieldDefinition);
}

/** Makes a check that follows the limits of a widened field through the versions. */
export function versionedCheck(
  field: FieldDefinition,
  place: PartNumber,
  checkOf: (field: FieldDefinition) => (value: unknown) => boolean,
): (value: unknown, version: number) => boolean {
  if (place.limitsBefore === undefined) return checkOf(field);
  const checks: ((value: unknown) => boolean)[] = [];
  return (value, version) => (checks[version] ??= checkOf(fieldIn(version, field, place)))(value);
}

/** Makes the function that checks if a field can hold a value. */
export function valueCheck(field: FieldDefinition, enums: Enums): (value: unknown) => boolean {
  const fits = presentCheck(field, enums);
  return field.optional === true ? (value) => value === undefined || fits(value) : fits;
}

function presentCheck(field: FieldDefinition, enums: Enums): (value: unknown) => boolean {
  switch (field.kind) {
    case "bool":
      return (value) => typeof value === "boolean";
    case "ascii":
      return (value) => typeof value === "string" && isFixedText(value, field);
    case "utf8": {
      const bytesMax = storedBytesMax(field);
      return (value) => typeof value === "string" && isUtf8Text(value, bytesMax);
    }
    case "data":
      return (value) => value instanceof Uint8Array && value.length <= field.bytesMax;
    case "group": {
      const checks = Object.entries(field.fields).map(
        ([name, part]) => [name, valueCheck(part, enums)] as const,
      );
      const isEntry = (entry: Readonly<Record<string, unknown>>): boolean =>
        checks.every(([name, fits]) => fits(entry[name]));
      return (value) => Array.isArray(value) && value.length <= field.entriesMax && value.every(isEntry);
    }
    case "enum": {
      const values = new Set<unknown>(Object.values(enums[field.of]!.values));
      return (value) => values.has(value);
    }
    case "set":
      return (value) => Number.isInteger(value) && (value as number) >= 0 && (value as number) < 2 ** 32;
    case "u64":
      return (value) => typeof value === "bigint" && BigInt.asUintN(64, value) === value;
    default: {
      const [min, max] = integerRange(field.kind, field.optional === true).map(Number);
      return (value) => Number.isInteger(value) && (value as number) >= min! && (value as number) <= max!;
    }
  }
}

/** Form of a field in snapshots. A later field of the same form can read the value. */
export type StoredForm = "number" | "flag" | "text" | "u64" | "data" | "group";

export function storedForm({ kind }: FieldDefinition): StoredForm {
  if (kind === "bool") return "flag";
  if (kind === "ascii" || kind === "utf8") return "text";
  return kind === "u64" || kind === "data" || kind === "group" ? kind : "number";
}

/**
 * @param form with `?` for an optional field
 * @param fields of a group's entries, as they are stored
 */
export function storedFieldOf(
  name: string,
  form: string,
  fields: Readonly<Record<string, StoredField<unknown>>>,
): StoredField<unknown> {
  const field = {
    number,
    flag,
    text,
    u64: converted(String, BigInt),
    data: converted(
      (bytes: Uint8Array) => bytes.toBase64(),
      (value) => Uint8Array.fromBase64(value),
    ),
    group: list(`${name}Count`, fields),
  }[form.replace("?", "") as StoredForm] as StoredField<unknown>;
  return form.endsWith("?") ? optionalField(`has ${name}`, field) : field;
}

/** Stores a value as text. */
function converted<Value>(
  write: (value: Value) => string,
  read: (text: string) => Value,
): StoredField<Value> {
  return {
    write: (writer, name, value) => writer.text(name, write(value)),
    read: (reader, name) => read(reader.text(name)),
  };
}

/** Stores a field behind 1, or only 0 for an absent one. */
function optionalField(flagName: string, field: StoredField<unknown>): StoredField<unknown> {
  return {
    write(writer, name, value, version) {
      writer.number(flagName, value === undefined ? 0 : 1);
      if (value !== undefined) field.write(writer, name, value, version);
    },
    read: (reader, name, version) =>
      reader.number(flagName) === 0 ? undefined : field.read(reader, name, version),
  };
}
