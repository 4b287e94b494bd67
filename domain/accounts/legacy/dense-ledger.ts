// Before version 5, an account with money had room for every asset, so the two numbers bounded each other.
import { SPARSE_BALANCES } from "../accounts-versions.ts";

/** Most assets, including the unused id 0. */
export const DENSE_ASSETS_MAX = 256;

/** Does what `hasRoom` does, for versions 1 to 4. */
export function hasDenseRoom(accounts: number, assets: number, version: number): boolean {
  if (assets > DENSE_ASSETS_MAX) return false;
  if (version >= SPARSE_BALANCES) return accounts <= accountsMaxWith(assets);
  return accounts <= Math.min(2 ** 20, accountsMaxWith(assets) / 16);
}

/** Calculates the most accounts, including the external one, that fit beside this number of assets. */
export function accountsMaxWith(assets: number): number {
  return 2 ** 28 / Math.max(4, 1 << (32 - Math.clz32(assets - 1)));
}
