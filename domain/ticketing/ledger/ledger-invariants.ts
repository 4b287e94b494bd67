import type { BoxOffice } from "../office/box-office.ts";
import { PaymentWay, RefundState } from "../ticketing-messages.ts";
import { isReversed, totalOf } from "./ledger-payment.ts";

/** Lists tickets whose shares differ from their price, and payments whose money is used twice or owed without having come. */
export function ledgerViolations({
  ledgerBook,
  tickets,
}: Pick<BoxOffice, "ledgerBook" | "tickets">): string[] {
  const found: string[] = [];
  for (const [ticketId, shares] of ledgerBook.shares) {
    const kept = tickets.known(ticketId).retainedAmount;
    if (totalOf(shares) !== kept) {
      found.push(`ticket ${ticketId} has shares of ${totalOf(shares)}, not ${kept}`);
    }
  }
  for (const payment of ledgerBook.byId.values()) {
    const { ledgerId, method, surplusId, refunds } = payment;
    const balance = ledgerBook.balanceOf(payment);
    const mayOwe = isReversed(payment) && refunds.every(({ state }) => state !== RefundState.Owed);
    if (balance < 0 && !mayOwe) found.push(`payment ${ledgerId} is overdrawn by ${-balance}`);
    if (balance > 0 && (surplusId === 0 || method === PaymentWay.Card)) {
      found.push(`nobody can pay back ${balance} of payment ${ledgerId}`);
    }
  }
  return found;
}
