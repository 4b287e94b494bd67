// A payer's quotation marks and separators can move the cells of a table, so that a row has another row's amount, or a number of
// the payer's choice. Such a file is refused. The text alone cannot tell which reading is the bank's.
import { BankFileError } from "./bank-entry.ts";
import { FEE_NAME, NOTE_NAME, NUMBER_NAME, OTHER_AMOUNT, plain } from "./bank-words.ts";
import type { ColumnMapping } from "./column-mapping.ts";
import type { Row } from "./csv-rows.ts";
import type { Table } from "./csv-table.ts";
import { writtenAmount } from "./written-amount.ts";
import { isUnbookedMark, isWrittenDay } from "./written-days.ts";

type Cells = readonly string[];
type Joined = NonNullable<Row["joined"]>;

interface SpareColumn {
  readonly at: number;
  readonly kind: "numbers" | "notes" | "other";
}

const OTHER_FORMAT = "download the statement as camt.053.";

/**
 * @param isEntry false for a row that may be a balance or a total
 * @throws BankFileError at the first row that also reads as other rows, or with another amount
 */
export function checkCells(table: Table, { columns }: ColumnMapping, isEntry: (row: Row) => boolean): void {
  if ((columns.amount ?? columns.credit) === undefined) return;
  const shape = new RowShape(table, columns, isEntry);
  for (const row of table.rows) {
    const { line, joined } = row;
    if (joined !== undefined && shape.swallowsRows(joined)) {
      const first = line - row.cells.join().split(/\r\n?|\n/).length + 1;
      throw new BankFileError(
        `Line ${first}: Quotation marks make one cell of the lines up to ${line}, which look like several rows. If they are, delete the marks. Otherwise ${OTHER_FORMAT}`,
      );
    }
    if (shape.swallowsCells(row)) {
      throw new BankFileError(
        `Line ${line}: Quotation marks make one cell of several columns. Delete them, or ${OTHER_FORMAT}`,
      );
    }
    if (shape.hasSurplus(row)) {
      throw new BankFileError(
        `Line ${line}: The row has more columns than the others. Delete the separator in its text, or ${OTHER_FORMAT}`,
      );
    }
    const moved = shape.movedAmountOf(row);
    if (moved !== undefined) {
      throw new BankFileError(
        `Line ${line}: "${row.cells[moved]}" in the column "${table.names[moved]}" may be the amount. Delete the separator in the text before it, or ${OTHER_FORMAT}`,
      );
    }
  }
}

/** What the transactions of a table look like. */
class RowShape {
  private readonly money: readonly number[];
  private readonly date: number;
  /** Cells up to the last column with a name. */
  private readonly namedWidth: number;
  /** Fewest cells of a transaction. Banks leave out the empty ones at the end of a row, or add some. */
  private readonly width: number;
  /** True if the amount stands between the texts that a payer writes. */
  private readonly isAmountEnclosed: boolean;
  private readonly transactions: ReadonlySet<Row>;
  /** Columns behind the amount into which a separator may move it. None if the bank writes every empty cell. */
  private readonly spare: readonly SpareColumn[];
  /** True if a narrowest transaction has an amount without decimals. */
  private readonly hasWholeAmounts: boolean;

  constructor(
    private readonly table: Table,
    private readonly columns: ColumnMapping["columns"],
    isEntry: (row: Row) => boolean,
  ) {
    const { names, rows } = table;
    const { amount, credit, debit, date = 0, payer, purpose } = columns;
    this.money = [amount, credit, debit].filter((at) => at !== undefined);
    this.date = date;
    this.namedWidth = names.findLastIndex((name, at) => name !== `Column ${at + 1}`) + 1 || names.length;
    const narrowestFirst = rows.toSorted((one, other) => one.cells.length - other.cells.length);
    const isTransaction = (row: Row): boolean =>
      isWrittenDay(row.cells[date] ?? "") && this.hasAmount(row.cells) && isEntry(row);
    // A row with a quoted separator may have swallowed cells, so it shows only that the bank adds some.
    this.width =
      narrowestFirst.find((row) => this.joinedTextsOf(row).length === 0 && isTransaction(row))?.cells
        .length ?? Math.max(this.namedWidth, narrowestFirst.find(isTransaction)?.cells.length ?? 0);
    this.isAmountEnclosed =
      payer !== undefined && purpose !== undefined && payer < this.money[0]! !== purpose < this.money[0]!;
    const transactions = rows.filter(isTransaction);
    this.transactions = new Set(transactions);
    this.spare = this.spareColumnsOf(transactions);
    this.hasWholeAmounts = transactions.some(
      ({ cells }) => cells.length <= this.width && !this.money.some((at) => hasDecimals(cells[at] ?? "")),
    );
  }

  /** True if the first line of a row is a whole row by itself, and a later one is a transaction. */
  swallowsRows(joined: Joined): boolean {
    const { lines } = joined;
    if (lines.length === 1 || this.isAllQuoted(joined)) return false;
    const [first = [], ...others] = lines.map((line) => this.divided(line));
    return (
      (first.length >= this.width || this.looksLikeRow(first)) &&
      others.some((cells) => this.looksLikeRow(cells))
    );
  }

