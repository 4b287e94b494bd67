import { ID_PAGE_ROWS, type IdPage } from "@lockstep/domain/contract/values/id-pages";
import { allRows } from "@lockstep/gateway/client/units/all-rows";

/** Time for which the known rows of a long list are trusted, for each of them. */
const AGE_MS_PER_ROW = 0.5;

/**
 * Loads a list whose ids rise, such as the assets. Decoding a long one holds up the gateway, so most loads ask only for
 * the new rows. A row that has changed or gone then stays for a while, unless a new one takes its name.
 */
export class GrowingList<Row> {
  readonly #query: (page: IdPage) => Promise<readonly Row[]>;
  readonly #keysOf: (row: Row) => readonly [id: number, name: string];
  #rows: readonly Row[] = [];
  #wholeAtMs = 0;

  constructor(
    query: (page: IdPage) => Promise<readonly Row[]>,
    keysOf: (row: Row) => readonly [id: number, name: string],
  ) {
    this.#query = query;
    this.#keysOf = keysOf;
  }

  async load(nowMs: number = performance.now()): Promise<readonly Row[]> {
    const known = this.#rows;
    const idOf = (row: Row): number => this.#keysOf(row)[0];
    const isShort = known.length < ID_PAGE_ROWS;
    if (isShort || nowMs - this.#wholeAtMs > known.length * AGE_MS_PER_ROW) {
      this.#wholeAtMs = nowMs;
      return (this.#rows = await allRows(this.#query, idOf));
    }
    const added = await allRows(this.#query, idOf, { afterId: idOf(known.at(-1)!) });
    if (added.length === 0) return known;
    const names = new Set(added.map((row) => this.#keysOf(row)[1]));
    const rows = [...known.filter((row) => !names.has(this.#keysOf(row)[1])), ...added];
    if (this.#rows === known) this.#rows = rows; // A whole list that has arrived meanwhile is better.
    return rows;
  }
}
