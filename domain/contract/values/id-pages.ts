/**
 * Most rows in a reply that lists assets, markets or balances by id. It exceeds what versions without pages could have,
 * so a client that gets a full page may ask for the next one.
 */
export const ID_PAGE_ROWS = 2_000;

export interface IdPage {
  readonly afterId?: number;
  readonly pageSize?: number;
}

/** Cuts a page out of rising ids. */
export function pageOfIds(
  ids: Iterable<number>,
  { afterId = 0, pageSize = ID_PAGE_ROWS }: { readonly [Name in keyof IdPage]?: number | undefined },
): number[] {
  const page: number[] = [];
  for (const id of ids) {
    if (page.length >= Math.min(pageSize, ID_PAGE_ROWS)) break;
    if (id > afterId) page.push(id);
  }
  return page;
}
