import type { Composite, Field, Primitive, Schema } from "../schema/schema.ts";
import { isAscii, isUtf8, isZero } from "../../values/text.ts";
import { leastBlockLength } from "./growth.ts";
import { unicodeSince } from "./shape.ts";
import { isRange, rangeCheck } from "./range-checks.ts";
import type { Scalar } from "./scalar.ts";
import { scalarOf } from "./scalar.ts";
import type { DataPart, GroupPart, Shape } from "./shape.ts";
import {
  elementSize,
  endOfField,
  fieldSize,
  isArray,
  memberAccess,
  propertyName,
  storedFields,
} from "./shape.ts";

/** Checks bytes from outside in full. @returns the error, for the sender; undefined if there is none */
export type Validator = (view: DataView, offset: number, length: number) => string | undefined;

/** Checks the bytes after a message's header, whose template and schema are already checked. */
export type BodyValidator = (
  view: DataView,
  offset: number,
  length: number,
  blockLength: number,
  version: number,
) => string | undefined;

/** Makes the function that checks the bytes of a message from outside before any decoder reads them. */
export function messageValidator(shape: Shape): Validator {
  const { schema, base, origin, message } = shape;
  const [blockLengthOf, templateIdOf, schemaIdOf, versionOf] = [
    "blockLength",
    "templateId",
    "schemaId",
    "version",
  ].map((name) => memberAccess(schema, schema.header, name).get);
  const checkBody = bodyValidator(shape);
  return (view, offset, length) => {
    if (length < origin) return `${base} has ${length} bytes, fewer than a message header's ${origin}`;
    const templateId = templateIdOf(view, offset);
    const schemaId = schemaIdOf(view, offset);
    if (templateId !== message?.id) return `template ${templateId} is not ${base}, ${message?.id}`;
    if (schemaId !== schema.id) return `schema ${schemaId} is not ${schema.name}, ${schema.id}`;
    return checkBody(view, offset, length, blockLengthOf(view, offset), versionOf(view, offset));
  };
}

export function bodyValidator(shape: Shape): BodyValidator {
  const { schema, base, origin, parts } = shape;
  const checkBlock = blockCheck(shape);
  const checkParts = partsCheck(shape);
  return (view, offset, length, blockLength, version) => {
    const end = offset + length;
    const problem = checkBlock(view, offset + origin, end, blockLength, version);
    if (problem !== undefined) return problem;
    const partsAt = offset + origin + blockLength;
    const at = parts.length === 0 ? partsAt : checkParts(view, partsAt, end, version);
    if (typeof at === "string") return at;
    if (at === end || version > schema.version || (end - at < 8 && isZero(view, at, end))) return undefined;
    return `${base} is followed by ${end - at} bytes that are not padding`;
  };
}

type BlockCheck = (
  view: DataView,
  at: number,
  end: number,
  blockLength: number,
  version: number,
) => string | undefined;

