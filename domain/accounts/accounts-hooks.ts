import type { Contract } from "../contract/contract.ts";
import { type Codecs, protocol } from "../contract/protocol.ts";
import type { Refusal } from "../contract/services/declaration/declaration.ts";
import type { OfferedRequests, RequestsOf } from "../contract/services/extensions/product-requests.ts";
import type { JsonNamesOf } from "../contract/wire/json/api-types.ts";
import { accountsContract } from "./accounts-contract.ts";
import { accountsCodecs } from "./accounts-messages.ts";
import { ACTING_EXTENSIONS } from "./accounts-versions.ts";

/** Hooks of the accounts service. */
export interface AccountsHooks {
  /** Runs when a withdrawal has passed all other checks. */
  beforeWithdrawal(withdrawal: Withdrawal): Refusal;
  /** Runs when a transfer to another account has passed all other checks. */
  beforeTransfer(transfer: Transfer): Refusal;
  /** Runs when a withdrawal was requested, and with each new status. */
  afterWithdrawal(withdrawal: ChangedWithdrawal): void;
  /** Runs when a command of the accounts service has moved money into the ledger or out of it. */
  afterFunding(movement: FundingMovement): void;
}

export const ACCOUNTS_HOOKS: readonly (keyof AccountsHooks)[] = [
  "beforeWithdrawal",
  "beforeTransfer",
  "afterWithdrawal",
  "afterFunding",
];

export interface Withdrawal {
  readonly accountId: number;
  readonly assetId: number;
  /** Minor units of the asset. */
  readonly amount: number;
  /** Free balance before the withdrawal. */
  readonly freeAmount: number;
}

export interface Transfer extends Withdrawal {
  readonly toAccountId: number;
}

export interface ChangedWithdrawal extends Omit<Withdrawal, "freeAmount"> {
  readonly withdrawalId: number;
  readonly status: JsonNamesOf<typeof accountsContract, "WithdrawalStatus">;
  /** The provider's reference, or the reason why it was not paid. */
  readonly note: string;
  /** Principal that has sent the command; 0 for the provider's answer. */
  readonly changedBy: number;
}

export interface FundingMovement {
  readonly accountId: number;
  readonly assetId: number;
  /** Minor units; negative for money that has left. */
  readonly change: number;
  readonly reference?: string;
  /** The requested withdrawal that was paid, or that came back. */
  readonly withdrawalId?: number;
  /** Principal that has sent the command; 0 for the provider's answer. */
  readonly changedBy: number;
}

export type AccountsRequests = RequestsOf<typeof accountsContract>;

/** Offers a product's contract to its extensions, with that of the accounts. */
export function offeredWithAccounts(
  contract: Contract,
  codecs: Codecs,
  inHooks: readonly string[],
): OfferedRequests {
  return {
    protocols: () => [protocol(accountsContract, accountsCodecs), protocol(contract, codecs)],
    since: ACTING_EXTENSIONS,
    inHooks: [
      "accounts.account",
      "accounts.balance",
      "accounts.balances",
      "accounts.held-funds",
      "accounts.withdrawals",
      ...inHooks,
    ],
  };
}
