import { readI53, readU53 } from "@lockstep/domain/contract/values/integers";
import { contractSchema } from "@lockstep/domain/contract/wire/schema/contract-schema";
import type { Contract } from "@lockstep/domain/contract/contract";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";

/**
 * Makes a function that reads one field of a message as the text that JSON would show. A number is read straight from
 * its bytes, so that an event is not decoded only to see that its key has no reader.
 */
export function fieldReader(
  contract: Contract,
  message: MessageProtocol,
  name: string,
): (view: DataView, offset: number) => string {
  const readNumber = numberReader(contract, message, name);
  if (readNumber !== undefined) return (view, offset) => String(readNumber(view, offset));
  return (view, offset) => textOf(message.toJson(view, offset)[name]);
}

/** Makes a function that reads an integer field straight from its bytes; `undefined` for a field of another kind. */
export function numberReader(
  contract: Contract,
  message: MessageProtocol,
  name: string,
): ((view: DataView, offset: number) => number) | undefined {
  const block = contractSchema(contract).messages.find(({ id }) => id === message.templateId);
  const field = block?.fields.find((candidate) => candidate.name === name);
  if (field?.type.kind !== "encoding" || field.type.length !== 1) return undefined;
  const at = HEADER_BYTES + field.offset;
  switch (field.type.primitive) {
    case "uint8":
      return (view, offset) => view.getUint8(offset + at);
    case "uint16":
      return (view, offset) => view.getUint16(offset + at, true);
    case "uint32":
      return (view, offset) => view.getUint32(offset + at, true);
    case "int32":
      return (view, offset) => view.getInt32(offset + at, true);
    case "uint64":
      return (view, offset) => readU53(view, offset + at);
    case "int64":
      return (view, offset) => readI53(view, offset + at);
    default:
      return undefined;
  }
}

/**
 * Returns true if `fieldReader` could return the text for that field: AAPL is no market's number, and 01 is written 1.
 */
export function isValueOf({ jsonSchema }: MessageProtocol, name: string, text: string): boolean {
  const properties = jsonSchema["properties"] as Readonly<Record<string, FieldSchema>>;
  const { enum: names, pattern, minimum, maximum } = properties[name];
  if (names !== undefined) return names.includes(text);
  if (pattern !== undefined) return new RegExp(pattern).test(text);
  if (minimum === undefined || maximum === undefined) return true;
  return /^(0|-?[1-9]\d*)$/.test(text) && Number(text) >= minimum && Number(text) <= maximum;
}

interface FieldSchema {
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** Converts a key to text: a number, text or an enum's name has a plain form; any other value is written as JSON. */
function textOf(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

const HEADER_BYTES = 8;
