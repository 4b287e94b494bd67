import { floatsOf, lengthened } from "../../contract/values/typed-arrays.ts";
import type { SlotColumn, SlotCopier } from "../../contract/services/state/slot-copier.ts";
import { slotsFor } from "./order-fields.ts";
import { terms } from "./order-terms.ts";
import type { Term } from "./term-table.ts";

const WORDS = terms.words;

/**
 * Memory for the terms of the few orders that have any, by slot, so that other orders are not larger. A reused slot keeps old
 * values: they count only while the order's `hasTermValues` is set.
 */
export class TermStorage {
  private ints: Int32Array = new Int32Array(0);
  private floats: Float64Array = new Float64Array(0);

  /** @param copier that of the orders, which copies the terms with them */
  constructor(private readonly copier: Pick<SlotCopier, "beforeChange"> = { beforeChange() {} }) {}

  /** Begins the terms of an order: all are 0. */
  begin(slot: number): void {
    this.copier.beforeChange(slot);
    const end = (slot + 1) * WORDS;
    if (end > this.ints.length) this.adoptState(lengthened(this.ints, WORDS * slotsFor(slot + 1)));
    for (let at = end - WORDS; at < end; at++) this.ints[at] = 0;
  }

  /** Returns a term as snapshots have it. */
  read(slot: number, { isAdded, word }: Term): number {
    return isAdded ? this.floats[(slot * WORDS + word) / 2] : this.ints[slot * WORDS + word];
  }
  write(slot: number, { isAdded, word }: Term, value: number): void {
    this.copier.beforeChange(slot);
    if (isAdded) this.floats[(slot * WORDS + word) / 2] = value;
    else this.ints[slot * WORDS + word] = value;
  }

  /** Place of the order in its `OrderQueue`; not part of the state. */
  place(slot: number): number {
    return this.ints[slot * WORDS];
  }
  setPlace(slot: number, place: number): void {
    this.ints[slot * WORDS] = place;
  }

  column(): SlotColumn {
    return { words: WORDS, array: () => this.ints };
  }
  adoptState(ints: Int32Array): void {
    this.ints = ints;
    this.floats = floatsOf(ints);
  }
}
