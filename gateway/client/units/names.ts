import { LockstepError } from "../lockstep-error.ts";

/** Most names in an error. */
const LISTED_MAX = 50;

type KeysOf<Item> = (item: Item) => readonly [id: number, name: string];

/** Items by id and by exact name, for each list. A list may have tens of thousands, and never changes. */
const indexes = new WeakMap<readonly unknown[], Map<string | number, unknown>>();

/**
 * Finds an item by its exact name, its id, or its name in another spelling, such as `btc/usd` for `BTC-USD`.
 *
 * @param kind of the items, for the error: `asset`
 * @throws LockstepError `UNKNOWN_ASSET`, for example, with the known names
 */
export function findNamed<Item>(
  kind: string,
  wanted: string | number,
  items: readonly Item[],
  keysOf: KeysOf<Item>,
): Item {
  const nameOf = (item: Item): string => keysOf(item)[1];
  const found =
    indexOf(items, keysOf).get(wanted) ??
    items.find((item) => String(keysOf(item)[0]) === String(wanted)) ??
    onlyOne(items.filter((item) => plain(nameOf(item)) === plain(String(wanted))));
  if (found !== undefined) return found;
  const more = items.length > LISTED_MAX ? ` and ${items.length - LISTED_MAX} more` : "";
  const known = items.slice(0, LISTED_MAX).map(nameOf).join(", ") + more || "none";
  const message = `there is no ${kind} ${JSON.stringify(wanted)}; there are: ${known}`;
  throw new LockstepError(`UNKNOWN_${kind.toUpperCase()}`, message);
}

export function findById<Item>(items: readonly Item[], id: number, keysOf: KeysOf<Item>): Item | undefined {
  return indexOf(items, keysOf).get(id);
}

function indexOf<Item>(items: readonly Item[], keysOf: KeysOf<Item>): Map<string | number, Item> {
  if (!indexes.has(items)) {
    const index = new Map<string | number, Item>();
    for (const item of items) for (const key of keysOf(item)) if (!index.has(key)) index.set(key, item);
    indexes.set(items, index);
  }
  return indexes.get(items) as Map<string | number, Item>;
}

const onlyOne = <Item>(items: readonly Item[]): Item | undefined =>
  items.length === 1 ? items[0] : undefined;

const plain = (name: string): string => name.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
