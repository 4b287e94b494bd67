/**
 * The rule by which principals share a bounded table, so that none can use it up for the others.
 *
 * A principal may add an entry while it holds less than eight times the free room (the dynamic threshold of shared switch
 * buffers). Alone it gets five sixths of the table, and each further one gets most of what is left. The last sixteenth is a
 * reserve for principals that hold next to nothing, so it takes hundreds of principals to fill the table.
 */
const FREE_ROOM_FACTOR = 8;
const RESERVE_FRACTION = 16;
const SMALL_HOLDER_FRACTION = 4_096;

/**
 * Returns true if a principal may add to a table. All three are in one unit, such as entries or bytes.
 *
 * @param held part of `used` that belongs to the principal
 */
export function isWithinShare(held: number, used: number, max: number): boolean {
  if (used >= max) return false;
  const free = max - used - Math.floor(max / RESERVE_FRACTION);
  return held < FREE_ROOM_FACTOR * free || held < max / SMALL_HOLDER_FRACTION;
}

/** Applies `isWithinShare` to a table that keeps no counts. It counts only when the table is so full that it matters. */
export function mayAdd(used: number, max: number, countHeld: () => number): boolean {
  return isWithinShare(used, used, max) || isWithinShare(countHeld(), used, max);
}

/** Counts how much of a table each holder has; a holder is usually a principal. */
export class Holdings<Holder = number> {
  private readonly held = new Map<Holder, number>();

  of(holder: Holder): number {
    return this.held.get(holder) ?? 0;
  }

  /** @param amount negative for entries that were removed */
  add(holder: Holder, amount: number): void {
    const held = this.of(holder) + amount;
    if (held === 0) this.held.delete(holder);
    else this.held.set(holder, held);
  }

  /** Returns the holder that has the most; of several, the one that got its first entry first. */
  largest(): Holder | undefined {
    let largest: Holder | undefined;
    for (const [holder, held] of this.held) {
      if (largest === undefined || held > this.of(largest)) largest = holder;
    }
    return largest;
  }
}
