import { type ApiGroup, withDetails } from "@lockstep/gateway/documentation/api-groups";
import { accountsDetails } from "./accounts-details.ts";

/** The requests of accounts in `/docs`. */
export const accountsApiGroups: readonly ApiGroup[] = withDetails(accountsDetails, [
  {
    title: "Accounts and balances",
    requests: {
      "accounts.my-accounts": "List your accounts",
      "accounts.balances": "List balances",
      "accounts.balance": "Get one balance",
      "accounts.statement": "Get a statement",
      "accounts.transfer": "Transfer money",
      "accounts.assets": "List assets",
      "accounts.account": "Get an account",
      "accounts.held-funds": "List held funds",
      "accounts.account-blocks": "List an account's blocks",
      "accounts.debts": "List an account's debts",
      "accounts.request-withdrawal": "Request a withdrawal",
      "accounts.check-withdrawal": "Check a withdrawal",
      "accounts.withdrawals": "List withdrawals",
      "accounts.cancel-withdrawal": "Cancel a withdrawal",
    },
  },
  {
    title: "Manage assets and accounts",
    section: "operators",
    requests: {
      "accounts.create-asset": "Create an asset",
      "accounts.retire-asset": "Retire an asset",
      "accounts.list-holders": "List an asset's holders",
      "accounts.open-account": "Open an account",
      "accounts.suspend-account": "Suspend an account",
      "accounts.set-block": "Set or lift a block",
      "accounts.hold-funds": "Hold funds",
      "accounts.release-funds": "Release funds",
      "accounts.issue-asset": "Issue units of an asset",
      "accounts.redeem-asset": "Redeem units of an asset",
      "accounts.charge-account": "Charge an account",
      "accounts.all-debts": "List all debts",
      "accounts.pay-debts": "Pay an account's debts",
      "accounts.write-off-debt": "Write off a debt",
      "accounts.conservation": "Check that money is conserved",
    },
  },
  {
    title: "Move money in and out",
    section: "operators",
    requests: {
      "accounts.deposit": "Deposit money",
      "accounts.credit-deposit": "Credit a deposit once",
      "accounts.reverse-deposit": "Reverse a deposit",
      "accounts.withdraw": "Withdraw money",
      "accounts.waiting-withdrawals": "List waiting withdrawals",
      "accounts.approve-withdrawal-request": "Approve a requested withdrawal",
      "accounts.resolve-withdrawal": "Resolve a withdrawal",
      "accounts.withdrawal-limits": "List withdrawal limits",
      "accounts.set-withdrawal-limit": "Set a withdrawal limit",
      "accounts.approve-withdrawal": "Allow a withdrawal over the limit",
      "accounts.erase-destinations": "Erase withdrawal destinations",
    },
  },
]);
