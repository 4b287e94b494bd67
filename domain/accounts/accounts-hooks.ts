import type { Refusal } from "../contract/services/declaration/declaration.ts";

/** Hooks of the accounts service. */
export interface AccountsHooks {
  /** Runs when a withdrawal has passed all other checks. */
  beforeWithdrawal(withdrawal: Withdrawal): Refusal;
}

export interface Withdrawal {
  readonly accountId: number;
  readonly assetId: number;
  /** Minor units of the asset. */
  readonly amount: number;
  /** Free balance before the withdrawal. */
  readonly freeAmount: number;
}
