import { ACCOUNT_IDS_END } from "./balances/balance-key.ts";
import { DAY_US } from "../contract/values/wall-clock.ts";

/** Bounds of deposits and withdrawals. They decide which commands are rejected, so only tests use others. */
export interface FundingLimits {
  readonly referencesMax: number;
  /** Time for which a deposit's reference is remembered in any case. */
  readonly referenceKeptUs: number;
  /** Withdrawals, ended ones included; more than `openWithdrawalsMax`. */
  readonly withdrawalsMax: number;
  readonly openWithdrawalsMax: number;
}

export const fundingLimits: FundingLimits = {
  referencesMax: 1_000_000,
  referenceKeptUs: 45 * DAY_US, // A month's bank statement can be imported again in the first half of the next one.
  withdrawalsMax: 50_000,
  openWithdrawalsMax: 25_000,
};

/** Most assets at a time, including the unused id 0. A message of the history lists the balances of all. */
export const assetsMax = 65_001;
/** Most accounts on a page of `ListHolders`. */
export const HOLDERS_PAGE_MAX = 1_000;

/**
 * True if the ledger has room for these numbers of accounts and assets, including the external account and
 * asset 0.
 */
export function hasRoom(accounts: number, assets: number): boolean {
  return accounts <= ACCOUNT_IDS_END && assets <= assetsMax;
}
