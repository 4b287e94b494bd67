import { dayOf, isDay, lastBookingDay, timeOf } from "@lockstep/domain/bank/days";
import { DAY_US, KEPT_DAYS } from "./model.ts";

export { dayOf, isDay, lastBookingDay, timeOf };

export const startOfDay = (timeUs: number): number => timeUs - (timeUs % DAY_US);

/** Records from before this time may be forgotten. */
export const keptSince = (nowUs: number): number => Math.max(0, nowUs - KEPT_DAYS * DAY_US);

/** True for a day whose entries would be recognised if they came again. */
export const isBookable = (text: string, nowUs: number): boolean =>
  isDay(text) && text >= dayOf(keptSince(nowUs)) && text <= lastBookingDay(nowUs);
