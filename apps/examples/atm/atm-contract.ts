import { accountContract } from "@lockstep/account/account-contract";
import { defineContract, enumeration, enumOf, id, Role, u16, u32, u53 } from "lockstep/contract";

/** Contract of the cash machines. Another service keeps the money, in this cluster or in another one. */
export const atmContract = defineContract({
  name: "atm",
  schemaId: 42,
  version: 1,
  doc: "Cash machines, and withdrawals from them.",
  calls: [{ contract: accountContract, commands: ["Hold", "Settle", "Release"] }],
  enums: {
    State: enumeration("u8", {
      Authorising: [1, "a hold was requested from the account; the cash is reserved"],
      Settling: [2, "the cash is dispensed, and the hold is being settled"],
      Done: [3, "dispensed and debited"],
      Refused: [4, "the account rejected the hold"],
      TimedOut: [5, "the account has not answered in time: nothing was dispensed, and its answer is awaited"],
      Reversing: [6, "the account's answer came too late; its hold is being released"],
      Reversed: [7, "nothing was dispensed, nothing was debited"],
      Lapsed: [9, "the account refused after the request had timed out"],
      Disputed: [8, "the outcome at the account is unknown: an operator must investigate"],
    }),
  },
  commands: {
    LoadCash: {
      id: 1,
      doc: "Loads cash into a machine. The first load creates the machine.",
      roles: Role.Operator,
      reply: "CashLoaded",
      fields: { atmId: id("the machine"), amountCents: u53("amount", "cents") },
    },
    Withdraw: {
      id: 2,
      doc: "Starts a withdrawal. The event WithdrawalEnded reports the outcome.",
      roles: 0,
      reply: "WithdrawalBegun",
      fields: {
        atmId: id("the machine"),
        accountId: id("the account that pays"),
        amountCents: u53("amount", "cents"),
      },
    },
  },
  timers: {
    Authorisation: {
      id: 50,
      doc: "The account has not answered in time.",
      key: "the withdrawal",
      fields: {},
    },
  },
  queries: {
    Withdrawal: {
      id: 30,
      doc: "Returns the state of a withdrawal.",
      reply: "WithdrawalState",
      fields: { withdrawalId: id("the withdrawal") },
    },
    Totals: { id: 31, doc: "Returns the totals of all machines.", reply: "CashTotals", fields: {} },
  },
  replies: {
    CashLoaded: {
      id: 60,
      doc: "The cash is loaded.",
      fields: { cashCents: u53("in the machine", "cents") },
    },
    WithdrawalBegun: {
      id: 61,
      doc: "A hold was requested from the account.",
      fields: { withdrawalId: id("id of the withdrawal") },
    },
    WithdrawalState: {
      id: 70,
      doc: "A withdrawal.",
      fields: {
        state: enumOf("State", "status of the withdrawal"),
        amountCents: u53("amount requested", "cents"),
        code: u16("why the account refused; 0: it did not"),
      },
    },
    CashTotals: {
      id: 71,
      doc: "The totals of all machines.",
      fields: {
        loadedCents: u53("loaded", "cents"),
        cashCents: u53("in the machines", "cents"),
        dispensedCents: u53("dispensed", "cents"),
        openCount: u32("withdrawals that still await a reply from the account"),
        doneCount: u32("dispensed and debited"),
        refusedCount: u32("refused by the account"),
        timedOutCount: u32("not answered in time; those still open and those reversed are among them"),
        reversedCount: u32("holds released because they came too late"),
        disputedCount: u32("withdrawals with an unknown outcome"),
      },
    },
  },
  events: {
    WithdrawalEnded: {
      id: 100,
      doc: "The withdrawal times out.",
      channel: "withdrawals",
      fields: {
        atmId: id("the machine"),
        withdrawalId: id("the withdrawal"),
        state: enumOf("State", "outcome of the withdrawal"),
        dispensedCents: u53("cash dispensed", "cents"),
      },
    },
  },
  channels: { withdrawals: { doc: "Outcomes of a machine's withdrawals.", key: "atmId" } },
  rejections: {
    UnknownAtm: { code: 10, doc: "Cash machine {value} does not exist." },
    NotEnoughCash: { code: 11, doc: "The machine has only {value:cents} left." },
    BadAmount: { code: 12, doc: "The amount must be positive.", valueDoc: "the amount" },
    UnknownWithdrawal: { code: 13, doc: "Withdrawal {value} does not exist." },
  },
});
