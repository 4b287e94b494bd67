import { ICalCalendar, ICalCalendarMethod, ICalEventStatus } from "ical-generator";

/** A show in a guest's calendar. */
export interface CalendarEntry {
  readonly showId: number;
  readonly name: string;
  /** Hall and address. */
  readonly place: string;
  /** Microseconds since 1970. */
  readonly startsAt: number;
  readonly endsAt?: number | undefined;
  /** The guest's products with their times, a line each; empty for seats. */
  readonly description?: string;
  readonly isCancelled: boolean;
  /** Address of the guest's tickets. */
  readonly url: string;
}

export interface Organiser {
  readonly name: string;
  readonly email: string;
}

/** Sequence numbers have 31 bits. */
const COUNTED_FROM_MS = Date.UTC(2020);

/**
 * Writes an iCalendar file. A later file for the same show moves or cancels the entry: it has the same UID and a higher
 * sequence number, the seconds since 2020. Times are in UTC, which every calendar reads alike on both sides of a change
 * of the clocks.
 *
 * @param nowMs time of the file, milliseconds since 1970
 */
export function calendarFile(entries: readonly CalendarEntry[], organizer: Organiser, nowMs: number): string {
  const isCancelled = entries.every((entry) => entry.isCancelled);
  const calendar = new ICalCalendar({
    prodId: { company: organizer.name, product: "tickets" },
    method: isCancelled ? ICalCalendarMethod.CANCEL : ICalCalendarMethod.PUBLISH,
  });
  const [, domain] = organizer.email.split("@");
  for (const { showId, name, place, startsAt, endsAt, description, isCancelled: isOff, url } of entries) {
    calendar.createEvent({
      id: `show-${showId}@${domain}`,
      sequence: Math.floor((nowMs - COUNTED_FROM_MS) / 1_000),
      stamp: new Date(nowMs),
      start: new Date(startsAt / 1_000),
      ...(endsAt !== undefined && { end: new Date(endsAt / 1_000) }),
      ...(description && { description }),
      summary: name,
      location: place,
      url,
      organizer: { ...organizer, name: organizer.name.replaceAll('"', "'") }, // A parameter cannot contain quotes.
      status: isOff ? ICalEventStatus.CANCELLED : ICalEventStatus.CONFIRMED,
    });
  }
  return calendar.toString();
}
