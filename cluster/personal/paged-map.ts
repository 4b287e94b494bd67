const PAGE_LENGTH = 64;

export interface MapPage<Value> {
  readonly first: number;
  readonly values: Value[];
  count: number;
  /** Number of copies that were made before the page. If there are more now, a copy has it, and it must not change. */
  readonly copyCount: number;
}

/**
 * Map from numbers that are assigned in order. Unlike a `Map` of millions, it grows and is copied without a pause: a copy
 * shares the pages, and the first change of a shared page replaces it.
 */
export class PagedMap<Value> {
  size = 0;
  private readonly pages = new Map<number, MapPage<Value>>();
  private copyCount = 0;
  private readonly blank: readonly Value[];

  /** @param none marks an empty place. It has the type of the values, so that pages of numbers hold no objects. */
  constructor(private readonly none: Value) {
    this.blank = Array.from({ length: PAGE_LENGTH }, () => none);
  }

  get(key: number): Value | undefined {
    const value = this.pages.get(firstOf(key))?.values[key % PAGE_LENGTH];
    return value === this.none ? undefined : value;
  }

  has(key: number): boolean {
    return this.get(key) !== undefined;
  }

  set(key: number, value: Value): void {
    const [first, at] = [firstOf(key), key % PAGE_LENGTH];
    let page = this.pages.get(first);
    if (page?.copyCount !== this.copyCount) {
      const values = (page?.values ?? this.blank).slice();
      page = { first, values, count: page?.count ?? 0, copyCount: this.copyCount };
      this.pages.set(first, page);
    }
    const added = Number(value !== this.none) - Number(page.values[at] !== this.none);
    page.values[at] = value;
    page.count += added;
    this.size += added;
    if (page.count === 0) this.pages.delete(first);
  }

  delete(key: number): void {
    if (this.has(key)) this.set(key, this.none);
  }

  /** Lists the keys in ascending order; with a test, only those whose value passes it. */
  keys(isWanted: (value: Value) => boolean = () => true): number[] {
    const keys: number[] = [];
    for (const { first, values } of [...this.pages.values()].sort((one, other) => one.first - other.first)) {
      for (let at = 0; at < PAGE_LENGTH; at++) {
        if (values[at] !== this.none && isWanted(values[at])) keys.push(first + at);
      }
    }
    return keys;
  }

  copy(): readonly MapPage<Value>[] {
    this.copyCount++;
    return [...this.pages.values()];
  }

  /** Gives an empty map the pages of a copy, which it leaves unchanged. */
  adopt(pages: readonly MapPage<Value>[]): void {
    for (const { first, values, count } of pages) {
      this.pages.set(first, { first, values, count, copyCount: -1 });
      this.size += count;
    }
  }
}

const firstOf = (key: number): number => key - (key % PAGE_LENGTH);
