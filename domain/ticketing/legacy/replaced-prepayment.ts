import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import type { Split } from "../payments/checkouts.ts";
import { isPrepaid, payingAccountOf, sumOf } from "../payments/ticket-charges.ts";

// Until version 6, only a card payment used a prepaid account, which replaced whatever the order had prepaid before.

type Parts = Pick<Office, "accounts" | "deposits" | "ledger" | "prepayments">;

/** @returns the amount that the payment service is asked for; 0 if the tickets are issued */
export function replacePrepayment(
  { accounts, deposits, ledger, prepayments }: Parts,
  orderId: number,
  { holds, prepaidAccountId, assetId }: Split,
  context: Context,
): number {
  if (prepaidAccountId !== 0) {
    prepayments.giveBack(deposits.of(orderId), context);
    const due = ledger.dueFor(orderId, holds);
    const amount = Math.min(due, accounts.freeOf(prepaidAccountId, assetId));
    ledger.payHolds(orderId, holds, prepayments.receive(prepaidAccountId, assetId, amount), context);
    if (amount === due) return 0;
  }
  return ledger.dueFor(orderId, holds) || holds.reduce((sum, hold) => sum + hold.amount, 0);
}

/** Returns the prepaid money that `replacePrepayment` would find. */
export function replacedBalance(
  { accounts, deposits }: Parts,
  { holds, prepaidAccountId, assetId }: Split,
): number {
  const earlier = deposits.of(holds[0].note.orderId).filter(isPrepaid);
  if (prepaidAccountId === 0) return sumOf(earlier);
  const own = earlier.filter((paid) => payingAccountOf(paid) === prepaidAccountId);
  return sumOf(own) + accounts.freeOf(prepaidAccountId, assetId);
}
