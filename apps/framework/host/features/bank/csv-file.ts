import { checkBalances, exact, exactText, movementOf, totalOf, UnbalancedError } from "./balances.ts";
import {
  BankFileError,
  type EntryKind,
  kindOfBooked,
  type Rows,
  type SkippedRow,
  type StatedAccount,
  type StatedBalance,
  type StatementLine,
} from "./bank-entry.ts";
import {
  ANY_BALANCE,
  BOOKED_MARK,
  CLOSING_BALANCE,
  CREDIT_MARK,
  DEBIT_MARK,
  OPENING_BALANCE,
  OUTGOING_HINT,
  PENDING_MARK,
  plain,
  SUMMARY_ROW,
} from "./bank-words.ts";
import type { ColumnRole, TableMapping } from "./column-mapping.ts";
import { CsvDetails } from "./csv-details.ts";
import type { Row } from "./csv-rows.ts";
import type { Table } from "./csv-table.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { withoutRowNumbers } from "./entry-references.ts";
import { withFeeRows } from "./fee-rows.ts";
import { checkCells } from "./moved-cells.ts";
import { brokenBalanceIn, type Movement, periodOf } from "./running-balance.ts";
import { type Label, labelOf, totalsAmong } from "./total-rows.ts";
import { idOf } from "./transfer-identity.ts";
import { paymentsIn } from "./transfer-reference.ts";
import {
  currencyIn,
  type DecimalMark,
  decimalMarkIn,
  decimalOf,
  writtenAmount,
  type WrittenAmount,
} from "./written-amount.ts";
import { isUnbookedMark, isWrittenDay } from "./written-days.ts";

/** Reads every row. @throws BankFileError at the first row that the mapping leaves in doubt */
export function rowsInTable(table: Table, mapping: TableMapping): Rows {
  const reader = new TableReader(table, mapping);
  checkCells(table, mapping, (row) => reader.isEntry(row));
  let firstError: UnbalancedError | undefined;
  for (const reading of withFeeRows(table, mapping, (row) => reader.isEntry(row))) {
    try {
      return new TableReader(reading, mapping).rows();
    } catch (error) {
      if (!(error instanceof UnbalancedError)) throw error;
      firstError ??= error;
    }
  }
  throw firstError!;
}

const IF_FILTERED =
  "Export all rows of one account, or choose None as the balance if your export leaves rows out.";

interface Amount extends WrittenAmount {
  readonly row: Row;
  readonly role: "amount" | "credit" | "debit";
  readonly written: string;
}

interface Stated {
  readonly opening: bigint;
  readonly closing: bigint;
  readonly isInHeading: boolean;
}

class TableReader {
  /** Some banks spread the purpose over numbered columns, and break it anywhere. */
  private readonly purposeColumns: readonly number[];
  private readonly details: CsvDetails;
  private readonly hasDates: boolean;
  private readonly labels = new Map<Row, Label | undefined>();

  constructor(
    private readonly table: Table,
    private readonly mapping: TableMapping,
  ) {
    this.details = new CsvDetails(table, mapping);
    this.hasDates = table.rows.some((row) => isWrittenDay(this.cell(row, "date")));
    const stemOf = (name: string): string => name.replace(/[ _-]?\d{1,2}$/, "");
    const stem = stemOf(this.nameOf("purpose"));
    const isPart = (name: string, at: number): boolean =>
      at === mapping.columns.purpose || (stem !== "Column" && stemOf(name) === stem);
    this.purposeColumns = table.names.flatMap((name, at) => (isPart(name, at) ? at : []));
  }

