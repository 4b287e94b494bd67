import type { Context } from "../contract/context.ts";
import { SPARSE_BALANCES } from "./accounts-versions.ts";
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

/** Most assets, including the unused id 0. */
export const assetsMax = 256;
/**
 * Upper bound of the number of accounts times the number of assets, each rounded up to a power of two. It
 * allows 67 million accounts with three assets. Only accounts with money take memory for their balances.
 */
const balancesMax = 2 ** 28;

// Before version 2, the balances of all accounts were in memory.
const accountsMaxAtFirst = 2 ** 20;
const balancesMaxAtFirst = 2 ** 24;

/**
 * True if the ledger has room for these numbers of accounts and assets, including the external account and
 * asset 0.
 */
export function hasRoom(accounts: number, assets: number, { version }: Pick<Context, "version">): boolean {
  if (assets > assetsMax || (version < SPARSE_BALANCES && accounts > accountsMaxAtFirst)) return false;
  const balances = powerOfTwo(accounts, 64) * powerOfTwo(assets, 4);
  return balances <= (version < SPARSE_BALANCES ? balancesMaxAtFirst : balancesMax);
}

/** Calculates the most accounts, including the external one, that fit beside this number of assets. */
export function accountsMaxWith(assets: number): number {
  return balancesMax / powerOfTwo(assets, 4);
}

function powerOfTwo(count: number, first: number): number {
  return Math.max(first, 1 << (32 - Math.clz32(count - 1)));
}
