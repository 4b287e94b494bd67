import type { PAGE_ROWS_MAX } from "@lockstep/domain/contract/history-page";

/** Importing the value would put the contracts' field definitions into every browser bundle. */
const ROWS_MAX: typeof PAGE_ROWS_MAX = 1_000;

/** Fields of a query of the history that select one page. */
export interface PagePart {
  readonly pageSize: number;
  readonly cursor?: string;
}

type Page<List extends string> = { readonly [Name in List]: readonly unknown[] } & {
  readonly cursor?: string | undefined;
};

/**
 * Reads on until a page of the history has all its rows, or the list ends. A node reads a limited number of events for one
 * answer, so a short or empty page says nothing while it has a cursor.
 *
 * @param first its `pageSize` may exceed that of one answer: `Infinity` reads all rows
 * @returns the last answer, with the rows of all
 */
export async function fullPage<List extends string, Answer extends Page<List>>(
  list: List,
  first: PagePart,
  load: (part: PagePart) => Promise<Answer>,
): Promise<Answer> {
  const rows: unknown[] = [];
  for (let part = first; ;) {
    const answer = await load({ ...part, pageSize: Math.min(part.pageSize, ROWS_MAX) });
    rows.push(...answer[list]);
    const { cursor } = answer;
    if (cursor === undefined || rows.length >= first.pageSize) return { ...answer, [list]: rows };
    part = { pageSize: first.pageSize - rows.length, cursor };
  }
}
