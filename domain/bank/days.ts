// Booking days are texts such as `2027-01-31`, which sort in the order of time.
import { utcText } from "../contract/values/utc-text.ts";

/** Day of what was there before the journal began. It sorts before all others. */
export const OPENING_DAY = "";
export const LAST_DAY = "9999-12-31";

/** Writes the UTC day of a time. */
export const dayOf = (timeUs: number): string => utcText(timeUs).slice(0, 10);

/** Banks date a weekend's entries up to a week ahead. */
export const lastBookingDay = (nowUs: number): string => dayOf(nowUs + 7 * 86_400_000_000);

export function isDay(text: string): boolean {
  const [, year, month, day] = /^([12]\d{3})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  return year !== undefined && day! >= 1 && day! <= daysIn(year, month!);
}

const isLeap = (year: number): boolean => year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);

const daysIn = (year: number, month: number): number =>
  [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
