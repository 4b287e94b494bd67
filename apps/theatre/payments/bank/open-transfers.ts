import type { ticketing } from "../../client/index.ts";
import { type Office, unlessInactive } from "../../site/office.ts";

/** Lists the transfers that wait for a clerk; undefined until version 4 of the ticket office is active. */
export function openTransfers(
  office: Office,
  transferId?: string,
): Promise<ticketing.TransferList | undefined> {
  return unlessInactive(
    office.query("ticketing.open-transfers", transferId === undefined ? {} : { transferId }),
  );
}

/** Returns the rest of an unpaid invoice. Before version 5, only the transfers know of part payments. */
export function dueOn(
  { paymentId, amount, dueAmount }: Pick<ticketing.InvoiceDetails, "paymentId" | "amount" | "dueAmount">,
  list: ticketing.TransferList | undefined,
): number {
  return (
    dueAmount ??
    (list?.parts ?? []).reduce((due, part) => due - (part.paymentId === paymentId ? part.amount : 0), amount)
  );
}
