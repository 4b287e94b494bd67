import { readTime } from "../codec/fix-time.ts";
import { MINUS, POINT, wholeIn, ZERO } from "../codec/wire.ts";

export type Format =
  | "text"
  | "character"
  | "boolean"
  | "whole"
  | "count"
  | "decimal"
  | "moment"
  | "day"
  | "time";

const FORMATS: Readonly<Record<string, Format>> = {
  CHAR: "character",
  BOOLEAN: "boolean",
  INT: "whole",
  LENGTH: "count",
  SEQNUM: "count",
  NUMINGROUP: "count",
  FLOAT: "decimal",
  PERCENTAGE: "decimal",
  PRICE: "decimal",
  PRICEOFFSET: "decimal",
  QTY: "decimal",
  AMT: "decimal",
  UTCTIMESTAMP: "moment",
  UTCDATEONLY: "day",
  LOCALMKTDATE: "day",
  UTCTIMEONLY: "time",
};

/** Digits of a decimal, before its point and behind it. */
const DECIMAL_DIGITS_MAX = 20;

/** @param type of a field, as the dictionary names it */
export const formatOf = (type: string): Format => FORMATS[type] ?? "text";

/** Checks a value that is not empty. Hot path: the formats of an order's fields take no regular expression. */
export function hasFormat(format: Format, value: string): boolean {
  switch (format) {
    case "text":
      return true;
    case "count":
      return value.length <= 10 && wholeIn(value) >= 0;
    case "decimal":
      return isDecimal(value);
    case "moment":
      return readTime(value) !== undefined;
    case "character":
      return /^.$/.test(value);
    case "boolean":
      return value === "Y" || value === "N";
    case "whole":
      return /^-?\d{1,15}$/.test(value);
    case "day":
      return /^\d{8}$/.test(value);
    case "time":
      return /^\d\d:\d\d:\d\d(\.\d{3,9})?$/.test(value);
  }
}

function isDecimal(value: string): boolean {
  const { length } = value;
  const begin = value.charCodeAt(0) === MINUS ? 1 : 0;
  let point = length;
  for (let at = begin; at < length; at++) {
    const code = value.charCodeAt(at);
    if (code === POINT && point === length) point = at;
    else if (code < ZERO || code > ZERO + 9) return false;
  }
  const [whole, fraction] = [point - begin, Math.max(0, length - point - 1)];
  return whole + fraction > 0 && Math.max(whole, fraction) <= DECIMAL_DIGITS_MAX;
}
