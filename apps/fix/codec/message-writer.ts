import { BEGIN_STRING, byteSum, type Field, textOf } from "./message.ts";

const SOH = 1;
const ZERO = 48;
const EQUALS = 61;
const HEAD = `8=${BEGIN_STRING}\x019=`;
/** Digits of BodyLength for which a message leaves room. Any other length moves the body. */
const LENGTH_DIGITS = 3;
/** Tags of up to three digits with their equals signs, each as one word. */
const SHORT_TAGS = Int32Array.from({ length: 1_000 }, (_, tag) =>
  Buffer.from(`${tag}=`.padEnd(4)).readInt32LE(),
);
/** Room for a tag, a number and their separators. */
const NUMBER_FIELD_BYTES = 32;

/**
 * Writes messages one after the other into a buffer that it reuses. Joining a report's fifty strings would take several times
 * as long, most of it in the garbage collector. Hot path.
 */
export class MessageWriter {
  #bytes = Buffer.allocUnsafeSlow(4_096);
  #words = new DataView(this.#bytes.buffer);
  #end = 0;
  /** Offset of the open message. */
  #begin = 0;

  /** Begins a message. Its first field must be MsgType. */
  begin(): this {
    this.#begin = this.#end;
    this.written(HEAD).#end += LENGTH_DIGITS + 1;
    return this;
  }

  /** @param value one byte for each character */
  field(tag: number, value: string): this {
    const { length } = value;
    this.#reserve(length + NUMBER_FIELD_BYTES);
    const bytes = this.#bytes;
    const begin = this.#tag(tag);
    for (let at = 0; at < length; at++) bytes[begin + at] = value.charCodeAt(at);
    bytes[begin + length] = SOH;
    this.#end = begin + length + 1;
    return this;
  }

  /** @param value safe integer from 0 */
  integer(tag: number, value: number): this {
    this.#reserve(NUMBER_FIELD_BYTES);
    this.#end = this.#tag(tag);
    this.#digits(value, SOH);
    return this;
  }

  fields(fields: readonly Field[]): this {
    for (const field of fields) this.field(field[0], textOf(field));
    return this;
  }

  /** Adds fields that have their tags and separators. */
  written(text: string): this {
    this.#reserve(text.length + NUMBER_FIELD_BYTES);
    this.#characters(text);
    return this;
  }

  /** Ends the message with its length and checksum. */
  end(): this {
    this.#reserve(NUMBER_FIELD_BYTES);
    const bytes = this.#bytes;
    const lengthAt = this.#begin + HEAD.length;
    const bodyAt = lengthAt + LENGTH_DIGITS + 1;
    const length = this.#end - bodyAt;
    const shift = digitCount(length) - LENGTH_DIGITS;
    if (shift !== 0) bytes.copyWithin(bodyAt + shift, bodyAt, this.#end);
    this.#end = lengthAt;
    this.#digits(length, SOH);
    const end = (this.#end += length);
    const sum = byteSum(this.#words, this.#begin, end);
    // 1000 keeps the zeros before a small sum; the equals sign then replaces its 1.
    this.#characters("10");
    this.#digits(1_000 + sum, SOH);
    bytes[end + 2] = EQUALS;
    return this;
  }

  clear(): this {
    this.#end = 0;
    return this;
  }

  /** Returns all that was written since `clear`, with one character for each byte. */
  text(): string {
    return this.#bytes.toString("latin1", 0, this.#end);
  }

  /** Writes a tag with its equals sign. @returns the offset of the value */
  #tag(tag: number): number {
    if (tag >= SHORT_TAGS.length) {
      this.#digits(tag, EQUALS);
      return this.#end;
    }
    this.#words.setInt32(this.#end, SHORT_TAGS[tag]!, true);
    return this.#end + (tag < 10 ? 2 : tag < 100 ? 3 : 4);
  }

  #characters(text: string): void {
    const bytes = this.#bytes;
    const begin = this.#end;
    const { length } = text;
    for (let at = 0; at < length; at++) bytes[begin + at] = text.charCodeAt(at);
    this.#end = begin + length;
  }

  #digits(value: number, separator: number): void {
    const bytes = this.#bytes;
    const begin = this.#end;
    const end = begin + digitCount(value);
    let rest = value;
    for (let at = end - 1; at >= begin; at--) {
      const tens = Math.floor(rest / 10);
      bytes[at] = ZERO + (rest - 10 * tens);
      rest = tens;
    }
    bytes[end] = separator;
    this.#end = end + 1;
  }

  #reserve(count: number): void {
    if (this.#end + count <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafeSlow(2 * (this.#end + count));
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
