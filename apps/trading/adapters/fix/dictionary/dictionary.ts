import { CUSTOM_FIELDS_BYTES_MAX } from "@lockstep/domain/contract/services/extensions/custom-field-messages";
import { type FixMessage, NO_TAG } from "../codec/message.ts";
import { readTime } from "../codec/fix-time.ts";
import { Tag } from "./fields.ts";
import { headerTags, knownFields, type Shape, shapes, standardMessages, trailerTags } from "./shapes.ts";

export { isGroup, isRequired, nameOf } from "./shapes.ts";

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

/** Values that may have more than LENGTH_MAX characters. */
const LONGER: ReadonlyMap<number, number> = new Map([
  [Tag.SenderSubID, 400],
  [Tag.TargetSubID, 400],
  [Tag.CustomFields, CUSTOM_FIELDS_BYTES_MAX],
  ...[Tag.Text, Tag.ListStatusText, Tag.Password, Tag.RawData, Tag.Signature].map(
    (tag) => [tag, Infinity] as const,
  ),
]);

/** True for a message of FIX 4.4 that the gateway does not support. */
export function isUnsupported(type: string): boolean {
  return !shapes.has(type) && standardMessages.has(type);
}

type Part = "header" | "body" | "trailer";
/** Parts of a message by the tags that belong in them. */
const parts = knownFields.map((_, tag): Part =>
  headerTags.has(tag) ? "header" : trailerTags.has(tag) ? "trailer" : "body",
);

/** Compares a message with the dictionary of FIX 4.4 and the gateway's additions. @returns the first fault, if any */
export function faultIn(message: FixMessage): FieldFault | undefined {
  if (message.isValid) return undefined;
  const shape = shapes.get(message.type);
  if (shape === undefined) return fault(Fault.UnknownType, "this message type is unknown", Tag.MsgType);
  const { tags, values } = message;
  const seen = new Set<number>();
  let part: Part = "header";
  for (let at = 0; at < tags.length; at++) {
    const tag = tags[at]!;
    if (knownFields[tag] !== undefined && !shape.tags.has(tag)) {
      return fault(Fault.NotInMessage, `${shape.name} has no ${labelOf(tag)} here`, tag);
    }
    const own = faultOf(tag, values[at]!);
    if (own !== undefined) return own;
    if (seen.has(tag)) return fault(Fault.Twice, `${labelOf(tag)} appears twice`, tag);
    seen.add(tag);
    const next = parts[tag]!;
    if ((next === "header" && part !== "header") || (part === "trailer" && next !== "trailer")) {
      return fault(Fault.OutOfOrder, `${labelOf(tag)} belongs in the ${next}`, tag);
    }
    part = next;
    const group = shape.groups.get(tag);
    if (group === undefined) continue;
    const end = readGroup(message, at, group, []);
    if (typeof end === "object") return end;
    at = end - 1;
  }
  const missing = shape.required.find((tag) => !seen.has(tag));
  return missing === undefined
    ? undefined
    : fault(Fault.RequiredMissing, `${shape.name} needs ${labelOf(missing)}`, missing);
}

/** Reads the entries of a group in a valid message, each as its values by tag, without those of nested groups. */
export function entriesOf(message: FixMessage, counter: number): ReadonlyMap<number, string>[] {
  const entries: Map<number, string>[] = [];
  const at = message.tags.indexOf(counter);
  if (at >= 0) readGroup(message, at, shapes.get(message.type)!.groups.get(counter)!, entries);
  return entries;
}

