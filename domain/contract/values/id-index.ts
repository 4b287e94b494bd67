/** Finds the ids that share a key. Most keys have one id, which then takes no set. */
export class IdIndex<Key> {
  private readonly ids = new Map<Key, number | Set<number>>();

  /** Lists the ids of a key, in the order in which they were added. */
  of(key: Key): number[] {
    const ids = this.ids.get(key);
    return typeof ids === "number" ? [ids] : [...(ids ?? [])];
  }

  keys(): Iterable<Key> {
    return this.ids.keys();
  }

  add(key: Key, id: number): void {
    const ids = this.ids.get(key) ?? id;
    if (typeof ids !== "number") ids.add(id);
    else this.ids.set(key, ids === id ? id : new Set([ids, id]));
  }

  delete(key: Key, id: number): void {
    const ids = this.ids.get(key);
    if (typeof ids === "object" ? ids.delete(id) && ids.size === 0 : ids === id) this.ids.delete(key);
  }
}
