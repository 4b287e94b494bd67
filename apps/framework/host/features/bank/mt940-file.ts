import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { checkBalances, exact, exactText, movementOf } from "./balances.ts";
import {
  BankFileError,
  kindOfBooked,
  type Rows,
  type StatedAccount,
  type StatedBalance,
  type StatementLine,
} from "./bank-entry.ts";
import { countIn, detailsIn, type EntryDetails } from "./entry-details.ts";
import { referencesOf, withoutRowNumbers } from "./entry-references.ts";
import { releasedTexts } from "./fingerprints/mt940-texts.ts";
import { withReleased } from "./fingerprints/released-line.ts";
import { idOf } from "./transfer-identity.ts";
import { decimalOf } from "./written-amount.ts";

/** Field 61, and the fields 86 that follow it. */
interface Entry {
  readonly field: string;
  readonly information: string[];
  /** Line of field 61, from 1. */
  readonly line: number;
}

interface Field {
  /** With its tag and all its lines. */
  text: string;
  /** Line of the file on which it begins, from 1. */
  readonly line: number;
  /** Length of that line. */
  readonly length: number;
  /** True if the line above is a full one of field 86, so that this one may continue it. */
  readonly isAfterFullLine: boolean;
}

/** Value date, entry date, mark, funds code, amount, transaction type and references. Banks pad the type with blanks. */
const ENTRY =
  /^:61:(\d{6})(?:(\d{4})| {4})?([RE]?[CD])[A-Z]?\n?(\d{1,20}(?:,\d{0,8})?|,\d{1,8}) {0,15}[A-Z]([A-Z\d ]{3}|[A-Z\d ]{0,2}(?=\n|$))(.*)/s;
const BALANCE = /^:6[02]([A-Z]?):([CD])(\d{6})([A-Z]{3})?(\d{1,20}(?:,\d{0,8})?|,\d{1,8})(?![\d.,])/;
/** Fields that may follow the first entry of a statement. Any other line continues a field, even if it begins like `:26:37`. */
const AMONG_ENTRIES = /^:(61:\d{6}|86:|NS:|90[CD]:\d|6(2[FM]|[45]):[CD]\d{6})/;
const HALF_YEAR_MS = 183 * 86_400_000;
const LINE_LENGTH = 65;
/** Each doubtful entry doubles the sums to try. */
const DOUBTFUL_MAX = 14;