  rows(): Rows {
    const { amount, credit } = this.mapping.columns;
    if ((amount ?? credit) === undefined) {
      throw new BankFileError(
        "The table has no column with amounts, such as Amount, Credit, Betrag or Montant.",
      );
    }
    const summaries = new Set(this.table.rows.filter((row) => this.isSummary(row)));
    const rows = this.table.rows.filter((row) => !summaries.has(row));
    const amounts = rows.flatMap((row) => this.amountOf(row) ?? []);
    if (amounts.length === 0 && rows.some(({ cells }) => cells.length > 2)) {
      throw new BankFileError(
        `No row has an amount in the column "${this.table.names[(amount ?? credit)!]}".`,
      );
    }
    const mark = this.mapping.decimalMark ?? this.decimalMarkOf(amounts);
    const isSigned = amounts.some(({ sign, row }) => sign === "-" && this.labelOf(row) !== "certain");
    const counts = new Map<string, number>();
    // An export of several accounts is one statement for each.
    const statements = new Map<string, number>();
    let account = rows.map((row) => this.details.ownAccountOf(row)).find(Boolean) ?? "";
    statements.set(account, 0);
    const undirected: Row[] = []; // Only a total may be.
    const read = amounts.map((each) => {
      const { row } = each;
      // A booked row keeps its id when its pending twin is gone from the next file.
      const cells = this.table.pendingLines.has(row.line) ? ["pending", ...row.cells] : row.cells;
      const content = cells.join("\n");
      const nth = (counts.get(content) ?? 0) + 1;
      counts.set(content, nth);
      account = this.details.ownAccountOf(row) || account;
      if (!statements.has(account)) statements.set(account, statements.size);
      const entry = this.entryOf(each, mark);
      const isPending = this.isPending(row);
      const direction = this.directionOf(each, isSigned);
      if (direction === undefined && !isPending) undirected.push(row);
      const line: StatementLine = {
        id: idOf([...cells, `${nth}`]),
        kind: isPending ? "pending" : (direction ?? "outgoing"),
        statement: statements.get(account)!,
        references: {},
        iban: undefined,
        ...entry,
        ...(direction === "incoming" && { isCredit: true }),
      };
      return this.details.added(line, row);
    });
    const lineOf = new Map(amounts.map(({ row }, at) => [row, read[at]!]));
    const stated = this.statedIn([...summaries], mark);
    for (const row of this.totalsIn(lineOf, stated, mark)) {
      lineOf.delete(row);
      summaries.add(row);
    }
    const wide = rows.find((row) => !summaries.has(row) && this.isTooWide(row));
    if (wide !== undefined) throw tooWide(wide);
    const unclear = undirected.find((row) => lineOf.has(row));
    if (unclear !== undefined) {
      throw fault(
        unclear,
        `${this.quote(unclear, "direction")} may mean money in or money out. Enter the value for money in.`,
      );
    }
    const lines = [...lineOf.values()];
    const balances = this.checkedBalances(lineOf, stated, mark);
    const accounts = Array.from(statements.keys(), (name): StatedAccount => ({
      name,
      format: "CSV",
      ...(statements.size === 1 && balances),
    }));
    const others = this.table.rows.filter((row) => !lineOf.has(row));
    const skipped = [
      ...this.table.headings.map((row) => skip(row, "heading")),
      ...others.map((row) => skip(row, summaries.has(row) ? "summary" : "noAmount")),
    ];
    return { lines: withoutRowNumbers(lines), skipped, accounts };
  }

  /** False for a row that may be a balance or a total. */
  isEntry(row: Row): boolean {
    return !this.isSummary(row) && (this.labelOf(row) ?? "possible") === "possible";
  }

  /** Finds the rows that have a date and an amount, but only sum others. */
  private totalsIn(
    lineOf: ReadonlyMap<Row, StatementLine>,
    stated: Stated | undefined,
    mark: DecimalMark,
  ): Row[] {
    const booked = [...lineOf].filter(([, line]) => line.kind !== "pending");
    if (booked.every(([row]) => this.labelOf(row) === undefined)) return [];
    const isRunning = booked.some(([row]) => this.cell(row, "balance") !== "");
    const addsUp = (kept: typeof booked): boolean => this.addsUp(kept, stated, mark);
    // A row that moves the running balance is a transaction, also at the end, where no other balance would miss it.
    const isWhole = isRunning && addsUp(booked);
    const rows = booked.map(([row, line]) => {
      const label = isWhole && this.cell(row, "balance") !== "" ? undefined : this.labelOf(row);
      return { row, amount: movementOf(line), label };
    });
    const totals = totalsAmong(rows, (left) =>
      stated === undefined && !isRunning ? undefined : addsUp(booked.filter((_, at) => !left.has(rows[at]!))),
    );
    return Array.from(totals, ({ row }) => row);
  }

