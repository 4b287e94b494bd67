export type DecimalMark = "." | ",";

/** An amount without its decorations. */
export interface WrittenAmount {
  /** Digits with their separators. */
  readonly digits: string;
  readonly sign: "+" | "-" | undefined;
  readonly currency: string | undefined;
}

const AMOUNT_LENGTH_MAX = 60;
const CURRENCY_SIGNS: Readonly<Record<string, string>> = { "€": "EUR", "£": "GBP" };
/** ISO 4217, and codes that multi-currency accounts use beside it. */
const CURRENCIES = new Set([...Intl.supportedValuesOf("currency"), "CNH", "RMB", "NIS", "BTC", "ETH"]);
/** Codes such as ALL and TRY are also words, so lower case counts only in brackets and at the end. */
const CODE = /(?<!\p{L})(?:[A-Z]{3}(?!\p{L})|[A-Za-z]{3}(?=[)\]]|$))/gu;

/** Finds the currency that a text such as `Amount (EUR)` names. */
export function currencyIn(text: string): string | undefined {
  const code = text.match(CODE)?.findLast((word) => CURRENCIES.has(word.toUpperCase()));
  return code?.toUpperCase() ?? CURRENCY_SIGNS[/[€£]/.exec(text)?.[0] ?? ""];
}

/** Reads an amount as banks write it: `1.234,50`, `1,234.50 EUR`, `1'234.50`, `45,00-`, `(45.00)`, `45.00 DR`. */
export function writtenAmount(text: string): WrittenAmount | undefined {
  if (text.length > AMOUNT_LENGTH_MAX || !/\d/.test(text)) return undefined;
  const [, minus, bare] = /^(-)?(\d[\d.,]*)$/.exec(text) ?? [];
  if (bare !== undefined) return { digits: bare, currency: undefined, sign: minus ? "-" : undefined };
  const code = /[A-Z]{3}/.exec(text)?.[0];
  if (code !== undefined && !CURRENCIES.has(code)) return undefined;
  const currency = code ?? CURRENCY_SIGNS[/[€£]/.exec(text)?.[0] ?? ""];
  const plain = text
    .replace(code ?? "", "")
    .replaceAll(/[\s'’\p{Sc}]/gu, "")
    .replace(/[\u2212\u2013]/, "-");
  const [, open, before, digits, after, close] =
    /^(\()?([+-])?([.,]?\d[\d.,]*)([+-]|[CD][RB]?|[HS])?(\))?$/i.exec(plain) ?? [];
  if (digits === undefined) return undefined;
  const isOut = before === "-" || /^[-DS]/i.test(after ?? "") || (open !== undefined && close !== undefined);
  return { digits, currency, sign: isOut ? "-" : (before ?? after) === undefined ? undefined : "+" };
}

/** Finds the decimal mark that digits must have; undefined if they have no separator, or may have either (`1.234`). */
export function decimalMarkIn(digits: string): DecimalMark | undefined {
  const [, whole = "", separator, fraction = ""] = /^(.*)([.,])(\d*)$/.exec(digits) ?? [];
  if (separator === undefined) return undefined;
  if (whole.includes(separator)) return separator === "." ? "," : ".";
  const mayBeThousands = fraction.length === 3 && /^[1-9]\d{0,2}$/.test(whole);
  return mayBeThousands ? undefined : (separator as DecimalMark);
}

/** Writes digits with a decimal point and without needless zeros; undefined if their separators are misplaced. */
export function decimalOf(digits: string, mark: DecimalMark): string | undefined {
  const [whole = "", fraction = "", ...rest] = digits.split(mark);
  const isGrouped = /^\d*$|^\d{1,3}(?:[.,]\d{2,3})*[.,]\d{3}$/.test(whole); // India has groups of two.
  if (!isGrouped || rest.length > 0 || !/^\d*$/.test(fraction)) return undefined;
  let end = fraction.length;
  while (fraction[end - 1] === "0") end--;
  const decimals = fraction.slice(0, end);
  return `${BigInt(whole.replaceAll(/\D/g, ""))}${decimals === "" ? "" : "."}${decimals}`;
}

/** Converts a decimal to minor units; undefined if the currency has too few decimals for it, or it is too large. */
export function minorUnitsOf(decimal: string, decimals: number): number | undefined {
  const [whole, fraction = ""] = decimal.split(".");
  const amount = Number(whole + fraction.padEnd(decimals, "0"));
  return fraction.length <= decimals && Number.isSafeInteger(amount) ? amount : undefined;
}

/**
 * Reads a single amount. Three digits after its only separator are thousands, unless the currency has three decimals.
 *
 * @returns minor units, below 0 for outgoing money; undefined if the text is no such amount
 */
export function amountIn(text: string, decimals: number): number | undefined {
  const written = writtenAmount(text);
  if (written === undefined) return undefined;
  const { digits, sign } = written;
  const mark = decimalMarkIn(digits) ?? (digits.includes(",") === (decimals === 3) ? "," : ".");
  const decimal = decimalOf(digits, mark);
  const amount = decimal === undefined ? undefined : minorUnitsOf(decimal, decimals);
  return sign === "-" && amount ? -amount : amount;
}
