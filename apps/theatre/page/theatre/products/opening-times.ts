import { quotasMax } from "@lockstep/domain/ticketing/ticketing-limits";

/** Name and opening times of a quota that admits. */
export interface Opening {
  readonly name: string;
  readonly opensAt: number;
  readonly closesAt: number;
}

const DAYS_MAX = 31;

type Naming = (time: Temporal.ZonedDateTime) => string;

const slotName: Naming = (time) => time.toPlainTime().toString({ smallestUnit: "minute" });
const weekdayName: Naming = (time) => time.toLocaleString("en-GB", { weekday: "long" });
const dateName: Naming = (time) =>
  time.toLocaleString("en-GB", { weekday: "long", day: "numeric", month: "long" });

/**
 * Divides an event into days. Each opens and closes at the same time of day, also across a change of the clocks. A day that
 * closes after midnight, as a festival's does, keeps the name of its evening.
 *
 * @param opensAt on the first day
 * @param closesAt on the last day
 */
export function daysBetween(opensAt: number, closesAt: number, timeZone: string): Opening[] {
  const [first, last] = [zoned(opensAt, timeZone), zoned(closesAt, timeZone)];
  const nightCount = Temporal.PlainTime.compare(last, first) <= 0 ? 1 : 0;
  const dayCount = first.toPlainDate().until(last.toPlainDate()).days + 1 - nightCount;
  if (dayCount > DAYS_MAX) {
    throw new RangeError(`A template has up to ${DAYS_MAX} days, and these dates span ${dayCount}.`);
  }
  const dayName = dayCount > 7 ? dateName : weekdayName;
  return Array.from({ length: dayCount }, (_, days) => ({
    name: dayName(first.add({ days })),
    opensAt: microsecondsOf(first.add({ days })),
    closesAt: microsecondsOf(last.subtract({ days: dayCount - 1 - days })),
  }));
}

/** Divides one day into time slots. The last one ends with the day, and may be shorter. */
export function slotsBetween(
  opensAt: number,
  closesAt: number,
  minutes: number,
  timeZone: string,
): Opening[] {
  if (closesAt > microsecondsOf(zoned(opensAt, timeZone).add({ days: 1 }))) {
    throw new RangeError("Enter the slots of one day. Add the other days afterwards, under “More dates”.");
  }
  const slotUs = minutes * 60_000_000;
  const slotCount = Math.ceil((closesAt - opensAt) / slotUs);
  if (slotCount > quotasMax) {
    throw new RangeError(`That makes ${slotCount} slots, and a day can have ${quotasMax}. Make them longer.`);
  }
  return Array.from({ length: slotCount }, (_, nth) => {
    const from = opensAt + nth * slotUs;
    const name = slotName(zoned(from, timeZone));
    return { name, opensAt: from, closesAt: Math.min(from + slotUs, closesAt) };
  });
}

/** Names a quota that now opens at `movedTo`. Only a name that states the time or day of its opening changes. */
export function movedName(
  { name, opensAt }: Omit<Opening, "closesAt">,
  movedTo: number,
  timeZone: string,
): string {
  const naming = [slotName, weekdayName, dateName].find((each) => each(zoned(opensAt, timeZone)) === name);
  return naming?.(zoned(movedTo, timeZone)) ?? name;
}

const zoned = (timeUs: number, timeZone: string): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Math.floor(timeUs / 1_000)).toZonedDateTimeISO(timeZone);

const microsecondsOf = ({ epochMilliseconds }: Temporal.ZonedDateTime): number => epochMilliseconds * 1_000;
