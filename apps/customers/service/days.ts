import { utcText } from "@lockstep/domain/contract/values/utc-text";
import { DAY_US, KEPT_DAYS } from "./model.ts";

/** Writes the UTC day of a time as `2027-01-31`. Such texts sort in the order of time. */
export const dayOf = (timeUs: number): string => utcText(timeUs).slice(0, 10);

/** The inverse of `dayOf`. */
export function timeOf(text: string): number {
  const [year, month, day] = text.split("-").map(Number) as [number, number, number];
  let days = day - 1;
  for (let each = 1970; each < year; each++) days += isLeap(each) ? 366 : 365;
  for (let each = 1; each < month; each++) days += daysIn(year, each);
  return days * DAY_US;
}

export const startOfDay = (timeUs: number): number => timeUs - (timeUs % DAY_US);

/** Records from before this time may be forgotten. */
export const keptSince = (nowUs: number): number => Math.max(0, nowUs - KEPT_DAYS * DAY_US);

export function isDay(text: string): boolean {
  const [, year, month, day] = /^([12]\d{3})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  return year !== undefined && day! >= 1 && day! <= daysIn(year, month!);
}

/** True for a day whose entries would be recognised if they came again. Banks date a weekend's entries up to a week ahead. */
export const isBookable = (text: string, nowUs: number): boolean =>
  isDay(text) && text >= dayOf(keptSince(nowUs)) && text <= dayOf(nowUs + 7 * DAY_US);

const isLeap = (year: number): boolean => year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);

const daysIn = (year: number, month: number): number =>
  [31, isLeap(year) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
