import { assetsMax } from "../accounts-limits.ts";
import { accountsRejections } from "../accounts-rejections.ts";
import { extensionName } from "../custody/custody-definitions.ts";
import { origin } from "../funding/funding-definitions.ts";
import { defineContract } from "../../contract/define-contract.ts";
import { bool, enumOf, enumeration, group, i53, optional, since, u32, u53 } from "../../contract/fields.ts";
import {
  completeSinceUs,
  cursor,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
  timeUs,
} from "../../contract/history-page.ts";

const accountId = u32("the account");
const assetId = u32("the asset");

const line = {
  reason: enumOf("StatementReason", "reason of the change"),
  change: i53("amount added to the balance; negative if it was taken from it", "minor units of the asset"),
  feeAmount: i53(
    "fee included in the change; negative if it was returned, and for a rebate",
    "minor units of the asset",
  ),
  balance: optional(
    u53(
      "balance after the change, free and held; absent if earlier changes are unknown",
      "minor units of the asset",
    ),
  ),
  extension: since(2, extensionName("the extension that has caused the change")),
  withdrawalId: since(2, origin.withdrawalId),
  reference: since(2, origin.reference),
};

/** Statement of an account's money, as an accountant reads it. */
export const statementContract = defineContract({
  name: "statement",
  partOf: "accounts",
  schemaId: 11,
  version: 2,
  doc: "Every change of an account's money, with its reason and the balance after it.",
  enums: {
    StatementReason: enumeration(
      "u8",
      {
        Deposit: [0, "deposit from outside"],
        Withdrawal: [1, "withdrawal to the outside"],
        TransferIn: [2, "transfer from another account"],
        TransferOut: [3, "transfer to another account"],
        Trade: [4, "execution of an order"],
        FeeIncome: [5, "fees that other accounts paid"],
        Tickets: [6, "purchase of tickets, by the account or from it"],
        Refund: [7, "refund of tickets"],
        TradeBusted: [8, "reversal of a trade that an operator busted"],
        WithdrawalReturned: [9, "withdrawal that came back"],
        DepositReversed: [10, "deposit that the bank or provider took back"],
      },
      { WithdrawalReturned: 2, DepositReversed: 2 },
    ),
  },
  queries: {
    Statement: {
      id: 1,
      doc: "Changes of an account's balance in one asset, newest first.",
      reply: "StatementPage",
      fields: { accountId, assetId, ...pageFields },
    },
  },
  replies: {
    StatementPage: {
      id: 40,
      doc: "Page of an account's statement.",
      fields: {
        accountId,
        assetId,
        cursor,
        completeSinceUs,
        changes: group(PAGE_ROWS_MAX, "changes, newest first", { timeUs, ...line }),
      },
    },
    StatementLine: { id: 41, doc: "A change, as the history stores it.", fields: { assetId, ...line } },
    ClosingBalances: {
      id: 42,
      doc: "Balances of an account from before its first change in an hour, as the history stores them.",
      fields: {
        isWhole: bool("false if the balances of other assets are unknown"),
        balances: group(assetsMax, "balances", {
          assetId,
          total: u53("free and held balance", "minor units of the asset"),
        }),
      },
    },
  },
  rejections: { ...accountsRejections, ...pageRejections },
});
