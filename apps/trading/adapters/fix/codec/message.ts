import { Tag } from "../dictionary/fields.ts";
import { knownFields } from "../dictionary/shapes.ts";
import { MessageWriter } from "./message-writer.ts";
import { byteSum, EQUALS, type Field, MINUS, SEPARATOR, wholeIn, ZERO } from "./wire.ts";

export { BEGIN_STRING, type Field, SEPARATOR } from "./wire.ts";

/** Tags that many valid messages have, in their order. */
export interface Layout {
  readonly tags: readonly number[];
  /** First index of each tag; -1 for the others. */
  readonly places: Int8Array;
}

/** A message as its fields in order. Each character stands for one byte. */
export class FixMessage {
  readonly tags: readonly number[];
  readonly values: readonly string[];
  /** MsgType. */
  readonly type: string;
  /** MsgSeqNum; NaN unless that is a number. */
  readonly sequence: number;
  readonly #places: Int8Array | undefined;
  #fields: readonly Field[] | undefined;

  constructor(fields: readonly Field[]);
  /** @param values that the dictionary allows in this layout */
  constructor(layout: Layout, values: readonly string[]);
  constructor(given: readonly Field[] | Layout, values?: readonly string[]) {
    const layout = values === undefined ? undefined : (given as Layout);
    const fields = values === undefined ? (given as readonly Field[]) : undefined;
    this.tags = layout?.tags ?? fields!.map((field) => field[0]);
    this.values = values ?? fields!.map((field) => field[1]);
    this.#places = layout?.places;
    this.#fields = fields;
    this.type = this.get(Tag.MsgType) ?? "";
    this.sequence = wholeIn(this.get(Tag.MsgSeqNum) ?? "");
  }

  /** Reads a message from `8=` to its last separator. A field without a number as its tag gets NO_TAG. */
  static parse(text: string): FixMessage {
    const fields: Field[] = [];
    let followsLength = false;
    for (let at = 0; at < text.length;) {
      const next = text.indexOf(SEPARATOR, at);
      let end = next < 0 ? text.length : next;
      let equals = at;
      while (equals < end && text.charCodeAt(equals) !== EQUALS) equals++;
      const tag = equals < end ? tagIn(text, at, equals) : NO_TAG;
      const type = knownFields[tag]?.type;
      // Data may contain the separator, so the field before it counts its characters.
      if (followsLength && type === "DATA") {
        const dataEnd = equals + 1 + Number(fields.at(-1)![1]);
        if (dataEnd > equals && text[dataEnd] === SEPARATOR) end = dataEnd;
      }
      fields.push([tag, text.slice(equals < end ? equals + 1 : at, end)]);
      followsLength = type === "LENGTH";
      at = end + 1;
    }
    return new FixMessage(fields);
  }

  get fields(): readonly Field[] {
    return (this.#fields ??= this.tags.map((tag, at) => [tag, this.values[at]!]));
  }

  /** True if the message is known to agree with the dictionary. */
  get isValid(): boolean {
    return this.#places !== undefined;
  }

  /** Returns the first value of a field; undefined if the message does not have the field. */
  get(tag: number): string | undefined {
    const places = this.#places;
    const at = places === undefined ? this.tags.indexOf(tag) : (places[tag] ?? -1);
    return at < 0 ? undefined : this.values[at];
  }

  /** True if a Boolean field says yes; it is no by default. */
  is(tag: number): boolean {
    return this.get(tag) === "Y";
  }
}

/** Fields of a message, or of an entry of a group. */
export type Fields = Pick<FixMessage, "get">;

export const NO_TAG: number = -1_000_000_000; // Beyond nine digits, and still a small integer for V8.
const TAG_DIGITS_MAX = 9;

/** Reads a whole number without a zero before it. @returns NO_TAG for any other text */
function tagIn(text: string, from: number, end: number): number {
  const begin = text.charCodeAt(from) === MINUS ? from + 1 : from;
  const tag = wholeIn(text, begin, end);
  if (Number.isNaN(tag) || end - begin > TAG_DIGITS_MAX) return NO_TAG;
  if (text.charCodeAt(begin) === ZERO && end - from > 1) return NO_TAG;
  return begin === from ? tag : -tag;
}

const writer = new MessageWriter();

/**
 * Writes a message with its length and checksum.
 *
 * @param fields from the message's type to the last field before the checksum
 */
export function writeMessage(fields: readonly Field[]): string {
  return writer.clear().begin().fields(fields).end().text();
}

/** Writes fields, each with its separator. */
export function writeFields(fields: readonly Field[]): string {
  return writer.clear().fields(fields).text();
}

/** Puts begin string, length and checksum around written fields. */
export function frame(body: string): string {
  return writer.clear().begin().written(body).end().text();
}

/** Sums the characters modulo 256, in three digits. */
export function checksumOf(text: string): string {
  const { buffer, byteOffset, length } = Buffer.from(text, "latin1");
  return String(byteSum(new DataView(buffer), byteOffset, byteOffset + length)).padStart(3, "0");
}