/** Checks the block of a message or entry. It must hold the fields of its version, and may be longer. */
function blockCheck(shape: Shape): BlockCheck {
  const { path, schema } = shape;
  const checks = storedFields(shape).flatMap((field) => fieldChecks(shape, field));
  const areInRange = rangeCheck(checks);
  const others = checks.filter((check) => !isRange(check));
  const least: number[] = [];
  return (view, at, end, blockLength, version) => {
    const known = Math.min(version, schema.version);
    const leastLength = (least[known] ??= leastBlockLength(shape, known));
    if (blockLength < leastLength) {
      return `${path} has a block of ${blockLength} bytes; it takes ${leastLength}`;
    }
    if (blockLength > end - at) {
      return `${path} has a block of ${blockLength} bytes, but ${end - at} are left`;
    }
    for (const check of areInRange(view, at, blockLength) ? others : checks) {
      const problem = blockLength < check.blockEnd ? undefined : problemOf(check, view, at, version);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}

function problemOf(
  { name, offset, scalar, isOptional, unicode }: FieldCheck,
  view: DataView,
  at: number,
  version: number,
): string | undefined {
  if (unicode !== undefined && version < unicode.since && !isAscii(view, at + offset, unicode.length)) {
    return `${name} is not printable ASCII, which it is in messages before version ${unicode.since}`;
  }
  const problem = scalar.problem(view, at + offset, isOptional);
  return problem === undefined ? undefined : `${name} ${problem}`;
}

export interface FieldCheck {
  readonly name: string;
  readonly offset: number;
  /**
   * End of the field in the block, where blocks of older writers may be shorter; 0 if every writer has the
   * field.
   */
  readonly blockEnd: number;
  readonly primitive: Primitive;
  readonly order: Schema["byteOrder"];
  readonly scalar: Scalar;
  readonly isOptional: boolean;
  /** Text that is ASCII in messages before a version; undefined for other fields. */
  readonly unicode?: { readonly since: number; readonly length: number } | undefined;
}

function fieldChecks(shape: Shape, field: Field): FieldCheck[] {
  const name = `${shape.path}.${propertyName(field.name)}`;
  const blockEnd = field.since > 0 ? endOfField(field) : 0;
  const { type } = field;
  if (type.kind === "composite") return memberChecks(shape, type, name, field.offset, blockEnd);
  const check = {
    name,
    offset: field.offset,
    blockEnd,
    primitive: type.primitive,
    order: shape.schema.byteOrder,
    scalar: scalarOf(type, shape.schema.byteOrder),
    isOptional: field.presence === "optional",
    unicode: unicodeSince(field) > 0 ? { since: unicodeSince(field), length: fieldSize(field) } : undefined,
  };
  if (!isArray(field)) return [check];
  const size = elementSize(field);
  return Array.from({ length: (type as { length: number }).length }, (_, i) => ({
    ...check,
    offset: field.offset + i * size,
  }));
}

function memberChecks(
  shape: Shape,
  composite: Composite,
  name: string,
  offset: number,
  blockEnd: number,
): FieldCheck[] {
  return composite.members.flatMap((member): FieldCheck[] => {
    const { type } = member;
    const presence = type.kind === "encoding" ? type.presence : "required";
    if (presence === "constant") return [];
    const field: Field = { name: member.name, id: 0, doc: "", offset: 0, since: 0, presence, type };
    return fieldChecks(shape, field).map((check) => ({
      ...check,
      name: `${name}.${check.name.slice(shape.path.length + 1)}`,
      offset: offset + member.offset + check.offset,
      blockEnd,
    }));
  });
}

/** Checks the groups and data from `at`. @returns the offset of their end, or the error */
type PartCheck = (view: DataView, at: number, end: number, version: number) => number | string;

function partsCheck(shape: Shape): PartCheck {
  const checks = shape.parts.map((part) => ({
    since: part.since,
    check: part.kind === "group" ? groupCheck(part) : dataCheck(part),
  }));
  return (view, begin, end, version) => {
    let at = begin;
    for (const { since, check } of checks) {
      if (version < since) continue;
      const next = check(view, at, end, version);
      if (typeof next === "string") return next;
      at = next;
    }
    return at;
  };
}

function groupCheck({ path, entry, headerSize, max, ...part }: GroupPart): PartCheck {
  const checkBlock = blockCheck(entry);
  const checkParts = partsCheck(entry);
  return (view, start, end, version) => {
    if (end - start < headerSize) return `${path} is missing: ${end - start} bytes are left`;
    const blockLength = part.blockLength.get(view, start);
    const count = part.count.get(view, start);
    if (count > max) return `${path} has ${count} entries; it takes at most ${max}`;
    let at = start + headerSize;
    for (let i = 0; i < count; i++) {
      const problem = checkBlock(view, at, end, blockLength, version);
      if (problem !== undefined) return problem;
      const next = checkParts(view, at + blockLength, end, version);
      if (typeof next === "string") return next;
      at = next;
    }
    return at;
  };
}

function dataCheck({ path, headerSize, max, length, text }: DataPart): PartCheck {
  return (view, at, end) => {
    if (end - at < headerSize) return `${path} is missing: ${end - at} bytes are left`;
    const bytes = length.get(view, at);
    if (bytes > max) return `${path} has ${bytes} bytes; it takes at most ${max}`;
    if (bytes > end - at - headerSize) return `${path} runs over the end of the message`;
    const begin = at + headerSize;
    if (text === "utf8" && !isUtf8(view, begin, bytes)) return `${path} is not UTF-8`;
    if (text === "ascii" && !isAscii(view, begin, bytes)) return `${path} is not printable ASCII`;
    return begin + bytes;
  };
}
