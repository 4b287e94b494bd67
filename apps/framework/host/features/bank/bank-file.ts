// Invariants: every row of an upload becomes a line or a skipped row with a reason, and nothing is read on a guess. What is in
// doubt, and balances that do not add up, are a problem of the whole upload.
import { hash } from "node:crypto";
import iconv from "iconv-lite";
import { chardet } from "jschardet";
import { filesIn, type PackedFile, TextFileError } from "../../node/files/text-file.ts";
import {
  BankFileError,
  isIncoming,
  type Rows,
  ROWS_MAX,
  type SkippedRow,
  type StatedAccount,
  type StatementLine,
} from "./bank-entry.ts";
import { rowsInCamt } from "./camt-file.ts";
import { detectColumns } from "./column-detection.ts";
import type { Layouts, TablePreview } from "./column-mapping.ts";
import { rowsInTable } from "./csv-file.ts";
import { tableIn } from "./csv-table.ts";
import { fingerprintedText, withFingerprintsOf } from "./fingerprints/fingerprinted-text.ts";
import { inReleasedOrder } from "./fingerprints/released-line.ts";
import { isMt940, rowsInMt940 } from "./mt940-file.ts";
import {
  checkEntryCounts,
  headOfLongTable,
  tooManyTransfers,
  TRANSFERS_MAX,
  UNPACKED_BYTES_MAX,
} from "./upload-limits.ts";

export interface Upload {
  readonly bytes: Uint8Array;
  readonly layouts: Layouts;
}

/** An uploaded file, or all files of an archive. It has no rows if there is a problem. */
export interface Statement extends Rows {
  /** Names of the formats, such as `MT940`. */
  readonly formats: readonly string[];
  /** The CSV file with the problem, else the first one. */
  readonly table: TablePreview | undefined;
  /** Reason why the statement cannot be read. */
  readonly problem: string | undefined;
}

const PREVIEW_ROWS = 5;

/** Reads camt.052, camt.053, camt.054, MT940, MT942 and CSV, also from ZIP and gzip files. It is meant for a worker thread. */
export function readStatement({ bytes, layouts }: Upload): Statement {
  const reader = new StatementReader(layouts);
  let problem: string | undefined;
  try {
    reader.read(Buffer.from(bytes));
  } catch (error) {
    if (!(error instanceof BankFileError || error instanceof TextFileError)) throw error;
    problem = reader.fileName === "" ? error.message : `${reader.fileName}: ${error.message}`;
  }
  const { lines, formats, firstTable, table, skipped, accounts } = reader;
  return problem === undefined
    ? { lines, formats: [...formats], table: firstTable, skipped, accounts, problem }
    : { lines: [], formats: [...formats], table, skipped: [], problem };
}

class StatementReader {
  readonly lines: StatementLine[] = [];
  readonly formats = new Set<string>();
  readonly skipped: SkippedRow[] = [];
  readonly accounts: StatedAccount[] = [];
  firstTable: TablePreview | undefined;
  /** Table and name in the archive of the file that is being read. */
  table: TablePreview | undefined;
  fileName = "";
  private incomingCount = 0;

  constructor(private readonly layouts: Layouts) {}

  read(bytes: Buffer): void {
    const files = filesIn("The file", bytes, UNPACKED_BYTES_MAX);
    for (const file of files) {
      [this.fileName, this.table] = [file.name, undefined];
      const isPdf = file.bytes.toString("latin1", 0, 5) === "%PDF-";
      if (isPdf) this.skipped.push({ place: file.name, text: "", reason: "document" });
      else this.add(this.rowsIn(file));
    }
    this.fileName = "";
    if (this.formats.size === 0) {
      const found = files.length === 0 ? "The archive is empty" : "A PDF cannot be read";
      throw new BankFileError(`${found}. Download the statement as camt.053, MT940 or CSV.`);
    }
  }

