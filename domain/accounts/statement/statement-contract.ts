import { Role } from "../../contract/context.ts";
import { assetsMax } from "../accounts-limits.ts";
import { accountsRejections } from "../accounts-rejections.ts";
import { extensionName } from "../custody/custody-definitions.ts";
import { origin } from "../funding/funding-definitions.ts";
import { defineContract } from "../../contract/define-contract.ts";
import {
  ascii,
  bool,
  enumOf,
  enumeration,
  group,
  i53,
  optional,
  since,
  u8,
  u32,
  u53,
} from "../../contract/fields.ts";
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
  version: 3,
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
    StatementAccounts: {
      id: 2,
      since: 3,
      doc: "Lists the accounts that have ever had money, by id, 1,000 at a time.",
      roles: Role.Operator,
      reply: "StatementAccountList",
      fields: { afterId: optional(u32("last account of the previous page")) },
    },
    StatementAssets: {
      id: 3,
      since: 3,
      doc: "Lists the assets in which an account's balance has changed. A later page may repeat some.",
      roles: Role.Operator,
      reply: "StatementAssetList",
      fields: { accountId, ...pageFields },
    },
    RetiredAsset: {
      id: 4,
      since: 3,
      doc: "Returns the code and the decimals that a retired asset had.",
      reply: "RetiredAssetDetails",
      fields: { assetId },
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
    StatementAccountList: {
      id: 43,
      since: 3,
      doc: "Accounts that have a statement.",
      fields: { accounts: group(PAGE_ROWS_MAX, "accounts, by id", { accountId }) },
    },
    StatementAssetList: {
      id: 44,
      since: 3,
      doc: "Assets in an account's statement.",
      fields: { cursor, completeSinceUs, assets: group(assetsMax, "assets", { assetId }) },
    },
    RetiredAssetDetails: {
      id: 45,
      since: 3,
      doc: "A retired asset.",
      fields: { assetId, code: ascii(12, "its code"), decimals: u8("its decimal places") },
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