  /** True if a quoted text may be several columns. */
  swallowsCells(row: Row): boolean {
    const texts = this.joinedTextsOf(row);
    if (texts.length === 0) return false;
    if (row.cells.length < this.width) {
      const cells = this.divided(row.joined!.lines.join(" "));
      const surplus = cells.length - this.width;
      return (
        surplus >= 0 && Array.from({ length: surplus + 1 }).some((_, shift) => this.hasAmount(cells, shift))
      );
    }
    if (this.isAllQuoted(row.joined!)) return false;
    // A payer's own separators may make up for the swallowed cells, among which the amount then is. People put a blank after a comma.
    const { separator } = this.table;
    const hasBanksAmount = (text: string): boolean =>
      text
        .split(separator)
        .slice(1, -1)
        .some((part) => /^[+-]?\d[\d.,]*[.,]\d\d$/.test(part));
    if (row.joined!.isEscaped) return this.isAmountEnclosed && texts.some(hasBanksAmount);
    return texts.some(
      (text) => hasBanksAmount(text) || text.includes(`"${separator}`) || text.includes(`${separator}"`),
    );
  }

  /** True if a separator in a text may have moved the amount. A surplus cell that is not empty refuses the row when it is read. */
  hasSurplus({ cells }: Row): boolean {
    const surplus = cells.length - Math.max(this.width, this.namedWidth);
    return (
      surplus > 0 && !cells.slice(this.table.names.length).some(Boolean) && this.hasAmount(cells, surplus)
    );
  }

  /**
   * Finds the column to which a separator may have moved the amount of a row that is not too wide, because its bank leaves out
   * the empty cells at the end.
   */
  movedAmountOf(row: Row): number | undefined {
    if (!this.transactions.has(row)) return undefined;
    const { cells } = row;
    const isWhole = !this.money.some((at) => hasDecimals(cells[at] ?? ""));
    return this.spare.find(({ at, kind }) => {
      const cell = cells[at] ?? "";
      if (!isAmount(cell) || isWrittenDay(cell)) return false;
      const isInReach =
        cells.length > this.width && at - Math.max(...this.money) <= cells.length - this.width;
      if (!hasDecimals(cell)) return kind !== "numbers" && isInReach && this.hasWholeAmounts;
      if (kind === "numbers") return at >= this.width && isWhole && !this.hasWholeAmounts;
      return isInReach || kind === "notes";
    })?.at;
  }

  private spareColumnsOf(transactions: readonly Row[]): SpareColumn[] {
    const first = Math.min(...this.money);
    const hasTextBefore = first > Number(this.date < first);
    const writesEmptyCells =
      this.width >= this.namedWidth && transactions.some(({ cells }) => cells[this.namedWidth - 1] === "");
    if (!hasTextBefore || writesEmptyCells) return [];
    return this.table.names.flatMap((written, at): SpareColumn[] => {
      if (at <= first || this.money.includes(at)) return [];
      const name = plain(written);
      if (NOTE_NAME.test(name)) return [{ at, kind: "notes" }];
      const hasNumbers =
        at === this.columns.balance ||
        [NUMBER_NAME, OTHER_AMOUNT, FEE_NAME].some((each) => each.test(name)) ||
        transactions.every(({ cells }) => isAmount(cells[at] ?? ""));
      return [{ at, kind: hasNumbers ? "numbers" : "other" }];
    });
  }

  /** A bank that quotes even a date quotes all texts. */
  private isAllQuoted({ lines, isEscaped }: Joined): boolean {
    const written = lines[0]!.split(this.table.separator);
    return isEscaped && [0, this.date].every((at) => /^"[^"]*"$/.test(written[at] ?? ""));
  }

  /** Lists the cells that have a separator or a line break, other than amounts and dates. */
  private joinedTextsOf({ cells, joined }: Row): string[] {
    if (joined === undefined) return [];
    const isValue = (cell: string, at: number): boolean =>
      at === this.date
        ? isWrittenDay(cell)
        : (this.money.includes(at) || at === this.columns.balance) && isAmount(cell);
    return cells.filter(
      (cell, at) => (cell.includes(this.table.separator) || /[\r\n]/.test(cell)) && !isValue(cell, at),
    );
  }

  /** Divides a line as if it had no quotation marks. */
  private divided(line: string): Cells {
    return line
      .replaceAll('"', "")
      .split(this.table.separator)
      .map((cell) => cell.trim());
  }

  /** Separators in its texts may have moved the date and the amount to the right. An unbooked row has no date. */
  private looksLikeRow(cells: Cells): boolean {
    const isUnbooked = cells.length >= this.width && isUnbookedMark(cells[this.date] ?? "");
    return (
      cells.slice(Math.min(...this.money)).some(isAmount) &&
      (isUnbooked || cells.slice(this.date).some(isWrittenDay))
    );
  }

  private hasAmount(cells: Cells, shift: number = 0): boolean {
    return this.money.some((at) => isAmount(cells[at + shift] ?? ""));
  }
}

const hasDecimals = (amount: string): boolean => /[.,]\d\d?(?!\d)/.test(amount);
const isAmount = (cell: string): boolean => writtenAmount(cell) !== undefined;
