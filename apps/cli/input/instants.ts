import { TimeZone } from "@lockstep/host/node/time-zone";
import { CalendarError } from "./calendar-error.ts";

/**
 * Meaning of a time of day that a zone skips, or has twice. "compatible" follows common calendars: the later instant
 * for a skipped time, the earlier one for a time that occurs twice.
 */
export const DISAMBIGUATIONS = ["compatible", "earlier", "later", "reject"] as const;
export type Disambiguation = (typeof DISAMBIGUATIONS)[number];

/**
 * Resolves a written time, such as the beginning of a sale, into an instant.
 * @param text 2026-03-08T10:00, a time in the zone; or with an offset or a zone of its own, 2026-03-08T10:00+01:00
 * @param zoneName optional if the text has a zone; it must not contradict the text
 * @returns microseconds since 1970, and remarks on the time
 * @throws CalendarError
 */
export function resolveInstant(
  text: string,
  zoneName: string | undefined,
  disambiguation: Disambiguation,
): { atUs: number; notes: readonly string[] } {
  const { wall: wallText = "", offset, ownZone } = INSTANT.exec(text.trim())?.groups ?? {};
  let wall: Temporal.PlainDateTime;
  try {
    wall = Temporal.PlainDateTime.from(wallText, { overflow: "reject" });
  } catch {
    throw new CalendarError(`"${text}" is not a date and time; write 2026-03-08T10:00`);
  }
  const exactMs = offset === undefined ? undefined : instantAt(wall, offset);
  const times = [ownZone, zoneName].flatMap((name) =>
    name === undefined ? [] : [{ name, ...resolve(wall, zoneNamed(name), disambiguation, exactMs) }],
  );
  const ms = exactMs ?? times[0]?.ms;
  if (ms === undefined) throw new CalendarError(`"${text}" has no time zone; add --zone America/New_York`);
  const other = times.find((time) => time.ms !== ms);
  if (other !== undefined) {
    throw new CalendarError(`"${text}" is ${other.text} in ${other.name}: remove the wrong zone`);
  }
  return { atUs: ms * 1_000, notes: times[0]?.notes ?? [] };
}

/** Warns of zones with a fixed offset, which users confuse with the time of a place. */
export function notesOfZone(name: string, atUs: number): string[] {
  const zone = zoneNamed(name);
  const isPlace = !/^([A-Z]{3}|Etc\/.*)$/.test(zone.name) || /UTC|UCT/.test(zone.name);
  const time = zone.at(atUs / 1_000);
  const { offset } = time;
  if (isPlace || time.add({ months: 6 }).offset !== offset) return [];
  return [`${name} is ${offset} all year; if clocks change there, use the zone of a place: America/New_York`];
}

export interface Resolved {
  /** Milliseconds since 1970. */
  readonly ms: number;
  readonly text: string;
  readonly notes: readonly string[];
}

/**
 * Converts a wall-clock time into an instant.
 *
 * @param exactMs selects one of two instants that the clock shows as the same time
 * @throws CalendarError when the zone skips the time or has it twice, and no choice was given
 */
export function resolve(
  wall: Temporal.PlainDateTime,
  zone: TimeZone,
  disambiguation: Disambiguation,
  exactMs?: number,
): Resolved {
  const [earlier, later] = (["earlier", "later"] as const).map(
    (choice) => wall.toZonedDateTime(zone.name, { disambiguation: choice }).epochMilliseconds,
  );
  const isSkipped = !wall.equals(zone.at(earlier));
  const inZone = (ms: number): string =>
    zone.at(ms).toString({ smallestUnit: "minute", timeZoneName: "never" });
  if (exactMs !== undefined && !isSkipped && [earlier, later].includes(exactMs)) {
    return { ms: exactMs, text: inZone(exactMs), notes: [] };
  }
  const minute = wall.toString({ smallestUnit: "minute" });
  const what = `${minute} ${isSkipped ? "does not exist" : "occurs twice"} in ${zone.name}`;
  if (earlier !== later && disambiguation === "reject") {
    throw new CalendarError(
      `${what}: ${inZone(earlier)} and ${inZone(later)} are nearest; add --disambiguation earlier or later, or choose another time`,
    );
  }
  const isLater = disambiguation === "later" || (disambiguation === "compatible" && isSkipped);
  const ms = isLater ? later : earlier;
  const notes = earlier === later ? [] : [`${what}: taken as ${inZone(ms)} (${disambiguation})`];
  return { ms, text: inZone(ms), notes };
}

/** @param offset Z, +01:00, +0100 or +01. @returns milliseconds since 1970 */
function instantAt(wall: Temporal.PlainDateTime, offset: string): number {
  return Temporal.Instant.from(`${wall.toString()}${offset.toUpperCase()}`).epochMilliseconds;
}

/** A time of day, or a date alone, which is its midnight; an offset, and a zone in brackets, may follow. */
const INSTANT =
  /^(?<wall>\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?)(?<offset>Z|[+-]\d\d(?::?\d\d)?)?(?:\[(?<ownZone>[^\]=]+)\])?$/i;

/** @throws CalendarError */
export function zoneNamed(name: string): TimeZone {
  const zone = TimeZone.named(name);
  if (zone !== undefined) return zone;
  throw new CalendarError(
    `there is no zone "${name}"; write one of the IANA database, such as America/New_York`,
  );
}
