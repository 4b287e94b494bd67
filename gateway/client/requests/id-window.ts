/** Values by ids that only rise, such as those of requests under way. It takes room for all ids since the oldest one that it has. */
export class IdWindow<Value extends object> {
  /** Ring, of which the length is a power of two. */
  #ring: (Value | undefined)[] = Array.from({ length: 16 });
  /** The values have ids from the first one until before the second one. */
  #first = 0;
  #end = 0;

  get(id: unknown): Value | undefined {
    const isInside = Number.isInteger(id) && (id as number) >= this.#first && (id as number) < this.#end;
    return isInside ? this.#ring[(id as number) & (this.#ring.length - 1)] : undefined;
  }

  /** @param id above all earlier ones */
  add(id: number, value: Value): void {
    if (this.#first === this.#end) this.#first = this.#end = id;
    while (id - this.#first >= this.#ring.length) this.#grow();
    this.#ring[id & (this.#ring.length - 1)] = value;
    this.#end = id + 1;
  }

  delete(id: number): void {
    if (this.get(id) === undefined) return;
    const ring = this.#ring;
    ring[id & (ring.length - 1)] = undefined;
    while (this.#first < this.#end && ring[this.#first & (ring.length - 1)] === undefined) this.#first++;
  }

  /** Visits the values by their ids. The loop may delete some. */
  *values(): Iterable<Value> {
    for (let id = this.#first; id < this.#end; id++) {
      const value = this.get(id);
      if (value !== undefined) yield value;
    }
  }

  #grow(): void {
    const ring = Array.from<Value | undefined>({ length: 2 * this.#ring.length });
    for (let id = this.#first; id < this.#end; id++) ring[id & (ring.length - 1)] = this.get(id);
    this.#ring = ring;
  }
}
