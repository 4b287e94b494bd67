import { createRequire } from "node:module";
import { unbalanced } from "./balances.ts";
import { BankFileError, type StatedAccount, type StatementLine } from "./bank-entry.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { idOf } from "./transfer-identity.ts";
import { decimalOf } from "./written-amount.ts";

/** A transaction as mt940js, which has no types, reads it. */
interface Transaction {
  readonly date: Date;
  readonly entryDate: Date | "";
  readonly amount: number;
  readonly currency: string;
  readonly isReversal: boolean;
  readonly reference: string;
  readonly extraDetails: string;
  /** Field 86, and its subfields if it has any. */
  readonly details: string;
  readonly structuredDetails?: Readonly<Record<string, string>>;
}

const { Parser } = createRequire(import.meta.url)("mt940js") as {
  Parser: new () => { parse(text: string): { readonly transactions: readonly Transaction[] }[] };
};

/** Subfields of field 86 in the German and the Dutch form. */
const PURPOSE = /^(2\d|6[0-3]|REMI|USTD|STRD|CUR|ISO)$/;
const PAYER = /^(3[23]|NAME)$/;
const ACCOUNT = ["38", "31", "IBAN", "CNTP"];
/** Fields that may follow the first entry of a statement. Any other line continues a field, even if it begins like `:26:37`. */
const AMONG_ENTRIES = /^:(61:\d{6}|86:|NS:|6(2[FM]|[45]):[CD]\d{6})/;
const HALF_YEAR_MS = 183 * 86_400_000;

export const isMt940 = (text: string): boolean => /(^|@@):(25[A-Z]?|28C|6[02][FM]|6[14]):/m.test(text);

/** Reads SWIFT MT940 statements, and checks that their transactions add up to their balances. @throws BankFileError */
export function linesInMt940(text: string): StatementLine[] {
  if (/^:34F:[A-Z]{3}/m.test(text)) {
    throw new BankFileError(
      "This is an MT942 interim report, whose entries may still change. Upload the day's MT940 statement.",
    );
  }
  if (/^:61:\d{6}(?:\d{4})?R?[CD][A-Z]?\d+,\d\d[1-9]/m.test(text)) {
    throw new BankFileError(
      "This MT940 file has amounts with three decimals. Ask the bank for camt.053 or CSV.",
    );
  }
  return statementsIn(text).flatMap(parse).map(lineOf);
}

/** Reads the account and the final balance of each statement, from a file that `linesInMt940` accepts. */
export function accountsInMt940(text: string): StatedAccount[] {
  return statementsIn(text).map((fields) => {
    const all = fields.join("\n");
    const name = /^:25[A-Z]?:(.*)/m.exec(all)?.[1] ?? "";
    const [, mark, date, currency, digits] = /^:62F:([CD])(\d{6})([A-Z]{3})?(\d+(?:,\d*)?)/m.exec(all) ?? [];
    if (date === undefined) return { name };
    const day = `20${date.match(/../g)!.join("-")}`;
    return {
      name,
      closing: { day, decimal: `${mark === "D" ? "-" : ""}${decimalOf(digits!, ",")}`, currency },
    };
  });
}

/** Splits a file into statements, as lists of fields. Banks put lines of their own, and SWIFT its blocks, around them. */
function statementsIn(text: string): string[][] {
  const statements: string[][] = [];
  let part = "outside" as "outside" | "head" | "entries" | "end";
  for (const line of text.split(/\r\n?|\n|@@|\{4:/)) {
    const isField = (part === "entries" ? AMONG_ENTRIES : /^:(\d\d[A-Z]?|NS):/).test(line);
    if (isField && line.startsWith(":20:")) {
      statements.push([]);
      part = "head";
    }
    if (part === "end" && line.startsWith("-")) part = "outside";
    if (part === "outside" && isField && !line.startsWith(":86:")) {
      throw incomplete("it does not begin with field 20");
    }
    if (part === "outside") continue;
    const fields = statements.at(-1)!;
    if (isField) fields.push(line);
    // The parser would take a colon at the beginning of a line for a field.
    else fields[fields.length - 1] += line.trimStart().startsWith(":") ? line : `\n${line}`;
    if (isField && /^:6[12]/.test(line)) part = line.startsWith(":61") ? "entries" : "end";
  }
  return statements;
}

/** Brings the forms that banks use to the standard one, which the parser insists on. */
function parse(fields: readonly string[]): readonly Transaction[] {
  const currency = /^:60[FM]:[CD]\d{6}([A-Z]{3})/m.exec(fields.join("\n"))?.[1] ?? "";
  const standard = fields
    .filter((field) => !field.startsWith(":NS:"))
    .map((field) =>
      field
        .replace(/^(:61:\d{6}) {4}/, "$1") // No entry date.
        .replace(/^(:61:\d{6,10}R?[CD][A-Z]?[\d,]{1,15}[A-Z]) {3}/, "$1MSC") // No transaction type.
        .replace(/^(:62[FM]:[CD]\d{6})(?=\d)/, `$1${currency}`),
    );
  if (!standard.some((field) => field.startsWith(":28"))) standard.splice(1, 0, ":28C:1");
  try {
    return new Parser().parse(standard.join("\n")).flatMap(({ transactions }) => transactions);
  } catch (error) {
    const { message } = error as Error;
    const [, entries, change] = /^Sum of lines \(([^)]+)\) != turnover \(([^)]+)\)/.exec(message) ?? [];
    throw entries === undefined
      ? incomplete(message)
      : unbalanced(Number(entries).toFixed(2), Number(change).toFixed(2));
  }
}

const incomplete = (cause: string): BankFileError =>
  new BankFileError(`This is not a complete MT940 statement: ${cause}.`);

function lineOf(transaction: Transaction): StatementLine {
  const {
    amount,
    currency,
    isReversal,
    reference,
    extraDetails,
    details,
    structuredDetails = {},
  } = transaction;
  const subfields = (names: RegExp): string =>
    Object.entries(structuredDetails)
      .flatMap(([name, value]) => (names.test(name) ? value : []))
      .join("");
  // A line ends after 65 characters and a subfield after 27, also within a reference.
  const whole = details.replaceAll("\n", "");
  const purpose = subfields(PURPOSE) || whole;
  const written = {
    bookedOn: bookingDayOf(transaction),
    amount: Math.abs(amount).toFixed(2),
    currency,
    payer: subfields(PAYER),
    text: [purpose, details.replaceAll("\n", " | "), reference, extraDetails].join(" | "),
  };
  return {
    ...written,
    id: idOf(Object.values(written)),
    kind: amount > 0 && !isReversal ? "incoming" : "outgoing",
    ...(amount > 0 && isReversal && { isCredit: true }),
    iban: ACCOUNT.map((name) => ibanIn(structuredDetails[name]?.split("/", 1)[0] ?? "")).find(Boolean),
    decimal: decimalOf(written.amount, ".")!,
    purpose: purpose.replace(/^SVWZ\+/, ""),
  };
}

/** The entry date has no year of its own, and may be in the year before or after the value date. */
function bookingDayOf({ date, entryDate }: Transaction): string {
  const day = new Date(entryDate || date);
  const apartMs = date.getTime() - day.getTime();
  if (Math.abs(apartMs) > HALF_YEAR_MS) day.setUTCFullYear(day.getUTCFullYear() + Math.sign(apartMs));
  return day.toISOString().slice(0, 10);
}