/** A purpose may look like a field, so none counts in a table's row, or below one. */
export function isMt940(text: string): boolean {
  const tag = /(^|@@|\{4:):(20|25[A-Z]?|28C|6[02][FM]|6[14]):/m.exec(text);
  if (tag === null) return false;
  const lines = text.slice(0, tag.index).split(/[\r\n]/);
  const separatorsIn = (line: string): number => line.split(/[;\t|]|,(?! )/).length - 1;
  return separatorsIn(lines.at(-1)!) === 0 && lines.every((line) => separatorsIn(line) < 2);
}

/** Reads SWIFT MT940 statements, and MT942 interim reports, whose entries may still change. @throws BankFileError */
export function rowsInMt940(text: string): Rows {
  const accounts: StatedAccount[] = [];
  let bookingCount = 0;
  const lines = statementsIn(text).flatMap((fields, statement) => {
    const { account, currency } = accountIn(fields);
    const { opening, closing } = account;
    accounts.push(account);
    const own = entriesIn(fields).map((entry) => lineOf(entry, currency, statement, bookingCount++));
    if (!opening || !closing) {
      return withoutRowNumbers(own).map((line): StatementLine => ({
        ...line,
        kind: "pending",
        released: {},
      }));
    }
    const doubtful = doubtfulEntriesIn(fields);
    checkDoubtful(doubtful);
    const remedy =
      doubtful[0] === undefined
        ? `Download the whole statement from line ${fields[0]!.line} again.`
        : doubtAbout(doubtful[0]);
    checkBalances(exact(opening.decimal), own.map(movementOf), exact(closing.decimal), remedy);
    return withoutRowNumbers(own);
  });
  return { lines, skipped: [], accounts };
}

/**
 * Lists the entries that a payer may have written. A bank that breaks field 86 anywhere lets a purpose begin a line with `:61:`.
 * Such a line is full if the purpose goes on, and otherwise no field 86 follows it.
 */
function doubtfulEntriesIn(fields: readonly Field[]): Field[] {
  const isEntry = ({ text }: Field): boolean => text.startsWith(":61:");
  const isPadded = fields.find(isEntry)?.length === LINE_LENGTH;
  return fields.filter(
    (field, at) =>
      isEntry(field) &&
      field.isAfterFullLine &&
      ((field.length === LINE_LENGTH && !isPadded) || !/^:(86|NS):/.test(fields[at + 1]?.text ?? "")),
  );
}

/** The balances expose invented entries, unless these offset each other. @throws BankFileError if some do */
function checkDoubtful(entries: readonly Field[]): void {
  const sums = new Set<bigint>();
  for (const [at, entry] of entries.entries()) {
    const [, , , mark, digits] = ENTRY.exec(entry.text)!;
    const amount = exact(decimalOf(digits!, ",")!, !/^(E?C|RD)$/.test(mark!));
    for (const sum of [0n, ...sums]) sums.add(sum + amount);
    if (sums.has(0n) || at >= DOUBTFUL_MAX) throw new BankFileError(doubtAbout(entries[0]!));
  }
}

const doubtAbout = ({ line }: Field): string =>
  `Line ${line} may be an entry, or part of a payer's text. Download the statement as camt.053.`;

function accountIn(fields: readonly Field[]): { account: StatedAccount; currency: string } {
  // A purpose may have a line like the closing balance, but the bank's comes after it.
  const field = (tag: string): Field => {
    const found = fields[tag === "62" ? "findLast" : "find"](({ text }) => text.startsWith(`:${tag}`));
    if (found === undefined) throw incomplete(fields[0]!.line, `field ${tag} is missing`);
    return found;
  };
  const name = /^:\w+:(.*)/.exec(field("25").text)![1]!;
  if (fields.find(({ text }) => /^:(34F|61):/.test(text))?.text.startsWith(":34F:") === true) {
    return { account: { name, format: "MT942" }, currency: field("34F").text.slice(5, 8) };
  }
  const opening = balanceIn(field("60"), undefined);
  const { currency } = opening;
  const closing = balanceIn(field("62"), currency);
  if (currency === undefined || closing.currency !== currency) {
    throw incomplete(field("62").line, "its balances are not in one currency");
  }
  return { account: { name, format: "MT940", opening, closing }, currency };
}

function balanceIn({ text, line }: Field, knownCurrency: string | undefined): StatedBalance {
  const [, option, mark, date, currency = knownCurrency, digits] = BALANCE.exec(text) ?? [];
  if (date === undefined) throw unreadable(text, line);
  return {
    day: dayIn(date),
    decimal: `${mark === "D" ? "-" : ""}${decimalOf(digits!, ",")}`,
    currency,
    ...(option === "M" && { isInterim: true }),
  };
}

function entriesIn(fields: readonly Field[]): Entry[] {
  const entries: Entry[] = [];
  let open: Entry | undefined;
  for (const { text: field, line } of fields) {
    if (field.startsWith(":61:")) entries.push((open = { field, information: [], line }));
    else if (field.startsWith(":86:")) open?.information.push(field.slice(4));
    else if (!field.startsWith(":NS:")) open = undefined;
  }
  return entries;
}

/** Splits a file into statements, as lists of fields. Banks put lines of their own, and SWIFT its blocks, around them. */
function statementsIn(text: string): Field[][] {
  const statements: Field[][] = [];
  let part = "outside" as "outside" | "head" | "entries" | "end";
  let [isReport, isAfterFullLine] = [false, false];
  for (const { line, number } of linesIn(text)) {
    // An interim report has no closing balance that would end its entries.
    if (isReport && line.startsWith(":20:")) part = "end";
    const isField = (part === "entries" ? AMONG_ENTRIES : /^:(\d\d[A-Z]?|NS):/).test(line);
    if (isField && line.startsWith(":20:")) {
      statements.push([]);
      [part, isReport] = ["head", false];
    }
    if (part === "head" && line.startsWith(":34F:")) isReport = true;
    if (part === "end" && line.startsWith("-")) part = "outside";
    if (part === "outside" && isField && !line.startsWith(":86:")) {
      throw incomplete(number, "it does not begin with field 20");
    }
    if (part === "outside") continue;
    const fields = statements.at(-1)!;
    if (isField) fields.push({ text: line, line: number, length: line.length, isAfterFullLine });
    // A colon at the beginning of a line is within a word, such as a time of day.
    else fields.at(-1)!.text += line.trimStart().startsWith(":") ? line : `\n${line}`;
    // Within a purpose, any further line may look like a field, too.
    isAfterFullLine =
      line.length >= LINE_LENGTH && (isAfterFullLine || fields.at(-1)!.text.startsWith(":86:"));
    if (isField && /^:6[12]/.test(line)) part = line.startsWith(":61") ? "entries" : "end";
  }
  for (const field of statements.flat()) field.text = field.text.replaceAll(/\n-?(?=\n|$)/g, "");
  return statements;
}

function* linesIn(text: string): Generator<{ line: string; number: number }> {
  // Some banks write @@ for a line break. In the files of others, it is a payer's.
  const hasAtSigns = /(?<=:20:).*/.exec(text)?.[0].includes("@@") === true;
  for (const [at, whole] of text.split(/\r\n?|\n/).entries()) {
    // A statement may begin on the line of SWIFT's blocks, or of DOS's end-of-file mark in files that were joined.
    const parts = whole.replaceAll("\u001A:20:", "\n:20:").replaceAll(/\{4:(?=:20:|@@|$)/g, "\n");
    for (const line of parts.split(hasAtSigns ? /\n|@@/ : "\n")) yield { line, number: at + 1 };
  }
}

const incomplete = (line: number, cause: string): BankFileError =>
  new BankFileError(`Line ${line}: This is not a complete MT940 statement: ${cause}.`);
const unreadable = (field: string, line: number): BankFileError =>
  incomplete(line, `"${field.split("\n", 1)[0]!.slice(0, 80)}" cannot be read`);

function lineOf(
  { field, information, line: number }: Entry,
  currency: string,
  statement: number,
  booking: number,
): StatementLine {
  const [, valueDate, entryDate, mark = "", digits, type, rest = ""] = ENTRY.exec(field) ?? [];
  if (valueDate === undefined) throw unreadable(field, number);
  const [references = "", supplement = ""] = rest.split("\n");
  const [ofCustomer = "", ofBank] = references.split("//");
  const isReversal = mark.startsWith("R");
  const isCredit = mark.endsWith("C") !== isReversal;
  const written = information.join("\n");
  const details = detailsIn(written, isCredit);
  const party = partyIn(ofCustomer, supplement, written);
  const isReturn = isReversal || type === "RTI" || details.isReturn === true;
  const decimal = decimalOf(digits!, ",")!;
  const [bookedOn, amount] = [bookingDayOf(valueDate, entryDate), exactText(exact(decimal))];
  const purpose = tidy(party?.purpose ?? details.purpose);
  const former = releasedTexts(rest, information[0]);
  const line: StatementLine = {
    id: idOf([bookedOn, amount, currency, former.payer, former.text]),
    kind: details.isBatch ? "collective" : kindOfBooked(isCredit && decimal !== "0", isReturn),
    bookedOn,
    valuedOn: dayIn(valueDate),
    amount,
    decimal,
    currency,
    payer: tidy(details.name || (party?.name ?? "")),
    iban: details.iban ?? party?.iban ?? ibanIn(supplement),
    purpose,
    // A line break may divide a reference, or be all that separates it from other digits.
    text: [
      purpose,
      written.replaceAll("\n", "").replaceAll(/[?>~<][26]\d/g, ""),
      written.replaceAll("\n", " | "),
      ofCustomer,
      supplement,
    ]
      .filter(Boolean)
      .join(" | "),
    place: `entry ${booking + 1}`,
    statement,
    references: referencesOf({
      entry: ofBank,
      endToEnd: details.endToEnd,
      paymentFile: [details.paymentFile, party ? undefined : ofCustomer],
    }),
    ...(isCredit && { isCredit }),
    ...(isReturn && { isReturn }),
    ...(details.isBatch && { batch: { booking, decimal, ...countIn(`${purpose} ${written}`) } }),
  };
  return withReleased(line, { kind: kindOfBooked(isCredit && decimal !== "0", isReversal), ...former });
}

/** Some Dutch banks have the other party's account in place of the customer's reference, and the name after or below it. */
function partyIn(
  reference: string,
  supplement: string,
  information: string,
): Partial<EntryDetails> | undefined {
  const heading = `${reference} ${supplement.trim()}`;
  if (
    /^([A-Z]{2}\d\d[A-Z]{4})?\d{10}$/.test(reference) &&
    supplement !== "" &&
    information.startsWith(heading)
  ) {
    return {
      name: supplement,
      iban: ibanIn(reference),
      purpose: detailsIn(information.replace(/.*/, ""), true).purpose,
    };
  }
  const name = /^(?:[P\d]\d{9}|NONREF {4}) {6}(\S.*)/.exec(reference)?.[1];
  return name === undefined ? undefined : { name };
}

const dayIn = (date: string): string => `20${date.slice(0, 2)}-${date.slice(2, 4)}-${date.slice(4)}`;
const tidy = (text: string): string => text.replaceAll(/\s{2,}/g, " ").trim();

/** The entry date has no year of its own, and may be in the year before or after the value date. */
function bookingDayOf(valueDate: string, entryDate: string = valueDate.slice(2)): string {
  if (valueDate.endsWith(entryDate) && /^(0[1-9]|1[0-2])(0[1-9]|1\d|2[0-8])$/.test(entryDate)) {
    return dayIn(valueDate);
  }
  // Banks also write 30 February, which `Date` carries into March.
  const inYear = (monthAndDay: string): Date =>
    new Date(
      Date.UTC(
        2000 + Number(valueDate.slice(0, 2)),
        Number(monthAndDay.slice(0, 2)) - 1,
        Number(monthAndDay.slice(2)),
      ),
    );
  const [date, day] = [inYear(valueDate.slice(2)), inYear(entryDate)];
  const apartMs = date.getTime() - day.getTime();
  if (Math.abs(apartMs) > HALF_YEAR_MS) day.setUTCFullYear(day.getUTCFullYear() + Math.sign(apartMs));
  return day.toISOString().slice(0, 10);
}
