import { filesIn, type PackedFile, TextFileError, textIn } from "@lockstep/host/node/files/text-file";
import { type BankEntry, BankFileError, isIncoming, type StatementLine } from "./bank-entry.ts";
import { linesInCamt } from "./camt-file.ts";
import { corrected, detectColumns } from "./column-detection.ts";
import type { Layouts, TablePreview } from "./column-mapping.ts";
import { linesInTable } from "./csv-file.ts";
import { tableIn } from "./csv-table.ts";
import { isMt940, linesInMt940 } from "./mt940-file.ts";
import { withOccurrences } from "./transfer-identity.ts";

/** An uploaded file, or all files of an archive. */
export interface Statement {
  /** Empty if there is a problem. */
  readonly lines: readonly StatementLine[];
  /** Names of the formats, such as `MT940`. */
  readonly formats: readonly string[];
  /** The CSV file with the problem, else the first one. */
  readonly table: TablePreview | undefined;
  /** PDF copies in an archive. */
  readonly skippedFiles: readonly string[];
  /** Reason why the statement cannot be read. */
  readonly problem: string | undefined;
}

/** Encoding of files that are not UTF-8: banks export them for Windows. */
const OF_WINDOWS = "windows-1252";
const UNPACKED_BYTES_MAX = 100_000_000;
const TRANSFERS_MAX = 5_000;
const PREVIEW_ROWS = 5;

/** Reads the money that has arrived from a statement. @throws BankFileError */
export function readBankFile(bytes: Buffer): BankEntry[] {
  const { lines, problem } = readStatement({ bytes, layouts: {} });
  if (problem !== undefined) throw new BankFileError(problem);
  return lines.filter(isIncoming);
}

/** Reads camt.052, camt.053, camt.054, MT940 and CSV, also from ZIP and gzip files. It is meant for a worker thread. */
export function readStatement({
  bytes,
  layouts,
}: {
  readonly bytes: Uint8Array;
  readonly layouts: Layouts;
}): Statement {
  const reader = new StatementReader(layouts);
  let problem: string | undefined;
  try {
    reader.read(Buffer.from(bytes));
  } catch (error) {
    if (!(error instanceof BankFileError || error instanceof TextFileError)) throw error;
    problem = reader.fileName === "" ? error.message : `${reader.fileName}: ${error.message}`;
  }
  const { lines, formats, firstTable, table, skippedFiles } = reader;
  return problem === undefined
    ? { lines, formats: [...formats], table: firstTable, skippedFiles, problem }
    : { lines: [], formats: [...formats], table, skippedFiles, problem };
}

class StatementReader {
  lines: StatementLine[] = [];
  readonly formats = new Set<string>();
  readonly skippedFiles: string[] = [];
  firstTable: TablePreview | undefined;
  /** Table and name in the archive of the file that is being read. */
  table: TablePreview | undefined;
  fileName = "";

  constructor(private readonly layouts: Layouts) {}

  read(bytes: Buffer): void {
    const files = filesIn("The file", bytes, UNPACKED_BYTES_MAX);
    for (const file of files) {
      [this.fileName, this.table] = [file.name, undefined];
      if (file.bytes.toString("latin1", 0, 5) === "%PDF-") this.skippedFiles.push(file.name);
      else this.add(this.linesIn(file));
    }
    this.fileName = "";
    if (this.formats.size === 0) {
      const found = files.length === 0 ? "The archive is empty" : "A PDF cannot be read";
      throw new BankFileError(`${found}. Download the statement as camt.053, MT940 or CSV.`);
    }
  }

  private add(lines: readonly StatementLine[]): void {
    this.lines = [
      ...this.lines,
      ...withOccurrences(lines.filter(isIncoming)),
      ...lines.filter((line) => !isIncoming(line)),
    ];
    if (this.lines.filter(isIncoming).length > TRANSFERS_MAX) {
      this.table = undefined;
      throw new BankFileError(
        `The statement has more than ${TRANSFERS_MAX} incoming transfers. Download a shorter period.`,
      );
    }
  }

  private linesIn({ bytes }: PackedFile): StatementLine[] {
    const declared = (head: string): string | undefined =>
      /^<\?xml[^>]*encoding=["']([^"']+)/.exec(head)?.[1];
    const text = textIn("The file", bytes, { declared, otherwise: OF_WINDOWS });
    if (text.includes("\0")) {
      throw new BankFileError("This is not a text file. Save a spreadsheet as CSV first.");
    }
    const format = /^\s*</.test(text) ? "camt" : isMt940(text) ? "MT940" : "CSV";
    this.formats.add(format);
    if (format !== "CSV") return format === "camt" ? linesInCamt(text) : linesInMt940(text);
    const table = tableIn(text);
    const { layoutId, names, rows } = table;
    const [detection, corrections] = [detectColumns(table), this.layouts[layoutId] ?? { columns: {} }];
    const { mapping, doubt } = corrected(detection, corrections);
    const firstRows = rows.slice(0, PREVIEW_ROWS).map(({ cells }) => cells);
    this.table = { layoutId, names, rows: firstRows, detected: detection.mapping.columns, corrections };
    this.firstTable ??= this.table;
    if (doubt !== undefined) throw new BankFileError(doubt);
    return linesInTable(table, mapping);
  }
}
