import { isUtf8 } from "node:buffer";
import type { StateReader } from "@lockstep/domain/contract/context";
import { assert } from "../assert.ts";
import type { ClusterStateWriter } from "./tables/digest.ts";

/**
 * State as bytes: a sequence of tagged values. A tag and a name together have a number, from 1, which is defined
 * where it first occurs. Whole numbers are varints: seven bits a byte, the lowest first, the eighth bit set when more
 * follow.
 *
 *     varint 0       u8 tag, varint length, UTF-8 of the name: the next number
 *     varint number, by its tag:
 *       Entity       varint key
 *       Number       varint
 *       Negative     varint of the magnitude
 *       Float        f64, little-endian: a number that is not whole, or beyond 2^53
 *       Text         varint length, UTF-8
 *       Bytes        varint length, bytes
 */
const Tag = { Entity: 1, Number: 2, Negative: 3, Float: 4, Text: 5, Bytes: 6 } as const;
type Tag = (typeof Tag)[keyof typeof Tag];

const tagNames = ["", "entity", "number", "number", "number", "text", "bytes"];
const INITIAL_BYTES = 65_536;
/** Most bytes of a label's number and a value with its varints, without texts and bytes. */
const VALUE_BYTES_MAX = 32;
const TWO_TO_28 = 268_435_456;
/** Size from which a writer with `onPiece` passes its bytes on instead of growing. */
const PIECE_BYTES = 8_388_608;

/**
 * Pair of a tag and a name. The label that followed it last time is tried first: entities of a kind have the same
 * fields.
 */
interface Label {
  readonly tag: Tag;
  readonly name: string;
  readonly number: number;
  next: Label | undefined;
}

/** Names of a call of `numbers`, with the one-byte number of each as a whole number's label; -1 if it has none yet. */
interface ListedLabels {
  readonly names: readonly string[];
  readonly numbers: Int8Array;
}

const listed = (names: readonly string[]): ListedLabels => ({
  names,
  numbers: new Int8Array(names.length).fill(-1),
});

export class StateBytesWriter implements ClusterStateWriter {
  private data = new Uint8Array(INITIAL_BYTES);
  private view = new DataView(this.data.buffer);
  private buffer = Buffer.from(this.data.buffer);
  private end = 0;
  /** Labels by tag and name. */
  private readonly labels = tagNames.map(() => new Map<string, Label>());
  private labelCount = 0;
  private last: Label | undefined;
  private listed: ListedLabels | undefined;
  private readonly encoder = new TextEncoder();

  /** @param onPiece takes the bytes so far whenever they are many; they are valid during the call. `toBytes` then has only the rest */
  constructor(private readonly onPiece?: (bytes: Uint8Array) => void) {}

  entity(kind: string, key: number): void {
    assert(Number.isSafeInteger(key) && key >= 0);
    this.label(Tag.Entity, kind);
    this.varint(key);
  }

  number(name: string, value: number): void {
    if (!Number.isSafeInteger(value)) {
      assert(Number.isFinite(value));
      this.label(Tag.Float, name);
      this.view.setFloat64(this.end, value, true);
      this.end += 8;
    } else if (value >= 0) {
      this.label(Tag.Number, name);
      this.varint(value + 0); // Plus 0 makes -0 the 0 that it equals.
    } else {
      this.label(Tag.Negative, name);
      this.varint(-value);
    }
  }

  numbers(names: readonly string[], values: Float64Array): void {
    if (this.listed?.names !== names) this.listed = listed(names);
    const { numbers } = this.listed;
    for (let nth = 0; nth < numbers.length; nth++) {
      const value = values[nth];
      if (numbers[nth] > 0 && value >= 0 && Number.isSafeInteger(value)) {
        this.reserve(VALUE_BYTES_MAX);
        this.data[this.end++] = numbers[nth];
        this.varint(value);
      } else {
        this.number(names[nth], value);
        const { tag, number } = this.last!;
        if (tag === Tag.Number && number < 128) numbers[nth] = number;
      }
    }
  }

  text(name: string, value: string): void {
    const length = Buffer.byteLength(value);
    const at = this.block(Tag.Text, name, length);
    if (length > 0) this.buffer.write(value, at, length);
  }

  bytes(name: string, value: Uint8Array): void {
    const at = this.block(Tag.Bytes, name, value.length);
    this.data.set(value, at);
  }

  /** Returns the written bytes: a view, valid until more is written. */
  toBytes(): Uint8Array {
    return this.data.subarray(0, this.end);
  }