/** Checks a group, and adds its entries to a list. @returns the index behind it, or a fault */
function readGroup(
  message: FixMessage,
  counterAt: number,
  group: Shape,
  entries: Map<number, string>[],
): number | FieldFault {
  const { tags, values } = message;
  const [counter, count] = [tags[counterAt]!, values[counterAt]!];
  const [first] = group.tags;
  let at = counterAt + 1;
  while (at < tags.length && group.tags.has(tags[at]!)) {
    const [tag, value] = [tags[at]!, values[at]!];
    const own = faultOf(tag, value);
    if (own !== undefined) return own;
    if (tag === first) entries.push(new Map());
    else if (entries.at(-1)?.has(tag) !== false) {
      return fault(Fault.GroupOrder, `each entry of ${labelOf(counter)} begins with ${labelOf(first!)}`, tag);
    }
    entries.at(-1)!.set(tag, value);
    const nested = group.groups.get(tag);
    const end = nested === undefined ? at + 1 : readGroup(message, at, nested, []);
    if (typeof end === "object") return end;
    at = end;
  }
  const missing = group.required.find((tag) => entries.some((entry) => !entry.has(tag)));
  if (missing !== undefined) {
    return fault(Fault.RequiredMissing, `an entry of ${labelOf(counter)} needs ${labelOf(missing)}`, missing);
  }
  if (entries.length === Number(count)) return at;
  return fault(
    Fault.GroupCount,
    `${labelOf(counter)} is ${count}, and ${entries.length} entries follow`,
    counter,
  );
}

function faultOf(tag: number, value: string): FieldFault | undefined {
  if (tag === NO_TAG) return fault(Fault.InvalidTag, `there is a field without a tag: ${value.slice(0, 40)}`);
  const known = knownFields[tag];
  if (known === undefined) return fault(Fault.InvalidTag, `the dictionary has no tag ${tag}`, tag);
  const { name, type, values, isUsed } = known;
  if (value === "") return fault(Fault.NoValue, `${name} has no value`, tag);
  if (values?.has(value) === true) return undefined;
  if (isUsed && value.length > LENGTH_MAX && value.length > (LONGER.get(tag) ?? 0)) {
    return fault(Fault.WrongValue, `${name} takes at most ${LONGER.get(tag) ?? LENGTH_MAX} characters`, tag);
  }
  if (formats.get(type)?.test(value) === false || (type === TIMESTAMP && readTime(value) === undefined)) {
    return fault(Fault.WrongFormat, `${name} has no value of type ${type}`, tag);
  }
  if (values === undefined) return undefined;
  if (type === "MULTIPLEVALUESTRING" && value.split(" ").every((each) => values.has(each))) return undefined;
  return fault(Fault.WrongValue, `${name} takes ${[...values].join(", ")}`, tag);
}

const fault = (reason: number, text: string, tag?: number): FieldFault =>
  tag === undefined ? { reason, text } : { reason, text, tag };

const labelOf = (tag: number): string => `${knownFields[tag]?.name} (${tag})`;

const WHOLE = "-?\\d{1,15}";
const COUNT = "\\d{1,10}";
const DECIMAL = "-?(?:\\d{1,20}(?:\\.\\d{0,20})?|\\.\\d{1,20})";
const DAY = "\\d{8}";
const TIME = "\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3,9})?";

/** Type of the values that `readTime` has to check as well. */
export const TIMESTAMP = "UTCTIMESTAMP";

/** Patterns of values by their types, without capturing groups. The other types take any text. */
export const FORMATS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    CHAR: "[^\\x01\\n\\r]",
    BOOLEAN: "[YN]",
    INT: WHOLE,
    LENGTH: COUNT,
    SEQNUM: COUNT,
    NUMINGROUP: COUNT,
    FLOAT: DECIMAL,
    PERCENTAGE: DECIMAL,
    PRICE: DECIMAL,
    PRICEOFFSET: DECIMAL,
    QTY: DECIMAL,
    AMT: DECIMAL,
    [TIMESTAMP]: `${DAY}-${TIME}`,
    UTCDATEONLY: DAY,
    UTCTIMEONLY: TIME,
    LOCALMKTDATE: DAY,
  }),
);

/** Characters of a value that the gateway uses. Answers repeat values, and the log keeps no answer of more than 2 KiB. */
export const LENGTH_MAX = 100;

const formats = new Map(Array.from(FORMATS, ([type, pattern]) => [type, new RegExp(`^(?:${pattern})$`)]));
