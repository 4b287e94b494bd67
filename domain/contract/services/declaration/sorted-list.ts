/** A chunk of this length is split. Moving so many references takes less time than a search. */
const CHUNK_LENGTH_MAX = 512;

/** Distinct items in their order, in chunks, so that an insertion moves at most one chunk. */
export class SortedList<Item> {
  /** No chunk is empty. */
  private readonly chunks: Item[][] = [];
  private changeCount = 0;

  /** @param items in any order; the array is sorted in place */
  constructor(
    private readonly compare: (one: Item, other: Item) => number,
    items: Item[] = [],
  ) {
    items.sort(compare);
    const length = CHUNK_LENGTH_MAX / 2;
    for (let at = 0; at < items.length; at += length) this.chunks.push(items.slice(at, at + length));
  }

  isBehindAll(item: Item): boolean {
    const last = this.chunks.at(-1);
    return last === undefined || this.compare(last.at(-1)!, item) < 0;
  }

  add(item: Item): void {
    const { chunks } = this;
    this.changeCount++;
    if (chunks.length === 0) return void chunks.push([item]);
    const [chunkAt, at] = this.firstWhere((other) => this.compare(other, item) >= 0);
    const chunk = chunks[chunkAt]!;
    if (at === chunk.length) chunk.push(item);
    else chunk.splice(at, 0, item);
    if (chunk.length === CHUNK_LENGTH_MAX) chunks.splice(chunkAt + 1, 0, chunk.splice(CHUNK_LENGTH_MAX / 2));
  }

  /** @param item equal to one in the list */
  delete(item: Item): void {
    this.changeCount++;
    const [chunkAt, at] = this.firstWhere((other) => this.compare(other, item) >= 0);
    const chunk = this.chunks[chunkAt]!;
    chunk.splice(at, 1);
    if (chunk.length === 0) this.chunks.splice(chunkAt, 1);
  }

  /** Lists the items. The list may change meanwhile: each step gives the item that then follows the last one. */
  *[Symbol.iterator](): Generator<Item> {
    const { chunks } = this;
    for (let [chunkAt, at] = [0, 0]; chunkAt < chunks.length;) {
      if (at === chunks[chunkAt]!.length) {
        [chunkAt, at] = [chunkAt + 1, 0];
        continue;
      }
      const item = chunks[chunkAt]![at++]!;
      const { changeCount } = this;
      yield item;
      if (this.changeCount === changeCount || chunks.length === 0) continue;
      [chunkAt, at] = this.firstWhere((other) => this.compare(other, item) > 0);
    }
  }

  /** Lists a range of items. @param side returns below 0 for an item before the range, above 0 for one behind it */
  *within(side: (item: Item) => number, isReverse: boolean): Generator<Item> {
    const { chunks } = this;
    if (chunks.length === 0) return;
    const step = isReverse ? -1 : 1;
    let [chunkAt, at] = this.firstWhere((item) => side(item) >= (isReverse ? 1 : 0));
    if (isReverse) at--;
    while (chunkAt >= 0 && chunkAt < chunks.length) {
      for (const chunk = chunks[chunkAt]!; at >= 0 && at < chunk.length; at += step) {
        if (side(chunk[at]!) !== 0) return;
        yield chunk[at]!;
      }
      chunkAt += step;
      at = isReverse && chunkAt >= 0 ? chunks[chunkAt]!.length - 1 : 0;
    }
  }

  /** Finds the first item that passes a test which all later ones pass too; without one, the end of the last chunk. */
  private firstWhere(test: (item: Item) => boolean): [chunkAt: number, at: number] {
    const { chunks } = this;
    // Ids and times grow, so most additions are at the end.
    const last = chunks.at(-1)!;
    if (!test(last.at(-1)!)) return [chunks.length - 1, last.length];
    const chunkAt = firstIndex(chunks.length - 1, (at) => test(chunks[at]!.at(-1)!));
    const chunk = chunks[chunkAt]!;
    return [chunkAt, firstIndex(chunk.length, (at) => test(chunk[at]!))];
  }
}

/** Binary search. @returns `length` if no index below it passes the test */
function firstIndex(length: number, test: (at: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
