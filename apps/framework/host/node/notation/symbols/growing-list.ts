import { ID_PAGE_ROWS, type IdPage } from "@lockstep/domain/contract/values/id-pages";
import { allRows } from "@lockstep/gateway/client/units/all-rows";

/** Time for which the cached rows of a long list are trusted, for each of them. */
const AGE_MS_PER_ROW = 0.5;

/**
 * Loads a list whose ids rise, such as the assets. Decoding a long one holds up the gateway, so most loads ask only for
 * the new rows. A row that has changed or gone then stays for a while, unless a new one takes its symbol.
 */
export class GrowingList<Row> {
  readonly #query: (page: IdPage) => Promise<readonly Row[]>;
  readonly #keysOf: (row: Row) => readonly [id: number, symbol: string];
  #rows: readonly Row[] = [];
  #fullLoadAtMs = 0;

  constructor(
    query: (page: IdPage) => Promise<readonly Row[]>,
    keysOf: (row: Row) => readonly [id: number, symbol: string],
  ) {
    this.#query = query;
    this.#keysOf = keysOf;
  }

  async load(nowMs: number = performance.now()): Promise<readonly Row[]> {
    const cached = this.#rows;
    const idOf = (row: Row): number => this.#keysOf(row)[0];
    const isShort = cached.length < ID_PAGE_ROWS;
    if (isShort || nowMs - this.#fullLoadAtMs > cached.length * AGE_MS_PER_ROW) {
      this.#fullLoadAtMs = nowMs;
      return (this.#rows = await allRows(this.#query, idOf));
    }
    const added = await allRows((page) => this.#query({ afterId: idOf(cached.at(-1)!), ...page }), idOf);
    if (added.length === 0) return cached;
    const symbols = new Set(added.map((row) => this.#keysOf(row)[1]));
    const rows = [...cached.filter((row) => !symbols.has(this.#keysOf(row)[1])), ...added];
    if (this.#rows === cached) this.#rows = rows; // A whole list that has arrived meanwhile is better.
    return rows;
  }
}
