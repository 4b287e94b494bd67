import type { Contract, FieldDefinition } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { jsonForm, type Member } from "../json/json.ts";
import { writtenDecimal } from "../json/parse-json.ts";
import type { MessageBuffer } from "../../message-buffer.ts";
import { contractSchema } from "../schema/contract-schema.ts";
import { base64Length, writeBase64 } from "../../values/base64.ts";
import { utf8Length, writeUtf8 } from "../../values/text.ts";
import { fallbackOf } from "./decoder.ts";
import { copyEmpty, type EmptyBytes, emptyEntry, emptyMessage, emptyParts } from "./empty-message.ts";
import { byVersion } from "./encoder.ts";
import { beginningOf, blockLengthAt, growthOf } from "./growth.ts";
import { needsUnicode } from "./oldest-version.ts";
import { scalarOf } from "./scalar.ts";
import { type DataPart, type GroupPart, mayLack, messageShape, type Shape, unicodeSince } from "./shape.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;
type Values = readonly unknown[];

/** Oldest version that can express the values that were read so far. */
interface Needed {
  version: number;
}

/** Code for a message, or for an entry of a group. */
interface Block {
  /** @returns the values of the members; undefined for unusual JSON */
  readonly read: (json: unknown, needed: Needed) => Values | undefined;
  /** @returns false for a value that turns out to be wrong */
  readonly write: (values: Values, buffer: MessageBuffer, version: number) => boolean;
}

/** Names a value in compiled code. */
type Constant = (value: unknown) => string;

/**
 * Compiles the function that encodes a message's JSON form, as `messageJson` does for the other direction.
 *
 * @returns a function that returns false for an object with a fault or a null, which it leaves to `JsonForm`
 */
export function jsonEncoder(
  contract: Contract,
  name: string,
  fields: Fields,
): (json: unknown, buffer: MessageBuffer) => boolean {
  const schema = { ...contractSchema(contract), isActivated: true } as const;
  const shape = messageShape(
    schema,
    schema.messages.find((message) => message.name === name)!,
  );
  const { read, write } = blockOf(contract, shape, fields, (version) => emptyMessage(shape, version));
  const first = beginningOf(shape);
  const needed = { version: first };
  return (json, buffer) => {
    needed.version = first;
    try {
      const values = read(json, needed);
      buffer.claim(0);
      return values !== undefined && write(values, buffer, needed.version);
    } catch (error) {
      if (error instanceof ContractError) return false;
      throw error;
    }
  };
}

/** @param emptyOf returns bytes that begin with the empty block */
function blockOf(
  contract: Contract,
  shape: Shape,
  fields: Fields,
  emptyOf: (version: number) => EmptyBytes,
): Block {
  const constants: unknown[] = [];
  const constant: Constant = (value) => `c${constants.push(value) - 1}`;
  const { members } = jsonForm(contract, shape.path, fields);
  const code = members.map((member, at) => {
    const part = shape.parts.find(({ plainName }) => plainName === member.name);
    if (part === undefined) return fieldCode(shape, member, at, constant);
    return part.kind === "group"
      ? groupCode(contract, shape, part, member, at, constant)
      : dataCode(shape, part, member, at, constant);
  });
  const empty = byVersion((version) => ({
    ...emptyOf(version),
    length: shape.origin + blockLengthAt(shape, version),
  }));
  const body = `return {
    read(json, needed) {
      if (typeof json !== "object" || json === null || Array.isArray(json)) return undefined;
      let part, unread = 0;
      for (const name in json) unread++;
      ${code.map(({ read }, at) => `let v${at}; part = json[${JSON.stringify(members[at].name)}]; ${read}`).join("\n")}
      return unread === 0 ? [${members.map((_, at) => `v${at}`).join(", ")}] : undefined;
    },
    write(values, buffer, version) {
      const empty = ${constant(empty)}(version);
      const at = buffer.extend(empty.length);
      const view = buffer.view;
      ${constant(copyEmpty)}(view, at, empty);
      ${code
        .toSorted((one, other) => one.order - other.order)
        .map(({ write }) => write)
        .join("\n")}
      return true;
    },
  };`;
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only numbers and quoted names of the contract.
  return new Function(...constants.map((_, at) => `c${at}`), body)(...constants) as Block;
}

/** Statements for one member. `read` turns `part` into the member's variable. */
interface MemberCode {
  readonly read: string;
  readonly write: string;
  /** Fields of the block come first, and then the parts in their order. */
  readonly order: number;
}

