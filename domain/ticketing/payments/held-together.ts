import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "../holds/hold.ts";
import { checkPurchaseBounds } from "../products/line-checks.ts";

/**
 * Checks that the caller may buy the holds in one step: each is pending and named once, subscriptions are
 * complete, and products are within their bounds.
 */
export function checkPurchase(
  { checks }: Pick<Office, "checks">,
  holdIds: readonly number[],
  context: Context,
): Rejection | undefined {
  if (holdIds.length === 0) return new Rejection(RejectionCode.CountOutOfRange, 0);
  const repeated = holdIds.find((holdId, at) => holdIds.indexOf(holdId) !== at);
  if (repeated !== undefined) return new Rejection(RejectionCode.UnknownHold, repeated);
  const holds: Hold[] = [];
  for (const holdId of holdIds) {
    const pending = checks.buyable(holdId, context);
    if (pending instanceof Rejection) return pending;
    holds.push(pending.hold);
  }
  const notes = holds.map(({ note }) => note);
  const incomplete = notes.find(({ subscriptionId, subscriptionCount }) => {
    const namedCount = notes.filter((note) => note.subscriptionId === subscriptionId).length;
    return subscriptionId !== 0 && namedCount !== subscriptionCount;
  });
  return incomplete
    ? new Rejection(RejectionCode.BoughtTogether, incomplete.subscriptionId)
    : checkPurchaseBounds(holds);
}

/** Checks that the holds are of one account and in one currency. */
export function checkOnePayer(holds: readonly Hold[]): Rejection | undefined {
  const [{ accountId, show }] = holds;
  const other = holds.find(
    (hold) => hold.accountId !== accountId || hold.show.terms.assetId !== show.terms.assetId,
  );
  return other && new Rejection(RejectionCode.NotPaidTogether, other.id);
}
