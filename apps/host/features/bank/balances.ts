import { BankFileError } from "./bank-entry.ts";

/** Decimals with which sums are calculated. ISO 20022 allows five. */
const PLACES = 8;

/** Converts a decimal without a sign, such as `1234.5`, so that sums are exact. */
export function exact(decimal: string, isNegative: boolean = false): bigint {
  const [whole, fraction = ""] = decimal.split(".");
  return BigInt(`${isNegative ? "-" : ""}${whole}${fraction.padEnd(PLACES, "0").slice(0, PLACES)}`);
}

/** Writes such a number with at least two decimals. */
export function exactText(amount: bigint): string {
  const digits = String(amount < 0n ? -amount : amount).padStart(PLACES + 1, "0");
  return `${amount < 0n ? "-" : ""}${digits.slice(0, -PLACES)}.${digits.slice(-PLACES).replace(/0{1,6}$/, "")}`;
}

export const totalOf = (amounts: readonly bigint[]): bigint =>
  amounts.reduce((sum, amount) => sum + amount, 0n);

/** Describes a statement whose entries do not lead from its opening balance to its closing balance. */
export function unbalanced(entries: string, change: string): BankFileError {
  return new BankFileError(
    `The balances do not add up: the entries sum to ${entries}, but the balance changes by ${change}. Download the whole statement again.`,
  );
}

/** @throws BankFileError unless the movements lead from one balance to the other */
export function checkBalances(opening: bigint, movements: readonly bigint[], closing: bigint): void {
  const total = totalOf(movements);
  if (opening + total !== closing) throw unbalanced(exactText(total), exactText(closing - opening));
}

/** A booked row of a table with a running balance. */
export interface Movement {
  readonly line: number;
  readonly day: string;
  readonly amount: bigint;
  /** Some banks give only the last balance of a day, on one of its rows or on all. */
  readonly balance: bigint | undefined;
}

/** Finds a row whose balance does not follow from the one before. Rows may be oldest or newest first. @returns its line */
export function brokenBalanceIn(movements: readonly Movement[]): number | undefined {
  const [down, up] = [breaksIn(movements), breaksIn(movements.toReversed())];
  return isOneChain(movements) ? undefined : (down.length <= up.length ? down : up)[0];
}

function breaksIn(oldestFirst: readonly Movement[]): number[] {
  const lines: number[] = [];
  let expected: bigint | undefined;
  for (const [at, { line, day, amount, balance }] of oldestFirst.entries()) {
    if (expected !== undefined) expected += amount;
    const next = oldestFirst[at + 1];
    if (balance === undefined || (next?.day === day && next.balance === balance)) continue;
    if (expected !== undefined && expected !== balance) lines.push(line);
    expected = balance;
  }
  return lines;
}

/** True if each row but one begins at the balance of another, as in a table that was sorted by another column. */
function isOneChain(movements: readonly Movement[]): boolean {
  const counts = new Map<bigint, number>();
  for (const { amount, balance } of movements) {
    if (balance === undefined) return false;
    counts.set(balance, (counts.get(balance) ?? 0) + 1);
    counts.set(balance - amount, (counts.get(balance - amount) ?? 0) - 1);
  }
  return [...counts.values()].reduce((ends, count) => ends + Math.abs(count), 0) <= 2;
}
