import { assert } from "../../assert.ts";

const EMPTY = -1;
const INITIAL_CELLS = 1_024;

/**
 * Finds slots of typed-array tables by hash: open addressing with linear probing, at most half full,
 * deletion by shifting back, so that deleted cells leave no trace. The owner compares keys:
 *
 *     for (let cell = index.first(hash); index.slots[cell] >= 0; cell = index.next(cell)) { … }
 *
 * Cell order depends on history and is never visible. Hot path: no allocation unless it grows.
 */
export class SlotIndex {
  /** Slot of each cell; -1 is an empty cell, which ends a search. */
  slots: Int32Array;
  private hashes: Uint32Array;
  private mask: number;
  private used = 0;

  /** @param smallestCells a power of two */
  constructor(private readonly smallestCells: number = INITIAL_CELLS) {
    this.slots = new Int32Array(smallestCells).fill(EMPTY);
    this.hashes = new Uint32Array(smallestCells);
    this.mask = smallestCells - 1;
  }

  get memoryBytes(): number {
    return this.slots.byteLength + this.hashes.byteLength;
  }

  first(hash: number): number {
    return hash & this.mask;
  }

  next(cell: number): number {
    return (cell + 1) & this.mask;
  }

  insert(hash: number, slot: number): void {
    if ((this.used + 1) * 2 > this.slots.length) this.resize(this.slots.length * 2);
    this.place(hash, slot);
    this.used++;
  }

  /** Empties a cell that a search has found. */
  removeAt(cell: number): void {
    assert(this.slots[cell] !== EMPTY);
    let gap = cell;
    for (let at = this.next(gap); this.slots[at] !== EMPTY; at = this.next(at)) {
      const home = this.hashes[at] & this.mask;
      // Move the slot into the gap unless its home lies after the gap: a search would not reach it there.
      if (((at - home) & this.mask) < ((at - gap) & this.mask)) continue;
      this.slots[gap] = this.slots[at];
      this.hashes[gap] = this.hashes[at];
      gap = at;
    }
    this.slots[gap] = EMPTY;
    this.used--;
  }

  /** Frees half of the memory when less than an eighth of the cells is in use. */
  shrink(): void {
    const cells = this.slots.length;
    if (cells > this.smallestCells && this.used * 8 < cells) this.resize(cells / 2);
  }

  clear(): void {
    this.slots.fill(EMPTY);
    this.used = 0;
  }

  private place(hash: number, slot: number): void {
    let cell = this.first(hash);
    while (this.slots[cell] !== EMPTY) cell = this.next(cell);
    this.slots[cell] = slot;
    this.hashes[cell] = hash;
  }

  private resize(cells: number): void {
    const slots = this.slots;
    const hashes = this.hashes;
    this.slots = new Int32Array(cells).fill(EMPTY);
    this.hashes = new Uint32Array(cells);
    this.mask = this.slots.length - 1;
    for (let cell = 0; cell < slots.length; cell++) {
      if (slots[cell] !== EMPTY) this.place(hashes[cell], slots[cell]);
    }
  }
}
