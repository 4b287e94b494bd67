import type { Context } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import type { BoxOffice } from "../office/box-office.ts";
import { RefundState } from "../ticketing-messages.ts";
import { isDue, isUnconfirmed, type LedgerPayment, totalOf, transferredWith } from "./ledger-payment.ts";

/** How long a payment is kept after its last change, so that a late recall or return by the bank can be matched to it. */
const settledUs = 90 * DAY_US;
/** How long it is kept while the guest or the venue still owes money, or no bank statement has confirmed it. */
const unsettledUs = 3 * 366 * DAY_US;

/** Removes the payments whose tickets, show and order have left memory, once their retention period has ended. */
export function archivePayments(
  {
    ledgerBook,
    shows,
    orders,
    refundAccounts,
    refundFiles,
  }: Pick<BoxOffice, "ledgerBook" | "shows" | "orders" | "refundAccounts" | "refundFiles">,
  context: Context,
): void {
  for (const payment of ledgerBook.all()) {
    const { showId, orderId, refunds } = payment;
    if (shows.has(showId) || orders.get(orderId) !== undefined || ledgerBook.spentOf(payment) > 0) continue;
    const isOwing = ledgerBook.balanceOf(payment) !== 0 || refunds.some(isDue);
    const isUnseen = isUnconfirmed(payment) || unseenRefundsOf(payment) > 0;
    const changedAt = Math.max(payment.changedAt, ...refunds.map((refund) => refund.changedAt));
    if (isOwing && changedAt === 0) {
      ledgerBook.change(payment, { changedAt: context.now });
      continue;
    }
    if (changedAt !== 0 && context.now < changedAt + (isOwing || isUnseen ? unsettledUs : settledUs)) {
      continue;
    }
    // The reconciliation lists unconfirmed transfers as differences only while their payment exists. So they must not count in
    // the archived balance either, or the books would differ from the bank with no listed cause.
    const unseen = (isUnconfirmed(payment) ? payment.amount : 0) - unseenRefundsOf(payment);
    ledgerBook.archive(payment, transferredWith(payment) - unseen);
    for (const account of [payment, ...refunds]) refundAccounts.release(account, context);
  }
  for (const { fileId, payoutIds } of refundFiles.values()) {
    if (payoutIds.every((id) => ledgerBook.withRefund(id) === undefined)) refundFiles.delete(fileId);
  }
}

const unseenRefundsOf = ({ refunds }: LedgerPayment): number =>
  totalOf(refunds.filter(({ state }) => state === RefundState.Paid));
