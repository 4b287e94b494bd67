const MINUTE_MS = 60_000;

/**
 * Parses the value of a browser's date field, `2027-03-02T19:30`, by the clock of a hall. Of an hour that the clock
 * shows twice, it returns the first.
 *
 * @returns microseconds since 1970; undefined for an empty field, and for a time that the clock skips in spring
 */
export function readHallTime(text: string, timeZone: string): number | undefined {
  const shownMs = Date.parse(`${text}Z`);
  if (Number.isNaN(shownMs)) return undefined;
  // Clocks change by less than a day, so the two offsets are those before and after a change.
  const offsets = [-1, 1].map((days) => offsetMs(shownMs + days * 86_400_000, timeZone));
  const found = offsets
    .map((offset) => shownMs - offset)
    .filter((ms) => ms + offsetMs(ms, timeZone) === shownMs);
  return found.length === 0 ? undefined : Math.min(...found) * 1_000;
}

/**
 * Parses a date field that may be empty.
 *
 * @returns undefined for an empty field
 * @throws Error for a time that the clock of the hall skips
 */
export function chosenHallTime(text: string, timeZone: string): number | undefined {
  const timeUs = readHallTime(text, timeZone);
  if (timeUs !== undefined || text === "") return timeUs;
  throw new Error(`The clocks of ${timeZone} skip ${text.replace("T", " ")}. Choose another time.`);
}

/** Formats a time for a browser's date field by the clock of a hall. */
export function hallTimeValue(timeUs: number, timeZone: string): string {
  const ms = timeUs / 1_000;
  return new Date(ms + offsetMs(ms, timeZone)).toISOString().slice(0, 16);
}

/** Returns the time by which the clock of a place is ahead of UTC. */
function offsetMs(epochMs: number, timeZone: string): number {
  const text = new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" }).format(epochMs);
  const [, sign, hours, minutes] = /GMT([+-])(\d\d):(\d\d)/.exec(text) ?? [];
  if (sign === undefined) return 0;
  return Number(`${sign}1`) * (60 * Number(hours) + Number(minutes)) * MINUTE_MS;
}
