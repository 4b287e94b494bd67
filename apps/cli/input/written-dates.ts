import { CalendarError } from "./calendar-error.ts";

export const MONTHS: readonly string[] = [
  "january",
  "february",
  "march",
  "april",
  "may",
  "june",
  "july",
  "august",
  "september",
  "october",
  "november",
  "december",
];

/** @param option names the text in the error. @throws CalendarError */
export function parseDate(text: string, option: string): Temporal.PlainDate {
  try {
    return Temporal.PlainDate.from(dateOf(text.trim()), { overflow: "reject" });
  } catch {
    throw new CalendarError(`${option} is "${text}"; write a date, such as 2026-03-02`);
  }
}

/** @returns undefined for 03/02/2026, which is in March or in February, depending on the country */
function dateOf(text: string): { year: number; month: number; day: number } {
  const yearFirst = /^(?<year>\d{4})([-/])(?<month>\d\d?)\2(?<day>\d\d?)$/;
  const withPoints = /^(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4})$/; // The day is always first in these.
  const { year, month, day } = (yearFirst.exec(text) ?? withPoints.exec(text) ?? inWords(text))?.groups ?? {};
  return { year: Number(year), month: Number(month) || monthNamed(month), day: Number(day) };
}

/** Recognizes `1 Jan 2026` and `January 1, 2026`. */
export function inWords(text: string): RegExpExecArray | null {
  const dayFirst = /^(?<day>\d\d?)[ -](?<month>[a-z]{3,9})[ -](?<year>\d{4})$/i;
  const monthFirst = /^(?<month>[a-z]{3,9}) (?<day>\d\d?),? (?<year>\d{4})$/i;
  return dayFirst.exec(text) ?? monthFirst.exec(text);
}

/** @returns 0 if no month has the name */
function monthNamed(name: string = "-"): number {
  return MONTHS.findIndex((month) => month.startsWith(name.toLowerCase())) + 1;
}
