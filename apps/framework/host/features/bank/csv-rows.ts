/*
 * Splits a CSV file into rows. Payers write quotation marks, and many banks pass them on as they are. Read by RFC 4180, a purpose
 * that begins with one goes on to the next such mark, and takes the rows between and the amount of another payer.
 */
import { CsvError, type Options, parse } from "csv-parse/sync";
import { BankFileError } from "./bank-entry.ts";

export interface Row {
  /** Line of the file on which the row ends, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** Present if quotation marks enclose a separator or a line break. They may be a payer's: see `checkCells`. */
  readonly joined?: {
    /** The row as the file has it. */
    readonly lines: readonly string[];
    /** True if the bank escapes the marks within its cells, as far as the file shows. */
    readonly isEscaped: boolean;
  };
}

/** Lines of a file. */
export interface Excerpt {
  readonly text: string;
  readonly separator: string;
  /** Number of the file's lines above it. */
  readonly linesBefore: number;
  readonly rowsMax: number;
}

export type Quoting = "standard" | "lenient" | "none";

const QUOTING: Readonly<Record<Quoting, Options>> = {
  /** RFC 4180. */
  standard: { trim: true },
  /** A mark that neither opens nor closes a cell is text. */
  lenient: { ltrim: true, relax_quotes: true },
  /** Every separator and line break ends a cell. */
  none: { quote: false },
};

const LINE_BREAK = /\r\n?|\n/g;
const ROW_LENGTH_MAX = 50_000;

/**
 * Reads rows in the way in which the bank has quoted them.
 *
 * @param width number of columns
 * @throws BankFileError
 */
export function rowsIn(excerpt: Excerpt, width: number): Row[] {
  const standard = readRows(excerpt, "standard");
  if (standard.brokenLine === undefined) return standard.rows;
  const unquoted = readRows(excerpt, "none");
  // Some banks end each row with separators that the header lacks.
  const widths = new Set(unquoted.rows.flatMap(({ cells }) => (cells.some(hasMark) ? [] : cells.length)));
  const isWhole = ({ length }: readonly string[]): boolean =>
    length === width || (length > width && widths.has(length));
  const isUnquoted = unquoted.rows.every(
    ({ cells }) => !cells.some(hasMark) || (isWhole(cells) && !hasQuotedSeparator(cells)),
  );
  const { rows, brokenLine } = isUnquoted ? unquoted : readRows(excerpt, "lenient");
  if (brokenLine === undefined) return rows;
  throw new BankFileError(
    `Line ${brokenLine}: The row does not end. If it has a stray quotation mark, delete that. Otherwise download the whole file again.`,
  );
}

/** Reads rows up to the first one that cannot be read with this quoting. */
export function readRows(
  { text, separator, linesBefore, rowsMax }: Excerpt,
  quoting: Quoting,
): { readonly rows: Row[]; readonly brokenLine?: number } {
  const rows: Row[] = [];
  // The parser counts a CRLF within a cell as two lines.
  let linesAdded = linesBefore;
  const onRecord = ({ record, raw }: RawRecord, { lines }: { lines: number }): undefined => {
    const isJoined = record.some((cell) => cell.includes(separator) || /[\r\n]/.test(cell));
    if (isJoined) linesAdded -= record.join().split("\r\n").length - 1;
    const joined = isJoined && {
      lines: raw.split(LINE_BREAK).filter(Boolean),
      isEscaped: quoting === "standard",
    };
    const cells = record.map(quoting === "none" ? unenclosed : (cell) => cell.trim());
    if (cells.some(Boolean)) rows.push({ line: linesAdded + lines, cells, ...(joined && { joined }) });
  };
  try {
    parse(text, {
      ...QUOTING[quoting],
      delimiter: separator,
      record_delimiter: ["\r\n", "\n", "\r"],
      relax_column_count: true,
      skip_records_with_empty_values: true,
      max_record_size: ROW_LENGTH_MAX,
      to: rowsMax,
      raw: true,
      on_record: onRecord as never, // The parser's types do not know the form of a raw record.
    });
    return { rows };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const rest = text.slice(indexAfterLine(text, (rows.at(-1)?.line ?? linesBefore) - linesBefore));
    const blankCount = /^\s*/.exec(rest)![0].match(LINE_BREAK)?.length ?? 0;
    return { rows, brokenLine: (rows.at(-1)?.line ?? linesBefore) + blankCount + 1 };
  }
}

/** Finds where the text goes on after a line, from 1. */
export function indexAfterLine(text: string, line: number): number {
  if (line === 0) return 0;
  const [end] = text.matchAll(LINE_BREAK).drop(line - 1);
  return end === undefined ? text.length : end.index + end[0].length;
}

interface RawRecord {
  readonly record: string[];
  readonly raw: string;
}

const hasMark = (cell: string): boolean => cell.includes('"');

/** True if one cell opens a quotation and a later one closes it. */
function hasQuotedSeparator(cells: readonly string[]): boolean {
  const opening = cells.findIndex((cell) => cell.startsWith('"') && cell.split('"').length % 2 === 0);
  return opening >= 0 && cells.slice(opening + 1).some((cell) => cell.endsWith('"'));
}

/** Removes the marks around a whole cell. */
function unenclosed(written: string): string {
  const cell = written.trim();
  return /^".*"$/s.test(cell) ? cell.slice(1, -1).trim() : cell;
}
