/** Deepest nesting of arrays and objects. The contracts' messages have less than ten levels. */
export const JSON_DEPTH_MAX = 64;
/** Most array elements and object members in one text: one for each byte of the largest command. */
export const JSON_VALUES_MAX = 65_536;
/** Most characters outside of string values. Only those, such as a file in Base64, are cheap to read at any length. */
export const JSON_SYNTAX_LENGTH_MAX = 1_048_576;

/**
 * Reads JSON from outside. Unlike `JSON.parse`, it refuses an object that has a member twice, and text that is too deep or has
 * too many values: 13 MB of brackets become a gigabyte of arrays. One scan finds that out before anything is allocated.
 *
 * @throws SyntaxError that also names syntax which other languages have and JSON lacks
 */
export function parseJson(text: string): unknown {
  const outline = outlineOf(text, JSON_VALUES_MAX, JSON_SYNTAX_LENGTH_MAX);
  const value = parseOutlined(text, outline);
  if (outline.decimals !== undefined) noteDecimals(value, withDecimalsAsText(text, outline.decimals));
  return value;
}

/** Reads a JSON object from outside. @returns undefined for any other text; the caller's refusal shows the expected form */
export function parseJsonObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value = parseJson(text);
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    return isObject ? (value as Record<string, unknown>) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * Reads the user's own JSON like `parseJson`, of any size, and returns numbers with a point as text: `45.00`
 * stays `45.00`.
 */
export function parseWithDecimals(text: string): unknown {
  const outline = outlineOf(text, Infinity, Infinity);
  const value = parseOutlined(text, outline);
  return outline.decimals === undefined ? value : withDecimalsAsText(text, outline.decimals);
}

/**
 * Returns the text of a number that was written with a point: JavaScript reads 45.00 as 45, and keeps about
 * 15 digits.
 *
 * @param holder an object that `parseJson` made
 */
export function writtenDecimal(holder: object, name: string): string | undefined {
  return decimals.get(holder)?.get(name);
}

/** Copies the texts of decimals to an object that has another one's members. */
export function keepDecimals(from: object, to: object): void {
  const kept = decimals.get(from);
  if (kept !== undefined) decimals.set(to, kept);
}

const decimals = new WeakMap<object, Map<string, string>>();

/** What a text has outside of its strings, if it is well-formed. */
interface Outline {
  /** Members of all objects. */
  readonly members: number;
  /** Places of the decimal points; undefined if there is none, as in most requests. */
  readonly decimals: readonly number[] | undefined;
}

/** Scans a text that may be malformed. Every request passes here. @throws SyntaxError beyond a limit */
function outlineOf(text: string, valuesMax: number, syntaxLengthMax: number): Outline {
  let depth = 0;
  let values = 0;
  let members = 0;
  /** Characters of the last string, and of all that are no names. */
  let lastLength = 0;
  let stringsLength = 0;
  let points: number[] | undefined;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (at - stringsLength >= syntaxLengthMax) {
      throw new SyntaxError(`it has more than ${syntaxLengthMax} characters outside of string values`);
    }
    if (code === QUOTE) {
      lastLength = endOfString(text, at) - at;
      stringsLength += lastLength;
      at += lastLength;
    } else if (code === COLON) {
      members++;
      stringsLength -= lastLength;
      lastLength = 0;
    } else if (code === CLOSING_BRACE || code === CLOSING_BRACKET) depth--;
    else if (code === POINT) {
      if ((points ??= []).push(at) > valuesMax) throw tooMany(valuesMax);
    } else if (code === COMMA || code === OPENING_BRACE || code === OPENING_BRACKET) {
      if (++values > valuesMax) throw tooMany(valuesMax);
      if (code !== COMMA && ++depth > JSON_DEPTH_MAX) {
        throw new SyntaxError(`it is nested more than ${JSON_DEPTH_MAX} levels deep`);
      }
    }
  }
  return { members, decimals: points };
}

function tooMany(valuesMax: number): SyntaxError {
  return new SyntaxError(`it has more than ${valuesMax} values`);
}

/** `JSON.parse` silently keeps the last of two equal members. Their names are compared only if some are missing. */
function parseOutlined(text: string, { members }: Outline): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const found = foreignIn(text.slice(0, EXPLAINED_LENGTH_MAX));
    throw found === undefined ? error : new SyntaxError(`${found} (${(error as Error).message})`);
  }
  if (membersOf(value) === members) return value;
  const name = JSON.stringify(repeatedName(text).slice(0, SHOWN_MAX));
  throw new SyntaxError(`member ${name} appears twice in one object`);
}