  /** @returns the offset of the block's bytes, which the caller writes */
  private block(tag: Tag, name: string, length: number): number {
    this.label(tag, name);
    this.varint(length);
    this.reserve(length);
    this.end += length;
    return this.end - length;
  }

  private label(tag: Tag, name: string): void {
    this.reserve(VALUE_BYTES_MAX);
    const guess = this.last?.next;
    const label =
      guess !== undefined && guess.name === name && guess.tag === tag ? guess : this.find(tag, name);
    this.last = label;
    this.varint(label.number);
  }

  private find(tag: Tag, name: string): Label {
    let label = this.labels[tag].get(name);
    if (label === undefined) {
      label = { tag, name, number: ++this.labelCount, next: undefined };
      this.labels[tag].set(name, label);
      const spelled = this.encoder.encode(name);
      this.reserve(spelled.length + 2 * VALUE_BYTES_MAX);
      this.varint(0);
      this.data[this.end++] = tag;
      this.varint(spelled.length);
      this.data.set(spelled, this.end);
      this.end += spelled.length;
    }
    if (this.last !== undefined) this.last.next = label;
    return label;
  }

  private varint(value: number): void {
    const { data } = this;
    let end = this.end;
    let high = value;
    while (high >= TWO_TO_28) {
      data[end++] = (high & 127) | 128; // `&` keeps the low bits of any integer.
      high = Math.floor(high / 128);
    }
    let low = high | 0;
    while (low >= 128) {
      data[end++] = (low & 127) | 128;
      low >>>= 7;
    }
    data[end++] = low;
    this.end = end;
  }

  private reserve(length: number): void {
    if (this.end + length > this.data.length) this.makeRoom(length);
  }

  private makeRoom(length: number): void {
    if (this.onPiece !== undefined && this.data.length >= PIECE_BYTES) {
      this.onPiece(this.toBytes());
      this.end = 0;
      // New memory for each piece would start a full garbage collection every few pieces.
      if (length <= this.data.length) return;
    }
    let size = this.data.length * 2;
    while (size < this.end + length) size *= 2;
    const grown = new Uint8Array(size);
    grown.set(this.data.subarray(0, this.end));
    this.data = grown;
    this.view = new DataView(grown.buffer);
    this.buffer = Buffer.from(grown.buffer);
  }
}

/** Reads the values of a StateBytesWriter in the same order, and checks every name. */
export class StateBytesReader implements StateReader {
  private readonly view: DataView;
  private at = 0;
  private readonly tags: Tag[] = [];
  private readonly names: string[] = [];
  private listed: ListedLabels | undefined;
  private readonly buffer: Buffer;

  constructor(private readonly data: Uint8Array) {
    this.view = new DataView(data.buffer, data.byteOffset, data.byteLength);
    this.buffer = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  }

  get isAtEnd(): boolean {
    this.readDefinitions();
    return this.at === this.data.length;
  }

  entity(kind: string): number | undefined {
    if (this.isAtEnd) return undefined;
    const before = this.at;
    const number = this.label();
    if (this.tags[number] === Tag.Entity && this.names[number] === kind) {
      this.names[number] = kind; // As in `number`.
      return this.varint();
    }
    this.at = before;
    return undefined;
  }

  number(name: string): number {
    const isEnded = this.isAtEnd;
    const before = this.at;
    const number = isEnded ? -1 : this.label();
    if (this.names[number] === name) {
      this.names[number] = name; // The caller's string: the next comparison is one of two addresses.
      const tag = this.tags[number];
      if (tag === Tag.Number) return this.varint();
      if (tag === Tag.Negative) return -this.varint();
      if (tag === Tag.Float) {
        this.need(8);
        this.at += 8;
        return this.view.getFloat64(this.at - 8, true);
      }
    }
    throw this.unexpected(Tag.Number, name, number, before);
  }

  numbers(names: readonly string[], into: Float64Array): void {
    if (this.listed?.names !== names) this.listed = listed(names);
    const { numbers } = this.listed;
    const { data } = this;
    for (let nth = 0; nth < numbers.length; nth++) {
      const label = data[this.at];
      if (label === numbers[nth]) {
        this.at++;
        into[nth] = this.varint();
      } else {
        into[nth] = this.number(names[nth]);
        if (label > 0 && label < 128 && this.tags[label - 1] === Tag.Number) numbers[nth] = label;
      }
    }
  }

  text(name: string): string {
    return this.textFrom(this.block(Tag.Text, name));
  }

