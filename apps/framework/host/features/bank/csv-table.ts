import { createHash } from "node:crypto";
import { BankFileError, ROWS_MAX, tooManyRows } from "./bank-entry.ts";
import { COLUMN_NAMES, plain } from "./bank-words.ts";
import { indexAfterLine, type Quoting, readRows, type Row, rowsIn } from "./csv-rows.ts";
import { sectionsIn } from "./pending-sections.ts";
import { writtenAmount } from "./written-amount.ts";

export interface Table {
  /** Fingerprint of the column names, which is the same in all files of a bank. */
  readonly layoutId: string;
  readonly separator: string;
  readonly names: readonly string[];
  readonly rows: readonly Row[];
  /** Rows above the header, its repetitions, and the titles of sections. */
  readonly headings: readonly Row[];
  /** Lines of the rows under a title such as "Pending transactions". */
  readonly pendingLines: ReadonlySet<number>;
}

const SEPARATORS = [";", ",", "\t", "|"];
/** Banks write facts about the account above the header. */
const PREAMBLE_ROWS_MAX = 50;
const PREAMBLE_LENGTH_MAX = 200_000;
const COLUMNS_MAX = 100;
const NAME_PATTERNS = Object.values(COLUMN_NAMES).flat();

/** Finds the separator and the header of a CSV file. A file without a header gets numbered columns. @throws BankFileError */
export function tableIn(text: string, rowsMax: number = ROWS_MAX): Table {
  const lenient = bestHeaderIn(text, "lenient");
  // A quotation mark above the header may have swallowed it.
  const unquoted = isNamed(lenient) ? undefined : bestHeaderIn(text, "none");
  const best = isNamed(unquoted) ? unquoted : (lenient ?? unquoted);
  if (best === undefined) {
    throw new BankFileError("This file has no column with amounts. Upload camt.053, MT940 or CSV.");
  }
  const { separator, header, width, rows: first, firstRow } = best;
  if (width > COLUMNS_MAX) throw new BankFileError(`This table has more than ${COLUMNS_MAX} columns.`);
  const names = Array.from({ length: width }, (_, at) => header?.[at] || `Column ${at + 1}`);
  const layoutId = createHash("sha256")
    .update(JSON.stringify(names.map(plain)))
    .digest("hex")
    .slice(0, 32);
  const above = first.slice(0, firstRow);
  const linesBefore = above.at(-1)?.line ?? 0;
  const body = text.slice(indexAfterLine(text, linesBefore));
  const below = rowsIn({ text: body, separator, linesBefore, rowsMax: rowsMax + 2 }, width);
  if (above.length + below.length > rowsMax + 1) throw tooManyRows();
  const headerText = header?.join();
  const isHeader = ({ cells }: Row): boolean => cells[0] === header?.[0] && cells.join() === headerText;
  const { titles, pendingLines } = sectionsIn([...above, ...below], isHeader);
  const isHeading = (row: Row): boolean => isHeader(row) || titles.has(row);
  const headings = [...above.filter((row) => !isHeader(row)), ...below.filter(isHeading)];
  return { layoutId, separator, names, rows: below.filter((row) => !isHeading(row)), headings, pendingLines };
}

interface Header {
  readonly separator: string;
  readonly header: readonly string[] | undefined;
  /** Number of its names that have a role. */
  readonly knownCount: number;
  readonly width: number;
  /** The first rows of the file, and the index of the first one below the header. */
  readonly rows: readonly Row[];
  readonly firstRow: number;
}

const isNamed = (header: Header | undefined): boolean => (header?.knownCount ?? 0) > 1;
const hasAmount = ({ cells }: Row): boolean => cells.some((cell) => writtenAmount(cell) !== undefined);

function bestHeaderIn(whole: string, quoting: Quoting): Header | undefined {
  const head = { text: whole.slice(0, PREAMBLE_LENGTH_MAX), linesBefore: 0, rowsMax: PREAMBLE_ROWS_MAX };
  const headers = SEPARATORS.map((separator) => ({
    separator,
    ...headerIn(readRows({ ...head, separator }, quoting).rows),
  })).filter(({ width }) => width > 1);
  // A payer may write the names of columns, with another separator than the bank's.
  const isInRowOf = ({ rows, firstRow }: Header, other: Header): boolean => {
    const at = other.rows.findIndex(({ line }) => line >= (rows[firstRow - 1]?.line ?? 0));
    return isNamed(other) && at >= other.firstRow && hasAmount(other.rows[at]!);
  };
  return headers
    .filter((header) => !headers.some((other) => isInRowOf(header, other)))
    .toSorted((one, other) => other.knownCount - one.knownCount || other.width - one.width)[0];
}

/** The header is the row with the most known names, else the first of the widest rows, unless that one has an amount. */
function headerIn(rows: readonly Row[]): Omit<Header, "separator"> {
  const counts = rows.map((row) =>
    hasAmount(row)
      ? 0
      : row.cells.map(plain).filter((cell) => NAME_PATTERNS.some((name) => name.test(cell))).length,
  );
  const knownCount = Math.max(0, ...counts);
  const widths = rows.map(({ cells }) => cells.filter(Boolean).length);
  const at = knownCount > 1 ? counts.indexOf(knownCount) : widths.indexOf(Math.max(...widths));
  const row = rows[at];
  if (row === undefined) return { rows, header: undefined, knownCount, width: 0, firstRow: 0 };
  const width = row.cells.length;
  if (!hasAmount(row)) return { rows, header: row.cells, knownCount, width, firstRow: at + 1 };
  const firstRow = rows.findIndex(({ cells }) => cells.length === width);
  const above = rows[firstRow]!;
  return hasAmount(above)
    ? { rows, header: undefined, knownCount: 0, width, firstRow }
    : { rows, header: above.cells, knownCount: 0, width, firstRow: firstRow + 1 };
}
