import type { Contract, FieldDefinition } from "../../contract.ts";
import { camel } from "../schema/names.ts";
import { integerRange } from "../../values/integer-kinds.ts";
import { MOMENT } from "../../values/moment.ts";
import { customFieldsSchema } from "./custom-fields-form.ts";
import { offeredNames } from "./set-names.ts";

/** JSON Schema 2020-12, which OpenAPI 3.1 uses. */
export interface JsonSchema {
  readonly [keyword: string]: unknown;
}

/**
 * Describes the JSON that `jsonForm` reads and writes.
 *
 * @param direction `in` for requests, which may write moments as dates
 */
export function jsonSchema(
  contract: Contract,
  doc: string,
  fields: Readonly<Record<string, FieldDefinition>>,
  direction: "in" | "out" = "out",
): JsonSchema {
  const entries = Object.entries(fields);
  return {
    type: "object",
    description: doc,
    properties: Object.fromEntries(
      entries.map(([name, field]) => [
        name,
        { ...fieldSchema(contract, field, direction), ...annotations(field, direction) },
      ]),
    ),
    required: entries.filter(([, field]) => isRequired(field)).map(([name]) => name),
    additionalProperties: false,
  };
}

/**
 * True if a client must send the field. It may leave out lists, which are then empty, and fields with a
 * default.
 */
function isRequired(field: FieldDefinition): boolean {
  if (field.optional === true || field.fallback !== undefined || field.absent !== undefined) return false;
  return !["set", "group", "utf8", "data"].includes(field.kind);
}

function annotations({ doc, unit, absent }: FieldDefinition, direction: "in" | "out"): JsonSchema {
  const forms = unit === MOMENT && direction === "in" ? `${MOMENT}, or a date: 2026-01-31T09:30:00Z` : unit;
  const description = unit === undefined ? doc : `${doc} (${forms})`;
  if (absent === undefined) return { description };
  if (typeof absent !== "object") return { description, default: absent };
  const values = Object.entries(absent.values).map(
    ([name, value]) => `${value} when ${absent.by} is ${name}`,
  );
  return { description: `${description}; absent: ${values.join(", ")}` };
}

function fieldSchema(contract: Contract, field: FieldDefinition, direction: "in" | "out"): JsonSchema {
  switch (field.kind) {
    case "bool":
      return typed("boolean", field);
    case "enum": {
      const names = Object.keys(contract.enums[field.of].values).map(camel);
      return { ...typed("string", field), enum: field.optional === true ? [...names, null] : names };
    }
    case "set": {
      const names = offeredNames(contract.sets[field.of]);
      return { type: "array", items: { type: "string", enum: names }, uniqueItems: true };
    }
    case "ascii":
      return {
        ...typed("string", field),
        maxLength: field.length,
        pattern: field.unicodeSince === undefined ? "^[ -~]*$" : "^[^\\u0000-\\u001f\\u007f-\\u009f]*$",
      };
    case "utf8":
      if ("format" in field) return customFieldsSchema(field, direction);
      return { type: "string", maxLength: field.bytesMax };
    case "data":
      return { type: "string", contentEncoding: "base64", maxLength: Math.ceil(field.bytesMax / 3) * 4 };
    case "group":
      return {
        type: "array",
        maxItems: field.entriesMax,
        items: jsonSchema(contract, field.doc, field.fields, direction),
      };
    case "id":
    case "u64":
      return {
        ...typed("string", field),
        pattern: "^(0|[1-9][0-9]*)$",
        maxLength: field.kind === "id" ? 16 : 20,
      };
    default: {
      const [minimum, maximum] = integerRange(field.kind, field.optional === true).map(Number);
      const isDateTaken = field.unit === MOMENT && direction === "in";
      return { ...typed("integer", field, ...(isDateTaken ? ["string"] : [])), minimum, maximum };
    }
  }
}

function typed(type: string, field: FieldDefinition, ...others: readonly string[]): JsonSchema {
  const types = [type, ...others, ...(field.optional === true ? ["null"] : [])];
  return { type: types.length === 1 ? type : types };
}
