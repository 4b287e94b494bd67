import { TimeZone } from "@lockstep/host/node/time-zone";

interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Clock of the venue, by which its days and months begin. */
export class VenueClock {
  readonly #zone: TimeZone;

  /** @param timeZone such as `Europe/Berlin`; by default this machine's */
  constructor(timeZone?: string) {
    this.#zone = TimeZone.namedOrLocal(timeZone);
  }

  /** @param month such as `2027-03` */
  month(month: string): TimeRange {
    return this.#range(`${month}-01`, { months: 1 });
  }

  /** @param day such as `2027-03-02` */
  day(day: string): TimeRange {
    return this.#range(day, { days: 1 });
  }

  /** Such as `2027-03-02`. */
  dayOf(timeUs: number): string {
    return this.#zone
      .at(timeUs / 1_000)
      .toPlainDate()
      .toString();
  }

  /** Day and time for tables: `2027-03-02 19:30`. @param timeZone of a hall, for the beginning of its show */
  text(timeUs: number, timeZone?: string): string {
    return (timeZone === undefined ? this.#zone : TimeZone.namedOrLocal(timeZone)).textAt(timeUs / 1_000);
  }

  #range(firstDay: string, length: Temporal.DurationLike): TimeRange {
    const first = Temporal.PlainDate.from(firstDay);
    const beginUs = (day: Temporal.PlainDate): number =>
      day.toZonedDateTime(this.#zone.name).epochMilliseconds * 1_000;
    return { fromUs: beginUs(first), toUs: beginUs(first.add(length)) };
  }
}
