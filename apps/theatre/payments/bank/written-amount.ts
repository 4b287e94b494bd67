/**
 * Reads an amount as banks write it: `1.234,50`, `1,234.50 EUR`, `1'234.50`, `45,00-`. Two separators of one kind, or three
 * digits behind a separator, mark thousands.
 *
 * @param decimals decimals of the currency
 * @returns minor units, below 0 for money that left the account; undefined if the text is no such amount
 */
export function amountIn(text: string, decimals: number): number | undefined {
  const plain = text.replaceAll(/[\s'’\u00A0\u202F]|[A-Z]{3}|\p{Sc}/gu, "").replace("\u2212", "-");
  const [, open, before, digits, after, close] = /^(\()?([+-])?(\d[\d.,]*)([+-])?(\))?$/.exec(plain) ?? [];
  if (digits === undefined) return undefined;
  const [whole, fraction] = partsOf(digits, decimals);
  if (!/^\d+$|^\d{1,3}([.,])\d{3}(\1\d{3})*$/.test(whole) || fraction.length > decimals) return undefined;
  const amount = Number(whole.replaceAll(/[.,]/g, "") + fraction.padEnd(decimals, "0"));
  if (!Number.isSafeInteger(amount)) return undefined;
  const isOut = before === "-" || after === "-" || (open !== undefined && close !== undefined);
  return isOut && amount > 0 ? -amount : amount;
}

/** Divides digits at the separator of the decimals, if they have one. @returns the whole units and the decimals */
function partsOf(digits: string, decimals: number): readonly [string, string] {
  const [, whole = digits, separator = "", fraction = ""] = /^(.*)([.,])(\d*)$/.exec(digits) ?? [];
  const isThousands = whole.includes(separator) || (fraction.length === 3 && decimals !== 3);
  return isThousands ? [digits, ""] : [whole, fraction];
}
