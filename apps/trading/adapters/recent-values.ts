/**
 * Keeps the values that were last set or read: at least `countMin`, and at most twice as many. A single map that drops
 * its oldest key for each new one would have to skip the places of all dropped keys, which takes longer than an order.
 */
export class RecentValues<Value> {
  readonly #countMin: number;
  readonly #lasting: () => Iterable<readonly [string, Value]>;
  #newer = new Map<string, Value>();
  #older = new Map<string, Value>();

  /** @param lasting lists the entries that stay however old they are; far fewer than `countMin` */
  constructor(countMin: number, lasting: () => Iterable<readonly [string, Value]> = () => []) {
    this.#lasting = lasting;
    this.#countMin = countMin;
  }

  /** Returns a value and keeps it for longer. */
  get(key: string): Value | undefined {
    const newer = this.#newer.get(key);
    if (newer !== undefined) return newer;
    const older = this.#older.get(key);
    if (older !== undefined) this.set(key, older);
    return older;
  }

  delete(key: string): void {
    this.#newer.delete(key);
    this.#older.delete(key);
  }

  set(key: string, value: Value): void {
    if (this.#newer.size >= this.#countMin) {
      this.#older = this.#newer;
      this.#newer = new Map(this.#lasting());
    }
    this.#newer.set(key, value);
  }
}
