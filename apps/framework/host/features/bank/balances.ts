import { BankFileError, type StatementLine } from "./bank-entry.ts";

/** Decimals with which sums are calculated. ISO 20022 allows five. */
const PLACES = 8;

/** Converts a decimal, such as `1234.5`, so that sums are exact. */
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

/** Gives the amount by which a line changes the booked balance. */
export const movementOf = ({ kind, decimal, isCredit }: StatementLine): bigint =>
  kind === "pending" ? 0n : exact(decimal, !isCredit);

/** A statement whose entries do not lead from one of its balances to the next. */
export class UnbalancedError extends BankFileError {}

/** @throws UnbalancedError unless the movements lead from one balance to the other */
export function checkBalances(
  opening: bigint,
  movements: readonly bigint[],
  closing: bigint,
  remedy: string = "Download the whole statement again.",
): void {
  const total = totalOf(movements);
  if (opening + total === closing) return;
  throw new UnbalancedError(
    `The balances do not add up: the entries sum to ${exactText(total)}, but the balance changes by ${exactText(closing - opening)}. ${remedy}`,
  );
}