  /** Lists the rows of each currency. */
  private movementsOf(
    lines: Iterable<readonly [Row, StatementLine]>,
    mark: DecimalMark,
  ): Map<string | undefined, Movement[]> {
    const byCurrency = new Map<string | undefined, Movement[]>();
    for (const [row, line] of lines) {
      if (!byCurrency.has(line.currency)) byCurrency.set(line.currency, []);
      const balance = signed(this.cell(row, "balance"), mark);
      byCurrency
        .get(line.currency)!
        .push({ line: row.line, day: line.bookedOn, amount: movementOf(line), balance });
    }
    return byCurrency;
  }

  /** @throws UnbalancedError if the balances do not add up */
  private checkedBalances(
    lineOf: ReadonlyMap<Row, StatementLine>,
    stated: Stated | undefined,
    mark: DecimalMark,
  ): Pick<StatedAccount, "opening" | "closing"> {
    const booked = [...lineOf].filter(([, line]) => line.kind !== "pending");
    // Some banks count pending rows into their balances, which then prove the file whole, but are not the booked ones.
    if (booked.length < lineOf.size && !this.addsUp(booked, stated, mark)) {
      const all = Array.from(
        lineOf,
        ([row, line]) => [row, { ...line, kind: kindOfBooked(line.isCredit === true, false) }] as const,
      );
      if (this.addsUp(all, stated, mark)) return {};
    }
    const movements = this.movementsOf(booked, mark);
    const line = Array.from(movements.values(), brokenBalanceIn).find((each) => each !== undefined);
    if (line !== undefined) {
      throw new UnbalancedError(
        `Line ${line}: The balances in the column "${this.nameOf("balance")}" do not add up. ${IF_FILTERED}`,
      );
    }
    if (stated !== undefined) {
      const amounts = booked.map(([, each]) => movementOf(each));
      checkBalances(stated.opening, amounts, stated.closing, stated.isInHeading ? IF_FILTERED : undefined);
    }
    return balancesOf(movements, stated?.closing);
  }

  private addsUp(
    lines: readonly (readonly [Row, StatementLine])[],
    stated: Stated | undefined,
    mark: DecimalMark,
  ): boolean {
    return (
      [...this.movementsOf(lines, mark).values()].every((each) => brokenBalanceIn(each) === undefined) &&
      (stated === undefined ||
        stated.opening + totalOf(lines.map(([, line]) => movementOf(line))) === stated.closing)
    );
  }

  /** Reads the balances of a file that has one row for the opening balance and one for the closing one, in or around its table. */
  private statedIn(summaries: readonly Row[], mark: DecimalMark): Stated | undefined {
    const headings = this.mapping.isFiltered === true ? [] : this.table.headings;
    const labelled = (rows: readonly Row[], label: RegExp): Row[] =>
      rows.filter((row) => label.test(this.wordsOf(row, 1)[0] ?? ""));
    const [openings, closings] = [OPENING_BALANCE, CLOSING_BALANCE].map((label) =>
      labelled([...headings, ...summaries], label),
    ) as [Row[], Row[]];
    // Under an opening balance in the heading, a footer need not say that its balance is the closing one.
    if (closings.length === 0 && headings.includes(openings[0]!)) {
      closings.push(
        ...labelled(
          summaries.filter((row) => row === this.table.rows.at(-1)),
          ANY_BALANCE,
        ),
      );
    }
    if (openings.length !== 1 || closings.length !== 1) return undefined;
    const rows = [...openings, ...closings];
    const [opening, closing] = rows.map((row) => this.balanceIn(row, mark));
    const isInHeading = rows.some((row) => headings.includes(row));
    return opening === undefined || closing === undefined ? undefined : { opening, closing, isInHeading };
  }

