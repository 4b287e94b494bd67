/*
 * Compares a product's ledger with the bank. Each payment has two sides, which come in either order, and days apart. A
 * payment whose sides differ is an open difference; once they agree, or staff accept it, only its day's totals remain.
 *
 * Invariants:
 * - The bank's balance is the ledger's total, plus the venue's own money, plus the listed differences.
 * - Both sides count on the bank's booking day, so a statement that is uploaded late causes no difference.
 * - The report trusts no bookkeeping of ours. It takes the ledger's own total and the bank's own balance, and lists what
 *   the payments do not explain as a gap.
 */
import { LAST_DAY } from "./days.ts";
import type { DayTotals, JournalTables, JournalView, Sides } from "./journal-state.ts";

export interface Comparison {
  readonly ledgerAmount: number;
  /** The last reported balance, plus later entries. */
  readonly bankAmount: number;
  /** The venue's own money: the sum of the accepted differences. */
  readonly acceptedAmount: number;
  /** The sum of the open differences and both gaps. */
  readonly differenceAmount: number;
  readonly balanceDay: string;
  /** Part of the balance without entries. It has the day on which it first showed, so accepting it clears all reports since. */
  readonly bankGap: Sides;
  /** Part of the ledger without payments. */
  readonly ledgerGap: Sides;
}

/** @param open all open differences of the asset, also those after the day */
export function compare(
  { days }: Pick<JournalView, "days">,
  { assetId, day }: Pick<Sides, "assetId" | "day">,
  open: readonly Sides[],
  ledgerTotal: number,
): Comparison {
  const totals = days.find("byAsset", { assetId }).map(([, row]) => row);
  const all = [...totals, ...open];
  const balances = totals.filter((row) => row.day <= day && row.balance !== undefined);
  const gaps = gapsOf(balances, all);
  const bankGap = gaps.at(-1) ?? 0;
  const gapDay = bankGap === 0 ? day : balances[gaps.findLastIndex((gap) => gap !== bankGap) + 1]!.day;
  const ledgerGap = ledgerTotal - sumUpTo(all, "ledgerAmount", LAST_DAY);

  const ledgerAmount = sumUpTo(all, "ledgerAmount", day) + ledgerGap;
  const bankAmount = sumUpTo(all, "bankAmount", day) + bankGap;
  const acceptedAmount = sumUpTo(totals, "bankAmount", day) - sumUpTo(totals, "ledgerAmount", day);
  return {
    ledgerAmount,
    bankAmount,
    acceptedAmount,
    differenceAmount: bankAmount - ledgerAmount - acceptedAmount,
    balanceDay: balances.at(-1)?.day ?? "",
    bankGap: { assetId, day: gapDay, bankAmount: bankGap, ledgerAmount: 0 },
    ledgerGap: { assetId, day, bankAmount: 0, ledgerAmount: ledgerGap },
  };
}

export const dayKeyOf = ({ assetId, day }: Pick<Sides, "assetId" | "day">): string => `${assetId} ${day}`;

export function changeDay(
  { days }: Pick<JournalTables, "days">,
  { assetId, day }: Pick<Sides, "assetId" | "day">,
  change: (totals: DayTotals) => Partial<DayTotals>,
): void {
  const key = dayKeyOf({ assetId, day });
  const empty = { assetId, day, bankAmount: 0, ledgerAmount: 0, closesFrom: "", isInterim: false };
  const totals = days.get(key) ?? empty;
  days.set(key, { ...totals, ...change(totals) });
}

export function addToTotals(tables: Pick<JournalTables, "days">, sides: Sides): void {
  changeDay(tables, sides, ({ bankAmount, ledgerAmount }) => ({
    bankAmount: bankAmount + sides.bankAmount,
    ledgerAmount: ledgerAmount + sides.ledgerAmount,
  }));
}

/** Returns for each balance what the entries up to its day leave unexplained. */
function gapsOf(balances: readonly DayTotals[], all: readonly Sides[]): number[] {
  const latestFirst = all.toSorted((one, other) => Number(one.day < other.day) - Number(one.day > other.day));
  let explained = 0;
  return balances.map(({ day, balance }) => {
    while (latestFirst.length > 0 && latestFirst.at(-1)!.day <= day) {
      explained += latestFirst.pop()!.bankAmount;
    }
    return balance! - explained;
  });
}

const sumUpTo = (rows: readonly Sides[], side: "bankAmount" | "ledgerAmount", lastDay: string): number =>
  rows.reduce((total, row) => (row.day <= lastDay ? total + row[side] : total), 0);
