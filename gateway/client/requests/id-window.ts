/** Values by ids that only rise, such as those of requests under way. It takes room for all ids since its oldest one. */
export class IdWindow<Value extends { readonly id: number }> {
  /** Each value is at the low bits of its id, and the ring grows until no two meet. */
  #ring: (Value | undefined)[] = [undefined];

  get(id: unknown): Value | undefined {
    const value = this.#ring[this.#placeOf(id as number)];
    return value?.id === id ? value : undefined;
  }

  add(value: Value): void {
    while (this.#ring[this.#placeOf(value.id)]) {
      const all = this.values();
      this.#ring = [...this.#ring, ...this.#ring].fill(undefined);
      for (const each of all) this.#ring[this.#placeOf(each.id)] = each;
    }
    this.#ring[this.#placeOf(value.id)] = value;
  }

  delete({ id }: Value): void {
    if (this.get(id)) this.#ring[this.#placeOf(id)] = undefined;
  }

  /** Lists the values by their ids. */
  values(): Value[] {
    return this.#ring.filter((value) => value !== undefined).sort((one, other) => one.id - other.id);
  }

  #placeOf(id: number): number {
    return id & (this.#ring.length - 1);
  }
}