  /** A heading or footer does not keep to the columns. Its balance is its only amount. */
  private balanceIn(row: Row, mark: DecimalMark): bigint | undefined {
    const role = (["balance", "amount", "credit", "debit"] as const).find(
      (each) => signed(this.cell(row, each), mark) !== undefined,
    );
    if (role === undefined || this.table.headings.includes(row)) {
      const amounts = row.cells.flatMap((cell) => signed(cell, mark) ?? []);
      return amounts.length === 1 ? amounts[0] : undefined;
    }
    const balance = signed(this.cell(row, role), mark)!;
    const isDebit = role === "debit" || DEBIT_MARK.test(plain(this.cell(row, "direction")));
    return balance > 0n && isDebit ? -balance : balance;
  }

  private entryOf(
    amount: Amount,
    mark: DecimalMark,
  ): Omit<StatementLine, "id" | "kind" | "statement" | "references"> {
    const { row, digits, written } = amount;
    const decimal = decimalOf(digits, mark);
    if (decimal === undefined) {
      throw fault(row, `"${written}" is not an amount with the decimal mark "${mark}".`);
    }
    const { amount: amountAt, credit, debit, date } = this.mapping.columns;
    const text = row.cells.filter((cell, at) => cell !== "" && ![amountAt, credit, debit, date].includes(at));
    const purposes = this.purposeColumns.map((at) => row.cells[at] ?? "").filter(Boolean);
    // In pairs, because digits of a third column would lengthen a reference that ends with the second.
    text.push(...purposes.slice(1).map((part, at) => purposes[at] + part));
    return {
      place: `line ${row.line}`,
      iban: ibanIn(this.cell(row, "iban")),
      bookedOn: this.cell(row, "date"),
      amount: written,
      decimal,
      currency: this.currencyOf(amount),
      payer: this.cell(row, "payer"),
      text: text.join(" | "),
      purpose: purposes.join(" ").replace(/^SVWZ\+/, ""),
    };
  }

  /** @returns undefined for a row without money */
  private amountOf(row: Row): Amount | undefined {
    if (this.isTooWide(row) && this.labelOf(row) === undefined) throw tooWide(row);
    const roles =
      this.mapping.columns.amount === undefined ? (["credit", "debit"] as const) : (["amount"] as const);
    const [amount, other] = roles.flatMap((role) => {
      const written = this.cell(row, role);
      if (/^[-\u2013\u2014]?$/.test(written)) return [];
      const read = writtenAmount(written);
      if (read === undefined) {
        throw fault(row, `"${written}" in the column "${this.nameOf(role)}" is not an amount.`);
      }
      return /[1-9]/.test(read.digits) ? [{ row, role, written, ...read }] : [];
    });
    if (other !== undefined) throw fault(row, "The row has money in and money out.");
    const isLost = amount === undefined && paymentsIn(row.cells.join(" | ")).length > 0;
    if (isLost && this.mapping.columns.amount !== undefined) {
      throw fault(row, "The row names an invoice, but has no amount.");
    }
    return amount;
  }

  /** Only a total may be. In any other row, a separator within a text has moved the cells. */
  private isTooWide({ cells }: Row): boolean {
    return cells.slice(this.table.names.length).some(Boolean);
  }

  private directionOf({ row, role, sign }: Amount, isSigned: boolean): EntryKind | undefined {
    if (sign === "-" || role === "debit") return "outgoing";
    const { columns, creditMark } = this.mapping;
    if (columns.direction === undefined) return "incoming";
    const mark = plain(this.cell(row, "direction"));
    if (creditMark) return mark === plain(creditMark) ? "incoming" : "outgoing";
    if (DEBIT_MARK.test(mark)) return "outgoing";
    if (CREDIT_MARK.test(mark) || (isSigned && !OUTGOING_HINT.test(mark)) || role === "credit") {
      return "incoming";
    }
    return undefined;
  }

