import type { VariableField } from "../contract.ts";

/*
 * A node replaces the text of a personal field by a token before it sequences the command: `~pii:17:…`, the number of the
 * person's key and the ciphertext. Services and projections see only the token, so they behave the same after the key is
 * destroyed. Logs from before a field was marked, and scenario tests, have plain text in its place.
 */

/** Person whose key `context.erase` destroys: one of their personal values, or the id that `of` names, as `{ holdId: 5 }`. */
export type Person = string | Readonly<Record<string, number>>;

export const TOKEN_PREFIX = "~pii:";
/** Source of a regular expression that matches a token. The group is the number of its key. */
export const TOKEN_PATTERN: string = `${TOKEN_PREFIX}(0|[1-9]\\d{0,8}):[\\w-]{38,}`;
const WHOLE_TOKEN = new RegExp(`^${TOKEN_PATTERN}$`);

/** Returns the number of a token's key; undefined for plain text. */
export function keyNumberOf(value: string): number | undefined {
  const number = value.startsWith(TOKEN_PREFIX) ? WHOLE_TOKEN.exec(value)?.[1] : undefined;
  return number === undefined ? undefined : Number(number);
}

/** Makes unmarked input safe to copy into a personal field, where a node would decrypt a token that somebody has typed. */
export const withoutTokens = (text: string): string => text.replaceAll(TOKEN_PREFIX, "~pii ");

export function isEncrypted(value: string): boolean {
  return keyNumberOf(value) !== undefined;
}

/** Returns a text that is equal for all personal values of one person, for comparisons and as the key of an index. */
export function personOf(value: string): string {
  const number = keyNumberOf(value);
  return number === undefined ? comparable(value) : `${TOKEN_PREFIX}${number}`;
}

/** Removes the differences of case and spacing, which do not make another person. */
export function comparable(text: string): string {
  return text.trim().replaceAll(/\s+/g, " ").toLowerCase();
}

/** Returns the most bytes that a text has in the log and in the state. */
export function storedBytesMax(field: VariableField<"utf8" | "data">): number {
  if (field.personal === undefined) return field.bytesMax;
  if ("format" in field) return 4 * field.bytesMax; // Each personal member of custom fields is a token of its own.
  const tokens = field.personal.byFirstLine === true ? 2 : 1;
  return Math.ceil(((field.bytesMax + 32 * tokens) * 4) / 3) + 12 * tokens;
}
