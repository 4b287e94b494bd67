import { hash } from "node:crypto";
import type { BankEntry } from "./bank-entry.ts";
import { paymentsIn } from "./transfer-reference.ts";

/** Fingerprints by which the ticket office recognises a transfer: see `RecordTransfer`. */
export interface TransferIdentity {
  readonly transferId: string;
  readonly contentId: string;
}

export function identityOf(entry: BankEntry): TransferIdentity {
  const { bankReference = "", occurrence = 1 } = entry;
  const contentId = numberOf([contentOf(entry), occurrence]);
  // A collective booking has one reference for all its transfers, so the readers add the position in it.
  return {
    contentId,
    transferId: bankReference === "" ? contentId : numberOf([contentOf(entry), bankReference]),
  };
}

/** Numbers the equal transfers of one file. */
export function withOccurrences<Entry extends BankEntry>(entries: readonly Entry[]): Entry[] {
  const counts = new Map<string, number>();
  return entries.map((entry) => {
    const content = contentOf(entry);
    const occurrence = entry.occurrence ?? (counts.get(content) ?? 0) + 1;
    counts.set(content, occurrence);
    return Object.assign({}, entry, { occurrence });
  });
}

/** Lists the payments whose references an entry names. */
export const paymentsOf = ({ text, payer }: BankEntry): string[] => paymentsIn(`${text} | ${payer}`);

/** Makes the `id` of an entry. */
export function idOf(parts: readonly (string | undefined)[]): string {
  return `bank ${hashOf(parts).slice(0, 32)}`;
}

/** Describes a transfer by what stays the same in all formats: banks shorten names and add their own words to a purpose. */
function contentOf(entry: BankEntry): string {
  const { bookedOn, amount, decimal = amount, payer, text, purpose = text } = entry;
  const payments = paymentsOf(entry).toSorted();
  const words = (payer + purpose).toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  return JSON.stringify([dayOf(bookedOn), decimal, payments.length > 0 ? payments : words]);
}

/** Writes a date as `YYMMDD` if its order is certain. `04/01/2027` stays as it is. */
function dayOf(written: string): string {
  const { year, month, day } =
    (
      /^\d\d(?<year>\d\d)[-/.]?(?<month>\d\d)[-/.]?(?<day>\d\d)(?!\d)/.exec(written) ??
      /^(?<day>\d\d?)\.(?<month>\d\d?)\.(?:\d\d)?(?<year>\d\d)(?!\d)/.exec(written)
    )?.groups ?? {};
  return year === undefined ? written : year + month!.padStart(2, "0") + day!.padStart(2, "0");
}

const hashOf = (parts: unknown): string => hash("sha256", JSON.stringify(parts));

/** Makes an id of 52 bits that is not 0. */
const numberOf = (parts: unknown): string => String(Number.parseInt(hashOf(parts).slice(0, 13), 16) + 1);
