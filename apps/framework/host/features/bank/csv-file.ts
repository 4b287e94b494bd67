import { checkBalances, exact, exactText, movementOf, totalOf } from "./balances.ts";
import {
  type BankEntry,
  BankFileError,
  type EntryKind,
  isIncoming,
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
import { detectColumns } from "./column-detection.ts";
import type { ColumnMapping, ColumnRole } from "./column-mapping.ts";
import { CsvDetails } from "./csv-details.ts";
import { type Row, type Table, tableIn } from "./csv-table.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { withoutRowNumbers } from "./entry-references.ts";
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

/** Reads the money that has arrived from a CSV file whose columns are clear. @throws BankFileError */
export function entriesInCsv(text: string): BankEntry[] {
  const table = tableIn(text);
  const { mapping, doubt } = detectColumns(table);
  if (doubt !== undefined) throw new BankFileError(doubt);
  return rowsInTable(table, mapping).lines.filter(isIncoming);
}

/** Reads every row. @throws BankFileError at the first row that the mapping leaves in doubt */
export function rowsInTable(table: Table, mapping: ColumnMapping): Rows {
  return new TableReader(table, mapping).rows();
}

interface Amount extends WrittenAmount {
  readonly row: Row;
  readonly role: "amount" | "credit" | "debit";
  readonly written: string;
}

interface Stated {
  readonly opening: bigint;
  readonly closing: bigint;
}

class TableReader {
  /** Some banks spread the purpose over numbered columns, and break it anywhere. */
  private readonly purposeColumns: readonly number[];
  private readonly details: CsvDetails;
  private readonly labels = new Map<Row, Label | undefined>();

  constructor(
    private readonly table: Table,
    private readonly mapping: ColumnMapping,
  ) {
    this.details = new CsvDetails(table, mapping);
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
      const content = row.cells.join("\n");
      const nth = (counts.get(content) ?? 0) + 1;
      counts.set(content, nth);
      account = this.details.ownAccountOf(row) || account;
      if (!statements.has(account)) statements.set(account, statements.size);
      const entry = this.entryOf(each, mark);
      const isPending = this.isPending(row);
      const direction = this.directionOf(each, isSigned);
      if (direction === undefined && !isPending) undirected.push(row);
      const line: StatementLine = {
        id: idOf([...row.cells, `${nth}`]),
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
    const unclear = undirected.find((row) => lineOf.has(row));
    if (unclear !== undefined) {
      throw fault(
        unclear,
        `${this.quote(unclear, "direction")} may mean money in or money out. Enter the value for money in.`,
      );
    }
    const [lines, movements] = [[...lineOf.values()], this.movementsOf(lineOf, mark)];
    this.checkRunningBalance(movements);
    if (stated !== undefined) checkBalances(stated.opening, lines.map(movementOf), stated.closing);
    const balances = statements.size === 1 ? balancesOf(movements, stated?.closing) : {};
    const accounts = Array.from(statements.keys(), (name): StatedAccount => ({
      name,
      format: "CSV",
      ...balances,
    }));
    const others = this.table.rows.filter((row) => !lineOf.has(row));
    const skipped = [
      ...this.table.headings.map((row) => skip(row, "heading")),
      ...others.map((row) => skip(row, summaries.has(row) ? "summary" : "noAmount")),
    ];
    return { lines: withoutRowNumbers(lines), skipped, accounts };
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
    const addsUp = (kept: typeof booked): boolean =>
      [...this.movementsOf(kept, mark).values()].every((each) => brokenBalanceIn(each) === undefined) &&
      (stated === undefined ||
        stated.opening + totalOf(kept.map(([, line]) => movementOf(line))) === stated.closing);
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

  /** Lists the booked rows of each currency. */
  private movementsOf(
    lines: Iterable<readonly [Row, StatementLine]>,
    mark: DecimalMark,
  ): Map<string | undefined, Movement[]> {
    const byCurrency = new Map<string | undefined, Movement[]>();
    for (const [row, line] of lines) {
      if (line.kind === "pending") continue;
      if (!byCurrency.has(line.currency)) byCurrency.set(line.currency, []);
      const balance = signed(this.cell(row, "balance"), mark);
      byCurrency
        .get(line.currency)!
        .push({ line: row.line, day: line.bookedOn, amount: movementOf(line), balance });
    }
    return byCurrency;
  }

  /** @throws BankFileError if the running balance does not add up */
  private checkRunningBalance(byCurrency: ReadonlyMap<string | undefined, Movement[]>): void {
    const line = Array.from(byCurrency.values(), brokenBalanceIn).find((each) => each !== undefined);
    if (line === undefined) return;
    throw fault(
      { line },
      `The balances in the column "${this.nameOf("balance")}" do not add up. Export all rows of one account, or choose None as the balance if your export leaves rows out.`,
    );
  }

  /** Reads the balances of a table that has one row for the opening balance and one for the closing balance. */
  private statedIn(summaries: readonly Row[], mark: DecimalMark): Stated | undefined {
    const [opening, closing] = [OPENING_BALANCE, CLOSING_BALANCE].map((label) => {
      const [row, other] = summaries.filter((each) => label.test(this.wordsOf(each)[0]!));
      if (row === undefined || other !== undefined) return undefined;
      const role = (["balance", "amount", "credit", "debit"] as const).find(
        (each) => this.cell(row, each) !== "",
      );
      const balance = role && signed(this.cell(row, role), mark);
      const isDebit = role === "debit" || DEBIT_MARK.test(plain(this.cell(row, "direction")));
      return balance !== undefined && balance > 0n && isDebit ? -balance : balance;
    });
    return opening === undefined || closing === undefined ? undefined : { opening, closing };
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
    if (row.cells.slice(this.table.names.length).some(Boolean)) {
      throw fault(row, "The row has more columns than the header. Export the file from the bank again.");
    }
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
    const { columns, bookedMark } = this.mapping;
    const [status, date] = [plain(this.cell(row, "status")), plain(this.cell(row, "date"))];
    if (PENDING_MARK.test(date)) return true;
    if (columns.status !== undefined && bookedMark) return status !== plain(bookedMark);
    if (PENDING_MARK.test(status)) return true;
    if (status !== "" && !BOOKED_MARK.test(status)) {
      throw fault(
        row,
        `${this.quote(row, "status")} may mean booked or pending. Enter the value for booked rows.`,
      );
    }
    if (columns.date !== undefined && !/\d/.test(date)) {
      throw fault(
        row,
        `The row has an amount, but no date in the column "${this.nameOf("date")}". Is it booked?`,
      );
    }
    return false;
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
      const [label, payer] = [labelOf(this.wordsOf(row).join(" ")), plain(this.cell(row, "payer"))];
      const isTransfer =
        label === undefined ||
        (payer !== "" && (labelOf(payer) ?? "possible") === "possible") ||
        ibanIn(this.cell(row, "iban")) !== undefined ||
        /RF ?\d/i.test(row.cells.join());
      this.labels.set(row, isTransfer ? undefined : label);
    }
    return this.labels.get(row);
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

const fault = ({ line }: Pick<Row, "line">, problem: string): BankFileError =>
  new BankFileError(`Line ${line}: ${problem}`);
