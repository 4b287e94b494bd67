import type { CommandLayout, FieldLayout, ReplyLayout } from "./layouts.ts";

type Fields = Record<string, unknown>;

const MESSAGE_HEADER_BYTES = 8;
const GROUP_HEADER_BYTES = 4;
const TWO_TO_32 = 4_294_967_296;

/**
 * Encodes a command to the bytes that a node makes of its JSON form. Hot path.
 *
 * @returns false for all that is unusual or wrong. The command is sent as JSON then, and the node names the fault
 */
export function encodeCommand(layout: CommandLayout, given: object, view: DataView, offset: number): boolean {
  // Inherited fields, and the `toJSON` of a class, mean something else in JSON.
  if (Object.getPrototypeOf(given) !== Object.prototype) return false;
  const { empty, places, needed } = planOf(layout);
  const fields = given as Fields;
  const block = offset + MESSAGE_HEADER_BYTES;
  for (let word = 0; word < empty.length; word++) view.setInt32(offset + 4 * word, empty[word]!, true);
  for (let at = 4 * empty.length; at < layout.empty.length; at++) {
    view.setUint8(offset + at, layout.empty[at]!);
  }
  let lacking = needed.length;
  // Within `for … in`, V8 reads a field without looking up its name.
  for (const name in fields) {
    const value = fields[name];
    if (value === undefined) continue;
    const field = places.get(name);
    if (field === undefined || !writeField(field, value, view, block)) return false;
    if (isNeeded(field)) lacking--;
  }
  if (lacking === 0) return true;
  for (const field of needed) {
    if (fields[field.name] !== undefined) continue;
    const value = absentValue(layout, field, fields);
    if ((value !== undefined || !field.isOptional) && !writeField(field, value, view, block)) return false;
    lacking--;
  }
  return lacking === 0; // Otherwise a field is there that JSON would not have.
}

/** Gives fields one shape. JSON leaves out what is undefined, and V8 reads objects of many shapes slowly. */
export function uniform(fields: readonly FieldLayout[]): FieldLayout[] {
  return fields.map(({ name, at, size, min, max, isId, isOptional, values, absent }) => {
    return { name, at, size, min, max, isId, isOptional, values, absent };
  });
}

/** A command's layout, prepared for encoding. */
interface Plan {
  /** The whole words of the empty message. */
  readonly empty: readonly number[];
  readonly places: ReadonlyMap<string, FieldLayout>;
  readonly needed: readonly FieldLayout[];
}

const plans = new WeakMap<CommandLayout, Plan>();

/** True if leaving the field out is an error, or stands for a value. */
const isNeeded = ({ isOptional, absent }: FieldLayout): boolean => !isOptional || absent !== undefined;

const planOf = (layout: CommandLayout): Plan => plans.get(layout) ?? newPlan(layout);

function newPlan(layout: CommandLayout): Plan {
  const fields = uniform(layout.fields);
  const bytes = new DataView(Uint8Array.from(layout.empty).buffer);
  const empty = Array.from({ length: bytes.byteLength >> 2 }, (_, word) => bytes.getInt32(4 * word, true));
  const plan = {
    empty,
    places: new Map(fields.map((field) => [field.name, field])),
    needed: fields.filter(isNeeded),
  };
  plans.set(layout, plan);
  return plan;
}

/** @returns false for a value that the field does not take */
function writeField(field: FieldLayout, value: unknown, view: DataView, block: number): boolean {
  const number = numberOf(field, value);
  if (!(number >= field.min && number <= field.max && Number.isInteger(number))) return false;
  const at = block + field.at;
  if (field.size === 1) view.setUint8(at, number);
  else if (field.size === 2) view.setUint16(at, number, true);
  else view.setUint32(at, number, true);
  if (field.size === 8) view.setUint32(at + 4, Math.floor(number / TWO_TO_32), true);
  return true;
}

/** Decodes a reply to its JSON form. Hot path. */
export function decodeReply({ fields, groups }: ReplyLayout, view: DataView, offset: number): object {
  const reply = decodeBlock(fields, view, offset + MESSAGE_HEADER_BYTES);
  let at = offset + MESSAGE_HEADER_BYTES + view.getUint16(offset, true);
  for (const group of groups) {
    const entries: object[] = [];
    const length = view.getUint16(at, true);
    let left = view.getUint16(at + 2, true);
    for (at += GROUP_HEADER_BYTES; left > 0; left--, at += length) {
      entries.push(decodeBlock(group.fields, view, at));
    }
    reply[group.name] = entries;
  }
  return reply;
}

function absentValue(layout: CommandLayout, { absent }: FieldLayout, fields: Fields): unknown {
  if (typeof absent !== "object") return absent;
  const other = layout.fields.find(({ name }) => name === absent.by);
  return other && absent.values[(fields[other.name] ?? absentValue(layout, other, fields)) as string];
}

/** @returns a number outside of the field's range, or NaN, for a value of another form */
function numberOf({ isId, values }: FieldLayout, value: unknown): number {
  if (values !== undefined) return value === null ? NaN : values.indexOf(value as string);
  if (typeof value === "number") return value;
  return isId && typeof value === "string" && /^(0|[1-9]\d{0,15})$/.test(value) ? Number(value) : NaN;
}

function decodeBlock(fields: readonly FieldLayout[], view: DataView, block: number): Fields {
  const object: Fields = {};
  for (const field of fields) {
    const number = readNumber(field, view, block + field.at);
    if (field.isOptional && (number < field.min || number > field.max)) continue;
    object[field.name] = field.isId ? String(number) : (field.values?.[number] ?? number);
  }
  return object;
}

function readNumber({ size, min }: FieldLayout, view: DataView, at: number): number {
  if (size === 1) return view.getUint8(at);
  if (size === 2) return view.getUint16(at, true);
  const last = at + size - 4;
  const word = min < 0 ? view.getInt32(last, true) : view.getUint32(last, true);
  return size === 4 ? word : word * TWO_TO_32 + view.getUint32(at, true);
}
