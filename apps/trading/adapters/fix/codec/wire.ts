/** Separator behind each field: the character SOH. */
export const SEPARATOR = "\x01";
export const BEGIN_STRING = "FIX.4.4";

/** Codes of characters. */
export const SOH = 1;
export const MINUS = 45;
export const POINT = 46;
export const ZERO = 48;
export const EQUALS = 61;

export type Field = readonly [tag: number, value: string];

/** Reads digits in a fraction of the time that `Number` takes. Hot path. @returns NaN for any other text, or none */
export function wholeIn(text: string, from = 0, end: number = text.length): number {
  let whole = 0;
  for (let at = from; at < end; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    if (!(digit >= 0 && digit <= 9)) return NaN;
    whole = whole * 10 + digit;
  }
  return from < end ? whole : NaN;
}

/** Sums bytes modulo 256. Hot path. */
export function byteSum(view: DataView, begin: number, end: number): number {
  let sum = 0;
  let at = begin;
  for (; at + 4 <= end; at += 4) {
    const word = view.getInt32(at, true);
    sum = (sum + word + (word >> 8) + (word >> 16) + (word >> 24)) & 255; // Higher bytes only add multiples of 256.
  }
  for (; at < end; at++) sum += view.getUint8(at);
  return sum & 255;
}
