import { readMoment } from "@lockstep/domain/contract/values/moment";
import { InvalidArgumentError } from "commander";
import { resolveInstant } from "./instants.ts";

/** The year 1973 in microseconds. A smaller number is a typing error, or has another unit. */
const MICROSECONDS_MIN = 1e14;

/** Reads an option's value. @returns microseconds since 1970. A date without a time is a day of UTC. */
export function momentOf(text: string): number {
  const moment = readMoment(text);
  if (typeof moment === "number" && moment >= MICROSECONDS_MIN) return moment;
  try {
    return resolveInstant(text, undefined, "reject").atUs; // The text may name its zone: [Europe/Berlin].
  } catch {
    throw new InvalidArgumentError(
      "it takes a date, 2026-01-31, or a time with its zone, 2026-01-31T09:30:00Z",
    );
  }
}
