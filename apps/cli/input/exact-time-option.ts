import { InvalidArgumentError } from "commander";
import { momentOf } from "./moment-option.ts";

const EXAMPLES = "2026-01-31T09:30:00Z, 2026-01-31T10:30+01:00 or 2026-01-31T10:30[Europe/Berlin]";

/**
 * Reads an option's value that must name an instant: unlike `momentOf`, it guesses no midnight for a date.
 *
 * @returns microseconds since 1970
 */
export function exactTimeOf(text: string): number {
  // PostgreSQL and `date` put a space before the zone.
  const written = text
    .trim()
    .replace(/ ?(?:UTC|GMT)$/i, "Z")
    .replace(/ (?=[-+Z[])/i, "");
  if (/^\d{4}-\d\d-\d\d(?:[T ][\d:.,]+)?$/i.test(written)) {
    const lacking = written.includes(":") ? "zone" : "time of day and no zone";
    throw new InvalidArgumentError(`it has no ${lacking}: write ${EXAMPLES}`);
  }
  try {
    return momentOf(written);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(`it takes a time that exists once, with its zone: ${EXAMPLES}`);
  }
}
