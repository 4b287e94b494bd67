/** An exact decimal: `digits / 10^places`, without rounding or floating point. */
export interface Decimal {
  readonly digits: bigint;
  readonly places: number;
}

/**
 * Reads `64500.00`, `.5`, or a number as JavaScript and Python write it: `1e-7`.
 *
 * @returns undefined if the text is not such a decimal
 */
export function readDecimal(text: string | number): Decimal | undefined {
  const match = /^\+?(\d*)(?:\.(\d*))?(?:e([-+]?\d{1,2}))?$/i.exec(String(text).trim());
  if (match === null) return undefined;
  const [, whole = "", fraction = "", exponent = "0"] = match;
  const places = fraction.length - Number(exponent);
  if (whole + fraction === "" || Math.max(whole.length + fraction.length, Math.abs(places)) > DIGITS_MAX) {
    return undefined;
  }
  const digits = BigInt(whole + fraction);
  return places < 0 ? { digits: digits * 10n ** BigInt(-places), places: 0 } : { digits, places };
}

/**
 * Reads a typed or pasted number, such as `0.25`, `0,25`, `65 200.50`, `65,200.50`, `65.200,50` or `1e-7`.
 *
 * @returns the same number in digits with a point: `65200.50`
 * @throws RangeError with the mistake, also for an ambiguous comma
 */
export function plainDecimal(input: string): string {
  const typed = input.trim();
  if (typed === "") throw new RangeError("is missing");
  const text = typed.replaceAll(/\s/g, " ").replaceAll("’", "'").replace(/^\+/, "");
  if (/\de/i.test(text)) {
    const decimal = readDecimal(text);
    if (decimal !== undefined) return writeDecimal(decimal.digits, decimal.places);
  }
  const match = NUMBER.exec(text);
  if (match === null) {
    const isNumber = /^[ ',._]*\d[\d ',._]*$/.test(text);
    throw new RangeError(`“${typed}” ${isNumber ? "has misplaced separators" : "is not an amount"}`);
  }
  const [, head = "", mark = "", groups = "", digits = "", fraction = ""] = match;
  const isSingle = groups.length === 3 && fraction === "" && /[.,]/.test(mark) && !/[.,]$/.test(text);
  if (isSingle && mark === "," && !head.startsWith("0")) {
    throw new RangeError(
      `“${typed}” can be ${head}.${groups} or ${head}${groups}: write it without the comma`,
    );
  }
  const [whole, part] = isSingle ? [head, groups] : [head + groups.replaceAll(mark, "") + digits, fraction];
  return part === "" ? whole : `${whole || "0"}.${part}`;
}

/** A number with or without groups of thousands; its decimals may follow another separator. */
const NUMBER = /^(?=.*\d)(?:(\d{1,3})([ '_.,])(\d{3}(?:\2\d{3})*)(?!\2)|(\d*))(?:[.,](\d*))?$/;

/** Reads `64500.00` as 6450000 with two places, quickly. Returns NaN for unusual forms, which few prices have. */
export function readUnits(text: string | number, places: number): number {
  if (typeof text !== "string" || text.length > QUICK_LENGTH_MAX) return NaN;
  let digits = 0;
  let point = -1;
  for (let at = 0; at < text.length; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    if (digit >= 0 && digit <= 9) digits = digits * 10 + digit;
    else if (text[at] === "." && point < 0 && at > 0 && at < text.length - 1) point = at;
    else return NaN;
  }
  const fraction = point < 0 ? 0 : text.length - point - 1;
  if (fraction > places || text === "") return NaN;
  const units = digits * 10 ** (places - fraction);
  return Number.isSafeInteger(units) ? units : NaN;
}

/** Writes `units / 10^places` with all its places: 6450000 with 2 places is `64500.00`. */
export function writeDecimal(units: number | bigint, places: number): string {
  if (places === 0) return String(units);
  if (units === 0) return (ZEROS[places] ??= `0.${"0".repeat(places)}`);
  const isNegative = units < 0;
  const digits = String(units)
    .slice(isNegative ? 1 : 0)
    .padStart(places + 1, "0");
  const text = `${digits.slice(0, -places)}.${digits.slice(-places)}`;
  return isNegative ? `-${text}` : text;
}

const ZERO = 48;
/** Zero by its number of places. */
const ZEROS: string[] = [];
/** Fifteen digits and a point: a number holds them exactly. */
const QUICK_LENGTH_MAX = 16;
/** More digits than any amount has. */
const DIGITS_MAX = 40;
