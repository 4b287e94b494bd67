import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";

/**
 * Checks that the caller may buy the holds in one step: each is pending and named once, and subscriptions are
 * complete.
 */
export function checkPurchase(
  { checks, holds }: Pick<Office, "holds" | "checks">,
  holdIds: readonly number[],
  context: Context,
): Rejection | undefined {
  if (holdIds.length === 0) return new Rejection(RejectionCode.CountOutOfRange, 0);
  const repeated = holdIds.find((holdId, at) => holdIds.indexOf(holdId) !== at);
  if (repeated !== undefined) return new Rejection(RejectionCode.UnknownHold, repeated);
  const subscriptions: number[] = [];
  for (const holdId of holdIds) {
    const hold = checks.buyable(holdId, context);
    if (hold instanceof Rejection) return hold;
    subscriptions.push(holds.noteOf(hold.slot).subscriptionId);
  }
  const missing = holdIds.findIndex((holdId, at) => {
    const { subscriptionId, subscriptionCount } = holds.noteOf(holds.find(holdId));
    const isWhole = subscriptions.filter((one) => one === subscriptionId).length === subscriptionCount;
    return subscriptions[at] !== 0 && !isWhole;
  });
  return missing < 0 ? undefined : new Rejection(RejectionCode.BoughtTogether, subscriptions[missing]);
}

/** Checks that the holds are of one account and in one currency. */
export function checkOnePayer(
  { holds }: Pick<Office, "holds">,
  slots: readonly number[],
): Rejection | undefined {
  const [accountId, { assetId }] = [holds.accountId[slots[0]], holds.showAt(slots[0]).terms];
  const other = slots.find(
    (slot) => holds.accountId[slot] !== accountId || holds.showAt(slot).terms.assetId !== assetId,
  );
  return other === undefined ? undefined : new Rejection(RejectionCode.NotPaidTogether, holds.id[other]);
}
