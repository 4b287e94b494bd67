import type { Contract } from "../contract/contract.ts";
import { type Codecs, protocol } from "../contract/protocol.ts";
import type { Refusal } from "../contract/services/declaration/declaration.ts";
import type { OfferedRequests, RequestsOf } from "../contract/services/extensions/product-requests.ts";
import { accountsContract } from "./accounts-contract.ts";
import { accountsCodecs } from "./accounts-messages.ts";
import { ACTING_EXTENSIONS } from "./accounts-versions.ts";

/** Hooks of the accounts service. */
export interface AccountsHooks {
  /** Runs when a withdrawal has passed all other checks. */
  beforeWithdrawal(withdrawal: Withdrawal): Refusal;
  /** Runs when a transfer to another account has passed all other checks. */
  beforeTransfer(transfer: Transfer): Refusal;
}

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
