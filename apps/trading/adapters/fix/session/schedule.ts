const DAY_MS = 86_400_000;
/** Time before the daily reset at which a session ends. An engine drops the reports that arrive after its own reset. */
export const CLOSING_MS = 2_000;
/** Time by which the log's clock may lag behind a gateway's. */
const CLOCK_SLACK_MS = 200;

/** Reads `HH:MM` or `HH:MM:SS` in UTC. @returns milliseconds after midnight @throws Error that says what it takes */
export function readTimeOfDay(text: string): number {
  const parts = /^([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?$/.exec(text);
  if (parts === null) throw new Error("it takes a time of day in UTC, such as 00:00 or 21:30:00");
  return ((Number(parts[1]) * 60 + Number(parts[2])) * 60 + Number(parts[3] ?? 0)) * 1_000;
}

/** Returns the first moment after a time at which the sequence numbers are reset. */
function nextResetMs(afterMs: number, resetTimeMs: number): number {
  return resetTimeMs + (Math.floor((afterMs - resetTimeMs) / DAY_MS) + 1) * DAY_MS;
}

/** Times between which a session's numbers are valid. */
export interface SessionDay {
  readonly beganMs: number;
  readonly endsMs: number;
}

/** Returns the day of numbers that began at a time; an endless one without a schedule, or if that time is unknown. */
export function dayOf(beganMs: number, resetTimeMs: number | undefined): SessionDay {
  if (resetTimeMs === undefined || beganMs === 0) return { beganMs: 0, endsMs: Infinity };
  const endsMs = nextResetMs(beganMs, resetTimeMs);
  return { beganMs: endsMs - DAY_MS, endsMs };
}

/** Returns how long a Logon with new numbers waits for the next day; 0 unless the present one is closing. */
export function msUntilOpening(nowMs: number, resetTimeMs: number | undefined): number {
  const restMs = dayOf(nowMs - CLOCK_SLACK_MS, resetTimeMs).endsMs + CLOCK_SLACK_MS - nowMs;
  return restMs <= CLOSING_MS + 2 * CLOCK_SLACK_MS ? restMs : 0;
}
