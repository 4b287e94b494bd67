/** Rows of a page. A longer list exists only from the version on that has pages. */
const PAGE_ROWS = 1_000;
/** Time for which the known rows of a long list are trusted, for each of them. */
const AGE_MS_PER_ROW = 0.5;

type Page = { readonly afterId?: number; readonly pageSize?: number };

/**
 * Loads a list whose ids rise, such as the assets. Decoding a long one holds up the gateway, so most loads ask only for
 * the new rows. A row that has changed or gone then stays for a while, unless a new one takes its name.
 */
export class GrowingList<Row> {
  readonly #query: (page: Page) => Promise<readonly Row[]>;
  readonly #keysOf: (row: Row) => readonly [id: number, name: string];
  #rows: readonly Row[] = [];
  #wholeAtMs = 0;

  constructor(
    query: (page: Page) => Promise<readonly Row[]>,
    keysOf: (row: Row) => readonly [id: number, name: string],
  ) {
    this.#query = query;
    this.#keysOf = keysOf;
  }

  async load(nowMs: number = performance.now()): Promise<readonly Row[]> {
    const known = this.#rows;
    const isShort = known.length <= PAGE_ROWS;
    if (isShort || nowMs - this.#wholeAtMs > known.length * AGE_MS_PER_ROW) {
      this.#wholeAtMs = nowMs;
      return (this.#rows = await (isShort ? this.#query({}) : this.#after(undefined)));
    }
    const added = await this.#after(known.at(-1));
    if (added.length === 0) return known;
    const names = new Set(added.map((row) => this.#keysOf(row)[1]));
    const rows = [...known.filter((row) => !names.has(this.#keysOf(row)[1])), ...added];
    if (this.#rows === known) this.#rows = rows; // A whole list that has arrived meanwhile is better.
    return rows;
  }

  async #after(known: Row | undefined): Promise<Row[]> {
    const rows: Row[] = [];
    for (let last = known; ; last = rows.at(-1)) {
      const page = await this.#query({
        afterId: last === undefined ? 0 : this.#keysOf(last)[0],
        pageSize: PAGE_ROWS,
      });
      rows.push(...page);
      if (page.length < PAGE_ROWS) return rows;
    }
  }
}
