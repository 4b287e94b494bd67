import { idText } from "@lockstep/domain/contract/values/id-text";
import { ALGO_PREFIX, numberOf } from "./reported-order.ts";

const CELLS_MIN = 64;
/** Values beside OrderIDs, which are from 1 on, or below 0 for algo orders. */
const UNREPORTED = 0;
const FORGOTTEN = 0.5;

/**
 * OrderIDs by ClOrdID, for those that were last set or read: at least `countMin`, and at most twice as many.
 *
 * A busy session has 100,000 of them. The garbage collector would visit strings in a map again and again, and a search
 * would read four places in memory. So a ClOrdID is a 53-bit hash here, as it is in the exchange, and both ids share one cache line.
 */
export class RecentOrderIds {
  readonly #countMin: number;
  readonly #lasting: () => Iterable<readonly [clientId: string, orderId: string]>;
  /**
   * Hash table with linear probing, at most half full. A cell is a hash, which is never 0, and a value. The hash is negative
   * if it was not used since the last turnover, so that one search finds entries of both generations.
   */
  #cells = new Float64Array(2 * CELLS_MIN);
  #count = 0;
  #newerCount = 0;
  /** A request asks for each of its ids several times. */
  #lastId = "";
  #lastHash = hashOf("");

  /** @param lasting lists the entries that stay however old they are; far fewer than `countMin` */
  constructor(countMin: number, lasting: () => Iterable<readonly [clientId: string, orderId: string]>) {
    this.#countMin = countMin;
    this.#lasting = lasting;
  }

  /** True if the ClOrdID is known, which it then stays for longer. */
  has(clientId: string): boolean {
    return this.#valueOf(clientId) !== FORGOTTEN;
  }

  /** @returns undefined also if the ClOrdID has no order yet */
  get(clientId: string): string | undefined {
    const number = this.numberOf(clientId);
    if (number === undefined) return undefined;
    return number > 0 ? idText(number) : `${ALGO_PREFIX}${-number}`;
  }

  /** Returns the OrderID as a number. */
  numberOf(clientId: string): number | undefined {
    const value = this.#valueOf(clientId);
    return value === FORGOTTEN || value === UNREPORTED ? undefined : value;
  }

  /** @param orderId undefined before the first report */
  set(clientId: string, orderId: string | undefined): void {
    this.#set(this.#hashOf(clientId), orderId === undefined ? UNREPORTED : numberOf(orderId));
  }

  delete(clientId: string): void {
    this.#set(this.#hashOf(clientId), FORGOTTEN);
  }

  #hashOf(clientId: string): number {
    if (clientId !== this.#lastId) {
      this.#lastId = clientId;
      this.#lastHash = hashOf(clientId);
    }
    return this.#lastHash;
  }

  #valueOf(clientId: string): number {
    const hash = this.#hashOf(clientId);
    const cells = this.#cells;
    const at = placeIn(cells, hash);
    if (cells[at] === 0) return FORGOTTEN;
    const value = cells[at + 1]!;
    if (cells[at]! < 0 && value !== FORGOTTEN) this.#set(hash, value);
    return value;
  }

  #set(hash: number, value: number): void {
    if (this.#newerCount >= this.#countMin) this.#turnOver();
    this.#put(hash, value);
  }

  #put(hash: number, value: number): void {
    const cells = this.#cells;
    const at = placeIn(cells, hash);
    if (cells[at] === 0) this.#count++;
    if (cells[at] !== hash) this.#newerCount++;
    cells[at] = hash;
    cells[at + 1] = value;
    if (4 * this.#count > cells.length) this.#refill(2 * cells.length, (key) => key);
  }

  /** Drops the older generation, and makes the newer one the older. */
  #turnOver(): void {
    this.#refill(this.#cells.length, (key) => (key > 0 ? -key : 0));
    this.#newerCount = 0;
    for (const [clientId, orderId] of this.#lasting()) this.#put(hashOf(clientId), numberOf(orderId));
  }

  /** @param keyOf gives a cell's hash its new sign; 0 drops it */
  #refill(length: number, keyOf: (key: number) => number): void {
    const before = this.#cells;
    const cells = (this.#cells = new Float64Array(length));
    this.#count = 0;
    for (let from = 0; from < before.length; from += 2) {
      const key = keyOf(before[from]!);
      if (key === 0) continue;
      const at = placeIn(cells, Math.abs(key));
      cells[at] = key;
      cells[at + 1] = before[from + 1]!;
      this.#count++;
    }
  }
}

/** @returns the index of the hash, or of the empty cell for it */
function placeIn(cells: Float64Array, hash: number): number {
  const mask = cells.length - 2;
  let at = hash & mask;
  while (cells[at] !== 0 && Math.abs(cells[at]!) !== hash) at = (at + 2) & mask;
  return at;
}

/** Differs between processes, so that no client can choose ids that crowd one part of a table. */
const [HIGH_SEED = 0, LOW_SEED = 0] = crypto.getRandomValues(new Int32Array(2));

/** Hashes a text to an integer from 1 to 2^53. */
function hashOf(text: string): number {
  let high = HIGH_SEED;
  let low = LOW_SEED;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    high = mixed(high ^ code, 0x85ebca6b);
    low = mixed(low ^ code, 0xcc9e2d51);
  }
  return (mixed(high, 0xc2b2ae35) >>> 11) * 2 ** 32 + (mixed(low + high, 0x1b873593) >>> 0) + 1;
}

function mixed(word: number, factor: number): number {
  const product = Math.imul(word, factor);
  return product ^ (product >>> 15);
}
