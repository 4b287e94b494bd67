import { defineService, Role, table, u32, u53, utf8 } from "lockstep";

const accountId = u32("number of the account");
const holdId = u32("number of the hold");
const amountCents = u53("amount of the payment or deposit", "cents");
const toAccountId = u32("account that receives the payment");
const balance = {
  freeCents: u53("money that the account can spend", "cents"),
  heldCents: u53("money held for payments", "cents"),
};
const HOLD_US = 10 * 60 * 1_000_000;
/** Largest sum of all accounts: integers are exact up to here. */
const MONEY_MAX = Number.MAX_SAFE_INTEGER;

export const application = defineService({
  name: "wallet",
  module: import.meta.url,
  doc: "Holds money of an account, then pays it to another account or releases it.",
  state: {
    depositedCents: u53("sum of all deposits", "cents"),
    lastHoldId: u32("number of the newest hold"),
    accounts: table(accountId, { ownerId: u32("owner's principal"), name: utf8(100, "name"), ...balance }),
    holds: table(holdId, { accountId, toAccountId, amountCents }),
  },
  commands: {
    OpenAccount: {
      doc: "Opens an account for the caller.",
      fields: { name: utf8(100, "name of the account") },
      reply: { accountId },
      handle({ name }, { state, principalId }) {
        const accountId = state.accounts.size + 1;
        state.accounts.set(accountId, { ownerId: principalId, name });
        return { accountId };
      },
    },
    Deposit: {
      doc: "Deposits money from outside.",
      roles: Role.Operator,
      fields: { accountId, amountCents },
      reply: balance,
      handle({ accountId, amountCents }, { state, reject }) {
        const account = state.accounts.get(accountId);
        if (account === undefined) return reject("UnknownAccount", accountId);
        if (amountCents === 0 || amountCents > MONEY_MAX - state.depositedCents) return reject("BadAmount");
        state.depositedCents += amountCents;
        account.freeCents += amountCents;
        return account;
      },
    },
    Hold: {
      doc: "Holds money for a payment, for ten minutes.",
      fields: { accountId, toAccountId, amountCents },
      reply: { holdId },
      handle({ accountId, toAccountId, amountCents }, { state, now, principalId, reject, schedule }) {
        const account = state.accounts.get(accountId);
        if (account === undefined) return reject("UnknownAccount", accountId);
        if (account.ownerId !== principalId) return reject("NotOwner");
        if (!state.accounts.has(toAccountId)) return reject("UnknownAccount", toAccountId);
        if (amountCents === 0) return reject("BadAmount");
        if (amountCents > account.freeCents) return reject("InsufficientFunds", account.freeCents);
        account.freeCents -= amountCents;
        account.heldCents += amountCents;
        const holdId = ++state.lastHoldId;
        state.holds.set(holdId, { accountId, toAccountId, amountCents });
        schedule("HoldEnds", now + HOLD_US, holdId);
        return { holdId };
      },
    },
    Pay: {
      doc: "Pays the money of a hold.",
      fields: { holdId },
      reply: { amountCents },
      handle({ holdId }, { state, principalId, cancel, publish, reject }) {
        const hold = state.holds.get(holdId);
        if (hold === undefined) return reject("UnknownHold", holdId);
        const account = state.accounts.get(hold.accountId)!;
        if (account.ownerId !== principalId) return reject("NotOwner");
        const { accountId, toAccountId, amountCents } = hold;
        account.heldCents -= amountCents;
        state.accounts.get(toAccountId)!.freeCents += amountCents;
        state.holds.delete(holdId);
        cancel("HoldEnds", holdId);
        publish("Paid", { accountId, toAccountId, amountCents });
        return { amountCents };
      },
    },
  },
  queries: {
    Account: {
      fields: { accountId },
      reply: { name: utf8(100, "name of the account"), ...balance },
      handle({ accountId }, { state, principalId, roles, reject }) {
        const account = state.accounts.get(accountId);
        if (account === undefined) return reject("UnknownAccount", accountId);
        return account.ownerId === principalId || (roles & Role.Operator) !== 0
          ? account
          : reject("NotOwner");
      },
    },
  },
  timers: {
    HoldEnds: {
      doc: "Releases the money of a hold that was not paid in time.",
      handle({ key: holdId }, { state }) {
        const { accountId, amountCents } = state.holds.get(holdId)!;
        const account = state.accounts.get(accountId)!;
        account.heldCents -= amountCents;
        account.freeCents += amountCents;
        state.holds.delete(holdId);
      },
    },
  },
  events: { Paid: { fields: { accountId, toAccountId, amountCents } } },
  rejections: {
    UnknownAccount: "Account {value} does not exist.",
    UnknownHold: "Hold {value} does not exist, was paid, or has ended.",
    NotOwner: "The account belongs to another principal.",
    BadAmount: "The amount is zero or too large.",
    InsufficientFunds: "The account has only {value:cents} free.",
  },
});
