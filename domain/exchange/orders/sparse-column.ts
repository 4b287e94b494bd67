import type { Memory } from "../../contract/memory.ts";

const SLOTS_MIN = 1_024;

/** Allocates an array with some words for each slot, which ends after the last slot that has needed them. */
export class SparseColumn {
  /** `Column` in core/assembly/records.ts. */
  private readonly forCore: Int32Array;

  /** @param name name by which the core finds the array */
  constructor(
    private readonly words: number,
    private readonly memory: Memory,
    private readonly name: string,
  ) {
    this.forCore = memory.ints(2, `${name}Column`);
    this.forCore[1] = words;
  }

  /** Returns a longer array that has the slot. */
  longer(before: Int32Array, slot: number): Int32Array {
    let slots = Math.max(SLOTS_MIN, before.length / this.words);
    while (slots <= slot) slots *= 2;
    const ints = this.memory.ints(slots * this.words, this.name, before);
    this.forCore[0] = ints.buffer === this.forCore.buffer ? slots : -1;
    return ints;
  }
}
