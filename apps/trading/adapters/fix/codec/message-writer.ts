import type { Grid } from "@lockstep/gateway/client/units/grid";
import { Tag } from "../dictionary/fields.ts";
import { writeTime } from "./fix-time.ts";
import { BEGIN_STRING, byteSum, EQUALS, type Field, MINUS, POINT, SOH, ZERO } from "./wire.ts";

/** Text that many messages have, prepared so that it is copied four bytes at a time. */
export class Fragment {
  readonly words: readonly number[];
  readonly length: number;

  constructor(text: string) {
    const bytes = Buffer.from(text.padEnd(4 * Math.ceil(text.length / 4)), "latin1");
    this.words = Array.from({ length: bytes.length / 4 }, (_, nth) => bytes.readInt32LE(4 * nth));
    this.length = text.length;
  }
}

const HEAD = new Fragment(`8=${BEGIN_STRING}\x019=`);
/** Digits of BodyLength for which a message leaves room. Any other length moves the body. */
const LENGTH_DIGITS = 3;
/** Tags of up to three digits with their equals signs, each as one word. */
const SHORT_TAGS = Int32Array.from({ length: 1_000 }, (_, tag) => new Fragment(`${tag}=`).words[0]!);
/** Room for a tag, a number or a time, and their separators. */
const SHORT_FIELD_BYTES = 48;
const INT32_MAX = 2 ** 31 - 1;
const BILLION = 1_000_000_000;
const TEXT_LENGTH_MAX = 200;

/**
 * Writes messages one after the other into a buffer that it reuses. Hot path.
 *
 * With plain code in place of its fragments and of the shortcuts in `byteSum`, `readTime` and reported-order.ts, a FIX request
 * takes 18 to 24 % more CPU time (two rounds of `npm run loadtest -- against HEAD --loads fix`).
 */
export class MessageWriter {
  #bytes = Buffer.allocUnsafeSlow(4_096);
  #words = new DataView(this.#bytes.buffer);
  #end = 0;
  /** Offset of the open message. */
  #begin = 0;
  /** Beginning of the second that was written last, in milliseconds since 1970, and its text up to the point. */
  #secondMs = -Infinity;
  #second = new Fragment("");

  /** Begins a message. Its first field must be MsgType. */
  begin(): this {
    this.#begin = this.#end;
    this.fragment(HEAD).#end += LENGTH_DIGITS + 1;
    return this;
  }

  /** @param value one byte for each character */
  field(tag: number, value: string): this {
    const end = this.#characters(this.#tag(tag, value.length), value);
    return this.#endField(end);
  }

  /** @param value safe integer from 0 */
  integer(tag: number, value: number): this {
    return this.#endField(this.#digits(this.#tag(tag, 0), value, digitCount(value)));
  }

  /** Writes `units / 10^places` with all its places. @param units safe integer */
  decimal(tag: number, units: number, places: number): this {
    let at = this.#tag(tag, places);
    const bytes = this.#bytes;
    if (units < 0) bytes[at++] = MINUS;
    const size = Math.abs(units);
    let end = this.#digits(at, size, Math.max(digitCount(size), places + 1));
    if (places === 0) return this.#endField(end);
    for (at = end++; at > end - 1 - places; at--) bytes[at] = bytes[at - 1]!;
    bytes[at] = POINT;
    return this.#endField(end);
  }

  /** Writes a price or quantity. @param count of ticks or lots */
  multiple(tag: number, grid: Grid, count: number): this {
    const units = grid.unitsOf(count);
    return Number.isNaN(units) ? this.field(tag, grid.write(count)) : this.decimal(tag, units, grid.places);
  }

