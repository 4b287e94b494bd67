import { Tag } from "../dictionary/fields.ts";
import { knownFields } from "../dictionary/shapes.ts";

/** Separator behind each field: the character SOH. */
export const SEPARATOR = "\x01";
export const BEGIN_STRING = "FIX.4.4";

export type Field = readonly [tag: number, value: string];

/** Fields in two lists. A request stays in memory until it is answered, and pairs would take three times the room. */
interface Columns {
  readonly tags: readonly number[];
  readonly values: readonly string[];
}

/** Room for the fields that `parse` finds: lists that grow would take several times their size. */
const parsed = { tags: [] as number[], values: [] as string[] };

/** A message as its fields in order. Each character stands for one byte. */
export class FixMessage implements Columns {
  readonly tags: readonly number[];
  readonly values: readonly string[];
  /** MsgType. */
  readonly type: string;
  /** MsgSeqNum. */
  readonly sequence: number;
  #fields: readonly Field[] | undefined;

  constructor(fields: readonly Field[] | Columns) {
    this.tags = "tags" in fields ? fields.tags : fields.map((field) => field[0]);
    this.values = "tags" in fields ? fields.values : fields.map((field) => field[1]);
    this.type = this.get(Tag.MsgType) ?? "";
    this.sequence = Number(this.get(Tag.MsgSeqNum));
  }

  /** Reads a message from `8=` to its last separator. A field without a number as its tag gets NO_TAG. */
  static parse(text: string): FixMessage {
    const { tags, values } = parsed;
    let count = 0;
    let isBehindLength = false;
    for (let at = 0; at < text.length;) {
      const next = text.indexOf(SEPARATOR, at);
      let end = next < 0 ? text.length : next;
      let equals = at;
      while (equals < end && text.charCodeAt(equals) !== EQUALS) equals++;
      const tag = equals < end ? tagIn(text, at, equals) : NO_TAG;
      const type = knownFields[tag]?.type;
      // Data may contain the separator, so the field before it counts its characters.
      if (isBehindLength && type === "DATA") {
        const dataEnd = equals + 1 + Number(values[count - 1]);
        if (dataEnd > equals && text[dataEnd] === SEPARATOR) end = dataEnd;
      }
      tags[count] = tag;
      values[count++] = text.slice(equals < end ? equals + 1 : at, end);
      isBehindLength = type === "LENGTH";
      at = end + 1;
    }
    return new FixMessage({ tags: tags.slice(0, count), values: values.slice(0, count) });
  }

  get fields(): readonly Field[] {
    return (this.#fields ??= this.tags.map((tag, at) => [tag, this.values[at]!]));
  }

  /** Returns the first value of a field; undefined if the message does not have the field. */
  get(tag: number): string | undefined {
    const { tags } = this;
    if (indexed !== tags) index(tags);
    const at = tag >= 0 && tag < places.length ? places[tag]! : tags.indexOf(tag);
    return at >= 0 && at < tags.length && tags[at] === tag ? this.values[at] : undefined;
  }

  /** True if a Boolean field says yes; it is no by default. */
  is(tag: number): boolean {
    return this.get(tag) === "Y";
  }
}

/**
 * First index of each tag in the message that was read last; other tags have old ones. An order is asked for fifty tags, most
 * of which it lacks, and a map for each message would cost as much as the searches.
 */
const places = new Int32Array(knownFields.length);
let indexed: readonly number[] | undefined;

function index(tags: readonly number[]): void {
  indexed = tags;
  for (let at = tags.length - 1; at >= 0; at--) {
    const tag = tags[at]!;
    if (tag >= 0 && tag < places.length) places[tag] = at;
  }
}

/** Fields of a message, or of an entry of a group. */
export type Fields = Pick<FixMessage, "get">;

export const NO_TAG: number = -1_000_000_000; // Beyond nine digits, and still a small integer for V8.
const EQUALS = 61;
const MINUS = 45;
const ZERO = 48;
const TAG_DIGITS_MAX = 9;

/** Reads a whole number without a zero before it. @returns NO_TAG for any other text */
function tagIn(text: string, from: number, end: number): number {
  const begin = text.charCodeAt(from) === MINUS ? from + 1 : from;
  if (begin === end || end - begin > TAG_DIGITS_MAX) return NO_TAG;
  if (text.charCodeAt(begin) === ZERO && end - from > 1) return NO_TAG;
  let tag = 0;
  for (let at = begin; at < end; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    if (digit < 0 || digit > 9) return NO_TAG;
    tag = tag * 10 + digit;
  }
  return begin === from ? tag : -tag;
}

/**
 * Writes a message with its length and checksum.
 *
 * @param fields from the message's type to the last field before the checksum
 */
export function writeMessage(fields: readonly Field[]): string {
  return frame(writeFields(fields));
}

/** Writes fields, each with its separator. */
export function writeFields(fields: readonly Field[]): string {
  let text = "";
  for (const field of fields) text += `${field[0]}=${textOf(field)}${SEPARATOR}`;
  return text;
}

/** Returns a field's value as it is sent. */
export function textOf(field: Field): string {
  return field[0] === Tag.Text || field[0] === Tag.ListStatusText ? plainText(field[1]) : field[1];
}

/** Puts begin string, length and checksum around written fields. */
export function frame(body: string): string {
  const counted = `8=${BEGIN_STRING}${SEPARATOR}9=${body.length}${SEPARATOR}${body}`;
  return `${counted}10=${checksumOf(counted)}${SEPARATOR}`;
}

/** Sums the characters modulo 256, in three digits. */
export function checksumOf(text: string): string {
  const { buffer, byteOffset, length } = Buffer.from(text, "latin1");
  return String(byteSum(new DataView(buffer), byteOffset, byteOffset + length)).padStart(3, "0");
}

/** Sums bytes modulo 256. Hot path. */
export function byteSum(view: DataView, begin: number, end: number): number {
  let sum = 0;
  let at = begin;
  for (; at + 4 <= end; at += 4) {
    const word = view.getInt32(at, true);
    sum = (sum + word + (word >> 8) + (word >> 16) + (word >> 24)) & 255; // Higher bytes only add multiples of 256.
  }
  for (; at < end; at++) sum += view.getUint8(at);
  return sum & 255;
}

const TEXT_LENGTH_MAX = 200;

/** Replaces the characters that the field Text cannot have, and cuts it. */
function plainText(text: string): string {
  return text.slice(0, TEXT_LENGTH_MAX).replaceAll(/[^\x20-\x7e]/g, "?");
}
