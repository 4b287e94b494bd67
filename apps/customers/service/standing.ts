/*
 * What a customer may do: level, suspension and debts.
 *
 * Invariant: the account of a customer who may not trade is suspended in the ledger. A `beforeOrder` hook would be simpler,
 * but would take the orders of all accounts off the compiled core.
 */
import { book } from "./books.ts";
import type { Changing, Reading, Row } from "./handlers.ts";
import { Cause } from "./model.ts";

type Tables = Pick<Reading, "state">;
export type Level = Readonly<Row<"levels">>;

const levelWith = (name: string, may: boolean): Level => ({
  name,
  mayDeposit: may,
  mayTrade: may,
  mayWithdraw: may,
  isTrusted: false,
  limits: [],
});
const DEFAULT_LEVELS: readonly Level[] = [levelWith("Unverified", false), levelWith("Verified", true)];

export const levelAt = ({ state }: Tables, level: number): Level | undefined =>
  state.levels.get(level) ?? DEFAULT_LEVELS[level];

/** @param accountId of a customer */
export const levelOf = (tables: Tables, accountId: number): Level =>
  levelAt(tables, tables.state.customers.get(accountId)!.level)!;

export interface Debt {
  readonly differenceId: string;
  readonly assetId: number;
  readonly amount: number;
  readonly reference: string;
}

/** A debt is the part of a reversal that the bank has booked and the ledger has not. */
export function debtsOf({ state }: Tables, accountId: number): Debt[] {
  return state.differences.find("byAccount", { accountId, cause: Cause.Debt }).map(([differenceId, row]) => ({
    differenceId,
    assetId: row.assetId,
    amount: row.ledgerAmount - row.bankAmount,
    reference: row.text,
  }));
}

export const isBlocked = (tables: Tables, accountId: number): boolean =>
  tables.state.customers.get(accountId)!.isSuspended || debtsOf(tables, accountId).length > 0;

/** Pays debts from free money, and then suspends or frees the account. Call it after each change of a customer's standing. */
export function settle(context: Changing, accountId: number): void {
  const { state, ask, commit } = context;
  for (const { differenceId, assetId, amount: owed, reference } of debtsOf(context, accountId)) {
    const amount = Math.min(owed, ask("accounts.balance", { accountId, assetId }).free);
    if (amount === 0) continue;
    book(context, differenceId, { assetId, cause: Cause.Debt, ledgerAmount: -amount });
    commit("accounts.reverse-deposit", { accountId, assetId, amount, reference });
  }
  const customer = state.customers.get(accountId)!;
  if (isBlocked(context, accountId) || !levelOf(context, accountId).mayTrade) return lock(context, accountId);
  if (!customer.isLocked) return;
  customer.isLocked = false;
  commit("accounts.suspend-account", { accountId, suspended: false });
}

/** Suspends the account and cancels its orders. A suspension that an operator has imposed stays theirs to lift. */
export function lock({ state, ask, commit }: Changing, accountId: number): void {
  state.customers.get(accountId)!.isLocked ||= !ask("accounts.account", { accountId }).suspended;
  commit("exchange.halt-account", { accountId });
}
