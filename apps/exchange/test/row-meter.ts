import { rowReads } from "@lockstep/domain/contract/services/declaration/row-reads";
import { OrderPool } from "@lockstep/domain/exchange/orders/order-pool";

type Method = (this: unknown[], ...given: unknown[]) => unknown;

const iteratorOf = (all: Iterable<unknown>): object => Object.getPrototypeOf(all[Symbol.iterator]());
const ONE = (): number => 1;
const ALL = (array: unknown[]): number => array.length;

/** Services in classes keep their rows in maps, sets, arrays and pools. A loop over the indexes of an array is not seen. */
const READS: readonly (readonly [owner: object, name: string, rowsOf: (self: unknown[]) => number])[] = [
  [Map.prototype, "get", ONE],
  [OrderPool.prototype, "orderIn", ONE],
  ...[new Map(), new Set(), []].map((all) => [iteratorOf(all), "next", ONE] as const),
  ...["filter", "map", "flatMap", "reduce", "sort", "toSorted"].map(
    (name) => [Array.prototype, name, ALL] as const,
  ),
];

/** Counts the rows that `act` reads from tables and collections. */
export function countRows(act: () => void): number {
  let count = 0;
  const originals = READS.map(([owner, name]) => Reflect.get(owner, name) as Method);
  READS.forEach(([owner, name, rowsOf], at) => {
    const original = originals[at]!;
    Reflect.set(owner, name, function (this: unknown[], first: unknown, second: unknown) {
      count += rowsOf(this);
      return arguments.length < 2 ? original.call(this, first) : original.call(this, first, second);
    });
  });
  count = -rowReads.count;
  try {
    act();
    return count + rowReads.count;
  } finally {
    READS.forEach(([owner, name], at) => Reflect.set(owner, name, originals[at]));
  }
}
