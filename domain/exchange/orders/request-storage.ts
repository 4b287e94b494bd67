import { bytesOf, floatsOf } from "../../contract/memory.ts";
import type { SlotColumn, SlotCopier } from "../../contract/services/state/slot-copier.ts";

/** The order that a replacement has cancelled. */
export interface Replaced {
  /** Its id as the command gave it: the exchange's, or the client's negated. */
  readonly reference: number;
  /** 0 if the command has cancelled nothing. */
  readonly cancelledLots: number;
}

// Words of a slot. The reference is a float, and the name is ASCII, padded with zeros.
const REFERENCE = 0;
const CANCELLED_LOTS = 2;
const NAME = 3;
const WORDS = 12;
const NAME_BYTES = 4 * (WORDS - NAME);

/**
 * What an order remembers of its request, unlike its terms also once it is closed: the client's name for it, and the order that it
 * has replaced. The memory ends after the last slot that has had either, so an exchange without them has none. Like the terms, a
 * slot counts only while the order's `hasTerms` is set.
 */
export class RequestStorage {
  private ints: Int32Array = new Int32Array(0);
  private floats: Float64Array = new Float64Array(0);
  private bytes: Uint8Array = new Uint8Array(0);

  /** @param copier that of the orders, which copies these words with them */
  constructor(private readonly copier: Pick<SlotCopier, "beforeChange">) {}

  clear(slot: number): void {
    if (!this.has(slot)) return;
    this.copier.beforeChange(slot);
    this.ints.fill(0, slot * WORDS, (slot + 1) * WORDS);
  }

  copy(slot: number, from: RequestStorage, source: number): void {
    if (!from.has(source)) return this.clear(slot);
    this.beforeWrite(slot);
    for (let word = 0; word < WORDS; word++) {
      this.ints[slot * WORDS + word] = from.ints[source * WORDS + word];
    }
  }

  /** 0 if the order has no name. */
  nameLength(slot: number): number {
    if (!this.has(slot)) return 0;
    const at = nameAt(slot);
    let length = 0;
    while (length < NAME_BYTES && this.bytes[at + length] !== 0) length++;
    return length;
  }

  name(slot: number): string {
    const length = this.nameLength(slot);
    if (length === 0) return "";
    return Reflect.apply(
      String.fromCharCode,
      undefined,
      this.bytes.subarray(nameAt(slot), nameAt(slot) + length),
    ) as string;
  }

  /** Copies the name into a message of the core, without making a string. */
  writeName(slot: number, view: DataView, offset: number): void {
    const at = nameAt(slot);
    const length = this.nameLength(slot);
    for (let nth = 0; nth < length; nth++) view.setUint8(offset + nth, this.bytes[at + nth]);
  }

  /** The slot must have been cleared. */
  setName(slot: number, name: string): void {
    if (name === "") return;
    this.beforeWrite(slot);
    for (let nth = 0; nth < name.length; nth++) this.bytes[nameAt(slot) + nth] = name.charCodeAt(nth);
  }

  replaced(slot: number): Replaced {
    if (!this.has(slot)) return { reference: 0, cancelledLots: 0 };
    const at = slot * WORDS;
    return { reference: this.floats[(at + REFERENCE) / 2], cancelledLots: this.ints[at + CANCELLED_LOTS] };
  }

  /** The slot must have been cleared. */
  setReplaced(slot: number, { reference, cancelledLots }: Replaced): void {
    if (cancelledLots === 0) return;
    this.beforeWrite(slot);
    this.floats[(slot * WORDS + REFERENCE) / 2] = reference;
    this.ints[slot * WORDS + CANCELLED_LOTS] = cancelledLots;
  }

  column(): SlotColumn {
    return { words: WORDS, array: () => this.ints };
  }
  adoptState(ints: Int32Array): void {
    this.ints = ints;
    this.floats = floatsOf(ints);
    this.bytes = bytesOf(ints);
  }

  private has(slot: number): boolean {
    return slot * WORDS < this.ints.length;
  }

  private beforeWrite(slot: number): void {
    this.copier.beforeChange(slot);
    if (this.has(slot)) return;
    let length = Math.max(1_024 * WORDS, this.ints.length);
    while (length <= slot * WORDS) length *= 2;
    const ints = new Int32Array(length);
    ints.set(this.ints);
    this.adoptState(ints);
  }
}

const nameAt = (slot: number): number => 4 * (slot * WORDS + NAME);
