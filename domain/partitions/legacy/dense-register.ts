import { accountsMaxWith, DENSE_ASSETS_MAX } from "../../accounts/legacy/dense-ledger.ts";

/** Returns the most assets and accounts that version 1 copies. */
export const denseLimits = (assetsEnd: number): [number, number] => [
  DENSE_ASSETS_MAX,
  accountsMaxWith(assetsEnd),
];