/** @param points places of the decimal points in well-formed JSON */
function withDecimalsAsText(text: string, points: readonly number[]): unknown {
  let [marked, end] = ["", 0];
  for (const point of points) {
    let begin = point;
    while (isOfNumber(text.charCodeAt(begin - 1))) begin--;
    marked += text.slice(end, begin);
    for (end = point + 1; isOfNumber(text.charCodeAt(end));) end++;
    marked += `"${text.slice(begin, end)}"`;
  }
  return JSON.parse(marked + text.slice(end));
}

/** True for a digit, a sign, `e` and `E`. */
function isOfNumber(code: number): boolean {
  return (code >= 0x30 && code <= 0x39) || code === 0x2d || code === 0x2b || code === 0x65 || code === 0x45;
}

/**
 * Remembers the text of every number with a point.
 * @param marked the same value with text in place of these numbers
 */
function noteDecimals(value: unknown, marked: unknown): void {
  const waiting = [[value, marked]];
  while (waiting.length > 0) {
    const [holder, alike] = waiting.pop() as [object, object];
    if (typeof holder !== "object" || holder === null) continue;
    let written: Map<string, string> | undefined;
    for (const name of Array.isArray(alike) ? alike.keys() : Object.keys(alike)) {
      const part = (holder as Readonly<Record<string, unknown>>)[name];
      const text = (alike as Readonly<Record<string, unknown>>)[name];
      if (typeof part === "object") waiting.push([part, text]);
      if (typeof part !== "number" || typeof text !== "string") continue;
      (written ??= new Map()).set(String(name), text);
    }
    if (written !== undefined) decimals.set(holder, written);
  }
}

const SHOWN_MAX = 60;
/** Part of a malformed text that is searched for foreign syntax. */
const EXPLAINED_LENGTH_MAX = 65_536;

/**
 * Syntax of JavaScript, Python, settings files and word processors that JSON lacks, by its look outside of
 * strings.
 */
const FOREIGN: readonly (readonly [RegExp, string])[] = [
  [/\/[/*]|#/, "JSON has no comments"],
  [/[\u2018-\u201f]/, 'typographic quotation marks, not "'],
  [/['`]/, 'other quotation marks than "'],
  [/[\u00a0\u2007\u200b\u202f]/, "a non-breaking space, as pasted text has: type it again"],
  [/,\s*[}\]]/, "a comma before a closing bracket"],
  [
    /\b(?:True|False|None|NaN|Infinity|undefined)\b/,
    "JSON has no such word, but true, false, null and numbers",
  ],
  [/[{,]\s*[\w$]+\s*:/, "the name of a member without quotation marks"],
  [/^\s*$/, "there is no text"],
];

/** Finds the first such syntax in text that is not JSON. */
function foreignIn(text: string): string | undefined {
  let outside = "";
  for (let at = 0; at < text.length; at++) {
    outside += text[at];
    if (text.charCodeAt(at) === QUOTE) at = endOfString(text, at);
  }
  const found = FOREIGN.map(([form, what]) => ({ at: outside.search(form), what })).filter(
    ({ at }) => at >= 0,
  );
  return found.sort((one, other) => one.at - other.at)[0]?.what;
}

/** Counts the members of all nested objects. */
function membersOf(value: unknown): number {
  let count = 0;
  const waiting = [value];
  while (waiting.length > 0) {
    const next = waiting.pop();
    if (typeof next !== "object" || next === null) continue;
    const parts: readonly unknown[] = Array.isArray(next) ? next : Object.values(next);
    if (parts !== next) count += parts.length;
    for (const part of parts) if (typeof part === "object") waiting.push(part);
  }
  return count;
}

/** Finds the first name that an object has twice; the text must have such an object. */
function repeatedName(text: string): string {
  /** Names so far in each object around the current place. */
  const open: Set<string>[] = [];
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === "{") open.push(new Set());
    if (char === "}") open.pop();
    if (char !== '"') continue;
    const end = endOfString(text, at);
    if (/^\s*:/.test(text.slice(end + 1, end + SHOWN_MAX))) {
      const name = JSON.parse(text.slice(at, end + 1)) as string; // "a" may also be written "\u0061".
      const names = open.at(-1);
      if (names?.has(name)) return name;
      names?.add(name);
    }
    at = end;
  }
  return "";
}

/**
 * @returns the place of the quotation mark that ends the string beginning at `at`; the text's end if there is
 * none
 */
function endOfString(text: string, at: number): number {
  const quote = text.indexOf('"', at + 1);
  if (quote < 0) return text.length;
  if (text.charCodeAt(quote - 1) !== BACKSLASH) return quote;
  let end = at + 1;
  for (; end < text.length && text.charCodeAt(end) !== QUOTE; end++) {
    if (text.charCodeAt(end) === BACKSLASH) end++;
  }
  return end;
}

const QUOTE = 0x22;
const COMMA = 0x2c;
const POINT = 0x2e;
const COLON = 0x3a;
const OPENING_BRACKET = 0x5b;
const CLOSING_BRACKET = 0x5d;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;
const BACKSLASH = 0x5c;
