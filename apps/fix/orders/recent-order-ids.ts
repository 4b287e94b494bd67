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
  #newer = new Table();
  #older = new Table();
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
    const newer = this.#newer.get(hash);
    if (newer !== undefined) return newer;
    const older = this.#older.get(hash) ?? FORGOTTEN;
    if (older !== FORGOTTEN) this.#set(hash, older);
    return older;
  }

  #set(hash: number, value: number): void {
    if (this.#newer.count >= this.#countMin) {
      [this.#older, this.#newer] = [this.#newer, this.#older];
      this.#newer.clear();
      for (const [clientId, orderId] of this.#lasting()) this.#newer.set(hashOf(clientId), numberOf(orderId));
    }
    this.#newer.set(hash, value);
  }
}

/** Hash table with linear probing, at most half full. A cell is a hash, which is never 0, and a value. */
class Table {
  count = 0;
  #cells = new Float64Array(2 * CELLS_MIN);

  get(hash: number): number | undefined {
    const at = this.#find(hash);
    return this.#cells[at] === 0 ? undefined : this.#cells[at + 1];
  }

  set(hash: number, value: number): void {
    const cells = this.#cells;
    const at = this.#find(hash);
    if (cells[at] === 0) this.count++;
    cells[at] = hash;
    cells[at + 1] = value;
    if (4 * this.count <= cells.length) return;
    this.#cells = new Float64Array(2 * cells.length);
    this.count = 0;
    for (let from = 0; from < cells.length; from += 2) {
      if (cells[from] !== 0) this.set(cells[from]!, cells[from + 1]!);
    }
  }

  clear(): void {
    this.#cells.fill(0);
    this.count = 0;
  }

  /** @returns the index of the hash, or of the empty cell for it */
  #find(hash: number): number {
    const cells = this.#cells;
    const mask = cells.length - 2;
    let at = hash & mask;
    while (cells[at] !== 0 && cells[at] !== hash) at = (at + 2) & mask;
    return at;
  }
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
