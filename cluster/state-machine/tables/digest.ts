import type { StateWriter } from "@lockstep/domain/contract/context";
import { assert } from "../../assert.ts";

/** Writer of the cluster's own state, which needs bytes in addition. */
export interface ClusterStateWriter extends StateWriter {
  bytes(name: string, value: Uint8Array): void;
}

/** Hashed name. Names recur: each is hashed once, and the name that followed it last time is tried first. */
interface HashedName {
  readonly name: string;
  readonly hash: number;
  next: HashedName | undefined;
}

const scratch = new DataView(new ArrayBuffer(8));

/**
 * Hashes state to 64 bits as it is written: equal for equal content in equal order. Names, kinds and types count, so
 * that moving a value from one field to another changes the hash. Not safe against adversaries: it compares replicas.
 * Two 32-bit lanes, each word mixed into both.
 */
export class StateHasher implements ClusterStateWriter {
  private a = 0x243f6a88;
  private b = 0x13198a2e | 0;
  private words = 0;
  private readonly names = new Map<string, HashedName>();
  private last: HashedName | undefined;
  /** Names of the last call of `numbers`, with their hashes. */
  private listed: { readonly names: readonly string[]; readonly hashes: Int32Array } | undefined;

  /** Size of what has been hashed: 16 bytes for a number with its name. */
  get hashedBytes(): number {
    return 4 * this.words;
  }

  entity(kind: string, key: number): void {
    this.named(1, kind, key);
  }

  number(name: string, value: number): void {
    this.named(2, name, value);
  }

  /** Keeps both lanes in registers for all the numbers. */
  numbers(names: readonly string[], values: Float64Array): void {
    if (this.listed?.names !== names) this.listed = { names, hashes: Int32Array.from(names, hashOfName) };
    const { hashes } = this.listed;
    let { a, b } = this;
    for (let at = 0; at < hashes.length; at++) {
      assert(Number.isFinite(values[at]));
      scratch.setFloat64(0, values[at] + 0, true);
      const hash = hashes[at];
      const low = scratch.getInt32(0, true);
      const high = scratch.getInt32(4, true);
      b = laneB((a = laneA(a, b, 2)), b, 2);
      b = laneB((a = laneA(a, b, hash)), b, hash);
      b = laneB((a = laneA(a, b, low)), b, low);
      b = laneB((a = laneA(a, b, high)), b, high);
    }
    this.a = a;
    this.b = b;
    this.words += 4 * hashes.length;
  }

  text(name: string, value: string): void {
    this.name(3, name);
    this.characters(value);
  }

  bytes(name: string, value: Uint8Array): void {
    this.name(4, name);
    const view = new DataView(value.buffer, value.byteOffset, value.byteLength);
    const whole = value.length & ~3;
    this.word(value.length);
    for (let at = 0; at < whole; at += 4) this.word(view.getInt32(at, true));
    for (let at = whole; at < value.length; at++) this.word(value[at]);
  }

  /** Returns the hash as 16 hex digits; more state may follow. */
  digest(): string {
    const a = scramble(this.a ^ this.words);
    const b = scramble(this.b + a);
    return hex32(scramble(a + b)) + hex32(b);
  }

  private name(tag: number, name: string): void {
    this.word(tag);
    this.word(this.hashOf(name));
  }

  /** Hashes a number with its name, and keeps both lanes in registers meanwhile. */
  private named(tag: number, name: string, value: number): void {
    assert(Number.isFinite(value));
    scratch.setFloat64(0, value + 0, true); // Plus 0 makes -0 the 0 that it equals.
    const hash = this.hashOf(name);
    const low = scratch.getInt32(0, true);
    const high = scratch.getInt32(4, true);
    let { a, b } = this;
    b = laneB((a = laneA(a, b, tag)), b, tag);
    b = laneB((a = laneA(a, b, hash)), b, hash);
    b = laneB((a = laneA(a, b, low)), b, low);
    b = laneB((a = laneA(a, b, high)), b, high);
    this.a = a;
    this.b = b;
    this.words += 4;
  }

  private hashOf(name: string): number {
    const guess = this.last?.next;
    this.last = guess?.name === name ? guess : this.find(name);
    return this.last.hash;
  }

  private find(name: string): HashedName {
    let found = this.names.get(name);
    if (found === undefined) {
      found = { name, hash: hashOfName(name), next: undefined };
      this.names.set(name, found);
    }
    if (this.last !== undefined) this.last.next = found;
    return found;
  }

  private characters(value: string): void {
    this.word(value.length);
    let { a, b } = this;
    for (let at = 0; at < value.length; at++) {
      const word = value.charCodeAt(at);
      b = laneB((a = laneA(a, b, word)), b, word);
    }
    this.a = a;
    this.b = b;
    this.words += value.length;
  }

  private word(word: number): void {
    this.a = laneA(this.a, this.b, word);
    this.b = laneB(this.a, this.b, word);
    this.words++;
  }
}

const { imul } = Math;

const laneA = (a: number, b: number, word: number): number => {
  const spread = imul(word, 0x9e3779b1);
  const mixed = a ^ imul((spread << 15) | (spread >>> 17), 0x85ebca77);
  return (imul((mixed << 13) | (mixed >>> 19), 5) + b) | 0;
};

/** @param a with the word mixed in */
const laneB = (a: number, b: number, word: number): number => {
  const spread = imul(word ^ 0x5bd1e995, 0xc2b2ae3d);
  const mixed = b ^ imul((spread << 17) | (spread >>> 15), 0x27d4eb2f);
  return (imul((mixed << 11) | (mixed >>> 21), 9) + a) | 0;
};

function hashOfName(name: string): number {
  let hash = name.length;
  for (let at = 0; at < name.length; at++) hash = scramble(imul(hash, 31) + name.charCodeAt(at));
  return hash;
}

/** Mixes 32 bits so that each bit in changes about half of the bits out; a permutation. */
export function scramble(value: number): number {
  let mixed = value | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b);
  return mixed ^ (mixed >>> 16);
}

export function hex32(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}
