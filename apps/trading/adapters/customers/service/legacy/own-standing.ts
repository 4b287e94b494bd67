// Version 1 kept suspensions and debts in its own tables, beside the ledger's flag.
import { book } from "../books.ts";
import type { Debt } from "../debts.ts";
import type { Changing, Reading, Row } from "../handlers.ts";
import { levelOf } from "../levels.ts";
import { Cause, PayoutStatus } from "../model.ts";

type Tables = Pick<Reading, "state">;
type Payment = Pick<Row<"deposits">, "accountId" | "assetId" | "amount" | "reference">;
const { AwaitingApproval, Paying } = PayoutStatus;

/** A debt is the part of a reversal that the bank has booked and the ledger has not. */
export function ownDebtsOf({ state }: Tables, accountId: number): Debt[] {
  return state.differences.find("byAccount", { accountId, cause: Cause.Debt }).map(([differenceId, row]) => ({
    differenceId,
    assetId: row.assetId,
    amount: row.ledgerAmount - row.bankAmount,
    reference: row.text,
  }));
}

export const hasOwnBlock = (tables: Tables, accountId: number): boolean =>
  tables.state.customers.get(accountId)!.isSuspended || ownDebtsOf(tables, accountId).length > 0;

/** Pays debts from free money, and then suspends or frees the account. Call it after each change of a customer's standing. */
export function settleOwnDebts(context: Changing, accountId: number): void {
  const { state, ask, commit } = context;
  for (const { differenceId, assetId, amount: owed, reference } of ownDebtsOf(context, accountId)) {
    const amount = Math.min(owed, ask("accounts.balance", { accountId, assetId }).free);
    if (amount === 0) continue;
    book(context, differenceId, { assetId, cause: Cause.Debt, ledgerAmount: -amount });
    commit("accounts.reverse-deposit", { accountId, assetId, amount, reference });
  }
  const customer = state.customers.get(accountId)!;
  if (hasOwnBlock(context, accountId) || !levelOf(context, accountId).mayTrade) {
    return lock(context, accountId);
  }
  if (!customer.isLocked) return;
  customer.isLocked = false;
  commit("accounts.suspend-account", { accountId, suspended: false });
}

/** Suspends the account and cancels its orders. A suspension that an operator has imposed stays theirs to lift. */
function lock({ state, ask, commit }: Changing, accountId: number): void {
  state.customers.get(accountId)!.isLocked ||= !ask("accounts.account", { accountId }).suspended;
  commit("exchange.halt-account", { accountId });
}

export function chargeOwnDebt(context: Changing, differenceId: string, payment: Payment, day: string): void {
  const { accountId, assetId, amount, reference: text } = payment;
  const isCovered = (): boolean => context.ask("accounts.balance", { accountId, assetId }).free >= amount;
  book(context, differenceId, { assetId, day, cause: Cause.Debt, bankAmount: -amount, accountId, text });
  if (!isCovered()) lock(context, accountId);
  if (!isCovered()) stopUnpaid(context, accountId, assetId);
  settleOwnDebts(context, accountId);
}

/** Ends the withdrawals that certainly have not reached the bank or provider. */
function stopUnpaid({ state, commit }: Changing, accountId: number, assetId: number): void {
  const note = "A deposit was reversed";
  for (const [withdrawalId, row] of state.withdrawals.find("byOwnStatus", {
    accountId,
    assetId,
    status: { lte: Paying },
  })) {
    if (row.status === AwaitingApproval) {
      commit("accounts.cancel-withdrawal", { accountId, withdrawalId, note });
    }
    if (row.status === Paying && row.isManual && row.batchId === 0) {
      commit("accounts.resolve-withdrawal", { withdrawalId, status: "failed", note });
    }
  }
}
