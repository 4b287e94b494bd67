import { type FixMessage, NO_TAG } from "../codec/message.ts";
import { readTime } from "../codec/fix-time.ts";
import { type FieldDefinition, type FieldName, fields, type FieldType, Tag } from "./fields.ts";
import { type Group, header, type Member, messages, trailer } from "./messages.ts";

/** Error in a message, in the terms of a session-level Reject. */
export interface FieldFault {
  /** Value of SessionRejectReason. */
  readonly reason: number;
  readonly text: string;
  readonly tag?: number;
}

export const Fault = {
  InvalidTag: 0,
  RequiredMissing: 1,
  NotInMessage: 2,
  NoValue: 4,
  WrongValue: 5,
  WrongFormat: 6,
  CompId: 9,
  SendingTime: 10,
  UnknownType: 11,
  Twice: 13,
  OutOfOrder: 14,
  GroupOrder: 15,
  GroupCount: 16,
} as const;

/** Definition of a message in the form that a check needs. */
interface Shape {
  readonly name: string;
  readonly required: readonly number[];
  readonly known: ReadonlySet<number>;
  readonly groups: ReadonlyMap<number, GroupShape>;
}

interface GroupShape {
  /** Tags of an entry; the first one begins it. */
  readonly tags: readonly number[];
  readonly required: readonly number[];
}

export const nameOf = (member: string): FieldName => member.replace("!", "") as FieldName;
export const isRequired = (member: string): boolean => member.endsWith("!");
export const isGroup = (member: Member): member is Group => typeof member === "object";

const definitions: ReadonlyMap<number, FieldDefinition & { readonly name: string }> = new Map(
  Object.entries(fields).map(([name, definition]) => [definition.tag, { name, ...definition }]),
);
/** Characters of a value. Answers repeat values, and the log keeps no answer of more than 2 KiB. */
const LENGTH_MAX = 100;
const LONGER: ReadonlyMap<number, number> = new Map([
  [Tag.SenderSubID, 400],
  [Tag.TargetSubID, 400],
  ...[Tag.Text, Tag.ListStatusText, Tag.Password, Tag.RawData, Tag.Signature].map(
    (tag) => [tag, Infinity] as const,
  ),
]);
const trailerTags = new Set(tagsOf(trailer));
const headerTags = new Set(tagsOf(header));
const shapes: ReadonlyMap<string, Shape> = new Map(
  Object.entries(messages).map(([name, { type, members }]) => [
    type,
    { name, ...shapeOf([...header, ...members, ...trailer]) },
  ]),
);

/** True for a message of FIX 4.4 that the gateway does not support. */
export function isUnsupported(type: string): boolean {
  return !shapes.has(type) && /^([0-9A-Za-z]|A[A-Z]|B[A-H])$/.test(type);
}

/** Compares a message with the dictionary. @returns the first fault; undefined for a valid message */
export function faultIn(message: FixMessage): FieldFault | undefined {
  const shape = shapes.get(message.type);
  if (shape === undefined) return fault(Fault.UnknownType, "this message type is unknown", Tag.MsgType);
  const seen = new Set<number>();
  let part: "header" | "body" | "trailer" = "header";
  for (let at = 0; at < message.fields.length; at++) {
    const [tag, value] = message.fields[at]!;
    const own = faultOf(tag, value, shape);
    if (own !== undefined) return own;
    if (seen.has(tag)) return fault(Fault.Twice, `${labelOf(tag)} appears twice`, tag);
    seen.add(tag);
    const next = headerTags.has(tag) ? "header" : trailerTags.has(tag) ? "trailer" : "body";
    if ((next === "header" && part !== "header") || (part === "trailer" && next !== "trailer")) {
      return fault(Fault.OutOfOrder, `${labelOf(tag)} belongs in the ${next}`, tag);
    }
    part = next;
    const group = shape.groups.get(tag);
    if (group === undefined) continue;
    const end = endOfGroup(message, at, group, shape);
    if (typeof end === "object") return end;
    at = end - 1;
  }
  const missing = shape.required.find((tag) => !seen.has(tag));
  return missing === undefined
    ? undefined
    : fault(Fault.RequiredMissing, `${shape.name} needs ${labelOf(missing)}`, missing);
}

/** Reads the entries of a group, each as its values by tag. */
export function entriesOf(message: FixMessage, counter: number): ReadonlyMap<number, string>[] {
  const { tags } = shapes.get(message.type)!.groups.get(counter)!;
  const entries: Map<number, string>[] = [];
  const begin = message.fields.findIndex(([tag]) => tag === counter) + 1;
  for (const [tag, value] of begin === 0 ? [] : message.fields.slice(begin)) {
    if (!tags.includes(tag)) break;
    if (tag === tags[0]) entries.push(new Map());
    entries.at(-1)!.set(tag, value);
  }
  return entries;
}

