import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import type { Split } from "../payments/checkouts.ts";
import { isPrepaid, payingAccountOf, sumOf } from "../payments/ticket-charges.ts";

// Until version 6, only a card payment used a prepaid account, which replaced whatever the order had prepaid before.

type Parts = Pick<Office, "accounts" | "holds" | "deposits" | "ledger" | "prepayments">;

/** @returns the amount that the payment service is asked for; 0 if the tickets are issued */
export function replacePrepayment(
  { accounts, holds, deposits, ledger, prepayments }: Parts,
  orderId: number,
  { slots, prepaidAccountId, assetId }: Split,
  context: Context,
): number {
  if (prepaidAccountId !== 0) {
    prepayments.giveBack(deposits.of(orderId), context);
    const due = ledger.dueFor(orderId, slots);
    const amount = Math.min(due, accounts.freeOf(prepaidAccountId, assetId));
    ledger.payHolds(orderId, slots, prepayments.receive(prepaidAccountId, assetId, amount), context);
    if (amount === due) return 0;
  }
  return ledger.dueFor(orderId, slots) || slots.reduce((sum, slot) => sum + holds.amount[slot], 0);
}

/** Returns the prepaid money that `replacePrepayment` would find. */
export function replacedBalance(
  { accounts, holds, deposits }: Parts,
  { slots, prepaidAccountId, assetId }: Split,
): number {
  const earlier = deposits.of(holds.noteOf(slots[0]).orderId).filter(isPrepaid);
  if (prepaidAccountId === 0) return sumOf(earlier);
  const own = earlier.filter((paid) => payingAccountOf(paid) === prepaidAccountId);
  return sumOf(own) + accounts.freeOf(prepaidAccountId, assetId);
}
