import type { Show } from "../halls/show.ts";
import { PaymentWay } from "../ticketing-messages.ts";

/**
 * Counts a receipt in the sums of its show. Money of accounts and gift cards is in neither. Hot path.
 *
 * @param show undefined if it has left memory
 * @param amount below 0 for a refund
 */
export function addReceipt(show: Show | undefined, way: PaymentWay, amount: number): void {
  if (show === undefined || way === PaymentWay.Account || way === PaymentWay.Prepaid) return;
  if (way === PaymentWay.Cash) show.cashReceipts += amount;
  else show.cardReceipts += amount;
}
