import type { Contract } from "../contract.ts";
import { endOfField } from "../wire/codec/shape.ts";
import { contractSchema } from "../wire/schema/contract-schema.ts";
import { pascal } from "../wire/schema/names.ts";
import type { Block, Enumeration, Field, Group, Message, Primitive } from "../wire/schema/schema.ts";

/** Instructions that store and load a value, and its type in the program, by primitive. */
const accesses: Partial<Record<Primitive, readonly [store: string, type: string, load: string]>> = {
  uint8: ["i32.store8", "i32", "i32.load8_u"],
  uint16: ["i32.store16", "i32", "i32.load16_u"],
  uint32: ["i32.store", "i32", "i32.load"],
  uint64: ["i64.store", "i64", "i64.load"],
};

const HEADER_BYTES = 8;
/** Of a group, and of a text. */
const PART_HEADER_BYTES = 4;
const ANY_ROLE = 255;

/**
 * Generates classes in AssemblyScript that read and write messages of a contract, for services whose hot part
 * is compiled to WebAssembly, and the enums of these messages. An optional field is absent until it is set.
 *
 * @param versions version of each message's fields. By default, commands have version 1, because clients write no later
 *   fields without need, and replies and events have the newest one
 * @param laterVersions messages that get a second class, `OrderFilledLater`. Its name lacks the version, which a fork may renumber
 */
export function generateCompiledMessages(
  contract: Contract,
  names: readonly string[],
  versions: Readonly<Record<string, number>> = {},
  laterVersions: Readonly<Record<string, number>> = {},
): string {
  const { id, messages } = contractSchema(contract);
  const chosen = names.flatMap((name) => {
    const message = messages.find((each) => each.name === name)!;
    const first = inVersion(message, versions[name] ?? (name in contract.commands ? 1 : contract.version));
    const later = laterVersions[name];
    const forms =
      later === undefined ? [first] : [first, { ...inVersion(message, later), name: `${name}Later` }];
    return forms.map((form) => ({ name, form }));
  });
  const classes = chosen.map(({ name, form }) =>
    name in contract.commands
      ? commandClass(form, id, contract.commands[name]!.roles ?? ANY_ROLE)
      : messageClass(form, id, name in contract.events ? "publish" : "reply"),
  );
  return [
    `// Generated from the contract "${contract.name}" by \`npm run generate\`. Do not edit.`,
    'import { publish, reply } from "./output";',
    ...enumsOf(chosen.map(({ form }) => form)),
    ...classes,
    "",
  ].join("\n");
}

function enumsOf(messages: readonly Message[]): string[] {
  const types = messages.flatMap(({ fields }) => fields.map(({ type }) => type));
  const enums = types.filter((type) => type.kind === "enum" && type.semanticType !== "Boolean");
  return [...new Map(enums.map((type) => [type.name, type as Enumeration]))].map(([name, { values }]) => {
    const lines = values.map((value) => `  ${value.name} = ${value.value},\n`);
    return `\nexport enum ${name} {\n${lines.join("")}}`;
  });
}

/** Leaves out the parts of later versions. */
export function inVersion<Whole extends Block>(block: Whole, version: number): Whole {
  const isThere = ({ since }: { readonly since: number }): boolean => since <= version;
  return {
    ...block,
    blockLength: block.fields.find((field) => !isThere(field))?.offset ?? block.blockLength,
    fields: block.fields.filter(isThere),
    groups: block.groups.filter(isThere).map((group) => inVersion(group, version)),
    data: block.data.filter(isThere),
  };
}

function commandClass(
  { blockLength, data, doc, fields, groups, id, name }: Message,
  schemaId: number,
  roles: number,
): string {
  const getters = [
    ...fields.map(getterOf),
    ...data.slice(0, groups.length === 0 ? 1 : 0).map(lengthGetterOf),
  ];
  return `
/** ${doc} */
@unmanaged
export class ${name} {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == ${blockLength | (id << 16)} && load<u16>(message, 4) == ${schemaId};
    return isThis && (roles & ${roles}) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == ${id} && load<u16>(message, 4) == ${schemaId};
    return isThis && load<u16>(message) > ${blockLength} && (roles & ${roles}) != 0;
  }
${getters.join("")}}`;
}

