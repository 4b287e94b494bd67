import { dayOf, isDay, lastBookingDay } from "@lockstep/domain/bank/days";
import { DAY_US, KEPT_DAYS } from "./model.ts";

export { dayOf, isDay, lastBookingDay };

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

/** True for a day whose entries would be recognised if they came again. */
export const isBookable = (text: string, nowUs: number): boolean =>
  isDay(text) && text >= dayOf(keptSince(nowUs)) && text <= lastBookingDay(nowUs);
