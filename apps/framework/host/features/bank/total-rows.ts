/*
 * Finds the rows of a table that sum other rows, although they look like transactions. A label alone never makes a total,
 * because a payer may write "Turnover" too: the amount must be the sum, and the balances must not need the row.
 */
import { COUNT_WORD, FILLER_WORD, SIDE_WORD, TOTAL_WORD } from "./bank-words.ts";

/**
 * What the text of a row says: that it counts rows, or that it sums them. `likely` is a single word that is also a plausible
 * purpose, and `possible` has other words too.
 */
export type Label = "count" | "certain" | "likely" | "possible";

export interface LabelledRow {
  /** Below 0 for money out. Banks sign their totals in any way. */
  readonly amount: bigint;
  readonly label: Label | undefined;
}

/** Credits, debits, their difference, and one spare. */
const BLOCK_ROWS_MAX = 4;

/** @param text after `plain` */
export function labelOf(text: string): Label | undefined {
  const words = text.match(/\p{L}+/gu) ?? [];
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  const isKnown = (word: string): boolean =>
    [TOTAL_WORD, COUNT_WORD, SIDE_WORD, FILLER_WORD].some((pattern) => pattern.test(word));
  if (!has(TOTAL_WORD) && !has(SIDE_WORD) && !has(COUNT_WORD)) return undefined;
  if (!words.every(isKnown)) return has(TOTAL_WORD) ? "possible" : undefined;
  if (has(COUNT_WORD)) return words.length > 1 ? "count" : undefined;
  if (!has(TOTAL_WORD)) return "possible";
  return words.length > 1 || /^(tot|sum|gesamt)/.test(words[0]!) ? "certain" : "likely";
}

/**
 * Chooses the totals among the rows.
 *
 * @param addsUpWithout tells whether the stated balances hold without some rows; undefined if the table states none
 */
export function totalsAmong<Row extends LabelledRow>(
  rows: readonly Row[],
  addsUpWithout: (totals: ReadonlySet<Row>) => boolean | undefined,
): ReadonlySet<Row> {
  const none = new Set<Row>();
  if (rows.every(({ label }) => label === undefined)) return none;
  const readings = (labels: readonly (Label | undefined)[]): Set<Row>[] =>
    [rows, rows.toReversed()]
      .flatMap((ordered) =>
        [...Array.from({ length: BLOCK_ROWS_MAX }, (_, nth) => rows.length - 1 - nth), 0].map((from) =>
          totalsFrom(ordered, (row, at) => at >= from && labels.includes(row.label)),
        ),
      )
      .filter((totals) => totals.size > 0)
      .sort((one, other) => other.size - one.size);
  const named = readings(["certain", "likely"]);
  if (addsUpWithout(none) !== undefined) {
    const all = [...named, none, ...readings(["certain", "likely", "possible"])];
    return all.find((totals) => addsUpWithout(totals) === true) ?? named[0] ?? none;
  }
  // Two equal transfers are common, so without balances, one word does not make either a total. It waits for staff.
  const isDoubtful = ([total, other]: ReadonlySet<Row>): boolean =>
    other === undefined &&
    total!.label === "likely" &&
    rows.some((row) => row !== total && size(row.amount) === size(total!.amount));
  return named.find((totals) => !isDoubtful(totals)) ?? none;
}

/** Lists the rows that sum all rows above them, or those since the last totals. Empty unless the last row is one of them. */
function totalsFrom<Row extends LabelledRow>(
  rows: readonly Row[],
  mayBeTotal: (row: Row, at: number) => boolean,
): Set<Row> {
  const totals = new Set<Row>();
  const whole = { credits: 0n, debits: 0n };
  let section = { ...whole };
  for (const [at, row] of rows.entries()) {
    const amount = size(row.amount);
    const isSum = ({ credits, debits }: typeof whole): boolean =>
      [credits, debits, size(credits - debits), credits + debits].includes(amount);
    if (mayBeTotal(row, at) && (isSum(whole) || isSum(section))) {
      totals.add(row);
      continue;
    }
    if (totals.has(rows[at - 1]!)) section = { credits: 0n, debits: 0n };
    for (const sums of [whole, section]) sums[row.amount < 0n ? "debits" : "credits"] += amount;
  }
  return totals.has(rows.at(-1)!) ? totals : new Set();
}

const size = (amount: bigint): bigint => (amount < 0n ? -amount : amount);