  private isPending(row: Row): boolean {
    if (this.table.pendingLines.has(row.line)) return true;
    const { columns, bookedMark } = this.mapping;
    const status = plain(this.cell(row, "status"));
    const isUndated = this.isUndated(row);
    const isBooked =
      columns.status !== undefined && bookedMark ? status === plain(bookedMark) : BOOKED_MARK.test(status);
    if (isBooked && isUndated && !PENDING_MARK.test(plain(this.cell(row, "date")))) {
      throw fault(row, `The row is booked, but has no date in the column "${this.nameOf("date")}".`);
    }
    if (isUndated) return true;
    if (isBooked) return false;
    if ((columns.status !== undefined && bookedMark) || PENDING_MARK.test(status)) return true;
    if (status === "") return false;
    throw fault(
      row,
      `${this.quote(row, "status")} may mean booked or pending. Enter the value for booked rows.`,
    );
  }

  /** Among dates, any word means that the row has none yet. */
  private isUndated(row: Row): boolean {
    const date = this.cell(row, "date");
    if (this.mapping.columns.date === undefined || /[1-9]/.test(date)) return false;
    if (this.hasDates || isUnbookedMark(date)) return true;
    throw fault(row, `${this.quote(row, "date")} is not a date. Choose the column of the booking date.`);
  }

  private isSummary(row: Row): boolean {
    const [label = "", ...others] = this.wordsOf(row, 2);
    if (
      others.length === 0 &&
      [OPENING_BALANCE, CLOSING_BALANCE, ANY_BALANCE].some((each) => each.test(label))
    ) {
      return true;
    }
    const hasDate = /\d/.test(this.cell(row, "date"));
    if (!hasDate && SUMMARY_ROW.test(label) && !/RF ?\d/i.test(row.cells.join())) return true;
    // No transaction lacks its date, or is both a credit and a debit.
    const isNoTransaction =
      (!hasDate && this.mapping.columns.date !== undefined) ||
      (["credit", "debit"] as const).every((role) => /[1-9]/.test(this.cell(row, role)));
    const total = this.labelOf(row);
    return total === "count" || (isNoTransaction && (total === "certain" || total === "likely"));
  }

  /** A row that names another party or an invoice is no total, whatever else it says. */
  private labelOf(row: Row): Label | undefined {
    if (!this.labels.has(row)) {
      const [label, payer] = [this.labelInTexts(row), plain(this.cell(row, "payer"))];
      const isTransfer =
        label === undefined ||
        (payer !== "" && (labelOf(payer) ?? "possible") === "possible") ||
        ibanIn(this.cell(row, "iban")) !== undefined ||
        /RF ?\d/i.test(row.cells.join());
      this.labels.set(row, isTransfer ? undefined : label);
    }
    return this.labels.get(row);
  }

  /** A label may stand beside any text in another column, such as the account's name or the period. */
  private labelInTexts(row: Row): Label | undefined {
    const texts = this.wordsOf(row);
    const whole = labelOf(texts.join(" "));
    if (whole !== "possible") return whole;
    const certain = texts.find((text) => labelOf(text) === "certain");
    // A payer may be called "Total".
    if (certain !== undefined) {
      return /^\S+$/.test(certain) && certain === plain(this.cell(row, "payer")) ? "likely" : "certain";
    }
    // A word such as "Movement" that other rows have too is the type of a transaction.
    const at = row.cells.findIndex((cell) => labelOf(plain(cell)) === "likely");
    const isOwn =
      at >= 0 && this.table.rows.every((each) => each === row || each.cells[at] !== row.cells[at]);
    return isOwn ? "likely" : whole;
  }

