import { type BankEntry, BankFileError } from "./bank-entry.ts";
import { idOf } from "./camt-file.ts";

/** Beginnings of column names in the files of banks, in small letters. */
const AMOUNT =
  /^(betrag|umsatz\b|haben|gutschrift|amount|credit\b|paid in|money in|montant|crédit|importe|abono|importo|bedrag)/;
const DEBIT = /^(soll|lastschrift|belastung|debit|paid out|money out|débit|cargo)/;
const CURRENCY = /^(währung|waehrung|currency|devise|moneda|divisa|munt)/;
const DATE = /^(buchung|datum|booking|date|fecha|data)/;
const PAYER =
  /^(auftraggeber|zahlungspflichtig|beguenstigter|begünstigter|name|payer|payee|counterparty|partner|nom|ordenante)/;
const SEPARATORS = [";", ",", "\t", "|"];
/** Marks of money that left the account: a sign, or a letter in a column of its own. */
const MINUS = /^\s*[-\u2212(]|-\s*$/;
const OUTGOING = /^(s|soll|d|dbit|debit|débit)$/i;

type Row = readonly string[];

/**
 * Reads the money that arrived from a table as banks export it. The first row with the name of an amount is the head; banks
 * write facts about the account above it.
 *
 * @throws BankFileError
 */
export function entriesInCsv(text: string): BankEntry[] {
  const tables = SEPARATORS.map((separator) => rowsIn(text, separator)).map((rows) => {
    const headAt = rows.findIndex((row) => row.length > 2 && row.some((cell) => AMOUNT.test(nameOf(cell))));
    return { rows, headAt };
  });
  const table = tables.find(({ headAt }) => headAt >= 0);
  if (table === undefined) {
    throw new BankFileError(
      "the table has no column with amounts, such as Amount, Credit, Betrag or Montant",
    );
  }
  const head = table.rows[table.headAt]!.map(nameOf);
  const columnOf = (name: RegExp): number => head.findIndex((each) => name.test(each));
  const [amountAt, debitAt, currencyAt, dateAt, payerAt] = [AMOUNT, DEBIT, CURRENCY, DATE, PAYER].map(
    columnOf,
  );
  const seen = new Map<string, number>();
  return table.rows
    .slice(table.headAt + 1)
    .filter((row) => {
      const { [amountAt!]: amount = "" } = row;
      return /\d/.test(amount) && !MINUS.test(amount) && !row.some((cell) => OUTGOING.test(cell));
    })
    .map((row) => {
      const key = row.join("\n");
      const nth = (seen.get(key) ?? 0) + 1; // Two equal transfers of one day.
      seen.set(key, nth);
      const isOther = (_: string, column: number): boolean => ![amountAt, debitAt, dateAt].includes(column);
      return {
        id: idOf([...row, `${nth}`]),
        bookedOn: row[dateAt!] ?? "",
        amount: row[amountAt!]!,
        currency: /^[A-Z]{3}$/.exec(row[currencyAt!] ?? "")?.[0],
        payer: row[payerAt!] ?? "",
        text: row.filter(isOther).filter(Boolean).join(" "),
      };
    });
}

/** Divides a table into rows without blank ones (RFC 4180). Cells in quotes may have separators, quotes and line breaks. */
function rowsIn(text: string, separator: string): Row[] {
  const end = `\\${separator}`;
  const cells = new RegExp(`(?: *"((?:[^"]|"")*)" *|([^${end}\\r\\n]*))(${end}|\\r?\\n|$)`, "gy");
  const rows: string[][] = [];
  let row: string[] = [];
  for (const [, quoted, plain = "", mark] of text.matchAll(cells)) {
    row.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    if (mark === separator) continue;
    if (row.some((cell) => cell !== "")) rows.push(row);
    row = [];
  }
  return rows;
}

const nameOf = (cell: string): string =>
  cell
    .toLowerCase()
    .replaceAll(/["\uFEFF]/g, "")
    .trim();
