// The end of a customer's life. Amounts, times and references stay, because the books need them.
import { OWNER_KEY } from "@lockstep/domain/accounts/personal-texts";
import { bool, whenAbsent } from "@lockstep/host/index";
import { legacy } from "./added-legacy.ts";
import { forgetEntriesOf } from "./bank-books.ts";
import { BY_STAFF, command, type Looking, record, type Writing } from "./handlers.ts";
import { accountId, DepositStatus, note } from "./model.ts";
import { blocksOf, isClosed, setBlock } from "./standing.ts";
import { ALL_ACCOUNTS, PERSONAL_DATA } from "./versions.ts";

export const closureCommands = {
  CloseCustomer: command({
    ...BY_STAFF,
    doc: "Closes a customer's empty account, or reopens it. Deposits to a closed account are held.",
    fields: { accountId, isClosed: whenAbsent(true, bool("false to reopen it")), note },
    handle({ accountId, isClosed: isSet, note }, context) {
      const customer = context.state.customers.get(accountId);
      if (customer === undefined) return context.reject("NotEnrolled", accountId);
      if (isSet && !isEmpty(context, accountId)) return context.reject("AccountNotEmpty");
      if (!isSet && customer.name === "") return context.reject("CustomerErased");
      record(context, accountId, isSet ? "Closed the account" : "Reopened the account", note);
      setBlock(context, accountId, "closed", isSet);
    },
  }),

  EraseCustomer: command({
    ...BY_STAFF,
    doc: "Erases the name, addresses, destinations and sign-in methods of a closed account's owner, and the notes about them. It can be repeated.",
    fields: { accountId },
    handle({ accountId }, context) {
      const { state, commit, reject } = context;
      const { principalId } = state.customers.get(accountId) ?? {};
      if (principalId === undefined) return reject("NotEnrolled", accountId);
      if (!isClosed(context, accountId)) return reject("AccountNotClosed");
      const accounts = accountsOf(context, principalId);
      if (!accounts.every((each) => isEmpty(context, each.accountId))) return reject("AccountNotEmpty");
      eraseTexts(context, accountId);
      record(context, accountId, "Erased the customer");
      commit("access.erase-principal", { principalId });
      for (const each of accounts) commit("accounts.erase-destinations", { accountId: each.accountId });
      if (context.version < PERSONAL_DATA) return;
      context.erase({ [OWNER_KEY]: principalId });
      for (const each of accounts) context.erase({ accountId: each.accountId });
    },
  }),
};

/** Deposit addresses stay, so that a late payment is still noticed. */
function eraseTexts(context: Writing, accountId: number): void {
  const { state } = context;
  forgetEntriesOf(context, accountId);
  state.customers.get(accountId)!.name = "";
  for (const [key] of state.destinations.find("byAccount", { accountId })) state.destinations.delete(key);
  for (const [, row] of state.withdrawals.find("byAccount", { accountId })) {
    Object.assign(row, { address: "", holder: "", note: "", clientId: "" });
  }
  for (const [, row] of state.differences.find("byAccount", { accountId })) row.text = "";
}

function accountsOf({ ask, version }: Looking, ownerPrincipalId: number): { readonly accountId: number }[] {
  let page = ask("accounts.my-accounts", { ownerPrincipalId });
  const all = [...page.accounts];
  while (page.isLast === false && version >= ALL_ACCOUNTS) {
    page = ask("accounts.my-accounts", { ownerPrincipalId, afterAccountId: all.at(-1)!.accountId });
    all.push(...page.accounts);
  }
  return all;
}

/** Open orders and withdrawals hold money, so they count as a balance. */
function isEmpty(context: Looking, accountId: number): boolean {
  const { state, ask } = context;
  // The migration may still be under way.
  // @before customers 2
  if (legacy.ownDebtsOf(context, accountId).length > 0) return false;
  return (
    ask("accounts.balances", { accountId, pageSize: 1 }).balances.length === 0 &&
    !blocksOf(context, accountId).includes("debt") &&
    state.deposits.find("byAmount", { accountId, status: { lte: DepositStatus.Held } }, { limit: 1 })
      .length === 0
  );
}
