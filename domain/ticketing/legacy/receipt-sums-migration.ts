import { addReceipt } from "../books/receipt-sums.ts";
import { isLive, isPaidOut, isReversed } from "../ledger/ledger-payment.ts";
import type { Office } from "../office/office.ts";
import { PaymentWay } from "../ticketing-messages.ts";

/**
 * Derives the sums of the receipts so far from the ledger, because only the history has the receipts themselves. The ledger
 * does not know whether a card payment was refunded in cash; such a refund counts as one to the card.
 */
export function migrateToReceiptSums({ shows, tickets, charges, ledgerBook }: Office): void {
  for (const ticket of tickets.all()) {
    for (const charge of charges.keptOf(ticket.id)) {
      addReceipt(shows.get(ticket.showId), charges.methodOf(charge), charge.amount);
    }
  }
  for (const payment of ledgerBook.all()) {
    const { showId, method, amount, repaidAmount, refunds } = payment;
    const show = shows.get(showId);
    addReceipt(show, method, (isReversed(payment) ? 0 : amount) - ledgerBook.spentOf(payment));
    addReceipt(show, method === PaymentWay.Transfer ? PaymentWay.Cash : method, -repaidAmount);
    for (const refund of refunds.filter((each) => (each.isDeposit ? isPaidOut(each) : isLive(each)))) {
      addReceipt(show, refund.method, -refund.amount);
    }
  }
}
