import { cellsOf } from "../output/table-cells.ts";
import { CalendarError } from "./calendar-error.ts";
import { inWords, MONTHS, parseDate } from "./written-dates.ts";

const MIDNIGHT = /[T ]00:00(?::00(?:\.0+)?)?$/;

/**
 * Parses a file with one date per line, as people and spreadsheets write it. Names and weekdays may stand before or
 * behind the date, notes behind a #, and titles above the dates.
 *
 * @throws CalendarError that names the line; also when there is no date
 */
export function parseHolidays(text: string): Set<string> {
  const lines = text.split(/\r\n?|\n/).map((line) => line.replace(/#.*/, "").trim());
  const dates = new Set<string>();
  for (const [at, line] of lines.entries()) {
    // Some programs write a date as its midnight.
    const cells = inWords(line) === null ? cellsOf(line).map((cell) => cell.replace(MIDNIGHT, "")) : [line];
    const isTitle = dates.size === 0 && !/\d/.test(line.replace(/\b20\d\d\b/, ""));
    if (cells.length === 0 || isTitle) continue;
    const days = cells.filter((cell) => /^\d+[-./]\d+[-./]\d+$/.test(cell) || inWords(cell) !== null);
    const [first = dateAmongWords(line) ?? cells[0]!] = days;
    dates.add(parseDate(days.length > 1 ? line : first, `line ${at + 1} of the holiday file`).toString());
  }
  if (dates.size === 0) throw new CalendarError("the holiday file has no date");
  return dates;
}

const MONTH = String.raw`(?:${MONTHS.map((name) => name.slice(0, 3)).join("|")})[a-z]{0,6}\.?`;
const DAY = String.raw`\d\d?(?:st|nd|rd|th|\.)?`;
const ANY_DATE = new RegExp(
  String.raw`\b(\d{1,4}[-./]\d\d?[-./]\d{1,4}|${DAY}[ -](?:of )?${MONTH},?[ -]\d{4}|${MONTH} ${DAY},? \d{4})` +
    String.raw`(?:[T ]00:00(?::00(?:\.0{1,9})?)?(?:Z|[+-]\d\d(?::?\d\d)?)?)?\b`,
  "gi",
);
/** A time of day, or a number that a dash or a word joins to the date: a short session, or several days. */
const MORE_THAN_A_DAY =
  /\d:\d\d|\d ?[ap]\.?m\b|\d(?:st|nd|rd|th|\.)? ?(?:[-–/&,]|to|and) ?@|@ ?(?:[-–/&]|to|and) ?\d\d?\b/i;

/** Finds the only date in a line such as `Friday, December 24th, 2027 Christmas`. @returns it as `parseDate` reads it */
function dateAmongWords(written: string): string | undefined {
  const line = written.replaceAll(/\s+/g, " ");
  const found = [...line.matchAll(ANY_DATE)];
  if (found.length !== 1 || MORE_THAN_A_DAY.test(line.replace(ANY_DATE, "@"))) return undefined;
  const date = found[0]![1]!;
  return /[a-z]/i.test(date) ? date.replaceAll(/(?<=\d)(?:st|nd|rd|th)|[.,]| of/gi, "") : date;
}