  /** Reads bytes; returns a copy. */
  bytes(name: string): Uint8Array {
    return this.data.slice(this.block(Tag.Bytes, name), this.at);
  }

  /** Reads the next value of any kind, for tools that know no service; `undefined` at the end. */
  next(): StateValue | undefined {
    if (this.isAtEnd) return undefined;
    const before = this.at;
    const number = this.label();
    const name = this.names[number]!;
    const tag = this.tags[number]!;
    if (tag === Tag.Entity) return { tag: "entity", name, value: this.varint() };
    this.at = before;
    if (tag === Tag.Text) return { tag: "text", name, value: this.text(name) };
    if (tag === Tag.Bytes) return { tag: "bytes", name, value: this.bytes(name) };
    return { tag: "number", name, value: this.number(name) };
  }

  /** Passes a text or bytes. @returns the offset of their first byte */
  private block(tag: Tag, name: string): number {
    const isEnded = this.isAtEnd;
    const before = this.at;
    const number = isEnded ? -1 : this.label();
    if (this.tags[number] !== tag || this.names[number] !== name) {
      throw this.unexpected(tag, name, number, before);
    }
    this.names[number] = name; // As in `number`.
    const length = this.varint();
    this.need(length);
    this.at += length;
    return this.at - length;
  }

  private unexpected(tag: Tag, name: string, found: number, at: number): StateFormatError {
    const wanted = `${tagNames[tag]} "${name}"`;
    if (found === -1) return new StateFormatError(`the state ends where ${wanted} is expected`);
    const what = `${tagNames[this.tags[found]!]} "${this.names[found]}"`;
    return new StateFormatError(`${wanted} is expected at byte ${at}, ${what} is there`);
  }

  /** Reads the number of a defined label, less 1. */
  private label(): number {
    const before = this.at;
    const number = this.varint() - 1;
    if (number >= 0 && number < this.names.length) return number;
    throw new StateFormatError(
      `byte ${before} of the state has value ${number + 1}, which is not defined before`,
    );
  }

  private readDefinitions(): void {
    while (this.at < this.data.length && this.data[this.at] === 0) {
      this.need(2);
      const tag = this.data[this.at + 1] as Tag;
      if (tag < Tag.Entity || tag > Tag.Bytes) {
        throw new StateFormatError(`byte ${this.at + 1} of the state is ${tag}, which is no tag`);
      }
      this.at += 2;
      const length = this.varint();
      this.need(length);
      this.tags.push(tag);
      this.at += length;
      this.names.push(this.textFrom(this.at - length));
    }
  }

  private varint(): number {
    const { data } = this;
    const first = data[this.at];
    if (first !== undefined && first < 128) {
      this.at++; // Most labels take one byte.
      return first;
    }
    let value = 0;
    let factor = 1;
    for (let at = this.at; at < data.length; at++) {
      const byte = data[at]!;
      value += (byte & 127) * factor;
      if (byte < 128) {
        this.at = at + 1;
        return value;
      }
      factor *= 128;
      if (factor > Number.MAX_SAFE_INTEGER) break;
    }
    throw this.badVarint();
  }

  private badVarint(): StateFormatError {
    return new StateFormatError(
      this.data.length - this.at < 8
        ? `the state ends at byte ${this.data.length}, in the middle of a value`
        : `byte ${this.at} of the state begins a number beyond 2^53`,
    );
  }

  /** Decodes the bytes that were just passed. */
  private textFrom(offset: number): string {
    if (offset === this.at) return "";
    const text = this.buffer.toString("utf8", offset, this.at);
    // Bytes that are not UTF-8 become that character, but a text may also have it.
    if (!text.includes("\uFFFD") || isUtf8(this.data.subarray(offset, this.at))) return text;
    throw new StateFormatError(`the text before byte ${this.at} is not UTF-8`);
  }

  private need(length: number): void {
    if (this.at + length <= this.data.length) return;
    throw new StateFormatError(`the state ends at byte ${this.data.length}, in the middle of a value`);
  }
}

export type StateValue =
  | { readonly tag: "entity" | "number"; readonly name: string; readonly value: number }
  | { readonly tag: "text"; readonly name: string; readonly value: string }
  | { readonly tag: "bytes"; readonly name: string; readonly value: Uint8Array };

/** Thrown when saved state differs from what the reader expects: another format, other services, or damaged bytes. */
export class StateFormatError extends Error {
  override readonly name = "StateFormatError";
  readonly code = "STATE_FORMAT";
}
