import type { Context } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import type { BoxOffice } from "../office/box-office.ts";
import { RefundState } from "../ticketing-messages.ts";
import { isDue, isUnconfirmed, type LedgerPayment, totalOf, transferredWith } from "./ledger-payment.ts";

/** Time after a payment's last change in which a bank's recall or return still finds it. */
const settledUs = 90 * DAY_US;
/** The same while money is owed either way, or a statement is missing. */
const unsettledUs = 3 * 366 * DAY_US;

/** Forgets the payments whose tickets, show and order have left memory, and that the bank is done with. */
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
    // What no statement has shown leaves the balance together with the lists of differences.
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
