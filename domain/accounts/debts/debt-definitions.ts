import { Role } from "../../contract/context.ts";
import type { ContractDefinition } from "../../contract/contract.ts";
import { ascii, group, id, optional, u32, u53 } from "../../contract/fields.ts";
import { DEBTS } from "../accounts-versions.ts";
import { ownersText } from "../personal-texts.ts";
import { extensionName } from "../custody/custody-definitions.ts";
import { NOTE_BYTES, REFERENCE_BYTES } from "../funding/funding-definitions.ts";

const since = DEBTS;

/** Most debts in a reply, and that one command pays. */
export const DEBT_PAGE_ROWS = 100;

const money = (doc: string) => u53(doc, "minor units of the asset");
const accountId = u32("the account that owes");
const debtId = id("the debt");
const afterDebtId = optional(id("last debt of the previous page; absent for the first page"));
const terms = {
  accountId,
  assetId: u32("the asset"),
  amount: money("amount that was charged"),
  toAccountId: optional(
    u32("account that gets the payments; absent if they leave the ledger, as for a reversed deposit"),
  ),
  paidAmount: money("part that is paid"),
  dueAtUs: u53("time since which it is owed", "microseconds since 1970"),
  reference: ascii(REFERENCE_BYTES, "its cause, such as the reference of the deposit"),
};
const label = ownersText(80, "the creditor's own name for it; may be empty");
const debt = {
  debtId,
  ...terms,
  extension: extensionName("the extension that has charged it; absent for operators"),
  label,
};
const note = ownersText(NOTE_BYTES, "reason for the write-off");

/** Part of the accounts contract: what accounts owe. */
export const debts = {
  commands: {
    ChargeAccount: {
      id: 120,
      since,
      doc: "Takes an amount from an account's free money. The rest is a debt, which blocks the account until it is paid or written off. A reference charges an account once.",
      roles: Role.Operator,
      movesMoney: true,
      reply: "DebtState",
      fields: {
        ...terms,
        paidAmount: optional(money("part that was paid before, of a debt that is carried over")),
        dueAtUs: optional(terms.dueAtUs),
        label,
      },
    },
    PayDebts: {
      id: 121,
      since,
      doc: "Pays an account's debts from its free money, the oldest first. Deposits do so by themselves.",
      roles: Role.Trader | Role.MarketMaker | Role.Operator,
      movesMoney: true,
      reply: "DebtList",
      fields: { accountId },
    },
    WriteOffDebt: {
      id: 122,
      since,
      doc: "Ends a debt without its payment. An extension can write off only those that it has charged.",
      roles: Role.Operator,
      reply: "DebtState",
      fields: { debtId, note },
    },
  },
  queries: {
    Debts: {
      id: 123,
      since,
      doc: "Lists the open debts of an account.",
      reply: "DebtList",
      fields: { accountId, afterDebtId },
    },
    AllDebts: {
      id: 124,
      since,
      doc: "Lists the open debts of all accounts.",
      roles: Role.Operator,
      reply: "DebtList",
      fields: { afterDebtId },
    },
  },
  replies: {
    DebtState: { id: 125, since, doc: "A debt.", fields: debt },
    DebtList: {
      id: 126,
      since,
      doc: "Open debts.",
      fields: { debts: group(DEBT_PAGE_ROWS, "at most 100 debts, oldest first", debt) },
    },
  },
  events: {
    DebtChanged: {
      id: 127,
      since,
      doc: "An account was charged, or has paid some or all of a debt.",
      channel: "debts",
      fields: debt,
    },
    DebtWrittenOff: {
      id: 128,
      since,
      doc: "The unpaid part of a debt was given up.",
      channel: "debts",
      fields: { principalId: u32("who has written it off"), ...debt, note },
    },
  },
  channels: {
    debts: { doc: "Debts of an account.", key: "accountId", image: "Debts", private: true },
  },
  rejections: {
    UnknownDebt: { code: 150, doc: "The debt does not exist, or has ended." },
    WriteOffNeedsReason: { code: 151, doc: "Enter the reason for the write-off." },
  },
} as const satisfies Partial<ContractDefinition>;
