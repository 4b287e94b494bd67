import type { Contract, FieldDefinition } from "../../contract.ts";
import { fieldForm, type JsonObject } from "../json/json.ts";
import { contractSchema } from "../schema/contract-schema.ts";
import type { Field } from "../schema/schema.ts";
import { readUtf8 } from "../../values/text.ts";
import { endOfEntry, endOfPart, fallbackOf } from "./decoder.ts";
import { scalarOf } from "./scalar.ts";
import { type DataPart, endOfField, type GroupPart, messageShape, type Part, type Shape } from "./shape.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;
/** @param blockLength length of the writer's block; the writer may be older or newer */
type BlockReader<Value> = (view: DataView, at: number, blockLength: number, version: number) => Value;
type PartReader = (view: DataView, at: number, version: number) => unknown;

/**
 * Compiles the function that makes a message's JSON form straight from its bytes. With a statement for each field, V8 knows
 * the object's shape and inlines the readers, which a loop over the fields prevents.
 */
export function messageJson(
  contract: Contract,
  name: string,
  fields: Fields,
): (view: DataView, offset: number) => JsonObject {
  const schema = contractSchema(contract);
  const shape = messageShape(
    schema,
    schema.messages.find((message) => message.name === name)!,
  );
  const read = objectReader(contract, shape, fields);
  return (view, offset) =>
    read(view, offset + shape.origin, view.getUint16(offset, true), view.getUint16(offset + 6, true));
}

/** Makes the function that writes a message as JSON text. */
export function messageText(
  contract: Contract,
  name: string,
  fields: Fields,
): (view: DataView, offset: number) => string {
  const toJson = messageJson(contract, name, fields);
  return (view, offset) => JSON.stringify(toJson(view, offset));
}

function objectReader(contract: Contract, shape: Shape, fields: Fields): BlockReader<JsonObject> {
  const constants: unknown[] = [];
  const constant = (value: unknown): string => `c${constants.push(value) - 1}`;
  const statements = Object.entries(fields).map(([name, definition]) => {
    const form = fieldForm(contract, `${shape.path}.${name}`, definition);
    const field = shape.fields.find((candidate) => candidate.name === name);
    const part = shape.parts.find((candidate) => candidate.plainName === name);
    const value =
      field === undefined
        ? `${constant(partReader(contract, shape, part!, definition))}(view, at, blockLength, version)`
        : fieldExpression(shape, field, constant);
    const json = part?.kind === "group" ? "value" : `${constant(form)}.toJson(value)`;
    return `value = ${value};
      if (value !== undefined && value !== ${constant(form.none)}) json[${JSON.stringify(name)}] = ${json};`;
  });
  const body = `const json = {}; let value; ${statements.join("\n")} return json;`;
  const names = constants.map((_, at) => `c${at}`);
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only numbers and quoted names of the contract.
  const make = new Function(...names, `return (view, at, blockLength, version) => { ${body} };`);
  return make(...constants) as BlockReader<JsonObject>;
}

/** Writes the expression for a field's value, which is undefined if the field is absent. */
function fieldExpression(shape: Shape, field: Field, constant: (value: unknown) => string): string {
  if (field.type.kind === "composite") {
    throw new Error(
      `${shape.path}.${field.name} has a composite type, which this codec does not support; declare its members as separate fields`,
    );
  }
  const { read, isNull, nullValue } = scalarOf(field.type, shape.schema.byteOrder);
  const isOptional = field.presence === "optional";
  const place = `(view, at + ${field.offset})`;
  const value = `${isOptional ? `${constant(isNull)}${place} ? undefined : ` : ""}${constant(read)}${place}`;
  if (field.since === 0) return value;
  const old = isOptional || field.fallback === undefined ? undefined : fallbackOf(field, nullValue);
  return `blockLength < ${endOfField(field)} ? ${constant(old)} : ${value}`;
}

/** Reads a group or data, which follows the block and the previous parts. */
function partReader(
  contract: Contract,
  shape: Shape,
  part: Part,
  definition: FieldDefinition,
): BlockReader<unknown> {
  const before = shape.parts.slice(0, part.ordinal);
  const read = part.kind === "data" ? dataReader(part) : groupReader(contract, part, definition);
  return (view, at, blockLength, version) => {
    let begin = at + blockLength;
    for (const other of before) begin = endOfPart(other, view, begin, version);
    return read(view, begin, version);
  };
}

function dataReader({ since, length, headerSize, text }: DataPart): PartReader {
  return (view, at, version) => {
    const bytes = version < since ? 0 : length.get(view, at);
    if (text === "utf8") return bytes === 0 ? "" : readUtf8(view, at + headerSize, bytes);
    return bytes === 0 ? NOTHING : new Uint8Array(view.buffer, view.byteOffset + at + headerSize, bytes);
  };
}

function groupReader(contract: Contract, part: GroupPart, definition: FieldDefinition): PartReader {
  const { since, entry, headerSize } = part;
  const read = objectReader(contract, entry, (definition as { readonly fields: Fields }).fields);
  return (view, begin, version) => {
    const entries: JsonObject[] = [];
    if (version < since) return entries;
    const blockLength = part.blockLength.get(view, begin);
    let at = begin + headerSize;
    for (let left = part.count.get(view, begin); left > 0; left--) {
      entries.push(read(view, at, blockLength, version));
      at = endOfEntry(entry, view, at, blockLength, version);
    }
    return entries;
  };
}

const NOTHING = new Uint8Array(0);
