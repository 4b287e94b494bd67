import type { VariableField } from "../contract.ts";

/*
 * A node replaces the text of a personal field by a token before it sequences the command: `~pii:17:…`, the number of the
 * person's key and the ciphertext. Services and projections see only the token, so they behave the same after the key is
 * destroyed. It may end with the number of a lookup key in six digits of base 36: `~pii:17:…@00000i`. Logs from before a field was marked, and scenario tests, have plain text in its place.
 */

/**
 * Person whose key `context.erase` destroys: one of their personal values, or the id that `of` names, as `{ holdId: 5 }`. An id
 * belongs to its service, unless its name has a dot: all services share the key of `{ "accounts.ownerId": 5 }`.
 */
export type Person = string | Readonly<Record<string, number>>;

/** A personal text of a request that a node is about to encrypt. It is not blank. */
export interface EnteredText {
  /** Such as `SaveAddress.street`. */
  readonly path: string;
  readonly text: string;
  /** Active version of the service. */
  readonly version?: number;
  /** Returns an id, a text, or a one-byte enum or set of the same request; undefined if it is absent, blank or 0. */
  readonly sibling: (name: string) => string | number | undefined;
}

/** What a service decides about such a text. Its mark decides the rest. */
export interface TextHandling {
  /** Replaces the text: by its canonical form, or by "" so that the handler rejects it. */
  readonly text?: string;
  /** True to log it unencrypted, as is needed to find a value that the state has from before the mark. */
  readonly isPlain?: boolean;
  /** Name under which hooks get it. It is logged unencrypted if a service has that name in `plainTexts`. */
  readonly inHooksAs?: string;
  /** False to log it unencrypted unless the person that `of` names here has a key already. */
  readonly getsKey?: boolean;
  /** Replaces the mark's `of`. A text here identifies the person exactly as it is, and only under this name. */
  readonly of?: readonly [name: string, id: number | string] | undefined;
  /**
   * True to also name, beside the key that `of` chooses, the one that the mark would have. `personOf` compares that lookup key,
   * so a person is still found under all their keys. `erase` of the token destroys only the chosen one.
   */
  readonly hasLookupKey?: boolean;
}

export const TOKEN_PREFIX = "~pii:";
/** Source of a regular expression that matches a token. The group is the number of its key. */
export const TOKEN_PATTERN: string = `${TOKEN_PREFIX}(0|[1-9]\\d{0,8}):[\\w-]{38,}(?:@[\\da-z]{6})?`;
const WHOLE_TOKEN = new RegExp(`^${TOKEN_PATTERN}$`);

/** Returns the number of a token's key; undefined for plain text. */
export function keyNumberOf(value: string): number | undefined {
  const number = value.startsWith(TOKEN_PREFIX) ? WHOLE_TOKEN.exec(value)?.[1] : undefined;
  return number === undefined ? undefined : Number(number);
}

/** Returns the number of the key by which a token's person is found: its lookup key, or else its own. */
export function lookupNumberOf(value: string): number | undefined {
  const [number, at] = [keyNumberOf(value), value.lastIndexOf("@")];
  return number === undefined || at < 0 ? number : Number.parseInt(value.slice(at + 1), 36);
}

/** Returns a token without a text, which stands for a key in `erase` and `personOf`. */
export const tokenOfKey = (number: number): string => `${TOKEN_PREFIX}${number}:${"0".repeat(38)}`;

/** Makes unmarked input safe to copy into a personal field, where a node would decrypt a token that somebody has typed. */
export const withoutTokens = (text: string): string => text.replaceAll(TOKEN_PREFIX, "~pii ");

export function isEncrypted(value: string): boolean {
  return keyNumberOf(value) !== undefined;
}

/** Returns a text that is equal for all personal values of one person, for comparisons and as the key of an index. */
export function personOf(value: string): string {
  const number = lookupNumberOf(value);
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
