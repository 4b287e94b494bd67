import { createHash } from "node:crypto";
import { CsvError, parse } from "csv-parse/sync";
import { BankFileError, ROWS_MAX, tooManyRows } from "./bank-entry.ts";
import { COLUMN_NAMES, plain } from "./bank-words.ts";
import { writtenAmount } from "./written-amount.ts";

export interface Row {
  /** Line of the file on which the row ends, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** Fingerprint of the column names, which is the same in all files of a bank. */
  readonly layoutId: string;
  readonly names: readonly string[];
  readonly rows: readonly Row[];
  /** Rows above the header, and its repetitions in files that were joined. */
  readonly headings: readonly Row[];
}

const SEPARATORS = [";", ",", "\t", "|"];
/** Banks write facts about the account above the header. */
const PREAMBLE_ROWS_MAX = 50;
const PREAMBLE_LENGTH_MAX = 200_000;
const COLUMNS_MAX = 100;
const ROW_LENGTH_MAX = 50_000;
const NAME_PATTERNS = Object.values(COLUMN_NAMES).flat();

/** Finds the separator and the header of a CSV file. A file without a header gets numbered columns. @throws BankFileError */
export function tableIn(text: string, rowsMax: number = ROWS_MAX): Table {
  const [best] = SEPARATORS.map((separator) =>
    headerIn(rowsIn(text.slice(0, PREAMBLE_LENGTH_MAX), separator, PREAMBLE_ROWS_MAX, true), separator),
  )
    .filter(({ width }) => width > 1)
    .toSorted((one, other) => other.knownCount - one.knownCount || other.width - one.width);
  if (best === undefined) {
    throw new BankFileError("This file has no column with amounts. Upload camt.053, MT940 or CSV.");
  }
  const { separator, header, width, firstRow } = best;
  if (width > COLUMNS_MAX) throw new BankFileError(`This table has more than ${COLUMNS_MAX} columns.`);
  const names = Array.from({ length: width }, (_, at) => header?.[at] || `Column ${at + 1}`);
  const layoutId = createHash("sha256")
    .update(JSON.stringify(names.map(plain)))
    .digest("hex")
    .slice(0, 32);
  const all = rowsIn(text, separator, rowsMax + 2, false);
  if (all.length > rowsMax + 1) throw tooManyRows();
  const headerText = header?.join();
  const isHeader = ({ cells }: Row): boolean => cells[0] === header?.[0] && cells.join() === headerText;
  const [above, below] = [all.slice(0, firstRow), all.slice(firstRow)];
  const headings = [...above.filter((row) => !isHeader(row)), ...below.filter(isHeader)];
  return { layoutId, names, rows: below.filter((row) => !isHeader(row)), headings };
}

interface Header {
  readonly separator: string;
  readonly header: readonly string[] | undefined;
  /** Number of its names that have a role. */
  readonly knownCount: number;
  readonly width: number;
  readonly firstRow: number;
}

/** The header is the row with the most known names, else the first of the widest rows, unless that one has an amount. */
function headerIn(rows: readonly Row[], separator: string): Header {
  const hasAmount = ({ cells }: Row): boolean => cells.some((cell) => writtenAmount(cell) !== undefined);
  const counts = rows.map((row) =>
    hasAmount(row)
      ? 0
      : row.cells.map(plain).filter((cell) => NAME_PATTERNS.some((name) => name.test(cell))).length,
  );
  const knownCount = Math.max(0, ...counts);
  const widths = rows.map(({ cells }) => cells.filter(Boolean).length);
  const at = knownCount > 1 ? counts.indexOf(knownCount) : widths.indexOf(Math.max(...widths));
  const row = rows[at];
  if (row === undefined) return { separator, header: undefined, knownCount, width: 0, firstRow: 0 };
  const width = row.cells.length;
  if (!hasAmount(row)) return { separator, header: row.cells, knownCount, width, firstRow: at + 1 };
  const firstRow = rows.findIndex(({ cells }) => cells.length === width);
  const above = rows[firstRow]!;
  return hasAmount(above)
    ? { separator, header: undefined, knownCount: 0, width, firstRow }
    : { separator, header: above.cells, knownCount: 0, width, firstRow: firstRow + 1 };
}

/** Reads the first rows. @param isTrial true to leave out those that this separator cannot read */
function rowsIn(text: string, delimiter: string, countMax: number, isTrial: boolean): Row[] {
  const rows: Row[] = [];
  try {
    parse(text, {
      delimiter,
      record_delimiter: ["\r\n", "\n", "\r"],
      ltrim: true,
      relax_quotes: true,
      relax_column_count: true,
      skip_records_with_empty_values: true,
      to: countMax,
      skip_records_with_error: isTrial,
      ...(!isTrial && { max_record_size: ROW_LENGTH_MAX }),
      on_record(cells: string[], { lines }) {
        const trimmed = cells.map((cell) => cell.trim());
        rows.push({ line: lines, cells: trimmed });
        return trimmed;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new BankFileError(`This is not a complete CSV file. ${error.message}.`);
  }
  return rows;
}