  private add({ lines, skipped, accounts = [] }: Rows): void {
    this.incomingCount += lines.filter(isIncoming).length;
    this.checkTransferCount(this.incomingCount);
    const inFile = (place = ""): string => (this.fileName === "" ? place : `${this.fileName}, ${place}`);
    // A file numbers its bookings by itself. In the upload, each has the index of its first line.
    const bookings = new Map<number, number>();
    for (const line of inReleasedOrder(lines)) {
      const { place, statement, batch } = line;
      if (batch && !bookings.has(batch.booking)) bookings.set(batch.booking, this.lines.length);
      this.lines.push({
        ...line,
        place: inFile(place),
        statement: this.accounts.length + statement,
        ...(batch && { batch: { ...batch, booking: bookings.get(batch.booking)! } }),
      });
    }
    for (const account of accounts) this.accounts.push(account);
    for (const row of skipped) this.skipped.push({ ...row, place: inFile(row.place) });
  }

  private checkTransferCount(count: number): void {
    if (count <= TRANSFERS_MAX) return;
    this.table = undefined;
    throw tooManyTransfers();
  }

  private rowsIn({ bytes }: PackedFile): Rows {
    const [text, fixed] = [textIn(bytes), fingerprintedText(bytes)];
    if (fixed === undefined || fixed === text) return this.rowsInText(text);
    const reader = new StatementReader(this.layouts);
    let fixedRows: Rows = { lines: [], skipped: [] };
    try {
      fixedRows = reader.rowsInText(fixed);
    } catch (error) {
      // No upload has stored fingerprints of a text that is refused. If the fault is the file's, it shows again below.
      if (!(error instanceof BankFileError)) throw error;
    }
    return withFingerprintsOf(fixedRows, this.rowsInText(text, reader.table?.layoutId));
  }

  /** @param layoutId of a table, in place of its own */
  private rowsInText(text: string, layoutId?: string): Rows {
    const format = /^\s*</.test(text) ? "camt" : isMt940(text) ? "MT940" : "CSV";
    this.formats.add(format);
    const rowsMax = ROWS_MAX - this.lines.length - this.skipped.length;
    if (format === "CSV") return this.rowsInCsv(text, rowsMax, layoutId);
    checkEntryCounts(text, rowsMax);
    return format === "camt" ? rowsInCamt(text) : rowsInMt940(text);
  }

  private incomingCountIn(head: string): number {
    try {
      return new StatementReader(this.layouts).rowsInCsv(head, ROWS_MAX).lines.filter(isIncoming).length;
    } catch (error) {
      // The cut may have caused it. If not, reading the whole file reports it.
      if (error instanceof BankFileError) return 0;
      throw error;
    }
  }

  private rowsInCsv(text: string, rowsMax: number, givenId?: string): Rows {
    const head = headOfLongTable(text);
    if (head !== undefined) this.checkTransferCount(this.incomingCountIn(head));
    const table = tableIn(text, rowsMax);
    const { names, rows } = table;
    const layoutId = givenId ?? table.layoutId;
    const corrections = this.layouts[layoutId] ?? { columns: {} };
    const { detected, mapping, doubt } = detectColumns(table, corrections);
    const firstRows = rows.slice(0, PREVIEW_ROWS).map(({ cells }) => cells);
    this.table = { layoutId, names, rows: firstRows, detected, corrections };
    this.firstTable ??= this.table;
    if (doubt !== undefined) throw new BankFileError(doubt);
    const { accounts = [], ...read } = rowsInTable(table, mapping);
    const roles = JSON.stringify([
      layoutId,
      Object.entries(mapping.columns).map(String).sort(),
      mapping.dateOrder,
    ]);
    const layout = hash("sha1", roles, "base64url").slice(0, 5);
    return { ...read, accounts: accounts.map((account) => ({ ...account, layout })) };
  }
}

/** Without the two names that only say "has a byte-order mark", the detector gives one that the decoder knows. */
const DETECTION = { encodingEra: chardet.EncodingEra.MODERN_WEB, excludeEncodings: ["utf-8-sig", "utf-16"] };

/** @throws BankFileError */
function textIn(bytes: Buffer): string {
  if (bytes.length === 0) throw new BankFileError("The file is empty");
  const { encoding } = chardet.detect(bytes, { ...DETECTION, maxBytes: bytes.length });
  if (encoding !== null && iconv.encodingExists(encoding)) return iconv.decode(bytes, encoding);
  throw new BankFileError("This is not a text file. Save a spreadsheet as CSV (UTF-8) first.");
}
