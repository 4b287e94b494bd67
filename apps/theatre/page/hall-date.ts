import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { formatTime } from "@lockstep/web/page/units/time.ts";

/**
 * Formats the date of a show by the clock of its hall: `Sat 16 January at 19:30`.
 *
 * @param timeZone of the hall; without one, the text names the zone of its time
 */
export function hallDateText(timeUs: number, timeZone: string | undefined): string {
  const parts = {
    weekday: "short",
    day: "numeric",
    month: "long",
    hour: "2-digit",
    minute: "2-digit",
  } as const;
  if (!timeZone) return formatTime({ ...parts, timeZoneName: "short" }, timeUs);
  try {
    return formatTime({ ...parts, timeZone }, timeUs);
  } catch {
    return hallDateText(timeUs, undefined); // This browser does not know the zone.
  }
}

/** Formats opening times: `Sat 16 January at 09:00 to 18:00`. The end has a date unless it is within a day. */
export function openingText(opensAt: number, closesAt: number, timeZone: string | undefined): string {
  const end =
    timeZone && closesAt - opensAt < DAY_US
      ? formatTime({ hour: "2-digit", minute: "2-digit", timeZone }, closesAt)
      : hallDateText(closesAt, timeZone);
  return `${hallDateText(opensAt, timeZone)} to ${end}`;
}
