import { beginOf, DAY_US, type WallClock } from "@lockstep/domain/contract/values/wall-clock";
import { TimeZone } from "@lockstep/host/node/time-zone";

interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Clock of the venue, by which its days and months begin. */
export class VenueClock {
  readonly #timeZone: string | undefined;
  readonly #clock: WallClock = { offsetUs: (timeUs) => this.#zone.offsetAt(timeUs / 1_000) * 60_000_000 };

  /** @param timeZone such as `Europe/Berlin`; by default this machine's */
  constructor(timeZone?: string) {
    this.#timeZone = timeZone;
  }

  /** Loads the rules at the first use, so that a node starts without them. */
  get #zone(): TimeZone {
    return TimeZone.namedOrLocal(this.#timeZone);
  }

  /** @param month such as `2027-03` */
  month(month: string): TimeRange {
    const middleUs = Date.parse(`${month}-15T12:00Z`) * 1_000;
    const fromUs = beginOf("month", middleUs, this.#clock);
    return { fromUs, toUs: beginOf("month", middleUs + 31 * DAY_US, this.#clock) };
  }

  /** @param day such as `2027-03-02` */
  day(day: string): TimeRange {
    const noonUs = Date.parse(`${day}T12:00Z`) * 1_000 - this.#clock.offsetUs(Date.parse(day) * 1_000);
    const begin = (timeUs: number): number => beginOf({ lengthUs: DAY_US }, timeUs, this.#clock);
    return { fromUs: begin(noonUs), toUs: begin(noonUs + DAY_US) };
  }

  /** Day and time for tables: `2027-03-02 19:30`. @param timeZone of a hall, for the beginning of its show */
  text(timeUs: number, timeZone?: string): string {
    return TimeZone.namedOrLocal(timeZone ?? this.#timeZone).textAt(timeUs / 1_000);
  }
}
