/** Deletions beyond twice the size, after which the entries move to a new map. */
const DELETIONS_MIN = 64;

/**
 * Map for entries that come and go quickly, such as requests under way.
 *
 * V8 replaces a map's table after some deletions, and the old table keeps its entries and points to the new one. Once one table
 * of this chain is in the old generation, every scavenge keeps all that the map has held since. A new map ends the chain.
 *
 * A loop over the entries may miss changes that are made while it runs.
 */
export class ChurnMap<Key, Value> {
  #map = new Map<Key, Value>();
  #deletedCount = 0;

  get size(): number {
    return this.#map.size;
  }

  get(key: Key): Value | undefined {
    return this.#map.get(key);
  }

  has(key: Key): boolean {
    return this.#map.has(key);
  }

  set(key: Key, value: Value): void {
    this.#map.set(key, value);
  }

  delete(key: Key): void {
    const map = this.#map;
    if (!map.delete(key) || ++this.#deletedCount < DELETIONS_MIN + 2 * map.size) return;
    this.#map = new Map(map);
    this.#deletedCount = 0;
  }

  values(): Iterable<Value> {
    return this.#map.values();
  }

  [Symbol.iterator](): Iterator<[Key, Value]> {
    return this.#map.entries();
  }
}
