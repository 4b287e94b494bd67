/** A bank account, as a transfer names it. */
export interface BankAccount {
  readonly iban: string;
  readonly holder: string;
}

/** Reads an IBAN with or without spaces. @returns it without them; undefined if its check digits (ISO 13616) are wrong */
export function ibanIn(text: string): string | undefined {
  const iban = text.toUpperCase().replaceAll(/^ *IBAN:?|[\s\p{Cf}-]/gu, "");
  if (!/^[A-Z]{2}\d\d[A-Z\d]{11,30}$/.test(iban)) return undefined;
  const digits = Array.from(iban.slice(4) + iban.slice(0, 4), (sign) => Number.parseInt(sign, 36)).join("");
  return BigInt(digits) % 97n === 1n ? iban : undefined;
}

/** Writes an IBAN in groups of four, as it is printed. */
export const printedIban = (iban: string): string => iban.replaceAll(/.{4}(?=.)/g, "$& ");
