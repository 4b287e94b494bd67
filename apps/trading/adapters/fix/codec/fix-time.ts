import { MINUS, POINT, wholeIn } from "./wire.ts";

/** Characters of a UTCTimestamp up to its second. */
const SECOND_LENGTH = 17;
const FRACTION_DIGITS_MAX = 9;
const COLON = 58;

/** Most times are of the same day as the last one, and a Date takes longer than all other fields of a message. */
const lastDay = { digits: NaN, ms: NaN };

/** Writes a UTCTimestamp, such as `20261221-09:30:00.125`. */
export function writeTime(ms: number): string {
  const text = new Date(ms).toISOString();
  return `${text.slice(0, 4)}${text.slice(5, 7)}${text.slice(8, 10)}-${text.slice(11, 23)}`;
}

/** Hot path. @returns milliseconds since 1970; undefined if the text is no UTCTimestamp */
export function readTime(text: string): number | undefined {
  if (text.length < SECOND_LENGTH || text.charCodeAt(8) !== MINUS) return undefined;
  if (text.charCodeAt(11) !== COLON || text.charCodeAt(14) !== COLON) return undefined;
  const hour = wholeIn(text, 9, 11);
  const minute = wholeIn(text, 12, 14);
  const second = wholeIn(text, 15, 17);
  if (!(hour < 24 && minute < 60 && second < 60)) return undefined;
  const ms = dayOf(text) + ((hour * 60 + minute) * 60 + second) * 1_000 + millisecondOf(text);
  return Number.isNaN(ms) ? undefined : ms;
}

/** @returns NaN for a day that does not exist */
function dayOf(text: string): number {
  const digits = wholeIn(text, 0, 8);
  if (Number.isNaN(digits)) return NaN;
  if (digits === lastDay.digits) return lastDay.ms;
  const iso = `${text.slice(0, 4)}-${text.slice(4, 6)}-${text.slice(6, 8)}T00:00:00.000Z`;
  const ms = Date.parse(iso);
  lastDay.digits = digits;
  // Some engines take 31 February for 3 March.
  lastDay.ms = Number.isNaN(ms) || new Date(ms).toISOString() !== iso ? NaN : ms;
  return lastDay.ms;
}

/** @returns NaN unless the second has no fraction, or one of 3 to 9 digits */
function millisecondOf(text: string): number {
  const { length } = text;
  if (length === SECOND_LENGTH) return 0;
  const from = SECOND_LENGTH + 1;
  const isFraction = text.charCodeAt(SECOND_LENGTH) === POINT && length <= from + FRACTION_DIGITS_MAX;
  if (!isFraction || (length > from + 3 && Number.isNaN(wholeIn(text, from + 3)))) return NaN;
  return wholeIn(text, from, from + 3);
}
