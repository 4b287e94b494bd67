import {
  ABOUT_PARTIES,
  BOOKED_MARK,
  COLUMN_NAMES,
  CREDIT_MARK,
  DEBIT_MARK,
  DETAIL_NAMES,
  OTHER_AMOUNT,
  OUTGOING_HINT,
  PENDING_MARK,
  plain,
} from "./bank-words.ts";
import { type ColumnMapping, type ColumnRole, NO_COLUMN, type TableMapping } from "./column-mapping.ts";
import type { Table } from "./csv-table.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { writtenAmount } from "./written-amount.ts";
import { isWrittenDay } from "./written-days.ts";

type Columns = ColumnMapping["columns"];

export interface Detection {
  /** Columns without the clerk's corrections. */
  readonly detected: Columns;
  readonly mapping: TableMapping;
  /** Question that a clerk must answer before the mapping is used. */
  readonly doubt: string | undefined;
}

interface Column {
  readonly at: number;
  readonly name: string;
  readonly role: ColumnRole | undefined;
  /** Lower for a name that fits the role better. */
  readonly rank: number;
  /** Cells that are not empty. */
  readonly values: readonly string[];
}

const MONEY_ROLES = ["amount", "credit", "debit"] as const;
/** A name such as `Wn/Ma`, which may tell credits from debits in a language that we do not know. */
const PAIR = /^\p{L}{1,12} ?\/ ?\p{L}{1,12}$/u;
/** A date, other than one of digits alone, which may be any number. */
const isDate = (value: string): boolean => isWrittenDay(value) && !/^\d{8}/.test(value);
/** A word or a code, as the type of a transaction is. */
const LABEL = /^(\D{1,30}|\d\d?)$/;
const LABELS_MAX = 12;

/** Finds the roles of a table's columns by their names and values, and applies a clerk's corrections. */
export function detectColumns(table: Table, corrections: ColumnMapping = { columns: {} }): Detection {
  const all = table.names.map((name, at) => columnOf(table, name, at));
  const detected = rolesOf(all);
  // A chosen column of money replaces the detected ones of the other form.
  const isChosen = (role: ColumnRole): boolean => (corrections.columns[role] ?? NO_COLUMN) !== NO_COLUMN;
  const hasMoney = MONEY_ROLES.some(isChosen);
  const replaced = hasMoney ? (isChosen("amount") ? ["credit", "debit"] : ["amount"]) : [];
  const columns: Columns = Object.fromEntries(
    Object.entries({ ...detected, ...corrections.columns }).filter(
      ([role, at]) => at !== NO_COLUMN && !replaced.includes(role),
    ),
  );
  const doubt =
    (hasMoney ? undefined : doubtAboutAmount(all, columns)) ??
    doubtAboutDate(table, columns) ??
    (corrections.columns.direction === undefined ? doubtAboutDirection(table, all, columns) : undefined);
  const isFiltered = corrections.columns.balance === NO_COLUMN;
  return { detected, mapping: { ...corrections, columns, ...(isFiltered && { isFiltered }) }, doubt };
}

function rolesOf(all: readonly Column[]): Columns {
  const columns: Partial<Record<ColumnRole, number>> = {};
  for (const role of Object.keys(COLUMN_NAMES) as ColumnRole[]) {
    const [best] = withRole(all, role);
    if (best !== undefined) columns[role] = best.at;
  }
  // Some banks have a column for the amount, and fill only those for money in and out.
  const isFilled = (role: ColumnRole): boolean => (withRole(all, role)[0]?.values.length ?? 0) > 0;
  if (isFilled("credit") || isFilled("debit")) delete columns.amount;
  else if (isFilled("amount")) for (const role of ["credit", "debit"] as const) delete columns[role];
  // One account for different payers is the account of the statement.
  const distinctCount = (role: ColumnRole): number => new Set(withRole(all, role)[0]?.values).size;
  const isRepeated = distinctCount("iban") === 1 && withRole(all, "iban")[0]!.values.length > 1;
  if (isRepeated && withRole(all, "iban")[0]!.rank > 0 && distinctCount("payer") !== 1) delete columns.iban;

  const unnamed = all.filter(({ role }) => role === undefined);
  const status = unnamed.find(({ values }) => values.some((value) => PENDING_MARK.test(plain(value))));
  const direction = columns.credit === undefined ? unnamed.find(isDirection) : undefined;
  const dates = unnamed.filter(({ values }) => 2 * values.filter(isDate).length > values.length);
  return {
    ...(status && { status: status.at }),
    ...(direction && { direction: direction.at }),
    ...(dates.length === 1 && { date: dates[0]!.at }),
    ...columns,
  };
}

