import type { Contract, FieldDefinition } from "../../contract.ts";
import { contractSchema } from "../schema/contract-schema.ts";
import { fieldForm, type FieldForm } from "../json/json.ts";
import type { Field } from "../schema/schema.ts";
import { readUtf8 } from "../../values/text.ts";
import { endOfEntry, endOfPart, fallbackOf } from "./decoder.ts";
import { scalarOf } from "./scalar.ts";
import { type DataPart, endOfField, type GroupPart, messageShape, type Part, type Shape } from "./shape.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;

/**
 * Makes the function that writes a message as JSON text straight from its bytes: the text that
 * `JSON.stringify` makes of `toJson`, without the objects in between.
 */
export function messageText(
  contract: Contract,
  name: string,
  fields: Fields,
): (view: DataView, offset: number) => string {
  const schema = contractSchema(contract);
  const shape = messageShape(
    schema,
    schema.messages.find((message) => message.name === name)!,
  );
  const write = objectText(contract, shape, fields);
  return (view, offset) => {
    const blockLength = view.getUint16(offset, true);
    return write({ view, at: offset + shape.origin, blockLength, version: view.getUint16(offset + 6, true) });
  };
}

/** Fixed part of a message or of a group's entry. */
interface Block {
  readonly view: DataView;
  readonly at: number;
  /** Length of the writer's block; the writer may be older or newer. */
  readonly blockLength: number;
  readonly version: number;
}

/** @returns a value as JSON; an empty text if it is absent */
type FieldText = (block: Block) => string;
type PartText = (view: DataView, at: number, version: number) => string;

function objectText(contract: Contract, shape: Shape, fields: Fields): (block: Block) => string {
  const members = Object.entries(fields).map(([name, definition]) => {
    const form = fieldForm(contract, `${shape.path}.${name}`, definition);
    const field = shape.fields.find((candidate) => candidate.name === name);
    const text = field === undefined ? undefined : fixedText(shape, field, form);
    const part = shape.parts.find((candidate) => candidate.plainName === name);
    return {
      first: `{"${name}":`,
      further: `,"${name}":`,
      text: text ?? partText(contract, shape, part!, definition, form),
    };
  });
  return (block) => {
    let text = "";
    for (const { first, further, text: textOf } of members) {
      const value = textOf(block);
      if (value !== "") text += (text === "" ? first : further) + value;
    }
    return text === "" ? "{}" : `${text}}`;
  };
}

function fixedText(shape: Shape, field: Field, form: FieldForm): FieldText {
  const { type, offset } = field;
  if (type.kind === "composite") throw new Error(`${shape.path}.${field.name} is a composite`);
  const { read, isNull, nullValue } = scalarOf(type, shape.schema.byteOrder);
  const isOptional = field.presence === "optional";
  const end = field.since > 0 ? endOfField(field) : 0; // Older writers have a shorter block.
  const isAbsent = isOptional || field.fallback === undefined;
  const old = end === 0 || isAbsent ? "" : form.toText(fallbackOf(field, nullValue));
  return ({ view, at, blockLength }) => {
    if (blockLength < end) return old;
    if (isOptional && isNull(view, at + offset)) return "";
    return form.toText(read(view, at + offset));
  };
}

/** Writes a group or data, which follows the block and the previous parts. */
function partText(
  contract: Contract,
  shape: Shape,
  part: Part,
  definition: FieldDefinition,
  form: FieldForm,
): FieldText {
  const before = shape.parts.slice(0, part.ordinal);
  const text = part.kind === "data" ? dataText(part, form) : groupText(contract, part, definition);
  return ({ view, at, blockLength, version }) => {
    let begin = at + blockLength;
    for (const other of before) begin = endOfPart(other, view, begin, version);
    return text(view, begin, version);
  };
}

function dataText({ since, length, headerSize, text }: DataPart, form: FieldForm): PartText {
  return (view, at, version) => {
    const bytes = version < since ? 0 : length.get(view, at);
    if (text === "utf8") return form.toText(readUtf8(view, at + headerSize, bytes));
    return form.toText(
      bytes === 0 ? NOTHING : new Uint8Array(view.buffer, view.byteOffset + at + headerSize, bytes),
    );
  };
}

function groupText(contract: Contract, part: GroupPart, definition: FieldDefinition): PartText {
  const { since, entry, headerSize } = part;
  const write = objectText(contract, entry, (definition as { readonly fields: Fields }).fields);
  return (view, begin, version) => {
    if (version < since) return "[]";
    const blockLength = part.blockLength.get(view, begin);
    const count = part.count.get(view, begin);
    let at = begin + headerSize;
    let text = "";
    for (let i = 0; i < count; i++) {
      text += (i === 0 ? "" : ",") + write({ view, at, blockLength, version });
      at = endOfEntry(entry, view, at, blockLength, version);
    }
    return `[${text}]`;
  };
}

const NOTHING = new Uint8Array(0);
