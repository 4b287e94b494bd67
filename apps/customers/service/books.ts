/*
 * Each payment has two sides: what the bank or provider reports, and what the ledger books. They come in either order, and
 * days apart. A payment whose sides differ is an open difference; once they agree, or staff accept it, only its day's totals remain.
 *
 * Invariants:
 * - Each reported amount is in exactly one open difference or one day's totals, under the day on which the bank booked it.
 * - The ledger's side counts on that day too, so a statement that is uploaded late causes no difference.
 * - The report trusts none of this. It takes the ledger's own total and the bank's own balance, and lists what the payments
 *   do not explain as a gap.
 */
import { dayOf } from "./days.ts";
import { debtDifferences } from "./debt-differences.ts";
import type { Changing, Reading, Row } from "./handlers.ts";
import { Cause } from "./model.ts";

export type Difference = Row<"differences">;
type Sides = Pick<Difference, "assetId" | "day" | "bankAmount" | "ledgerAmount">;
type Readable = Pick<Reading, "state" | "ask" | "version">;

/** Day of the money that was there when the asset got its funding method. It sorts before all others. */
export const OPENING_DAY = "";

/** Books one side of a payment, or both. @param differenceId the same for both sides */
export function book(
  context: Changing,
  differenceId: string,
  side: Pick<Difference, "assetId" | "cause"> & Partial<Difference>,
): void {
  const { differences } = context.state;
  const { bankAmount = 0, ledgerAmount = 0, day = dayOf(context.now) } = side;
  // A payment that the bank reports twice may have two days.
  const isRepeated = bankAmount !== 0 && (differences.get(differenceId)?.bankAmount ?? 0) !== 0;
  const key = isRepeated ? `${differenceId}-${context.position}` : differenceId;
  const open = differences.get(key) ?? differences.set(key, { ...side, day, bankAmount: 0, ledgerAmount: 0 });
  if (bankAmount !== 0) open.day = day;
  open.bankAmount += bankAmount;
  open.ledgerAmount += ledgerAmount;
  if (open.bankAmount === open.ledgerAmount) close(context, key);
}

export function close(context: Changing, differenceId: string): void {
  addToTotals(context, context.state.differences.get(differenceId)!);
  context.state.differences.delete(differenceId);
}

export function addToTotals(context: Changing, { assetId, day, bankAmount, ledgerAmount }: Sides): void {
  const totals = totalsOf(context, assetId, day);
  totals.bankAmount += bankAmount;
  totals.ledgerAmount += ledgerAmount;
}

export function totalsOf({ state: { days } }: Changing, assetId: number, day: string): Row<"days"> {
  const key = `${assetId} ${day}`;
  return days.get(key) ?? days.set(key, { assetId, day });
}

/** Returns the sum of all accounts' balances. */
export function ledgerTotal({ ask }: Readable, assetId: number): number {
  const { assets } = ask("accounts.conservation", { afterId: assetId - 1, pageSize: 1 });
  const { free = 0, held = 0 } = assets.find((each) => each.assetId === assetId) ?? {};
  return free + held;
}

export interface Comparison {
  readonly owedAmount: number;
  readonly bankAmount: number;
  readonly acceptedAmount: number;
  readonly differenceAmount: number;
  readonly balanceDay: string;
  /** They sum to `differenceAmount`. */
  readonly differences: readonly (Difference & { readonly differenceId: string })[];
}

/** Compares the ledger with the bank at the end of a day. */
export function compare(context: Readable, assetId: number, day: string): Comparison {
  const { state } = context;
  const totals = state.days.find("byAsset", { assetId }).map(([, row]) => row);
  const open = state.differences
    .find("byAsset", { assetId })
    .map(([differenceId, row]) => ({ differenceId, ...row }))
    .concat(debtDifferences(context, assetId))
    .toSorted((one, other) => Number(one.day > other.day) - Number(one.day < other.day));
  const all = [...totals, ...open];
  const sum = (rows: readonly Sides[], side: "bankAmount" | "ledgerAmount", lastDay: string = "9"): number =>
    rows.reduce((total, row) => (row.day <= lastDay ? total + row[side] : total), 0);

  const balances = totals.filter((row) => row.day <= day && row.balance !== undefined);
  const gapOf = (row: Readonly<Row<"days">>): number => row.balance! - sum(all, "bankAmount", row.day);
  const reported = balances.at(-1);
  const bankGap = reported === undefined ? 0 : gapOf(reported);
  // A gap has the day on which it first showed, so that accepting it clears all reports since.
  const gapDay =
    bankGap === 0 ? day : balances[balances.findLastIndex((row) => gapOf(row) !== bankGap) + 1]!.day;
  const ledgerGap = ledgerTotal(context, assetId) - sum(all, "ledgerAmount");
  const gap = { assetId, accountId: 0, text: "", bankAmount: 0, ledgerAmount: 0 };
  const gaps = [
    {
      ...gap,
      differenceId: `bank-gap-${bankGap}`,
      cause: Cause.BankGap,
      day: gapDay,
      bankAmount: bankGap,
    },
    { ...gap, differenceId: `ledger-gap-${ledgerGap}`, cause: Cause.LedgerGap, day, ledgerAmount: ledgerGap },
  ].filter((each) => each.bankAmount !== each.ledgerAmount);

  const owedAmount = sum(all, "ledgerAmount", day) + ledgerGap;
  const bankAmount = sum(all, "bankAmount", day) + bankGap;
  const acceptedAmount = sum(totals, "bankAmount", day) - sum(totals, "ledgerAmount", day);
  return {
    owedAmount,
    bankAmount,
    acceptedAmount,
    differenceAmount: bankAmount - owedAmount - acceptedAmount,
    balanceDay: reported?.day ?? "",
    differences: [...gaps, ...open.filter((row) => row.day <= day)],
  };
}
