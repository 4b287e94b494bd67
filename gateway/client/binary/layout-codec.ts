import type { CommandLayout, FieldLayout, ReplyLayout } from "./layouts.ts";

/**
 * Writes a command as the bytes that a node makes of its JSON form.
 *
 * @returns false for all that is unusual or wrong. The command is sent as JSON then, and the node names the fault
 */
export type CommandEncoder = (fields: object, view: DataView, offset: number) => boolean;

/** Reads a reply in its JSON form. */
export type ReplyDecoder = (view: DataView, offset: number) => object;

const MESSAGE_HEADER_BYTES = 8;
const GROUP_HEADER_BYTES = 4;
const TWO_TO_32 = 4_294_967_296;
const ID_DIGITS_MAX = 16;

/*
 * Each layout is compiled to a function, in which V8 knows every field's name and place. A loop over the fields took over twice
 * as long, and a quarter of the client's time.
 *
 * Invariant: a layout comes from the network, so its values enter the code only through `literal`.
 */
const literal = (value: unknown): string => JSON.stringify(value);

/** False where code cannot be made from text. A page does not try: its content security policy would report that. */
export function canCompile(): boolean {
  if ("document" in globalThis) return false;
  try {
    return compile<boolean>("true");
  } catch (error) {
    if (error instanceof EvalError) return false;
    throw error;
  }
}

export function commandEncoder({ empty, fields }: CommandLayout): CommandEncoder {
  // Inherited fields, and the `toJSON` of a class, mean something else in JSON.
  return compile(`(fields, view, at) => {
    if (Object.getPrototypeOf(fields) !== Object.prototype) return false;
    let number${fields.map((_, nth) => `, value${nth}`).join("")};
    for (const name in fields) {
      const value = fields[name];
      switch (name) {
        ${fields.map(({ name }, nth) => `case ${literal(name)}: value${nth} = value; break;`).join("\n")}
        default: if (value !== undefined) return false;
      }
    }
    ${emptyCode(empty)}
    at += ${MESSAGE_HEADER_BYTES};
    ${fields.map((field, nth) => absentCode(field, `value${nth}`, fields) + writeCode(field, `value${nth}`)).join("\n")}
    return true;
  }`);
}

export function replyDecoder({ fields, groups }: ReplyLayout): ReplyDecoder {
  const groupsCode = groups.map(
    (group) => `{
      const entries = (reply[${literal(group.name)}] = []);
      let left = view.getUint16((at += length) + 2, true);
      const entryLength = view.getUint16(at, true);
      for (at += ${GROUP_HEADER_BYTES}, length = 0; left > 0; left--, at += entryLength) {
        ${blockCode("entry", group.fields)}
        entries.push(entry);
      }
    }`,
  );
  return compile(`(view, at) => {
    let number, length = view.getUint16(at, true);
    at += ${MESSAGE_HEADER_BYTES};
    ${blockCode("reply", fields)}
    ${groupsCode.join("\n")}
    return reply;
  }`);
}

function compile<Compiled>(expression: string): Compiled {
  // oxlint-disable-next-line typescript/no-implied-eval -- See `literal`.
  return new Function("numberOfId", `"use strict"; return ${expression};`)(numberOfId) as Compiled;
}

function emptyCode(empty: readonly number[]): string {
  const bytes = new DataView(Uint8Array.from(empty).buffer);
  let code = "";
  let at = 0;
  for (; at + 4 <= bytes.byteLength; at += 4) {
    code += `view.setInt32(at + ${at}, ${bytes.getInt32(at, true)}, true);`;
  }
  for (; at < bytes.byteLength; at++) code += `view.setUint8(at + ${at}, ${bytes.getUint8(at)});`;
  return code;
}

/** Gives a field that is left out the value that this stands for. */
function absentCode({ absent }: FieldLayout, value: string, all: readonly FieldLayout[]): string {
  if (absent === undefined) return "";
  if (typeof absent !== "object") return `if (${value} === undefined) ${value} = ${literal(absent)};`;
  const other = all.findIndex(({ name }) => name === absent.by);
  if (other < 0) return "";
  return `if (${value} === undefined) ${value} = (${literal(absent.values)})[value${other}];`;
}

function writeCode(field: FieldLayout, value: string): string {
  const { size, min, max, isOptional } = field;
  const at = `at + ${literal(field.at)}`;
  const high = size === 8 ? `view.setUint32(${at} + 4, Math.floor(number / ${TWO_TO_32}), true);` : "";
  return `${isOptional ? `if (${value} !== undefined)` : ""} {
    number = ${numberCode(field, value)};
    if (!(Number.isInteger(number) && number >= ${literal(min)} && number <= ${literal(max)})) return false;
    view.setUint${8 * Math.min(size, 4)}(${at}, number, true); ${high}
  }`;
}

/** Makes an expression that is no integer for a value of another form. */
function numberCode({ isId, values }: FieldLayout, value: string): string {
  if (isId) return `typeof ${value} === "string" ? numberOfId(${value}) : ${value}`;
  if (values === undefined) return value;
  const cases = values.map((each, number) =>
    each === null ? "" : `${value} === ${literal(each)} ? ${number} : `,
  );
  return `${cases.join("")}undefined`;
}

/** @returns NaN unless the text is digits without a leading zero; at least 2^53 for a number that large */
function numberOfId(text: string): number {
  const { length } = text;
  if (length === 0 || length > ID_DIGITS_MAX || (length > 1 && text.charCodeAt(0) === 0x30)) return NaN;
  let number = 0;
  for (let at = 0; at < length; at++) {
    const digit = text.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9) return NaN;
    number = number * 10 + digit;
  }
  return number;
}

/** Declares an object with the fields of the block at `at`. A literal has those before the first optional one. */
function blockCode(object: string, fields: readonly FieldLayout[]): string {
  const firstOptional = fields.findIndex(({ isOptional }) => isOptional);
  const leading = firstOptional < 0 ? fields : fields.slice(0, firstOptional);
  const members = leading.map(
    (field) => `${literal(field.name)}: (number = ${readCode(field)}, ${valueCode(field)})`,
  );
  const others = fields.slice(leading.length).map((field) => {
    const guard = field.isOptional
      ? `if (number >= ${literal(field.min)} && number <= ${literal(field.max)})`
      : "";
    return `number = ${readCode(field)}; ${guard} ${object}[${literal(field.name)}] = ${valueCode(field)};`;
  });
  return `const ${object} = { ${members.join(", ")} }; ${others.join("\n")}`;
}

function readCode({ at, size, min }: FieldLayout): string {
  const word = `view.get${min < 0 ? "Int" : "Uint"}${8 * Math.min(size, 4)}`;
  if (size !== 8) return `${word}(at + ${literal(at)}, true)`;
  return `${word}(at + ${literal(at)} + 4, true) * ${TWO_TO_32} + view.getUint32(at + ${literal(at)}, true)`;
}

/** Makes the expression for the JSON value of `number`. */
function valueCode({ isId, values = [] }: FieldLayout): string {
  if (isId) return '"" + number';
  const cases = values.map((each, number) =>
    each === null ? "" : `number === ${number} ? ${literal(each)} : `,
  );
  return `${cases.join("")}number`;
}
