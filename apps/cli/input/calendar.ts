import type { TimeZone } from "@lockstep/host/node/time-zone";
import { CalendarError } from "./calendar-error.ts";
import { type Disambiguation, resolve, zoneNamed } from "./instants.ts";
import { parseDate } from "./written-dates.ts";

/** Trading hours of a market: opening and closing times on certain days, in a time zone. */
export interface Calendar {
  /** Zone of the IANA data base: America/New_York. */
  readonly zone: string;
  /** 09:30; up to 24:00 for a session that ends at midnight. */
  readonly open: string;
  readonly close: string;
  /** True if a session closes on the day after it opened. */
  readonly isOvernight: boolean;
  /** ISO numbers, Monday is 1. */
  readonly days: ReadonlySet<number>;
  /** First date, 2026-03-02; `to` is the last one, included. */
  readonly from: string;
  readonly to: string;
  readonly holidays: ReadonlySet<string>;
  readonly disambiguation: Disambiguation;
}

/** A session as instants, which enter the log. */
export interface ResolvedSession {
  /** The date on which it opens. */
  readonly date: string;
  readonly opensAtUs: number;
  readonly closesAtUs: number;
  /** Time with the zone's offset, for display. */
  readonly opens: string;
  readonly closes: string;
  /** Remarks on times that the zone's clocks skip or repeat. */
  readonly notes: readonly string[];
}

const DAY_NAMES = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const SESSIONS_MAX = 1_000;

/**
 * Resolves a calendar into sessions with instants, by the zone rules known today. Governments change those rules, so
 * the log gets the instants and not the calendar.
 *
 * @throws CalendarError
 */
export function resolveCalendar(calendar: Calendar): ResolvedSession[] {
  const [open, close] = [parseTime(calendar.open, "--open"), parseTime(calendar.close, "--close")];
  const [from, to] = [parseDate(calendar.from, "--from"), parseDate(calendar.to, "--to")];
  const zone = zoneNamed(calendar.zone);
  if (!calendar.isOvernight && minutesOf(close) <= minutesOf(open)) {
    const advice = "add --overnight if it ends on the next day";
    throw new CalendarError(`--close is ${calendar.close}, not after --open, ${calendar.open}; ${advice}`);
  }
  if (Temporal.PlainDate.compare(from, to) > 0) {
    throw new CalendarError(`--to is ${calendar.to}, before --from, ${calendar.from}`);
  }
  const dates: Temporal.PlainDate[] = [];
  for (let date = from; Temporal.PlainDate.compare(date, to) <= 0; date = date.add({ days: 1 })) {
    if (!calendar.days.has(date.dayOfWeek) || calendar.holidays.has(date.toString())) continue;
    if (dates.length === SESSIONS_MAX) {
      throw new CalendarError(
        `there are more than ${SESSIONS_MAX} sessions until ${calendar.to}; choose an earlier --to`,
      );
    }
    dates.push(date);
  }
  const sessions = dates.map((date) => resolveSession(calendar, zone, date, open, close));
  sessions.forEach((session, n) => {
    const before = sessions[n - 1];
    if (before === undefined || before.closesAtUs <= session.opensAtUs) return;
    throw new CalendarError(`the session of ${before.date} is still open when that of ${session.date} opens`);
  });
  return sessions;
}

/** Parses `mon-fri`, `sat,sun` or `mon-wed,fri`. @throws CalendarError */
export function parseDays(text: string): Set<number> {
  const days = new Set<number>();
  for (const part of text.toLowerCase().split(",")) {
    const [first = "", last = first, ...rest] = part.split("-");
    const [begin, end] = [DAY_NAMES.indexOf(first), DAY_NAMES.indexOf(last)];
    if (begin < 0 || end < 0 || rest.length > 0) {
      throw new CalendarError(
        `"${part}" is not a day; write ${DAY_NAMES.join(", ")}, or a range such as mon-fri`,
      );
    }
    for (let day = begin; ; day = (day + 1) % 7) {
      days.add(day + 1);
      if (day === end) break;
    }
  }
  return days;
}

interface WallTime {
  readonly days: number;
  readonly time: Temporal.PlainTime;
}

const minutesOf = ({ days, time }: WallTime): number => (days * 24 + time.hour) * 60 + time.minute;

function resolveSession(
  calendar: Calendar,
  zone: TimeZone,
  date: Temporal.PlainDate,
  open: WallTime,
  close: WallTime,
): ResolvedSession {
  const { disambiguation, isOvernight } = calendar;
  const opening = date.add({ days: open.days }).toPlainDateTime(open.time);
  const closing = date.add({ days: close.days + (isOvernight ? 1 : 0) }).toPlainDateTime(close.time);
  const [opens, closes] = [resolve(opening, zone, disambiguation), resolve(closing, zone, disambiguation)];
  const [opensAtUs, closesAtUs] = [opens.ms * 1_000, closes.ms * 1_000];
  if (closesAtUs <= opensAtUs) {
    throw new CalendarError(
      `on ${date.toString()} the session would close at ${closes.text}, not after it opens at ${opens.text}`,
    );
  }
  const notes = [...opens.notes, ...closes.notes];
  return { date: date.toString(), opensAtUs, closesAtUs, opens: opens.text, closes: closes.text, notes };
}

function parseTime(text: string, option: string): WallTime {
  const match = /^(\d\d?):(\d\d)$/.exec(text.trim());
  const [hour, minute] = [Number(match?.[1]), Number(match?.[2])];
  const isMidnight = hour === 24 && minute === 0;
  if (match === null || minute > 59 || (hour > 23 && !isMidnight)) {
    throw new CalendarError(`${option} is "${text}"; write a time of day, such as 09:30, up to 24:00`);
  }
  return { days: isMidnight ? 1 : 0, time: new Temporal.PlainTime(isMidnight ? 0 : hour, minute) };
}
