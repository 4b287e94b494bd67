import type { ticketing } from "../../client/index.ts";
import type { Office } from "../../site/office.ts";
import type { BankEntry } from "./bank-entry.ts";
import { paymentsIn } from "./transfer-reference.ts";
import { amountIn } from "./written-amount.ts";

/** Result for a transfer: it paid an invoice, was read before, came too late for the seats, or matches no invoice. */
export type TransferResult =
  | "paid"
  | "known"
  | "late"
  | "noReference"
  | "severalReferences"
  | "unknownInvoice"
  | "wrongAmount"
  | "wrongCurrency"
  | "paidBefore"
  | "cancelled";

export interface MatchedTransfer extends BankEntry {
  readonly result: TransferResult;
  readonly invoice?: ticketing.InvoiceDetails;
}

/**
 * Pays invoices with the transfers that name them. Reading a file again changes nothing.
 *
 * @param office requests of an operator
 */
export async function matchTransfers(
  office: Office,
  entries: readonly BankEntry[],
): Promise<MatchedTransfer[]> {
  const { assets } = await office.query("accounts.assets", {});
  const matched: MatchedTransfer[] = [];
  for (const entry of entries) {
    const [paymentId, ...others] = paymentsIn(`${entry.text} ${entry.payer}`);
    if (paymentId === undefined || others.length > 0) {
      matched.push({ ...entry, result: paymentId === undefined ? "noReference" : "severalReferences" });
      continue;
    }
    const invoice = await office.query("ticketing.invoice", { paymentId }).catch(() => undefined);
    if (invoice === undefined) {
      matched.push({ ...entry, result: "unknownInvoice" });
      continue;
    }
    const { code, decimals } = assets.find(({ assetId }) => assetId === invoice.assetId)!;
    matched.push({ ...entry, invoice, result: await pay(office, entry, invoice, { code, decimals }) });
  }
  return matched;
}

async function pay(
  office: Office,
  { id: reference, amount, currency }: BankEntry,
  { paymentId, status, amount: expected, reference: paidWith }: ticketing.InvoiceDetails,
  { code, decimals }: { readonly code: string; readonly decimals: number },
): Promise<TransferResult> {
  if (paidWith === reference) return "known";
  if (status === "failed") return "cancelled";
  if (status !== "requested") return "paidBefore";
  if (currency !== undefined && currency !== code) return "wrongCurrency";
  if (amountIn(amount, decimals) !== expected) return "wrongAmount";
  const report = { paymentId, outcome: "captured", reference, amount: expected } as const;
  const settled = await office.command("ticketing.report-payment", report);
  return settled.status === "bought" ? "paid" : "late";
}
