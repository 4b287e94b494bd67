/** Reads all pages of a query of the history. */
export async function allPages<Page extends { readonly cursor?: string }>(
  ask: (paging: { readonly pageSize: number; readonly cursor?: string }) => Promise<Page>,
): Promise<Page[]> {
  const pageSize = 1_000;
  const pages = [await ask({ pageSize })];
  for (let { cursor } = pages[0]!; cursor !== undefined; { cursor } = pages.at(-1)!) {
    pages.push(await ask({ pageSize, cursor }));
  }
  return pages;
}
