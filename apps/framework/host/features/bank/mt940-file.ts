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
import { releasedTexts } from "./legacy/mt940-texts.ts";
import { withReleased } from "./legacy/released-line.ts";
import { idOf } from "./transfer-identity.ts";
import { decimalOf } from "./written-amount.ts";

/** Field 61, and the fields 86 that follow it. */
interface Entry {
  readonly field: string;
  readonly information: string[];
}

/** Value date, entry date, mark, funds code, amount, transaction type and references. Banks pad the type with blanks. */
const ENTRY =
  /^:61:(\d{6})(?:(\d{4})| {4})?([RE]?[CD])[A-Z]?\n?(\d{1,20}(?:,\d{0,8})?|,\d{1,8}) {0,15}[A-Z]([A-Z\d ]{3}|[A-Z\d ]{0,2}(?=\n|$))(.*)/s;
const BALANCE = /^:6[02]([A-Z]?):([CD])(\d{6})([A-Z]{3})?(\d{1,20}(?:,\d{0,8})?|,\d{1,8})(?![\d.,])/;
/** Fields that may follow the first entry of a statement. Any other line continues a field, even if it begins like `:26:37`. */
const AMONG_ENTRIES = /^:(61:\d{6}|86:|NS:|90[CD]:\d|6(2[FM]|[45]):[CD]\d{6})/;
const HALF_YEAR_MS = 183 * 86_400_000;

export const isMt940 = (text: string): boolean => /(^|@@):(25[A-Z]?|28C|6[02][FM]|6[14]):/m.test(text);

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
    checkBalances(exact(opening.decimal), own.map(movementOf), exact(closing.decimal));
    return withoutRowNumbers(own);
  });
  return { lines, skipped: [], accounts };
}

function accountIn(fields: readonly string[]): { account: StatedAccount; currency: string } {
  const field = (tag: string): string => {
    const found = fields.find((each) => each.startsWith(`:${tag}`));
    if (found === undefined) throw incomplete(`field ${tag} is missing`);
    return found;
  };
  const name = /^:\w+:(.*)/.exec(field("25"))![1]!;
  if (fields.some((each) => each.startsWith(":34F:"))) {
    return { account: { name, format: "MT942" }, currency: field("34F").slice(5, 8) };
  }
  const opening = balanceIn(field("60"), undefined);
  const { currency } = opening;
  const closing = balanceIn(field("62"), currency);
  if (currency === undefined || closing.currency !== currency) {
    throw incomplete("its balances are not in one currency");
  }
  return { account: { name, format: "MT940", opening, closing }, currency };
}

function balanceIn(field: string, knownCurrency: string | undefined): StatedBalance {
  const [, option, mark, date, currency = knownCurrency, digits] = BALANCE.exec(field) ?? [];
  if (date === undefined) throw unreadable(field);
  return {
    day: dayIn(date),
    decimal: `${mark === "D" ? "-" : ""}${decimalOf(digits!, ",")}`,
    currency,
    ...(option === "M" && { isInterim: true }),
  };
}

function entriesIn(fields: readonly string[]): Entry[] {
  const entries: Entry[] = [];
  let open: Entry | undefined;
  for (const field of fields) {
    if (field.startsWith(":61:")) entries.push((open = { field, information: [] }));
    else if (field.startsWith(":86:")) open?.information.push(field.slice(4));
    else if (!field.startsWith(":NS:")) open = undefined;
  }
  return entries;
}

/** Splits a file into statements, as lists of fields. Banks put lines of their own, and SWIFT its blocks, around them. */
function statementsIn(text: string): string[][] {
  const statements: string[][] = [];
  let part = "outside" as "outside" | "head" | "entries" | "end";
  let isReport = false;
  // Files that were joined keep DOS's end-of-file marks.
  for (const line of text.replaceAll("\u001A:20:", "\n:20:").split(/\r\n?|\n|@@|\{4:/)) {
    // An interim report has no closing balance that would end its entries.
    if (isReport && line.startsWith(":20:")) part = "end";
    const isField = (part === "entries" ? AMONG_ENTRIES : /^:(\d\d[A-Z]?|NS):/).test(line);
    if (isField && line.startsWith(":20:")) {
      statements.push([]);
      [part, isReport] = ["head", false];
    }
    if (isField && line.startsWith(":34F:")) isReport = true;
    if (part === "end" && line.startsWith("-")) part = "outside";
    if (part === "outside" && isField && !line.startsWith(":86:")) {
      throw incomplete("it does not begin with field 20");
    }
    if (part === "outside") continue;
    const fields = statements.at(-1)!;
    if (isField) fields.push(line);
    // A colon at the beginning of a line is within a word, such as a time of day.
    else fields[fields.length - 1] += line.trimStart().startsWith(":") ? line : `\n${line}`;
    if (isField && /^:6[12]/.test(line)) part = line.startsWith(":61") ? "entries" : "end";
  }
  return statements.map((fields) => fields.map((field) => field.replaceAll(/\n-?(?=\n|$)/g, "")));
}

const incomplete = (cause: string): BankFileError =>
  new BankFileError(`This is not a complete MT940 statement: ${cause}.`);
const unreadable = (field: string): BankFileError =>
  incomplete(`"${field.split("\n", 1)[0]!.slice(0, 80)}" cannot be read`);

function lineOf(
  { field, information }: Entry,
  currency: string,
  statement: number,
  booking: number,
): StatementLine {
  const [, valueDate, entryDate, mark = "", digits, type, rest = ""] = ENTRY.exec(field) ?? [];
  if (valueDate === undefined) throw unreadable(field);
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
