import type { BankEntry } from "@lockstep/host/features/bank/bank-entry";
import type { ticketing } from "../../client/index.ts";

/** What an entry was booked as, or else the reason why it needs a clerk. */
export type TransferResult =
  | "paid"
  | "known"
  | "recorded"
  | "late"
  | "refund"
  | "returned"
  | "recalled"
  | "possibleDuplicate"
  | "collective"
  | "unexpected"
  | "noReference"
  | "severalReferences"
  | "unknownInvoice"
  | "wrongAmount"
  | "wrongCurrency"
  | "paidBefore"
  | "cancelled";

export interface MatchedTransfer extends BankEntry {
  readonly result: TransferResult;
  /** `skipped` if the office has no currency for its amount, and so cannot store it. */
  readonly status: "booked" | "waiting" | "known" | "skipped";
  readonly isCredit?: true;
  readonly invoice?: ticketing.InvoiceDetails;
  /** Present if the transfer has money that a clerk can assign. */
  readonly transferId?: string;
}

/** Explains why a credit pays nothing. @param named its invoices; undefined for an unknown one */
export function mismatchOf(
  named: readonly (ticketing.InvoiceDetails | undefined)[],
  assetId: number | undefined,
  isPaid: (invoice: ticketing.InvoiceDetails) => boolean,
): TransferResult {
  const [first] = named;
  if (named.length === 0) return "noReference";
  if (named.length > 1) return "severalReferences";
  if (first === undefined) return "unknownInvoice";
  if (first.status === "failed") return "cancelled";
  if (isPaid(first)) return "paidBefore";
  return first.assetId === assetId ? "wrongAmount" : "wrongCurrency";
}
