interface Level {
  readonly priceTicks: number;
  readonly quantityLots: number;
}

/** One side of a book, from an image of `exchange.book` and its later changes. An image of a very deep book is cut. */
export class BookSide<Kept extends Level> {
  /** Best first. A change of its quantity replaces a level, so the same object is the same level. */
  readonly levels: Kept[] = [];
  /** Price of the last known level, if the image has cut this side off. */
  #lastKnownTicks: number | undefined;

  /** @param direction 1 if prices rise from the best, -1 if they fall */
  constructor(readonly direction: 1 | -1) {}

  /** True if unknown levels have come within this many of the best. */
  runsOut(depth: number): boolean {
    return this.#lastKnownTicks !== undefined && this.levels.length < depth;
  }

  /** @param cutLength number of levels at which the image cuts a side; 0 if it is whole */
  load(levels: readonly Kept[], cutLength: number): void {
    this.levels.splice(0, Infinity, ...levels);
    this.#lastKnownTicks = levels.length === cutLength ? levels.at(-1)?.priceTicks : undefined;
  }

  /** A level without lots is removed. */
  set(level: Kept): void {
    const { levels, direction } = this;
    const { priceTicks, quantityLots } = level;
    if (this.#lastKnownTicks !== undefined && (priceTicks - this.#lastKnownTicks) * direction > 0) return;
    let [at, end] = [0, levels.length];
    while (at < end) {
      const middle = (at + end) >> 1;
      if ((levels[middle].priceTicks - priceTicks) * direction < 0) at = middle + 1;
      else end = middle;
    }
    if (levels.at(at)?.priceTicks !== priceTicks) {
      if (quantityLots > 0) levels.splice(at, 0, level);
    } else if (quantityLots > 0) levels[at] = level;
    else levels.splice(at, 1);
  }
}
