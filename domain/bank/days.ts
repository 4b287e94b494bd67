// Booking days are texts such as `2027-01-31`, which sort in the order of time.
import { utcText } from "../contract/values/utc-text.ts";

const DAY_US = 86_400_000_000;
/** Day of what was there before the journal began. It sorts before all others. */
export const OPENING_DAY = "";
export const LAST_DAY = "9999-12-31";

/** Writes the UTC day of a time. */
export const dayOf = (timeUs: number): string => utcText(timeUs).slice(0, 10);

/** The inverse of `dayOf`. */
export function timeOf(text: string): number {
  const [year, month, day] = text.split("-").map(Number) as [number, number, number];
  let days = day - 1;
  for (let each = 1970; each < year; each++) days += isLeap(each) ? 366 : 365;
  for (let each = 1; each < month; each++) days += daysIn(year, each);
  return days * DAY_US;
}

/** Banks date a weekend's entries up to a week ahead. */
export const lastBookingDay = (nowUs: number): string => dayOf(nowUs + 7 * DAY_US);

export function isDay(text: string): boolean {
  const [, year, month, day] = /^([12]\d{3})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  return year !== undefined && day! >= 1 && day! <= daysIn(year, month!);
}

const isLeap = (year: number): boolean => year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);

const daysIn = (year: number, month: number): number =>
  [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
