/**
 * Reads JSON like `JSON.parse`, and refuses an object that has a member twice, of which `JSON.parse` silently
 * keeps the last. Every request passes here, so the function only counts members, and compares names if some
 * are missing.
 *
 * @throws SyntaxError that also names syntax which other languages have and JSON lacks
 */
export function parseJson(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const found = foreignIn(text);
    throw found === undefined ? error : new SyntaxError(`${found} (${(error as Error).message})`);
  }
  const members = membersOf(value);
  if (colonsAnywhereIn(text) === members || colonsIn(text) === members) {
    if (DECIMAL.test(text)) noteDecimals(value, withDecimalsAsText(text));
    return value;
  }
  const name = JSON.stringify(repeatedName(text).slice(0, SHOWN_MAX));
  throw new SyntaxError(`member ${name} appears twice in one object`);
}

/** Reads JSON like `parseJson`, and returns numbers with a point as text: `45.00` stays `45.00`. */
export function parseWithDecimals(text: string): unknown {
  const value = parseJson(text);
  return DECIMAL.test(text) ? withDecimalsAsText(text) : value;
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
/** Matches a number with a point, probably outside of a string: most requests have none. */
const DECIMAL = /[\s:,[]-?\d+\.\d/;

function withDecimalsAsText(text: string): unknown {
  // The pattern finds every string and number whole, so that each character is scanned once.
  const marked = text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/gs, (found) =>
    found.startsWith('"') || !found.includes(".") ? found : `"${found}"`,
  );
  return JSON.parse(marked);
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
    for (const [name, text] of Object.entries(alike)) {
      const part = (holder as Readonly<Record<string, unknown>>)[name];
      if (typeof part === "object") waiting.push([part, text]);
      if (typeof part !== "number" || typeof text !== "string") continue;
      const written = decimals.get(holder) ?? new Map<string, string>();
      decimals.set(holder, written.set(name, text));
    }
  }
}

const SHOWN_MAX = 60;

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

/** Counts all colons, also those in strings. This is much faster, and most requests have none in strings. */
function colonsAnywhereIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(":"); at >= 0; at = text.indexOf(":", at + 1)) count++;
  return count;
}

/**
 * Counts the colons outside of strings: one for each member.
 * @param text well-formed JSON
 */
function colonsIn(text: string): number {
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === COLON) count++;
    else if (code === QUOTE) at = endOfString(text, at);
  }
  return count;
}

/**
 * Counts the members of all nested objects. Not recursive, because JSON may be nested deeper than the call
 * stack.
 */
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
  let end = at + 1;
  for (; end < text.length && text.charCodeAt(end) !== QUOTE; end++) {
    if (text.charCodeAt(end) === BACKSLASH) end++;
  }
  return end;
}

const QUOTE = 0x22;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
