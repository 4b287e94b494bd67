import { Tag } from "../dictionary/fields.ts";
import { knownFields } from "../dictionary/shapes.ts";
import { MessageWriter } from "./message-writer.ts";
import { byteSum, EQUALS, type Field, SEPARATOR, wholeIn, ZERO } from "./wire.ts";

export { BEGIN_STRING, type Field, SEPARATOR } from "./wire.ts";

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
  /** MsgSeqNum; NaN unless that is a number. */
  readonly sequence: number;
  #fields: readonly Field[] | undefined;

  constructor(fields: readonly Field[] | Columns) {
    this.tags = "tags" in fields ? fields.tags : fields.map((field) => field[0]);
    this.values = "tags" in fields ? fields.values : fields.map((field) => field[1]);
    this.type = this.get(Tag.MsgType) ?? "";
    this.sequence = wholeIn(this.get(Tag.MsgSeqNum) ?? "");
  }

  /** Reads a message from `8=` to its last separator. A field without a number as its tag gets NO_TAG. */
  static parse(text: string): FixMessage {
    const { tags, values } = parsed;
    let count = 0;
    for (let at = 0; at < text.length;) {
      let tag = 0;
      let equals = at;
      let digit = text.charCodeAt(at) - ZERO;
      for (
        ;
        digit >= 0 && digit <= 9 && equals - at < TAG_DIGITS_MAX;
        digit = text.charCodeAt(++equals) - ZERO
      ) {
        tag = tag * 10 + digit;
      }
      let end = text.indexOf(SEPARATOR, equals);
      if (end < 0) end = text.length;
      if (digit !== EQUALS - ZERO || text.charCodeAt(at) === ZERO || equals === at) {
        const found = text.slice(at, end).indexOf("=");
        equals = at + found;
        tag = found < 0 ? NO_TAG : unusualTagIn(text.slice(at, equals));
      } else if (
        tag < DATA_TAGS.length &&
        DATA_TAGS[tag] === 1 &&
        knownFields[tags[count - 1] ?? 0]?.type === "LENGTH"
      ) {
        // Data may contain the separator, so the field before it counts its characters.
        const dataEnd = equals + 1 + Number(values[count - 1]);
        if (dataEnd > equals && text[dataEnd] === SEPARATOR) end = dataEnd;
      }
      tags[count] = tag;
      values[count++] = text.slice(equals + 1, end);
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
const TAG_DIGITS_MAX = 9;
const DATA_TAGS = Uint8Array.from(knownFields, (known) => (known?.type === "DATA" ? 1 : 0));

/** Reads 0, or a number below it, which a Reject can name. @returns NO_TAG for any other text */
const unusualTagIn = (text: string): number => (/^(0|-[1-9]\d{0,8})$/.test(text) ? Number(text) : NO_TAG);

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
