import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { MOMENT, readMoment } from "@lockstep/domain/contract/values/moment";
import { currencyOf } from "@lockstep/domain/contract/values/money";
import { UnitError } from "@lockstep/gateway/client";
import { dateOf } from "@lockstep/gateway/http/csv";
import type { FieldForm } from "@lockstep/gateway/http/field-forms";
import { decimalAmount, nameWithout } from "./amounts.ts";
import type { Conversion, Unit } from "./unit.ts";

/** Option of a request that turns the readable fields of its reply on or off. */
export const DECIMALS_OPTION = "decimals";

/** A symbol, decimal or date that stands for an integer of the contract. */
export interface ReadableField extends Conversion {
  /** `price` */
  readonly name: string;
  /** Field of the contract: `priceTicks`. */
  readonly field: string;
  /** Unit whose instrument gives the scale; undefined for a date, or an amount in a fixed currency. */
  readonly unit: Unit | undefined;
}

/** The readable fields of a message, and of the rows of its lists. */
export interface FieldTree {
  /** The message's own readable fields, by name. */
  readonly forms: ReadonlyMap<string, ReadableField>;
  /** Those of its lists that have any, by name. */
  readonly lists: ReadonlyMap<string, FieldTree>;
}

/** Derives the readable fields of a message or group from the names and units of its own fields. */
export function readableFieldsOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): ReadableField[] {
  const converted = Object.entries(fields).flatMap(([field, definition]) => {
    const unit = units.find((each) => each.formOf(field, definition) !== undefined);
    const [name, conversion] = unit?.formOf(field, definition) ?? dateOrMoney(field, definition) ?? [field];
    return name in fields || conversion === undefined ? [] : [{ field, name, unit, ...conversion }];
  });
  const derived = units.flatMap((unit) =>
    (unit.derivedOf?.(fields) ?? []).map((member): ReadableField => ({
      ...member,
      unit,
      read: () => undefined,
      write: (_value, { thing: instrument }) =>
        instrument === undefined ? undefined : member.write(instrument),
    })),
  );
  return [...converted, ...derived];
}

export function fieldTreeOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): FieldTree {
  const lists = Object.entries(fields).flatMap(([name, field]) => {
    const tree = field.kind === "group" ? fieldTreeOf(field.fields, units) : undefined;
    return tree === undefined || isEmpty(tree) ? [] : [[name, tree] as const];
  });
  const own = readableFieldsOf(fields, units).map((readable) => [readable.name, readable] as const);
  return { forms: new Map(own), lists: new Map(lists) };
}

export const isEmpty = (tree: FieldTree): boolean => tree.forms.size + tree.lists.size === 0;

/** True if a request, or a row of one of its lists, has a readable field. Called for every request. */
export function hasReadableFields(tree: FieldTree, given: Readonly<Record<string, unknown>>): boolean {
  for (const name in given) {
    if (tree.forms.has(name)) return true;
    const rowTree = tree.lists.get(name);
    const rows = given[name];
    if (rowTree === undefined || !Array.isArray(rows)) continue;
    if (rows.some((row) => typeof row === "object" && row !== null && hasReadableFields(rowTree, row))) {
      return true;
    }
  }
  return false;
}

/** Gives the JSON Schemas of the readable fields, and for a request that of the option `decimals`. */
export function describeReadableFields(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
  of: "request" | "reply",
): FieldForm[] {
  const described = readableFieldsOf(fields, units).map(
    ({ field, name, example, doc = fields[field]!.doc }) => {
      const format = /^\d+\.\d+$/.test(example) ? { format: "decimal" } : {};
      return {
        field,
        name,
        schema: { type: "string", ...format, description: `${doc}, such as ${example}` },
      };
    },
  );
  return of === "reply" || DECIMALS_OPTION in fields
    ? described
    : [...described, { field: undefined, name: DECIMALS_OPTION, schema: DECIMALS_SCHEMA }];
}

const DECIMALS_SCHEMA = {
  type: "boolean",
  description:
    "true to add symbols, decimals and dates to the numbers of the response; absent: true if the request has any",
};

/** Returns the conversion that needs no instrument: of a date, or of an amount in a currency that the contract names. */
function dateOrMoney(
  field: string,
  definition: FieldDefinition,
): readonly [name: string, conversion: Conversion] | undefined {
  const { unit = "" } = definition;
  if (unit === MOMENT) return [nameWithout("Us", field, "Date"), date];
  const currency = currencyOf(unit);
  return currency && decimalAmount(field, definition, () => currency);
}

const date: Conversion = {
  example: "2026-01-31T09:30:00Z",
  read(text) {
    const us = readMoment(text);
    if (typeof us === "string") throw new UnitError("time", text, us);
    return us;
  },
  // Spreadsheets recognise a date without a zone.
  write: (us, _scope, isTable) => (isTable ? dateOf(us).slice(0, 19).replace("T", " ") : dateOf(us)),
};