function fieldCode(shape: Shape, member: Member, nth: number, constant: Constant): MemberCode {
  const field = shape.fields.find(({ name }) => name === member.name)!;
  if (field.type.kind === "composite") {
    throw new Error(
      `${member.path} has a composite type, which this codec does not support; declare its members as separate fields`,
    );
  }
  const { write, nullValue } = scalarOf(field.type, shape.schema.byteOrder);
  const { byOther, otherAt, missing, name } = member;
  const absent =
    byOther === undefined || missing !== undefined
      ? constant(missing)
      : `${constant(byOther)}.get(v${otherAt})`;
  const isDecimal = `${constant(writtenDecimal)}(json, ${JSON.stringify(name)}) !== undefined`;
  const older = constant(mayLack(field) ? undefined : fallbackOf(field, nullValue));
  return {
    read: `if (part === undefined) ${member.mayBeAbsent ? `v${nth} = ${absent};` : "return undefined;"}
      else {
        ${member.isMoney ? `if (${isDecimal}) return undefined;` : ""}
        unread--;
        v${nth} = ${constant(member.form)}.fromJson(part);
      }
      ${needs(shape, field.since, `v${nth} !== ${older}`)}
      ${needs(shape, unicodeSince(field), `${constant(needsUnicode)}(v${nth})`)}`,
    write: `if (values[${nth}] !== undefined && ${has(shape, field.since)}) {
      ${constant(write)}(view, at + ${shape.origin + field.offset}, values[${nth}]);
    }`,
    order: -1,
  };
}

function groupCode(
  contract: Contract,
  shape: Shape,
  part: GroupPart,
  { field }: Member,
  nth: number,
  constant: Constant,
): MemberCode {
  const { fields, entriesMax } = field as FieldDefinition & { readonly kind: "group" };
  const entry = constant(
    blockOf(contract, part.entry, fields, (version) => emptyEntry(part.entry, part.ordinal, version)),
  );
  const header = byVersion((version) => emptyParts(shape, [part], version));
  return {
    read: `v${nth} = [];
      if (part !== undefined) {
        if (!Array.isArray(part) || part.length > ${entriesMax}) return undefined;
        unread--;
        for (const each of part) {
          const entry = ${entry}.read(each, needed);
          if (entry === undefined) return undefined;
          v${nth}.push(entry);
        }
      }
      ${needs(shape, part.since, `v${nth}.length > 0`)}`,
    write: `if (${has(shape, part.since)}) {
      const headerAt = buffer.extend(${part.headerSize});
      ${constant(copyEmpty)}(buffer.view, headerAt, ${constant(header)}(version));
      ${constant(part.count.set)}(buffer.view, headerAt, values[${nth}].length);
      for (const entry of values[${nth}]) if (!${entry}.write(entry, buffer, version)) return false;
    }`,
    order: part.ordinal,
  };
}

/** Text, or bytes, which stay in Base64 until they are written. */
function dataCode(
  shape: Shape,
  part: DataPart,
  { field, form }: Member,
  nth: number,
  constant: Constant,
): MemberCode {
  const isText = field.kind !== "data";
  const given = isText
    ? `v${nth} = ${constant(form)}.fromJson(part);`
    : `if (typeof part !== "string" || !(${constant(base64Length)}(part) <= ${field.bytesMax})) return undefined;
       v${nth} = part;`;
  const content = `(buffer.view, headerAt + ${part.headerSize}, values[${nth}])`;
  return {
    read: `v${nth} = "";
      if (part !== undefined) { unread--; ${given} }
      ${needs(shape, part.since, `v${nth} !== ""`)}`,
    write: `if (${has(shape, part.since)}) {
      const length = ${constant(isText ? utf8Length : base64Length)}(values[${nth}]);
      const headerAt = buffer.extend(${part.headerSize} + length);
      ${constant(part.length.set)}(buffer.view, headerAt, length);
      ${isText ? `${constant(writeUtf8)}${content};` : `if (!${constant(writeBase64)}${content}) return false;`}
    }`,
    order: part.ordinal,
  };
}

/** Writes the statement that raises the needed version on a condition. */
const needs = (shape: Shape, since: number, condition: string): string =>
  growthOf(shape).length > 0 && since > beginningOf(shape)
    ? `if (needed.version < ${since} && ${condition}) needed.version = ${since};`
    : "";

/** Writes the condition that the written version has a member. */
const has = (shape: Shape, since: number): string =>
  growthOf(shape).length > 0 ? `version >= ${since}` : "true";
