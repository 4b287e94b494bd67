import { BankFileError } from "./bank-entry.ts";
import { DATE_ORDERS, type DateOrder } from "./column-mapping.ts";

const MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
const YEAR = String.raw`(?:20)?(?<year>\d\d)(?!\d)`;
const CERTAIN = [
  /^20(?<year>\d\d)[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)(?!\d)/,
  /^20(?<year>\d\d)(?<month>\d\d)(?<day>\d\d)(?!\d)/,
  new RegExp(String.raw`^(?<day>\d\d?)\. ?(?<month>\d\d?)\. ?${YEAR}`),
  new RegExp(String.raw`^(?<day>\d\d?)[ -](?<month>[a-z]{3})[a-z]{0,6}[ -]${YEAR}`, "i"),
  new RegExp(String.raw`^(?<month>[a-z]{3})[a-z]{0,6} (?<day>\d\d?),? ${YEAR}`, "i"),
];
const EITHER_ORDER = new RegExp(String.raw`^(?<first>\d\d?)[-/](?<second>\d\d?)[-/]${YEAR}`);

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
  const hasDayAs = (part: string): boolean =>
    all.some((each) => Number(EITHER_ORDER.exec(each)?.groups?.[part]) > 12);
  const shown = given ?? (hasDayAs("first") ? "dayFirst" : hasDayAs("second") ? "monthFirst" : undefined);
  if (shown !== undefined) return readerOf(shown);
  const ambiguous = all.filter((each) => EITHER_ORDER.test(each));
  const possible = DATE_ORDERS.filter((order) =>
    ambiguous.map(readerOf(order)).every((day) => day <= lastDay),
  );
  return readerOf(possible.length === 1 ? possible[0] : undefined);
}

function readerOf(order: DateOrder | undefined): (written: string) => string {
  return (written) => {
    const parts = [...CERTAIN, EITHER_ORDER].map((form) => form.exec(written)?.groups).find(Boolean);
    if (parts === undefined) return written;
    const { year, first, second } = parts;
    if (first !== second && order === undefined) {
      throw new BankFileError(
        `The date ${written} may begin with the day or with the month. Choose the date order.`,
      );
    }
    const { day = order === "dayFirst" ? first : second, month = order === "dayFirst" ? second : first } =
      parts;
    const monthNumber = Number(month) || MONTHS.indexOf(month!.toLowerCase()) + 1;
    return monthNumber === 0
      ? written
      : `20${year}-${String(monthNumber).padStart(2, "0")}-${day!.padStart(2, "0")}`;
  };
}
