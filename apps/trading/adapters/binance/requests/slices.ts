import { setImmediate } from "node:timers/promises";

/** Far fewer than the queries that a principal may have waiting. */
const SLICE_LENGTH = 250;

/** Converts thousands of items, such as an account's orders, a slice in each turn. Each conversion may ask the history. */
export async function mapInSlices<Item, Result>(
  items: readonly Item[],
  convert: (item: Item) => Result | Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += SLICE_LENGTH) {
    if (items.length > SLICE_LENGTH) await setImmediate();
    const slice = items.slice(at, at + SLICE_LENGTH);
    results.push(...(await Promise.all(slice.map(async (item) => convert(item)))));
  }
  return results;
}
