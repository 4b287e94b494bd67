// Banks pack an entry's details into one text: field 86 of MT940, or a CSV file's purpose. Only listed codes divide it,
// because payers write slashes and capitals too.
import { ibanIn } from "@lockstep/domain/contract/values/iban";

export interface EntryDetails {
  readonly purpose: string;
  /** The other party. */
  readonly name?: string | undefined;
  readonly iban?: string | undefined;
  readonly endToEnd?: string | undefined;
  readonly paymentFile?: string | undefined;
  readonly isReturn?: boolean;
  readonly isBatch?: boolean;
}

const anyOf = (words: string): string => `(${words.replaceAll(" ", "|")})`;

/** Business transaction codes (GVC) of German banks. */
const RETURN_CODES = new Set(["108", "109", "159", "160", "181", "184", "193"]);
const BATCH_CODES = new Set(["188", "189", "191", "192", "194", "195", "196", "197"]);
const SEPA_KEYWORD = new RegExp(
  `${anyOf("EREF KREF MREF CRED DEBT COAM OAMT SVWZ ABWA ABWE IBAN BIC PURP")}\\+`,
);
const SWIFT_CODE = new RegExp(
  `/${anyOf(
    "ACCW ADDR BENM BIC CDTRREF CDTRREFTP CHGS CNTP CSID EREF EXCH IBAN IREF ISDT MARF NAME NRTX OCMT ORDP PREF PURP REMI RTRN SVCL SWOC TRCD TRTP ULTB ULTC ULTD",
  )}/`,
);
const DUTCH_LABEL = new RegExp(
  `${anyOf("IBAN REK BIC NAAM OMSCHRIJVING (?<![A-Z])KENMERK BETALINGSKENM\\. MACHTIGING INCASSANT ID\\sDEBITEUR")}: `,
);
const NUMBERED = /^(\d{3})? ?([?>~<])\d\d/;
/** Booking text, journal number, purpose, the other party, more purpose and the recipient, by their separators. */
const SUBFIELDS = new Map(
  Array.from("?>~<", (sign) => [sign, new RegExp(`[${sign}](00|10|2\\d|3[0-8]|6[0-5]|7[01])`)]),
);
const BIC = /^[A-Z]{6}[A-Z\d]{2}([A-Z\d]{3})?$/;

/** Reads field 86. A line ends after 65 characters and a subfield after 27, also within a word. */
export function detailsIn(information: string, isCredit: boolean): EntryDetails {
  const lines = information.split("\n").map(withoutPadding);
  const text = lines.join("").trim();
  const [, code = "", separator] = NUMBERED.exec(text) ?? [];
  if (separator !== undefined) return numberedDetails(text, code, separator);
  if (text.search(SWIFT_CODE) === 0) return swiftDetails(text, isCredit);
  // In free text, a shorter line was ended on purpose.
  const free = lines.map((line) => (line.length < 64 ? `${line} ` : line)).join("");
  return free.includes("NAAM: ") ? labelledDetails(free) : sepaDetails(free);
}

/** Blanks after a full line are no part of the text. Some banks count the field's tag into the first line. */
function withoutPadding(line: string, at: number): string {
  const { length } = line.trimEnd();
  return line.slice(0, at === 0 && length === 61 ? length : Math.max(length, 65));
}

/** Reads a purpose that may have keywords: `EREF+4711SVWZ+Class 7b`. */
export function sepaDetails(text: string): EntryDetails {
  if (!SEPA_KEYWORD.test(text)) return { purpose: text };
  const parts = partsOf(text, SEPA_KEYWORD);
  // Without SVWZ+, the bank's own words follow a reference with nothing between them.
  const reference = (keyword: string): string | undefined =>
    parts.get(keyword)?.split(/MTLG:|\bANZAHL\b/i, 1)[0];
  return {
    purpose: parts.get("SVWZ")?.trim() ?? text,
    endToEnd: reference("EREF"),
    paymentFile: reference("KREF"),
  };
}