/** Checks a group. @returns the place behind it, or a fault */
function endOfGroup(
  message: FixMessage,
  counterAt: number,
  group: GroupShape,
  shape: Shape,
): number | FieldFault {
  const [counter, count] = message.fields[counterAt]!;
  let at = counterAt + 1;
  let entries = 0;
  let seen = new Set<number>();
  const missing = (): number | undefined =>
    entries === 0 ? undefined : group.required.find((tag) => !seen.has(tag));
  for (; at < message.fields.length && group.tags.includes(message.fields[at]![0]); at++) {
    const [tag, value] = message.fields[at]!;
    const own = faultOf(tag, value, shape);
    if (own !== undefined) return own;
    if (tag === group.tags[0]) {
      const lacking = missing();
      if (lacking !== undefined) return lacks(counter, lacking);
      entries++;
      seen = new Set();
    } else if (entries === 0 || seen.has(tag)) {
      return fault(
        Fault.GroupOrder,
        `each entry of ${labelOf(counter)} begins with ${labelOf(group.tags[0]!)}`,
        tag,
      );
    }
    seen.add(tag);
  }
  const lacking = missing();
  if (lacking !== undefined) return lacks(counter, lacking);
  if (entries === Number(count)) return at;
  return fault(Fault.GroupCount, `${labelOf(counter)} is ${count}, and ${entries} entries follow`, counter);
}

const lacks = (counter: number, tag: number): FieldFault =>
  fault(Fault.RequiredMissing, `an entry of ${labelOf(counter)} needs ${labelOf(tag)}`, tag);

function faultOf(tag: number, value: string, shape: Shape): FieldFault | undefined {
  if (tag === NO_TAG) return fault(Fault.InvalidTag, `there is a field without a tag: ${value.slice(0, 40)}`);
  const known = definitions.get(tag);
  if (known === undefined) return fault(Fault.InvalidTag, `the dictionary has no tag ${tag}`, tag);
  const { name, type, values } = known;
  if (!shape.known.has(tag)) return fault(Fault.NotInMessage, `${shape.name} has no ${name} (${tag})`, tag);
  if (value === "") return fault(Fault.NoValue, `${name} has no value`, tag);
  if (value.length > LENGTH_MAX && value.length > (LONGER.get(tag) ?? 0)) {
    return fault(Fault.WrongValue, `${name} takes at most ${LONGER.get(tag) ?? LENGTH_MAX} characters`, tag);
  }
  if (!FORMATS[type](value)) return fault(Fault.WrongFormat, `${name} has no value of type ${type}`, tag);
  if (values === undefined || Object.hasOwn(values, value)) return undefined;
  const isList = type === "MULTIPLEVALUESTRING";
  if (isList && value.split(" ").every((each) => Object.hasOwn(values, each))) return undefined;
  return fault(Fault.WrongValue, `${name} takes ${Object.keys(values).join(", ")}`, tag);
}

const fault = (reason: number, text: string, tag?: number): FieldFault =>
  tag === undefined ? { reason, text } : { reason, text, tag };

const labelOf = (tag: number): string => `${definitions.get(tag)?.name} (${tag})`;

const matches =
  (pattern: RegExp) =>
  (value: string): boolean =>
    pattern.test(value);
const isText = (): boolean => true;
const isWhole = matches(/^-?\d{1,15}$/);
const isCount = matches(/^\d{1,10}$/);
const isDecimal = matches(/^-?(\d{1,20}(\.\d{0,20})?|\.\d{1,20})$/);

const FORMATS: Readonly<Record<FieldType, (value: string) => boolean>> = {
  STRING: isText,
  DATA: isText,
  MULTIPLEVALUESTRING: isText,
  CURRENCY: isText,
  EXCHANGE: isText,
  CHAR: matches(/^.$/),
  BOOLEAN: matches(/^[YN]$/),
  INT: isWhole,
  LENGTH: isCount,
  SEQNUM: isCount,
  NUMINGROUP: isCount,
  PRICE: isDecimal,
  PRICEOFFSET: isDecimal,
  QTY: isDecimal,
  AMT: isDecimal,
  UTCTIMESTAMP: (value) => readTime(value) !== undefined,
  UTCDATEONLY: matches(/^\d{8}$/),
  UTCTIMEONLY: matches(/^\d\d:\d\d:\d\d(\.\d{3})?$/),
  LOCALMKTDATE: matches(/^\d{8}$/),
};

function tagsOf(members: readonly Member[]): number[] {
  return members.map((member) => Tag[nameOf(isGroup(member) ? member.count : member)]);
}

function shapeOf(members: readonly Member[]): Pick<Shape, "required" | "known" | "groups"> {
  const groups = members.filter(isGroup);
  const names = members.map((member) => (isGroup(member) ? member.count : member));
  const requiredOf = (all: readonly string[]): number[] =>
    all.filter(isRequired).map((name) => Tag[nameOf(name)]);
  return {
    required: requiredOf(names),
    known: new Set([...tagsOf(members), ...groups.flatMap(({ entry }) => tagsOf(entry))]),
    groups: new Map(
      groups.map(({ count, entry }) => [
        Tag[nameOf(count)],
        { tags: tagsOf(entry), required: requiredOf(entry) },
      ]),
    ),
  };
}
