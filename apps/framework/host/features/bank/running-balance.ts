import { totalOf } from "./balances.ts";

/** A booked row of a table. */
export interface Movement {
  readonly line: number;
  readonly day: string;
  readonly amount: bigint;
  /** Some banks give only the last balance of a day, on one of its rows or on all. */
  readonly balance: bigint | undefined;
}

/** The balances around a table's rows, and the days of the oldest and the newest row. */
export interface Period {
  readonly opening: bigint;
  readonly closing: bigint;
  readonly firstDay: string;
  readonly lastDay: string;
}

/** Finds a row whose balance does not follow from the one before. Rows may be oldest or newest first. @returns its line */
export function brokenBalanceIn(movements: readonly Movement[]): number | undefined {
  const [down, up] = [follow(movements).breaks, follow(movements.toReversed()).breaks];
  const [line] = down.length <= up.length ? down : up;
  return line === undefined || chainOf(movements) !== undefined ? undefined : line;
}

/**
 * Finds the period of rows whose balances add up; undefined if it depends on an order that the table does not show.
 *
 * @param stated closing balance, if it has a row of its own
 */
export function periodOf(movements: readonly Movement[], stated: bigint | undefined): Period | undefined {
  const days = sortedDays([...new Set(movements.map(({ day }) => day))]);
  const total = totalOf(movements.map(({ amount }) => amount));
  const ending = (closing: bigint | undefined, firstDay = days?.[0], lastDay = days?.at(-1)): Period[] =>
    closing === undefined || !firstDay || !lastDay
      ? []
      : [{ opening: closing - total, closing, firstDay, lastDay }];
  const [one, other = one] = [movements, movements.toReversed()].flatMap((rows) => {
    const { breaks, closing = stated } = follow(rows);
    if (breaks.length > 0) return [];
    if (days === undefined) return ending(closing, rows[0]?.day, rows.at(-1)?.day);
    return rows[0]?.day === days[0] ? ending(closing) : [];
  });
  if (one === undefined) return ending(stated ?? chainOf(movements)?.closing)[0];
  return one.closing === other!.closing && one.lastDay === other!.lastDay ? one : undefined;
}

function follow(oldestFirst: readonly Movement[]): { breaks: number[]; closing: bigint | undefined } {
  const breaks: number[] = [];
  let expected: bigint | undefined;
  for (const [at, { line, day, amount, balance }] of oldestFirst.entries()) {
    if (expected !== undefined) expected += amount;
    const next = oldestFirst[at + 1];
    if (balance === undefined || (next?.day === day && next.balance === balance)) continue;
    if (expected !== undefined && expected !== balance) breaks.push(line);
    expected = balance;
  }
  return { breaks, closing: expected };
}

/** Rows are a chain if each but one begins at the balance of another, as in a table that was sorted by another column. */
function chainOf(movements: readonly Movement[]): { closing: bigint | undefined } | undefined {
  const counts = new Map<bigint, number>();
  for (const { amount, balance } of movements) {
    if (balance === undefined) return undefined;
    counts.set(balance, (counts.get(balance) ?? 0) + 1);
    counts.set(balance - amount, (counts.get(balance - amount) ?? 0) - 1);
  }
  const endCount = [...counts.values()].reduce((ends, count) => ends + Math.abs(count), 0);
  return endCount <= 2 ? { closing: [...counts].find(([, count]) => count > 0)?.[0] } : undefined;
}

/** Sorts dates such as `2027-01-31` and `31.01.2027`; undefined for forms whose order is not certain. */
function sortedDays(days: readonly string[]): string[] | undefined {
  const numbered = days.map((written) => {
    const [year, month, day] =
      /^(\d{4})[-/.]?(\d\d)[-/.]?(\d\d)\.?$/.exec(written)?.slice(1) ??
      /^(\d\d?)\.(\d\d?)\.(\d{2,4})$/.exec(written)?.slice(1).toReversed() ??
      [];
    return { written, number: (Number(year) % 100) * 10_000 + Number(month) * 100 + Number(day) };
  });
  if (numbered.some(({ number }) => Number.isNaN(number))) return undefined;
  return numbered.toSorted((one, other) => one.number - other.number).map(({ written }) => written);
}
