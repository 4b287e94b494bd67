import { LockstepError } from "../lockstep-error.ts";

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
  keysOf: (item: Item) => readonly [id: number, name: string],
): Item {
  const nameOf = (item: Item): string => keysOf(item)[1];
  const found =
    items.find((item) => nameOf(item) === wanted) ??
    items.find((item) => String(keysOf(item)[0]) === String(wanted)) ??
    onlyOne(items.filter((item) => plain(nameOf(item)) === plain(String(wanted))));
  if (found !== undefined) return found;
  const known = items.map(nameOf).join(", ") || "none";
  const message = `there is no ${kind} ${JSON.stringify(wanted)}; there are: ${known}`;
  throw new LockstepError(`UNKNOWN_${kind.toUpperCase()}`, message);
}

const onlyOne = <Item>(items: readonly Item[]): Item | undefined =>
  items.length === 1 ? items[0] : undefined;

const plain = (name: string): string => name.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