  /** Lists the texts of a row, without its date, amounts, currency and marks. */
  private wordsOf(row: Row, countMax: number = Infinity): string[] {
    const [date, direction] = [this.cell(row, "date"), this.cell(row, "direction")];
    const isWord = (cell: string): boolean =>
      /\p{L}{3}/u.test(cell) && !/^[A-Z]{3}$/.test(cell) && writtenAmount(cell) === undefined;
    const isMark = (cell: string): boolean =>
      (cell === date && /\d/.test(date)) ||
      (cell === direction && [CREDIT_MARK, DEBIT_MARK].some((mark) => mark.test(plain(cell))));
    const words: string[] = [];
    for (const cell of row.cells) {
      if (words.length < countMax && isWord(cell) && !isMark(cell)) words.push(plain(cell));
    }
    return words;
  }

  /** One amount such as `45,50` settles the mark for all. `1.234` alone does not. */
  private decimalMarkOf(amounts: readonly Amount[]): DecimalMark {
    const shown = amounts.map(({ digits }) => decimalMarkIn(digits)).find((mark) => mark !== undefined);
    const unclear = amounts.find(({ digits }) => /[.,]/.test(digits));
    if (shown !== undefined || unclear === undefined) return shown ?? ".";
    const currency = this.currencyOf(unclear);
    const format =
      currency === undefined ? undefined : new Intl.NumberFormat("en", { style: "currency", currency });
    if (format?.resolvedOptions().maximumFractionDigits === 0) {
      return unclear.digits.includes(",") ? "." : ",";
    }
    throw fault(unclear.row, `"${unclear.written}" may have thousands or decimals. Choose the decimal mark.`);
  }

  private currencyOf({ row, role, currency }: Amount): string | undefined {
    const cell = this.cell(row, "currency").toUpperCase();
    // In its own column, an unknown code is kept: it must not pass for the account's currency.
    const stated = /^([A-Z]{3})$|^(EUR)OS?$/.test(cell) ? cell.slice(0, 3) : currencyIn(cell);
    const code = stated ?? currency ?? currencyIn(this.nameOf(role)) ?? this.mapping.currency;
    if (code !== undefined || cell === "") return code;
    throw fault(row, `${this.quote(row, "currency")} is not a currency code. Enter the account currency.`);
  }

  private cell({ cells }: Row, role: ColumnRole): string {
    return cells[this.mapping.columns[role] ?? -1] ?? "";
  }

  private nameOf(role: ColumnRole): string {
    return this.table.names[this.mapping.columns[role] ?? -1] ?? "";
  }

  private quote(row: Row, role: ColumnRole): string {
    return `"${this.cell(row, role)}" in the column "${this.nameOf(role)}"`;
  }
}

const skip = ({ line, cells }: Row, reason: SkippedRow["reason"]): SkippedRow => ({
  place: `line ${line}`,
  text: cells.filter(Boolean).join(" | "),
  reason,
});

function balancesOf(
  byCurrency: ReadonlyMap<string | undefined, readonly Movement[]>,
  stated: bigint | undefined,
): Pick<StatedAccount, "opening" | "closing"> {
  if (byCurrency.size !== 1) return {};
  const [currency, movements] = [...byCurrency][0]!;
  const period = periodOf(movements, stated);
  if (period === undefined) return {};
  const balance = (day: string, amount: bigint): StatedBalance => ({
    day,
    decimal: exactText(amount),
    currency,
    isInterim: true,
  });
  return {
    opening: balance(period.firstDay, period.opening),
    closing: balance(period.lastDay, period.closing),
  };
}

/** Reads a balance; undefined if the cell has none. */
function signed(cell: string, mark: DecimalMark): bigint | undefined {
  const written = writtenAmount(cell);
  const decimal = written && decimalOf(written.digits, decimalMarkIn(written.digits) ?? mark);
  return decimal === undefined ? undefined : exact(decimal, written!.sign === "-");
}

const tooWide = (row: Row): BankFileError =>
  fault(
    row,
    "The row has more columns than the header. Delete the separator in its text, or download the statement as camt.053.",
  );

const fault = ({ line }: Row, problem: string): BankFileError =>
  new BankFileError(`Line ${line}: ${problem}`);
