import { defineContract, id, Role, u32, u53 } from "lockstep/contract";

/**
 * Contract of a bank's accounts, for services that take money from them: money is first held, then settled or released.
 */
export const accountContract = defineContract({
  name: "account",
  schemaId: 41,
  version: 1,
  doc: "Accounts of a bank, with holds.",
  commands: {
    Deposit: {
      id: 1,
      doc: "Deposits money. The first deposit opens the account.",
      roles: Role.Operator,
      reply: "Deposited",
      fields: { accountId: id("the account that pays"), amountCents: u53("amount", "cents") },
    },
    Hold: {
      id: 2,
      doc: "Places a hold on money until it is settled or released.",
      roles: Role.Operator,
      reply: "Held",
      fields: { accountId: id("the account that pays"), amountCents: u53("amount", "cents") },
    },
    Settle: {
      id: 3,
      doc: "Settles a hold: the held money is debited.",
      roles: Role.Operator,
      reply: "Settled",
      fields: { holdId: id("the hold") },
    },
    Release: {
      id: 4,
      doc: "Releases a hold: the money is free again.",
      roles: Role.Operator,
      reply: "Released",
      fields: { holdId: id("the hold") },
    },
  },
  queries: {
    Account: {
      id: 30,
      doc: "Returns an account.",
      reply: "AccountState",
      fields: { accountId: id("the account") },
    },
    Books: { id: 31, doc: "Returns the totals of all accounts.", reply: "BookTotals", fields: {} },
  },
  replies: {
    Deposited: { id: 60, doc: "The money is deposited.", fields: { freeCents: u53("not held", "cents") } },
    Held: { id: 61, doc: "The money is held.", fields: { holdId: id("id of the hold") } },
    Settled: { id: 62, doc: "The money is debited.", fields: { amountCents: u53("amount", "cents") } },
    Released: { id: 63, doc: "The money is free again.", fields: { amountCents: u53("amount", "cents") } },
    AccountState: {
      id: 70,
      doc: "An account.",
      fields: {
        freeCents: u53("not held", "cents"),
        heldCents: u53("held", "cents"),
        debitedCents: u53("debited so far", "cents"),
      },
    },
    BookTotals: {
      id: 71,
      doc: "The totals of all accounts.",
      fields: {
        depositedCents: u53("deposited", "cents"),
        freeCents: u53("not held", "cents"),
        heldCents: u53("held", "cents"),
        debitedCents: u53("taken", "cents"),
        settledCount: u32("holds settled"),
        releasedCount: u32("holds released"),
      },
    },
  },
  rejections: {
    UnknownAccount: { code: 10, doc: "Account {value} does not exist." },
    InsufficientFunds: { code: 11, doc: "The account has only {value:cents} free." },
    UnknownHold: { code: 12, doc: "Hold {value} does not exist, or has ended." },
    BadAmount: { code: 13, doc: "The amount must be positive.", valueDoc: "the amount" },
  },
});