/** An optional field of a later version is absent in a shorter block, as decoders have it. */
function getterOf(field: Field): string {
  const { doc, name, offset, presence, since } = field;
  const [, type, load] = isText(field) ? accesses.uint8! : accessOf(field);
  const raw = `${load}(changetype<usize>(this), ${HEADER_BYTES + offset})`;
  const nullValue = isText(field) ? 0 : load === "i32.load8_u" ? 255 : load === "i32.load16_u" ? 65_535 : -1;
  const isInBlock = since > 1 ? `load<u16>(changetype<usize>(this)) >= ${endOfField(field)} && ` : "";
  const has = `  get has${pascal(name)}(): bool {\n    return ${isInBlock}${raw} != ${nullValue};\n  }\n`;
  const get = isText(field)
    ? addressOf(field, HEADER_BYTES)
    : `  get ${name}(): ${type} {\n    return ${raw};\n  }\n`;
  return `  /** ${doc} */\n${get}${presence === "optional" ? has : ""}`;
}

/** Of a command's first text, which follows the block. */
function lengthGetterOf({ name, since }: Message["data"][number]): string {
  return `  get ${name}Length(): i32 {
    const at = changetype<usize>(this);
    return load<u16>(at, 6) < ${since} ? 0 : load<i32>(at + load<u16>(at), ${HEADER_BYTES});
  }
`;
}

const isText = ({ type }: Field): boolean => type.kind === "encoding" && type.primitive === "char";

/** Compiled code has no strings: it gets the address of a text at a fixed offset. */
function addressOf({ name, offset }: Field, origin: number): string {
  return `  get ${name}At(): usize {\n    return changetype<usize>(this) + ${origin + offset};\n  }\n`;
}

/** Of a message's texts, only the last one can have bytes: the caller writes them at `lastText`. */
function messageClass(message: Message, schemaId: number, begin: string): string {
  const { blockLength, data, doc, fields, groups } = message;
  const [group] = groups;
  const since = [message, ...fields, ...groups, ...data].map((part) => part.since);
  const header = blockLength | (message.id << 16);
  const headerEnd = schemaId | (Math.max(1, ...since) << 16);
  const end = HEADER_BYTES + blockLength;
  const headersEnd = end + PART_HEADER_BYTES * (groups.length + data.length);
  const [count, bytes] =
    group === undefined
      ? [[], `${headersEnd}`]
      : [["count: i32"], `${headersEnd} + ${group.blockLength} * count`];
  const hasText = data.length > 0;
  const parameters = [...count, ...(hasText ? ["textBytes: i32"] : [])];
  const textLength = hasText ? `    store<i32>(at + ${bytes} - ${PART_HEADER_BYTES}, textBytes);\n` : "";
  const lastText = hasText
    ? `  lastText(${count.join()}): usize {\n    return changetype<usize>(this) + ${bytes};\n  }\n`
    : "";
  const absent = fields.filter((field) => field.presence === "optional" && !isText(field));
  return `${group === undefined ? "" : entryClass(message.name, group)}
/** ${doc} */
@unmanaged
export class ${message.name} {
  static ${begin}(${parameters.join(", ")}): ${message.name} {
    const at = ${begin}(${bytes}${hasText ? " + textBytes" : ""});
    store<i32>(at, ${header});
    store<i32>(at, ${headerEnd}, 4);
${absent.map((field) => `    ${storeOf(field, "at", "-1", HEADER_BYTES)}\n`).join("")}${
    group === undefined ? "" : `    store<i32>(at, ${group.blockLength} | (count << 16), ${end});\n`
  }${textLength}    return changetype<${message.name}>(at);
  }
${lastText}${setters(message, HEADER_BYTES)}${
    group === undefined
      ? ""
      : `  ${group.name}At(place: i32): ${entryName(message.name, group)} {
    return changetype<${entryName(message.name, group)}>(changetype<usize>(this) + ${end + 4} + ${group.blockLength} * place);
  }
`
  }}`;
}

const entryName = (message: string, { name }: Group): string => message + pascal(name);

function entryClass(message: string, group: Group): string {
  return `
/** ${group.doc} */
@unmanaged
export class ${entryName(message, group)} {
${setters(group, 0)}}
`;
}

function setters({ fields }: Block, origin: number): string {
  return fields
    .map((field) => {
      if (isText(field)) return `  /** ${field.doc} */\n${addressOf(field, origin)}`;
      const [, type] = accessOf(field);
      const store = storeOf(field, "changetype<usize>(this)", "value", origin);
      return `  /** ${field.doc} */\n  set ${field.name}(value: ${type}) {\n    ${store}\n  }\n`;
    })
    .join("");
}

function storeOf(field: Field, at: string, value: string, origin: number): string {
  const [store] = accessOf(field);
  return `${store}(${at}, ${value}, ${origin + field.offset});`;
}

function accessOf({ name, type }: Field): readonly [store: string, type: string, load: string] {
  const found = type.kind === "encoding" || type.kind === "enum" ? accesses[type.primitive] : undefined;
  if (found === undefined) throw new Error(`compiled code has no type for the field ${name}`);
  return found;
}