/** Reads `166?00GUTSCHRIFT?20SVWZ+Class 7b?32School`. */
function numberedDetails(text: string, code: string, separator: string): EntryDetails {
  // The other party follows the purpose, in which a payer may have written the same numbers.
  const parts = partsOf(text, SUBFIELDS.get(separator)!, (number) => number.startsWith("3"));
  const lines = [...parts].filter(([number]) => /^(2\d|6[0-5])$/.test(number)).map(([, line]) => line);
  const ibanAt = (number: string): string | undefined =>
    parts.has(number) ? ibanIn(parts.get(number)!) : undefined;
  // Triodos begins the purpose with the other party's BIC and IBAN, and has its own account in subfield 31.
  if (separator === ">" && BIC.test(lines[0] ?? "")) {
    return { purpose: lines.slice(2).join(""), iban: ibanAt("21") };
  }
  const { purpose, endToEnd, paymentFile } = sepaDetails(lines.join(""));
  /** A reference goes on in the next subfield only if it has filled its own. */
  const short = (keyword: string): EntryDetails =>
    sepaDetails(lines.find((line) => line.startsWith(keyword) && line.length < 27) ?? "");
  const name = (parts.get("32") ?? "") + (parts.get("33") ?? "");
  return {
    purpose: lines.length > 0 ? purpose : (parts.get("00") ?? ""),
    name,
    iban: ibanAt("38") ?? ibanAt("31"),
    endToEnd: short("EREF+").endToEnd || endToEnd,
    paymentFile: short("KREF+").paymentFile || paymentFile,
    isReturn: separator === "?" && RETURN_CODES.has(code),
    isBatch: separator === "?" && BATCH_CODES.has(code) && name === "",
  };
}

/** Reads `/EREF/4711/ORDP//NAME/School/REMI/Class 7b`. Some banks end each value with another slash. */
function swiftDetails(text: string, isCredit: boolean): EntryDetails {
  const parts = partsOf(text, SWIFT_CODE);
  const value = (code: string): string | undefined => parts.get(code)?.replace(/\/$/, "");
  const [account, , counterparty] = parts.get("CNTP")?.split("/") ?? [];
  const isReturn = parts.has("RTRN");
  const role = isCredit === isReturn ? "BENM" : "ORDP";
  const ofRole = text.includes(`/${role}/`)
    ? partsOf(text.slice(text.indexOf(`/${role}/`)), SWIFT_CODE)
    : parts;
  const name = counterparty || ofRole.get("NAME")?.replace(/\/$/, "") || value(role);
  return {
    purpose: value("REMI")?.replace(/^\/?(USTD\/\/?|STRD\/(CUR|ISO)?\/)/, "") || (value("CDTRREF") ?? ""),
    name,
    iban: ibanIn(account ?? value("IBAN") ?? ""),
    endToEnd: value("EREF"),
    paymentFile: value("PREF"),
    isReturn,
    isBatch: parts.has("PREF") && !parts.has("EREF") && !name,
  };
}

/** Reads `IBAN: NL91… NAAM: School OMSCHRIJVING: Class 7b`. */
function labelledDetails(text: string): EntryDetails {
  const parts = partsOf(text, DUTCH_LABEL);
  return {
    purpose: parts.get("OMSCHRIJVING") ?? parts.get("BETALINGSKENM.") ?? parts.get("")!,
    name: parts.get("NAAM"),
    iban: ibanIn((parts.get("IBAN") ?? parts.get("REK") ?? "").replace("/", "")),
  };
}

/** Gives the first text after each code, or the last. The text before all codes has the empty one. */
function partsOf(
  text: string,
  code: RegExp,
  takesLast: (code: string) => boolean = () => false,
): Map<string, string> {
  const pieces = text.split(code);
  const parts = new Map([["", pieces[0]!]]);
  for (let at = 1; at < pieces.length; at += 2) {
    const [name, value] = [pieces[at]!, pieces[at + 1]!];
    if (!parts.get(name) || (value !== "" && takesLast(name))) parts.set(name, value);
  }
  return parts;
}

/** Finds the number of transfers in the bank's words about a batch. */
export function countIn(text: string): { readonly count?: number } {
  const [, after, before] =
    /(?:anzahl|aantal|\/NRTX\/)[ :]{0,9}(\d{1,7})\b|\b(\d{1,7}) (?:posten|transfers|payments)\b/i.exec(
      text,
    ) ?? [];
  const count = Number(after ?? before);
  return count > 0 ? { count } : {};
}
