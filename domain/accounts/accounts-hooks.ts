import type { Contract } from "../contract/contract.ts";
import { type Codecs, protocol } from "../contract/protocol.ts";
import type { Refusal } from "../contract/services/declaration/declaration.ts";
import type { OfferedRequests, RequestsOf } from "../contract/services/extensions/product-requests.ts";
import type { JsonNamesOf } from "../contract/wire/json/api-types.ts";
import { accountsContract } from "./accounts-contract.ts";
import { accountsCodecs } from "./accounts-messages.ts";
import { ACTING_EXTENSIONS } from "./accounts-versions.ts";
import type { Block } from "./blocks/block-table.ts";
import type { Debt } from "./debts/debts.ts";

/** Hooks of the accounts service. */
export interface AccountsHooks {
  /** Runs when a withdrawal has passed all other checks. */
  beforeWithdrawal(withdrawal: Withdrawal): Refusal;
  /** Runs when a withdrawal is requested, when it is approved, and for `check-withdrawal`. Its changes are dropped. */
  beforePayout(payout: Payout): Refusal;
  /** Returns how much of `amount` may be taken for a debt, or nothing for all of it. Its changes are dropped. */
  collectable(collection: Collection): number;
  /** Runs when a transfer to another account has passed all other checks. */
  beforeTransfer(transfer: Transfer): Refusal;
  /** Runs when a withdrawal was requested, and with each new status. */
  afterWithdrawal(withdrawal: ChangedWithdrawal): void;
  /** Runs when a command of the accounts service has moved money into the ledger or out of it. */
  afterFunding(movement: FundingMovement): void;
  /** Runs when a block was set or lifted. */
  afterBlock(block: ChangedBlock): void;
  /** Runs when an account was charged, and with each payment or write-off of the debt. */
  afterDebt(debt: ChangedDebt): void;
  /** Runs when the daily limit of an asset was set, or an account was allowed to exceed it. */
  afterWithdrawalLimit(limit: ChangedLimit): void;
}

export const ACCOUNTS_HOOKS: readonly (keyof AccountsHooks)[] = [
  "beforeWithdrawal",
  "beforeTransfer",
  "afterWithdrawal",
  "afterFunding",
  "beforePayout",
  "collectable",
  "afterBlock",
  "afterDebt",
  "afterWithdrawalLimit",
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

export interface Payout extends Omit<Withdrawal, "freeAmount"> {
  /** Undefined at the request, when its money is not held yet. */
  readonly withdrawalId: number | undefined;
  readonly destination: string;
  /** True if staff pay it, and not the provider. */
  readonly isManual: boolean;
  readonly requestedBy: number;
}

/** Free money that is about to be taken for a debt. */
export type Collection = Omit<Withdrawal, "freeAmount">;

export interface ChangedBlock extends Block {
  readonly accountId: number;
  readonly isSet: boolean;
  /** True if the account had any block before. */
  readonly wasSuspended: boolean;
  readonly changedBy: number;
}

export interface ChangedDebt extends Debt {
  readonly change: "charged" | "paid" | "writtenOff";
  /** False if it has ended. */
  readonly isOpen: boolean;
  /** Reason for a write-off. */
  readonly note: string;
  readonly changedBy: number;
}

export interface ChangedLimit {
  /** The account that may exceed the limit once, by `amount`; undefined if the limit itself was set. */
  readonly accountId: number | undefined;
  readonly assetId: number;
  /** Undefined if the limit was removed. */
  readonly amount: number | undefined;
}

export interface ChangedWithdrawal extends Omit<Withdrawal, "freeAmount"> {
  readonly withdrawalId: number;
  /** True if it was just requested. */
  readonly isNew: boolean;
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
  /** Principal that has sent the command, or has charged the debt that this pays; 0 for the provider's answer. */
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
      "accounts.account-blocks",
      "accounts.debts",
      "accounts.balance",
      "accounts.balances",
      "accounts.held-funds",
      "accounts.withdrawals",
      ...inHooks,
    ],
  };
}