  /** Writes a UTCTimestamp. @param ms since 1970 */
  time(tag: number, ms: number): this {
    if (!(ms >= this.#secondMs && ms < this.#secondMs + 1_000)) {
      this.#secondMs = 1_000 * Math.floor(ms / 1_000);
      this.#second = new Fragment(writeTime(ms).slice(0, -3));
    }
    const at = this.#copy(this.#tag(tag, 0), this.#second);
    return this.#endField(this.#digits(at, Math.floor(ms - this.#secondMs), 3));
  }

  /** Adds fields. Free text is cut, and loses the characters that it cannot have. */
  fields(fields: readonly Field[]): this {
    for (const [tag, value] of fields) {
      this.field(tag, tag === Tag.Text || tag === Tag.ListStatusText ? plainText(value) : value);
    }
    return this;
  }

  /** Adds fields that have their tags and separators. */
  written(text: string): this {
    this.#reserve(text.length);
    this.#end += this.#bytes.write(text, this.#end, "latin1");
    return this;
  }

  /** Adds fields that have their tags and separators. */
  fragment(fragment: Fragment): this {
    this.#reserve(fragment.length);
    this.#end = this.#copy(this.#end, fragment);
    return this;
  }

  /** Ends the message with its length and checksum. */
  end(): this {
    this.#reserve(0);
    const lengthAt = this.#begin + HEAD.length;
    const bodyAt = lengthAt + LENGTH_DIGITS + 1;
    const length = this.#end - bodyAt;
    const count = digitCount(length);
    if (count !== LENGTH_DIGITS) this.#bytes.copyWithin(lengthAt + count + 1, bodyAt, this.#end);
    this.#endField(this.#digits(lengthAt, length, count)).#end += length;
    const sum = byteSum(this.#words, this.#begin, this.#end);
    return this.#endField(this.#digits(this.#tag(Tag.CheckSum, 0), sum, 3));
  }

  clear(): this {
    this.#end = 0;
    return this;
  }

  /** Returns all that was written since `clear`, with one character for each byte. */
  text(): string {
    return this.#bytes.toString("latin1", 0, this.#end);
  }

  /** Writes a tag with its equals sign, and makes room for a short value and so many more bytes. @returns the offset of the value */
  #tag(tag: number, moreBytes: number): number {
    this.#reserve(moreBytes);
    const begin = this.#end;
    if (tag >= 0 && tag < 1_000) {
      this.#words.setInt32(begin, SHORT_TAGS[tag]!, true);
      return begin + (tag < 10 ? 2 : tag < 100 ? 3 : 4);
    }
    const end = this.#characters(begin, String(tag));
    this.#bytes[end] = EQUALS;
    return end + 1;
  }

  #endField(end: number): this {
    this.#bytes[end] = SOH;
    this.#end = end + 1;
    return this;
  }

  /** This and the next two methods return the offset behind what they have written. */
  #characters(begin: number, text: string): number {
    const bytes = this.#bytes;
    const { length } = text;
    for (let at = 0; at < length; at++) bytes[begin + at] = text.charCodeAt(at);
    return begin + length;
  }

  #copy(begin: number, { words, length }: Fragment): number {
    const view = this.#words;
    for (let nth = 0; nth < words.length; nth++) view.setInt32(begin + 4 * nth, words[nth]!, true);
    return begin + length;
  }

  /** @param count of digits, with zeros before the number */
  #digits(begin: number, value: number, count: number): number {
    if (value > INT32_MAX) {
      const billions = Math.floor(value / BILLION);
      return this.#digits(this.#digits(begin, billions, count - 9), value - billions * BILLION, 9);
    }
    const bytes = this.#bytes;
    let rest = value | 0;
    for (let at = begin + count - 1; at >= begin; at--) {
      const tens = (rest / 10) | 0;
      bytes[at] = ZERO + rest - 10 * tens;
      rest = tens;
    }
    return begin + count;
  }

  #reserve(moreBytes: number): void {
    const needed = this.#end + SHORT_FIELD_BYTES + moreBytes;
    if (needed > this.#bytes.length) this.#grow(2 * needed);
  }

  #grow(length: number): void {
    const larger = Buffer.allocUnsafeSlow(length);
    this.#bytes.copy(larger);
    this.#bytes = larger;
    this.#words = new DataView(larger.buffer);
  }
}

function digitCount(value: number): number {
  let count = 1;
  for (let bound = 10; bound <= value; bound *= 10) count++;
  return count;
}

const plainText = (text: string): string =>
  text
    .slice(0, TEXT_LENGTH_MAX)
    .replaceAll(/[“”]/g, '"')
    .replaceAll(/[^\x20-\x7e]/g, "?");
