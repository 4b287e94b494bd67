import { type FieldDefinition, type FieldName, fields, Tag } from "./fields.ts";
import { type Group, header, type Member, messages, trailer } from "./messages.ts";
import { STANDARD_FIELDS, STANDARD_HEADER, STANDARD_MESSAGES } from "./standard.ts";

/** Field of FIX 4.4, or one that the gateway adds. */
export interface KnownField {
  readonly name: string;
  readonly type: string;
  /** Undefined if the type alone decides. */
  readonly values: ReadonlySet<string> | undefined;
  /** True if the gateway reads or writes it. */
  readonly isUsed: boolean;
}

/** Members of a message, or of an entry of a repeating group. */
export interface Shape {
  /** In their order; the first one begins an entry. */
  readonly tags: Set<number>;
  readonly required: number[];
  /** Shapes of entries, by the tag that counts them. */
  readonly groups: Map<number, Shape>;
}

export const nameOf = (member: string): FieldName => member.replace("!", "") as FieldName;
export const isRequired = (member: string): boolean => member.endsWith("!");
export const isGroup = (member: Member): member is Group => typeof member === "object";

const rowsOf = (table: string): string[][] => table.split("\n").map((line) => line.split(" "));

/** Fields by tag. */
export const knownFields: readonly (KnownField | undefined)[] = readFields();

/** Tags of the standard's messages by type, as words. */
export const standardMessages: ReadonlyMap<string, readonly string[]> = new Map(
  rowsOf(STANDARD_MESSAGES).map(([type, ...words]) => [type!, words]),
);

export const headerTags: ReadonlySet<number> = shapeOf(STANDARD_HEADER.split(" "), header).tags;
export const trailerTags: ReadonlySet<number> = shapeOf([], trailer).tags;

/** Supported messages by type: all that the standard allows, and the gateway's additions. */
export const shapes: ReadonlyMap<string, Shape & { readonly name: string }> = new Map(
  Object.entries(messages).map(([name, { type, members }]) => {
    const standard = [...STANDARD_HEADER.split(" "), ...standardMessages.get(type)!];
    return [type, { name, ...shapeOf(standard, [...header, ...members, ...trailer]) }];
  }),
);

function readFields(): KnownField[] {
  const all: KnownField[] = [];
  for (const [tag, name, type, ...values] of rowsOf(STANDARD_FIELDS)) {
    const isListed = values.length > 0 && Number(tag) !== Tag.MsgType;
    all[Number(tag)] = {
      name: name!,
      type: type!,
      values: isListed ? new Set(values) : undefined,
      isUsed: false,
    };
  }
  for (const [name, { tag, type, values = {} }] of Object.entries<FieldDefinition>(fields)) {
    const listed = [...(all[tag]?.values ?? []), ...Object.keys(values)];
    all[tag] = { name, type, values: listed.length > 0 ? new Set(listed) : undefined, isUsed: true };
  }
  return Array.from(all); // Without holes: V8 would keep so sparse an array in a hash table.
}

/** @param own members that the gateway uses, which decide what is required */
function shapeOf(standard: readonly string[], own: readonly Member[]): Shape {
  const open = [emptyShape()];
  for (const [at, word] of standard.entries()) {
    if (word === ")") open.pop();
    else if (word !== "(") open.at(-1)!.tags.add(Number(word));
    else {
      const entry = emptyShape();
      open.at(-1)!.groups.set(Number(standard[at - 1]), entry);
      open.push(entry);
    }
  }
  addMembers(open[0]!, own);
  return open[0]!;
}

function emptyShape(): Shape {
  return { tags: new Set(), required: [], groups: new Map() };
}

function addMembers(shape: Shape, members: readonly Member[]): void {
  for (const member of members) {
    const name = isGroup(member) ? member.count : member;
    const tag = Tag[nameOf(name)];
    shape.tags.add(tag);
    if (isRequired(name)) shape.required.push(tag);
    if (isGroup(member)) addMembers(shape.groups.get(tag)!, member.entry);
  }
}
