import { isDay } from "@lockstep/domain/bank/days";
import { BankFileError } from "./bank-entry.ts";
import { PENDING_MARK, plain } from "./bank-words.ts";
import { DATE_ORDERS, type DateOrder } from "./column-mapping.ts";

/** Languages whose columns we know. Austria has a January of its own. */
const LOCALES = ["en", "de", "de-AT", "fr", "es", "it", "nl", "sv", "da", "nb", "nn", "fi", "is"];
const YEAR = String.raw`(?:20)?(?<year>\d\d)(?!\d)`;
const DAY = String.raw`(?<day>\d\d?)(?:st|nd|rd|th|er|º|°)?`;
const MONTH = String.raw`(?<month>[\p{L}\p{M}]{3,12})`;
const GAP = String.raw`[\s.,/-]{0,3}(?:del?\s)?`;
const CERTAIN = [
  /^20(?<year>\d\d)[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)(?!\d)/,
  /^20(?<year>\d\d)(?<month>\d\d)(?<day>\d\d)(?!\d)/,
  new RegExp(String.raw`^(?<day>\d\d?)\. ?(?<month>\d\d?)\. ?${YEAR}`),
  new RegExp(`^${DAY}${GAP}${MONTH}${GAP}${YEAR}`, "iu"),
  new RegExp(String.raw`^${MONTH}${GAP}${DAY}(?!\d)${GAP}${YEAR}`, "iu"),
  new RegExp(String.raw`^20(?<year>\d\d)${GAP}${MONTH}${GAP}${DAY}(?!\d)`, "iu"),
];
const EITHER_ORDER = new RegExp(String.raw`^(?<first>\d\d?)[-/](?<second>\d\d?)[-/]${YEAR}`);
const WEEKDAY = /^([\p{L}\p{M}]{2,15})[\s.,]{1,3}(?:(?:den|der|le|the|d\.) )?(.*)/u;
const FORMS = [...CERTAIN, EITHER_ORDER];

/** True if a text begins like a date. */
export const isWrittenDay = (text: string): boolean => partsOf(text) !== undefined;

/** True for what banks write in place of the date of a row that is not booked: nothing, a dash, zeros or a word. */
export const isUnbookedMark = (text: string): boolean =>
  !/[\p{L}1-9]/u.test(text) || PENDING_MARK.test(plain(text));

/**
 * Makes a function that rewrites a file's dates as `2027-01-31`, and returns any other text as it is.
 *
 * @param all dates of the file: one such as `31/01/2027` shows the order of the others
 * @param lastDay latest day that a bank can have booked: an order that leads past it is not the file's
 */
export function dayReader(
  all: readonly string[],
  given: DateOrder | undefined,
  lastDay: string,
): (written: string) => string {
  const hasDayAs = (part: string): boolean => all.some((each) => Number(partsOf(each)?.[part]) > 12);
  const shown = given ?? (hasDayAs("first") ? "dayFirst" : hasDayAs("second") ? "monthFirst" : undefined);
  if (shown !== undefined) return readerOf(shown);
  const ambiguous = all.filter((each) => partsOf(each)?.first !== undefined);
  const possible = DATE_ORDERS.filter((order) =>
    ambiguous.map(readerOf(order)).every((day) => day <= lastDay),
  );
  return readerOf(possible.length === 1 ? possible[0] : undefined);
}

function readerOf(order: DateOrder | undefined): (written: string) => string {
  return (written) => {
    const parts = partsOf(written);
    if (parts === undefined) return written;
    const { year, first, second } = parts;
    if (first !== second && order === undefined) {
      throw new BankFileError(
        `The date ${written} may begin with the day or with the month. Choose the date order.`,
      );
    }
    const { day = order === "dayFirst" ? first : second, month = order === "dayFirst" ? second : first } =
      parts;
    const read = `20${year}-${month!.padStart(2, "0")}-${day!.padStart(2, "0")}`;
    return isDay(read) ? read : written;
  };
}

/** Divides a date, and writes its month as a number. */
function partsOf(written: string): Partial<Record<string, string>> | undefined {
  const [, word, rest] = WEEKDAY.exec(written) ?? [];
  // The Spanish `mar` is a Tuesday if a whole date follows.
  return (
    (word !== undefined && isWeekday(plain(word)) ? datePartsOf(rest!) : undefined) ?? datePartsOf(written)
  );
}

function datePartsOf(written: string): Partial<Record<string, string>> | undefined {
  for (const form of FORMS) {
    const parts = form.exec(written)?.groups;
    if (parts === undefined) continue;
    if (!/\D/.test(parts.month ?? "")) return parts;
    const month = monthNumbers().get(plain(parts.month!));
    return month ? { ...parts, month: `${month}` } : undefined;
  }
  return undefined;
}

let weekdays: readonly string[] | undefined;

/** True for the name of a weekday or its beginning, after `plain`. Before a date, Finnish adds `na`. */
function isWeekday(word: string): boolean {
  weekdays ??= LOCALES.flatMap((locale) => {
    const format = new Intl.DateTimeFormat(locale, { weekday: "long", timeZone: "UTC" });
    return Array.from({ length: 7 }, (_, nth) => plain(format.format(Date.UTC(2027, 0, nth + 1))));
  });
  return weekdays.some((name) => name.startsWith(word) || word === `${name}na`);
}

let months: Map<string, number> | undefined;

/** Numbers the months by their names and abbreviations, after `plain`. One that fits several months, such as `jui`, has 0. */
function monthNumbers(): ReadonlyMap<string, number> {
  if (months !== undefined) return months;
  // Intl lacks these German spellings.
  const names: [string, number][] = [
    ["mrz", 3],
    ["maerz", 3],
  ];
  for (const locale of LOCALES) {
    // Beside a day, Finnish has the partitive.
    for (const form of [{ month: "short" }, { month: "long" }, { month: "long", day: "numeric" }] as const) {
      const format = new Intl.DateTimeFormat(locale, { ...form, timeZone: "UTC" });
      for (let month = 1; month <= 12; month++) {
        const { value } = format
          .formatToParts(Date.UTC(2027, month - 1))
          .find(({ type }) => type === "month")!;
        names.push([plain(value), month]);
      }
    }
  }
  months = new Map();
  for (const [name, month] of names) {
    for (let length = 3; length < name.length; length++) {
      const short = name.slice(0, length);
      months.set(short, (months.get(short) ?? month) === month ? month : 0);
    }
  }
  // A name counts before a beginning: `mar` is March, although the Finnish November begins so.
  for (const [name, month] of names) months.set(name, month);
  return months;
}