/** Lists the columns whose names have a role, the best first. */
function withRole(all: readonly Column[], role: ColumnRole): Column[] {
  // An empty column of booking dates says that no row is booked. Another date in its place would book them all.
  const isUnused = ({ name, rank, values }: Column): number =>
    Number(values.length === 0 && !(role === "date" && rank === 0 && /dat|tag|dag/i.test(name)));
  return all
    .filter((column) => column.role === role)
    .toSorted((one, other) => isUnused(one) - isUnused(other) || one.rank - other.rank);
}

function columnOf({ rows }: Table, name: string, at: number): Column {
  const values = rows.map(({ cells }) => cells[at] ?? "").filter(Boolean);
  const isMoney = (): boolean => values.some(writtenAmount) || values.every((value) => value === "-");
  for (const [role, patterns] of Object.entries(COLUMN_NAMES) as [ColumnRole, readonly RegExp[]][]) {
    const rank = patterns.findIndex((pattern) => pattern.test(plain(name)));
    if (rank < 0 || (role === "balance" && !isMoney()) || (role === "iban" && !values.some(ibanIn))) continue;
    // "Debit/Credit" may also be the name of a column with signed amounts.
    if (role === "direction" && 2 * values.filter(writtenAmount).length > values.length) {
      return { at, name, role: "amount", rank, values };
    }
    const isMisnamed =
      MONEY_ROLES.some((each) => each === role) && (!isMoney() || OTHER_AMOUNT.test(plain(name)));
    if (!isMisnamed) return { at, name, role, rank, values };
  }
  return { at, name, role: undefined, rank: 0, values };
}

function isDirection({ name, values }: Column): boolean {
  const distinct = [...new Set(values.map(plain))];
  const marks = distinct.filter((value) => CREDIT_MARK.test(value) || DEBIT_MARK.test(value));
  if (distinct.length === 0) return false;
  if (marks.length === distinct.length) return marks.join() !== "-"; // A dash alone fills an empty column.
  return (
    marks.some((mark) => mark.length > 1 && DEBIT_MARK.test(mark)) ||
    (PAIR.test(name) &&
      !DETAIL_NAMES.name.test(plain(name)) &&
      distinct.length <= 2 &&
      !/\d/.test(distinct.join()))
  );
}

function doubtAboutAmount(all: readonly Column[], columns: Columns): string | undefined {
  for (const role of MONEY_ROLES.filter((each) => each in columns)) {
    const [best, ...others] = withRole(all, role);
    const rival = others.find(({ values }) => values.length > 0 && values.join() !== best!.values.join());
    if (rival !== undefined) {
      return `Both "${best!.name}" and "${rival.name}" have amounts. Choose the booked one.`;
    }
  }
  return undefined;
}

/** Without dates, next month's instalment would look like this month's. */
function doubtAboutDate({ rows }: Table, { date, amount, credit }: Columns): string | undefined {
  const isNeeded = date === undefined && (amount ?? credit) !== undefined && rows.length > 0;
  return isNeeded
    ? "No column is clearly the booking date. Choose it, or export the statement with dates."
    : undefined;
}

/** An amount without a sign is money in only if no other column could say otherwise. */
function doubtAboutDirection({ rows }: Table, all: readonly Column[], columns: Columns): string | undefined {
  const { amount, direction } = columns;
  if (amount === undefined || direction !== undefined) return undefined;
  const amounts = rows.map(({ cells }) => writtenAmount(cells[amount] ?? ""));
  const unsigned = rows.filter((_, at) => amounts[at] !== undefined && amounts[at].sign === undefined);
  const hasSigns = amounts.some((each) => each?.sign === "-");
  for (const { at, name, role } of all) {
    const values = [...new Set(unsigned.map(({ cells }) => cells[at] ?? "").filter(Boolean))];
    const isUnused = !Object.values(columns).includes(at);
    const isKnown = [ABOUT_PARTIES, DETAIL_NAMES.name, DETAIL_NAMES.remark].some((each) =>
      each.test(plain(name)),
    );
    const isUnexplained = isUnused && role === undefined && !isKnown;
    const areLabels = values.length <= LABELS_MAX && values.every((value) => LABEL.test(value));
    const isOutgoing = (value: string): boolean =>
      OUTGOING_HINT.test(value) || (isUnused && value.length > 1 && DEBIT_MARK.test(value));
    const suspect =
      values.find((value) => at !== columns.status && isOutgoing(plain(value))) ??
      (isUnexplained && areLabels && !hasSigns
        ? values.find((value) => value !== "-" && !BOOKED_MARK.test(plain(value)))
        : undefined);
    if (suspect === undefined) continue;
    const { line } = unsigned.find(({ cells }) => cells[at] === suspect)!;
    return `Line ${line}: An amount has no sign, and "${suspect}" in the column "${name}" may mean money out. Choose that column as the credit or debit mark, or choose None if such amounts are money in.`;
  }
  return undefined;
}
