// A transfer that the bank has not booked is no money, and no entry of the journal. It only shows the customer that money is on its way.
import { equalDeposit, newDeposit, type Transfer } from "./bank-books.ts";
import { dayOf } from "./days.ts";
import { reverse } from "./deposits.ts";
import type { Writing } from "./handlers.ts";
import { DAY_US, DepositStatus } from "./model.ts";

/** Time after which a pending transfer that the bank has not booked counts as reversed. */
const PENDING_US = 14 * DAY_US;

/** A recent equal deposit may be the same transfer, from another file. */
export function notePending(context: Writing, transfer: Transfer, accountId: number = 0): void {
  const { state, now, schedule } = context;
  if (transfer.amount < 0 || !state.customers.has(accountId)) return;
  const equals = Object.values(DepositStatus).map(
    (status) => equalDeposit(context, transfer, accountId, status)?.[1],
  );
  if (!equals.some((row) => row !== undefined && row.seenAtUs > now - PENDING_US)) {
    schedule("PendingDepositExpires", now + PENDING_US, newDeposit(context, transfer, accountId));
  }
}

export function expirePending({ key }: { readonly key: number }, context: Writing): void {
  if (context.state.deposits.get(key)?.status === DepositStatus.Pending) {
    reverse(context, key, dayOf(context.now));
  }
}
