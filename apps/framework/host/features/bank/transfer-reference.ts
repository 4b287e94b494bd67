/** Digits of the payment's number in a reference. Numbers are longer after a restore, and in further partitions. */
const DIGITS = 10;
const LONG_DIGITS = 16;
/** The letters RF and two empty check digits, as ISO 11649 counts them. */
const EMPTY_CHECK = "271500";
const WRITTEN = new RegExp(String.raw`R\s?F(?:(?:\s{1,3}|[.-])?\d){${2 + DIGITS}}(?!\d)`, "gi");
const WRITTEN_LONG = new RegExp(String.raw`R\s?F(?:(?:\s{1,3}|[.-])?\d){${2 + LONG_DIGITS}}(?!\d)`, "gi");

/**
 * Makes the reference by which a bank transfer is found: `RF30 0000 0000 17`. Its check digits follow ISO 11649, so banks
 * and people notice a mistyped one.
 */
export function referenceOf(paymentId: string): string {
  return compactReferenceOf(paymentId).replaceAll(/.{4}(?=.)/g, "$& ");
}

/** The same without spaces. */
export function compactReferenceOf(paymentId: string): string {
  const number = paymentId.padStart(paymentId.length > DIGITS ? LONG_DIGITS : DIGITS, "0");
  const check = String(98n - (BigInt(number + EMPTY_CHECK) % 97n)).padStart(2, "0");
  return `RF${check}${number}`;
}

/** Finds the payments whose references a text has, written with or without spaces. */
export function paymentsIn(text: string): string[] {
  const long = checkedIn(text, WRITTEN_LONG);
  // The beginning of a long reference may pass the check of a short one by chance.
  const short = [...checkedIn(text, WRITTEN)].filter(([index]) => !long.has(index));
  return [...new Set([...long.values(), ...short.map(([, paymentId]) => paymentId)])];
}

/** Finds the references whose check digits are right. @returns their payments, by their index in the text */
function checkedIn(text: string, pattern: RegExp): Map<number, string> {
  const found = new Map<number, string>();
  for (const { 0: written, index } of text.matchAll(pattern)) {
    const digits = written.replaceAll(/\D/g, "");
    const paymentId = digits.slice(2).replace(/^0+(?=.)/, "");
    if (compactReferenceOf(paymentId) === `RF${digits}`) found.set(index, paymentId);
  }
  return found;
}
