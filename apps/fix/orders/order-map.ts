import { numberOf } from "./reported-order.ts";

/** A cell is an OrderID's two halves, the number of its entry, and the value. */
const CELL = 4;
const CELLS_MIN = 16;
const HALF = 2 ** 30;

/**
 * Values by OrderID: a hash table with linear probing, at most half full. Each event has a new string as its OrderID, which
 * a `Map` would hash and then look for in three places of memory. Hot path.
 */
export class OrderMap<Value extends object> {
  #cells: (number | Value | undefined)[] = emptyCells(CELLS_MIN);
  #size = 0;
  #entryCount = 0;

  get(orderId: string): Value | undefined {
    const number = numberOf(orderId);
    return Number.isNaN(number) ? undefined : (this.#cells[this.#placeOf(number) + 3] as Value | undefined);
  }

  /** @param orderId as the exchange or this gateway has written it */
  set(orderId: string, value: Value): void {
    const number = numberOf(orderId);
    const at = this.#placeOf(number);
    const cells = this.#cells;
    const isNew = cells[at + 3] === undefined;
    cells[at + 3] = value;
    if (!isNew) return;
    cells[at] = lowOf(number);
    cells[at + 1] = highOf(number);
    cells[at + 2] = this.#entryCount++;
    if (2 * CELL * ++this.#size > cells.length) this.#grow();
  }

  delete(orderId: string): void {
    const cells = this.#cells;
    const mask = cells.length - 1;
    const number = numberOf(orderId);
    let free = this.#placeOf(number);
    if (cells[free + 3] === undefined || Number.isNaN(number)) return;
    this.#size--;
    // Later entries of the run move up, unless that takes them before their home.
    for (let at = (free + CELL) & mask; cells[at + 3] !== undefined; at = (at + CELL) & mask) {
      const home = homeOf(cells[at] as number, cells[at + 1] as number, mask);
      if (((at - home) & mask) < ((at - free) & mask)) continue;
      for (let part = 0; part < CELL; part++) cells[free + part] = cells[at + part];
      free = at;
    }
    cells[free + 3] = undefined;
  }

  /** Lists the values in the order in which their OrderIDs were added. */
  values(): Value[] {
    const cells = this.#cells;
    const places: number[] = [];
    for (let at = 0; at < cells.length; at += CELL) if (cells[at + 3] !== undefined) places.push(at);
    places.sort((one, other) => (cells[one + 2] as number) - (cells[other + 2] as number));
    return places.map((at) => cells[at + 3] as Value);
  }

  #placeOf(number: number): number {
    return this.#find(lowOf(number), highOf(number));
  }

  /** @returns the index of the id's cell, or of the free one for it */
  #find(low: number, high: number): number {
    const cells = this.#cells;
    const mask = cells.length - 1;
    let at = homeOf(low, high, mask);
    while (cells[at + 3] !== undefined && (cells[at] !== low || cells[at + 1] !== high)) {
      at = (at + CELL) & mask;
    }
    return at;
  }

  #grow(): void {
    const before = this.#cells;
    this.#cells = emptyCells((2 * before.length) / CELL);
    const cells = this.#cells;
    for (let from = 0; from < before.length; from += CELL) {
      if (before[from + 3] === undefined) continue;
      const at = this.#find(before[from] as number, before[from + 1] as number);
      for (let part = 0; part < CELL; part++) cells[at + part] = before[from + part];
    }
  }
}

const emptyCells = <Value>(count: number): (number | Value | undefined)[] =>
  Array.from({ length: CELL * count });
const highOf = (number: number): number => Math.floor(number / HALF) | 0;
const lowOf = (number: number): number => number & (HALF - 1);

function homeOf(low: number, high: number, mask: number): number {
  const mixed = Math.imul(low ^ Math.imul(high, 0x85ebca6b), 0x9e3779b1);
  return ((mixed ^ (mixed >>> 15)) * CELL) & mask;
}
