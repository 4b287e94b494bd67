// Who is a customer, and what staff and the verification provider decide about them.
import { FIRST_SIGNED_UP_ID } from "@lockstep/domain/contract/values/principal-ids";
import { bool, id, group, optional, type Refusal, utf8, whenAbsent } from "@lockstep/host/index";
import { creditHeldDeposits } from "./deposits.ts";
import {
  BY_GATEWAY,
  BY_STAFF,
  command,
  type Looking,
  query,
  record,
  type Row,
  type Writing,
} from "./handlers.ts";
import {
  accountId,
  assetId,
  customerFields,
  differenceId,
  events,
  level,
  levelFields,
  mail,
  money,
  name,
  note,
  PAGE_ROWS,
  time,
} from "./model.ts";
import { debtsOf } from "./debts.ts";
import { levelAt, levelOf } from "./levels.ts";
import { mailOf } from "./notices.ts";
import { blocksOf, isClosed as isClosedAccount, setBlock, settle } from "./standing.ts";
import { SHARED_FACTS } from "./versions.ts";

const { principalId } = customerFields;
const { method, network } = events.SignedIn.fields;
const { name: levelName, ...rights } = levelFields;

export const customerCommands = {
  NoteSignIn: command({
    ...BY_GATEWAY,
    doc: "Records a customer's sign-in. The first one after a sign-up opens the account, so a sign-up that was interrupted completes itself.",
    fields: { principalId, name, mail, method, network },
    handle({ principalId, name, method, network, mail }, context) {
      const { state, now, send, publish } = context;
      let accountId = state.customers.find("byPrincipal", { principalId }).at(0)?.[0];
      if (accountId === undefined) {
        if (principalId < FIRST_SIGNED_UP_ID) return;
        ({ accountId } = send("accounts.open-account", { ownerPrincipalId: principalId }));
        state.customers.set(accountId, { principalId, name, joinedAtUs: now });
        settle(context, accountId);
      }
      if (context.version < SHARED_FACTS) state.customers.get(accountId)!.mail ||= mail;
      publish("SignedIn", { accountId, method, network });
    },
  }),

  EnrolCustomer: command({
    ...BY_STAFF,
    doc: "Makes the owner of an existing account a customer, or corrects a customer's name, address for notices and level.",
    fields: { accountId, name, mail, level },
    handle({ accountId, name, level, ...given }, context) {
      const { state, now, version, ask, commit, reject } = context;
      const mail = version < SHARED_FACTS ? given.mail : "";
      const { ownerPrincipalId: principalId } = ask("accounts.account", { accountId });
      const [ownId = accountId, before] = state.customers.find("byPrincipal", { principalId }).at(0) ?? [];
      if (ownId !== accountId) return reject("AlreadyEnrolled", ownId);
      if (name.trim() === "") return reject("NoAccountHolder");
      state.customers.set(accountId, { joinedAtUs: now, ...before, principalId, name, mail: mail.trim() });
      record(
        context,
        accountId,
        before === undefined ? "Enrolled the customer" : "Changed the details",
        mail,
      );
      const refusal = setLevel(context, { accountId, level, note: "" }, now);
      if (refusal !== undefined || version < SHARED_FACTS) return refusal;
      commit("access.set-notice-address", { principalId, mail: given.mail });
    },
  }),

  SetLevel: command({
    ...BY_STAFF,
    doc: "Sets a customer's verification level, and credits the held deposits that it allows.",
    fields: { accountId, level, note },
    handle: (decision, context) => setLevel(context, decision, context.now),
  }),

  ReportVerification: command({
    ...BY_GATEWAY,
    doc: "Sets a level that the verification provider has decided, unless there is a later decision.",
    fields: { accountId, level, note, decidedAtUs: time("time of the decision") },
    reply: { isApplied: bool("false for a repeated or outdated decision") },
    handle({ decidedAtUs, ...decision }, context) {
      const { levelAtUs = -1 } = context.state.customers.get(decision.accountId) ?? {};
      if (decidedAtUs <= levelAtUs) return { isApplied: false };
      return setLevel(context, decision, decidedAtUs) ?? { isApplied: true };
    },
  }),

  SuspendCustomer: command({
    ...BY_STAFF,
    doc: "Blocks a customer's trading and withdrawals and cancels their orders, or ends that.",
    fields: { accountId, isSuspended: whenAbsent(true, bool("false to end the suspension")), note },
    handle({ accountId, isSuspended, note }, context) {
      const customer = context.state.customers.get(accountId);
      if (customer === undefined) return context.reject("NotEnrolled", accountId);
      record(context, accountId, isSuspended ? "Suspended the customer" : "Ended the suspension", note);
      if (context.version >= SHARED_FACTS) return setBlock(context, accountId, "suspended", isSuspended);
      customer.isSuspended = isSuspended;
      customer.isLocked ||= !isSuspended; // This also ends a suspension by the accounts service.
      settle(context, accountId);
    },
  }),

  CollectDebts: command({
    doc: "Pays a customer's debts from free money that has not come as a deposit, such as an extension's payout.",
    fields: { accountId },
    handle({ accountId }, context) {
      if (!context.state.customers.has(accountId)) return context.reject("NotEnrolled", accountId);
      record(context, accountId, "Collected debts");
      settle(context, accountId);
    },
  }),
};

export const customerQueries = {
  Customer: query({
    doc: "Returns a customer with the rights of their level, and their debts.",
    fields: { accountId },
    reply: {
      accountId,
      ...customerFields,
      levelName,
      ...rights,
      isClosed: bool("true if staff have closed the account"),
      debts: group(PAGE_ROWS, "what the customer owes; only reversed deposits have a differenceId", {
        debtId: optional(id("the debt")),
        differenceId,
        assetId,
        amount: money("the rest"),
        reference: utf8(128, "reference of the deposit"),
      }),
    },
    handle({ accountId }, context) {
      const customer = context.state.customers.get(accountId);
      if (customer === undefined) return context.reject("NotEnrolled", accountId);
      const { name: levelName, ...rules } = levelOf(context, accountId);
      const isClosed = isClosedAccount(context, accountId);
      return {
        accountId,
        ...customer,
        mail: mailOf(context, customer),
        isSuspended: isSuspendedNow(context, accountId, customer),
        isClosed,
        levelName,
        ...rules,
        ...(isClosed && { mayDeposit: false, mayTrade: false, mayWithdraw: false }),
        debts: debtsOf(context, accountId).slice(0, PAGE_ROWS),
      };
    },
  }),
};

function setLevel(
  context: Writing,
  { accountId, level, note }: { readonly accountId: number; readonly level: number; readonly note: string },
  decidedAtUs: number,
): Refusal | undefined {
  const customer = context.state.customers.get(accountId);
  const rules = levelAt(context, level);
  if (customer === undefined) return context.reject("NotEnrolled", accountId);
  if (rules === undefined) return context.reject("UnknownLevel", level);
  customer.level = level;
  customer.levelAtUs = Math.max(customer.levelAtUs, decidedAtUs);
  record(context, accountId, `Set the level to ${rules.name}`, note);
  creditHeldDeposits(context, accountId);
  settle(context, accountId);
  return undefined;
}

/** True if a person or another extension has blocked the account. */
export function isSuspendedNow(
  context: Looking,
  accountId: number,
  { isSuspended, isLocked }: Readonly<Row<"customers">>,
): boolean {
  if (context.version < SHARED_FACTS) {
    return isSuspended || (!isLocked && context.ask("accounts.account", { accountId }).suspended);
  }
  return blocksOf(context, accountId).some((reason) => reason === "suspended" || reason === "other");
}
