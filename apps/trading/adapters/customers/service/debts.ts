// What customers owe. The accounts service keeps it.
import type { ChangedDebt, Collection } from "@lockstep/domain/accounts/accounts-hooks";
import { legacy } from "./added-legacy.ts";
import { addToTotals } from "./books.ts";
import { dayOf, keptSince } from "./days.ts";
import { allPages, differenceOf } from "./debt-differences.ts";
import { type Changing, type Looking, record } from "./handlers.ts";
import { NAME } from "./model.ts";
import { stopUnpaid } from "./payout-check.ts";
import { PERSONAL_DATA, SHARED_FACTS } from "./versions.ts";

export interface Debt {
  readonly debtId?: number;
  /** Empty unless it is from a reversal. */
  readonly differenceId: string;
  readonly assetId: number;
  readonly amount: number;
  readonly reference: string;
}

/** Lists what an account still owes to anybody. */
export function debtsOf(context: Looking, accountId: number): Debt[] {
  if (context.version < SHARED_FACTS) return legacy.ownDebtsOf(context, accountId);
  return allPages((page) => context.ask("accounts.debts", { accountId, ...page })).map((debt) => ({
    ...debt,
    differenceId: debt.extension === NAME ? debt.label : "",
    amount: debt.amount - debt.paidAmount,
  }));
}

export function writeOff(
  context: Changing,
  { accountId, differenceId }: { readonly accountId: number; readonly differenceId: string },
  note: string,
): void {
  const { debtId } = debtsOf(context, accountId).find((debt) => debt.differenceId === differenceId)!;
  context.commit("accounts.write-off-debt", { debtId: debtId!, note });
}

/** Cancels a customer's orders and then their unpaid withdrawals, until this amount is free. */
export function freeMoney(context: Changing, { accountId, assetId, amount }: Collection, note: string): void {
  const isCovered = (): boolean => context.ask("accounts.balance", { accountId, assetId }).free >= amount;
  if (!isCovered()) context.commit("exchange.cancel-all-orders", { accountId });
  if (!isCovered()) stopUnpaid(context, accountId, note, (each) => each.assetId === assetId);
}

export function afterDebt(debt: ChangedDebt, context: Changing): void {
  const { state, self, commit } = context;
  const { debtId, accountId, assetId, change, isOpen } = debt;
  if (debt.extension === NAME && !isOpen) addToTotals(context, differenceOf(debt));
  if (debt.extension === NAME && change === "writtenOff") noteWriteOff(context, debt);
  if (debt.extension === NAME && context.version >= PERSONAL_DATA) {
    if (isOpen) state.debtors.set(debt.label, { accountId });
    else state.debtors.delete(debt.label);
  }
  if (!state.customers.has(accountId)) return;
  if (debt.changedBy !== self && change !== "paid") {
    record(
      context,
      accountId,
      `${change === "charged" ? "Charged" : "Wrote off"} debt ${debtId}`,
      debt.note || debt.reference,
    );
  }
  if (change !== "charged" || !isOpen) return;
  const { amount = 0 } = debtsOf(context, accountId).find((each) => each.debtId === debtId) ?? {};
  if (amount === 0) return;
  commit("exchange.cancel-all-orders", { accountId });
  freeMoney(context, { accountId, assetId, amount }, "The account has a debt");
  commit("accounts.pay-debts", { accountId });
}

/** Keeps a loss for as long as the journal keeps the entry that has caused it. */
function noteWriteOff(
  { state: { writeOffs }, now }: Changing,
  { label, amount, paidAmount }: ChangedDebt,
): void {
  const old = writeOffs.find("byDay", { day: { lt: dayOf(keptSince(now)) } }, { limit: 2 });
  for (const [key] of old) writeOffs.delete(key);
  writeOffs.set(label, { day: dayOf(now), amount: amount - paidAmount });
}
