import { UnitError } from "@lockstep/client";
import { dateOf } from "@lockstep/gateway/http/csv";

/** In a URL that was typed by hand, the plus of a zone is read as a space. */
const MOMENT =
  /^(?<date>\d{4}-\d\d-\d\d)(?:[T ](?<time>\d\d:\d\d(?::\d\d)?)(?:\.(?<part>\d{1,6}))?(?<zone>Z|[-+ ]\d\d:?\d\d))?$/i;
const EXPECTED = "a date, 2026-01-31, or a time with its zone, 2026-01-31T09:30:00Z";

/**
 * Reads a moment as people write it.
 *
 * @returns microseconds since 1970; of a date without a time, those of its midnight in UTC
 * @throws UnitError also for a day that no month has
 */
export function readMoment(text: string | number): number {
  const { date, time = "00:00", part = "", zone = "Z" } = MOMENT.exec(String(text).trim())?.groups ?? {};
  const dayMs = Date.parse(`${date}T00:00Z`);
  const isDay = date !== undefined && dayMs >= 0 && new Date(dayMs).toISOString().startsWith(date);
  const ms = Date.parse(`${date}T${time}${zone.toUpperCase().replace(" ", "+")}`);
  if (!isDay || Number.isNaN(ms)) throw new UnitError("time", text, EXPECTED);
  return ms * 1_000 + Number(part.padEnd(6, "0"));
}

/**
 * Writes microseconds since 1970 in UTC.
 *
 * @param isTable as spreadsheets take a date, to the second: `2026-01-31 09:30:00`, not `2026-01-31T09:30:00.000000Z`
 */
export function writeMoment(us: number, isTable = false): string {
  const text = dateOf(us);
  return isTable ? text.slice(0, 19).replace("T", " ") : text;
}
