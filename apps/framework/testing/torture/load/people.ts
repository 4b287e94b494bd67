import { Role } from "@lockstep/domain/contract/context";
import type { Caller } from "@lockstep/domain/contract/cluster-port";

export const OPERATOR: Caller = { principalId: 1, roles: Role.Operator };

/** Numbers of assets and accounts, which follow from the order in which the setup creates them. */
export const ASSET = { base: 1, quote: 2 };
export const ACCOUNT: {
  readonly house: number;
  /** Accounts with plenty of both assets, for the customers of products. */
  readonly funded: readonly number[];
  /** Accounts with deposits and withdrawals that a model follows. */
  readonly savers: readonly number[];
  /** Account with the deposits that the ledger counts. */
  readonly counted: number;
} = { house: 1, funded: [2, 3, 4, 5], savers: [6, 7, 8], counted: 9 };
export const ACCOUNTS = 9;

/** Returns the principal that owns an account. */
export function ownerOf(accountId: number): Caller {
  return { principalId: 100 + accountId, roles: Role.Trader };
}
