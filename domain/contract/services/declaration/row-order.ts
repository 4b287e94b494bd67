// Order of the keys and of the indexed values of a table, and the conditions of searches in it.
import { ContractError } from "../../errors/contract-error.ts";
import type { Bounds } from "./declaration.ts";

/** Orders values of one field: an absent one first, texts by their UTF-16 code units. */
export function compareValues(one: unknown, other: unknown): number {
  if (typeof one === "number" && typeof other === "number") return one === other ? 0 : one < other ? -1 : 1;
  if (one === other) return 0;
  return one === undefined || (other !== undefined && (one as number) < (other as number)) ? -1 : 1;
}

export const isBounds = (condition: unknown): condition is Bounds<unknown> =>
  typeof condition === "object" && condition !== null;

/** Returns -1 for a value before all that meet the condition, 1 for one behind them, and else 0. */
export function sideOfValue(value: unknown, condition: unknown): number {
  if (!isBounds(condition)) return compareValues(value, condition);
  const { gt, gte, lt, lte } = condition;
  if (value === undefined) return -1; // No range has an absent value.
  if (gt !== undefined && compareValues(value, gt) <= 0) return -1;
  if (gte !== undefined && compareValues(value, gte) < 0) return -1;
  if (lt !== undefined && compareValues(value, lt) >= 0) return 1;
  return lte !== undefined && compareValues(value, lte) > 0 ? 1 : 0;
}

/** @param path name of the index or table in messages @throws ContractError */
export function checkSearch(path: string, conditions: readonly unknown[], limit: number): void {
  if (limit !== Infinity && !(Number.isInteger(limit) && limit >= 0)) {
    throw new ContractError("OUT_OF_RANGE", `the limit of ${path}`, limit, "an integer from 0");
  }
  for (const condition of conditions) {
    const other = isBounds(condition) ? Object.keys(condition).find((name) => !BOUNDS.has(name)) : undefined;
    if (other === undefined) continue;
    throw new ContractError("OUT_OF_RANGE", `a bound of ${path}`, other, "gt, gte, lt or lte");
  }
}

/** Makes the error for a page with `keys` in a search that does not allow it. */
export function misplacedKeys(path: string, keys: Bounds<unknown>): ContractError {
  const expected = "a search with one value for each field of the index";
  return new ContractError("OUT_OF_RANGE", `the range of keys in ${path}`, keys, expected);
}

const BOUNDS = new Set(["gt", "gte", "lt", "lte"]);
