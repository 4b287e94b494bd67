import { copyEmpty, emptyMessage } from "@lockstep/domain/contract/wire/codec/empty-message";
import {
  fieldSize,
  findGrowth,
  firstVersion,
  messageShape,
  type Shape,
} from "@lockstep/domain/contract/wire/codec/shape";
import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { fieldForm } from "@lockstep/domain/contract/wire/json/json";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import { contractSchema } from "@lockstep/domain/contract/wire/schema/contract-schema";
import { integerRange } from "@lockstep/domain/contract/values/integer-kinds";
import { MOMENT } from "@lockstep/domain/contract/values/moment";
import type { CommandLayout, FieldLayout, Layouts, Plain, ReplyLayout } from "../client/binary/layouts.ts";
import { embeddedRejectionsOf } from "@lockstep/domain/contract/errors/embedded-rejections";

const HEADER_BYTES = 8;
const GROUP_HEADER_BYTES = 4;

type Definitions = Readonly<Record<string, FieldDefinition>>;

/** Describes a command and its replies for clients that encode without the contract. Messages that are not plain are left out. */
export function layoutsOf(
  contract: Contract,
  command: MessageProtocol,
  replies: readonly MessageProtocol[],
): Layouts {
  return {
    command: commandLayout(contract, command),
    replies: replies.flatMap((reply) => replyLayout(contract, reply) ?? []),
  };
}

function commandLayout(contract: Contract, message: MessageProtocol): CommandLayout | undefined {
  const shape = shapeOf(contract, message);
  const version = firstVersion(shape);
  const fields: FieldLayout[] = [];
  for (const [name, definition] of Object.entries(message.definition.fields)) {
    const isLater = (definition.since ?? 0) > version;
    // The node checks that a moment is not in seconds or milliseconds.
    const isPlain = !isLater && !("unit" in definition && definition.unit === MOMENT);
    const field = isPlain ? fieldLayout(contract, shape, name, definition) : undefined;
    if (field !== undefined) fields.push(field);
    else if (!leavesNoTrace(definition, isLater)) return undefined;
  }
  return { empty: bytesOfEmpty(shape, version), fields };
}

/** True if a message without the field has the bytes of an empty message in its place. */
function leavesNoTrace({ absent, fallback, kind, optional }: FieldDefinition, isLater: boolean): boolean {
  if (absent !== undefined) return false;
  return optional === true || ["group", "utf8", "data"].includes(kind) || (isLater && fallback !== undefined);
}

function replyLayout(contract: Contract, message: MessageProtocol): ReplyLayout | undefined {
  const shape = shapeOf(contract, message);
  const definitions = message.definition.fields;
  const groups: ReplyLayout["groups"][number][] = [];
  const parts = omittedTextSince(definitions) === Infinity ? shape.parts : shape.parts.slice(0, -1);
  for (const part of parts) {
    if (part.kind !== "group" || part.entry.parts.length > 0) return undefined;
    const { fields: ofEntry } = definitions[part.plainName] as { readonly fields: Definitions };
    if (embeddedRejectionsOf(ofEntry).length > 0) return undefined;
    const fields = blockLayout(contract, part.entry, ofEntry);
    if (fields === undefined) return undefined;
    groups.push({ name: part.plainName, fields });
  }
  const fields = blockLayout(contract, shape, definitions);
  const version = Math.max(firstVersion(shape), ...findGrowth({ ...shape, parts }));
  return fields && { type: contract.schemaId * 65_536 + message.templateId, version, fields, groups };
}

/** Returns the version that added a text at the end, if JSON omits it while it is empty; so do layouts. Otherwise Infinity. */
function omittedTextSince(definitions: Definitions): number {
  const last = Object.values(definitions).at(-1);
  return last !== undefined && "omitsEmpty" in last ? (last.since ?? 0) : Infinity;
}

/**
 * Returns the test of whether a reply's layout gives all that its JSON would. It does not if the reply lacks fields, has
 * a text that the layout omits, or holds a rejection, which JSON explains.
 */
export function plainReplyTest(
  { definition }: MessageProtocol,
  layout: ReplyLayout,
): (view: DataView, offset: number) => boolean {
  const textSince = omittedTextSince(definition.fields);
  const rejectionsAt = embeddedRejectionsOf(definition.fields).map(
    ({ field }) => HEADER_BYTES + layout.fields.find(({ name }) => name === field)!.at,
  );
  return (view, offset) => {
    const version = view.getUint16(offset + 6, true);
    if (version < layout.version) return false;
    for (const at of rejectionsAt) if (view.getUint16(offset + at, true) !== 0) return false;
    if (version < textSince) return true;
    let at = offset + HEADER_BYTES + view.getUint16(offset, true);
    for (let left = layout.groups.length; left > 0; left--) {
      at += GROUP_HEADER_BYTES + view.getUint16(at, true) * view.getUint16(at + 2, true);
    }
    return view.getUint32(at, true) === 0;
  };
}

/** @returns undefined unless all fields of the block are plain */
function blockLayout(contract: Contract, shape: Shape, definitions: Definitions): FieldLayout[] | undefined {
  const fields = shape.fields.flatMap(
    ({ name }) => fieldLayout(contract, shape, name, definitions[name]) ?? [],
  );
  return fields.length === shape.fields.length ? fields : undefined;
}

function fieldLayout(
  contract: Contract,
  shape: Shape,
  name: string,
  definition: FieldDefinition,
): FieldLayout | undefined {
  const field = shape.fields.find((each) => each.name === name);
  if (field === undefined) return undefined;
  const isOptional = definition.optional === true;
  const { absent } = definition;
  const common = {
    name,
    at: field.offset,
    size: fieldSize(field),
    isId: definition.kind === "id",
    isOptional,
    absent,
  };
  switch (definition.kind) {
    case "bool":
      return { ...common, min: 0, max: 1, values: [false, true] };
    case "enum": {
      const numbers = Object.values(contract.enums[definition.of].values);
      const form = fieldForm(contract, name, definition);
      const max = Math.max(...numbers);
      const values = Array.from({ length: max + 1 }, (_, number) =>
        numbers.includes(number) ? (form.toJson(number) as Plain) : null,
      );
      return { ...common, min: 0, max, values };
    }
    case "u8":
    case "u16":
    case "u32":
    case "i32":
    case "u53":
    case "i53":
    case "id": {
      const [min, max] = integerRange(definition.kind, isOptional).map(Number);
      return { ...common, min, max };
    }
    default:
      return undefined;
  }
}

function shapeOf(contract: Contract, { templateId }: MessageProtocol): Shape {
  const schema = { ...contractSchema(contract), isActivated: true } as const;
  return messageShape(
    schema,
    schema.messages.find(({ id }) => id === templateId)!,
  );
}

function bytesOfEmpty(shape: Shape, version: number): number[] {
  const empty = emptyMessage(shape, version);
  const bytes = new Uint8Array(empty.length + 8);
  copyEmpty(new DataView(bytes.buffer), 0, empty);
  return [...bytes.subarray(0, empty.length)];
}
