// The accounts service keeps all debts. Those that this extension has charged are the part of a reversal that the bank has booked
// and the ledger has not: an open difference while they last, and part of their day's totals afterwards.
import { DEBT_PAGE_ROWS } from "@lockstep/domain/accounts/debts/debt-definitions";
import { dayOf } from "./days.ts";
import type { Looking, Row } from "./handlers.ts";
import { Cause, NAME } from "./model.ts";
import type { ProductRequests } from "./product.ts";
import { SHARED_FACTS } from "./versions.ts";

type Listed = ProductRequests["queries"]["accounts.debts"]["reply"]["debts"][number];
type Named = Row<"differences"> & { readonly differenceId: string };

export function debtDifferences(
  { ask, version }: Pick<Looking, "ask" | "version">,
  assetId: number,
): Named[] {
  if (version < SHARED_FACTS) return [];
  return allPages((page) => ask("accounts.all-debts", page))
    .filter((debt) => debt.extension === NAME && debt.assetId === assetId)
    .map(differenceOf);
}

export function differenceOf({
  label,
  accountId,
  assetId,
  amount,
  paidAmount,
  dueAtUs,
  reference,
}: Listed): Named {
  const sides = { bankAmount: -amount, ledgerAmount: 0 - paidAmount };
  return {
    differenceId: label,
    assetId,
    day: dayOf(dueAtUs),
    cause: Cause.Debt,
    ...sides,
    accountId,
    text: reference,
  };
}

export function allPages(
  read: (page: { afterDebtId?: number }) => { readonly debts: readonly Listed[] },
): Listed[] {
  const all: Listed[] = [];
  for (let { debts } = read({}); ; { debts } = read({ afterDebtId: all.at(-1)!.debtId })) {
    all.push(...debts);
    if (debts.length < DEBT_PAGE_ROWS) return all;
  }
}
