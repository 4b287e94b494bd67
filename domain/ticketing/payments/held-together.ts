import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "../holds/hold.ts";
import type { HoldNote } from "../holds/hold-table.ts";

/**
 * Checks that the caller may buy the holds in one step: each is pending and named once, and subscriptions are
 * complete.
 */
export function checkPurchase(
  { checks }: Pick<Office, "checks">,
  holdIds: readonly number[],
  context: Context,
): Rejection | undefined {
  if (holdIds.length === 0) return new Rejection(RejectionCode.CountOutOfRange, 0);
  const repeated = holdIds.find((holdId, at) => holdIds.indexOf(holdId) !== at);
  if (repeated !== undefined) return new Rejection(RejectionCode.UnknownHold, repeated);
  const notes: HoldNote[] = [];
  for (const holdId of holdIds) {
    const pending = checks.buyable(holdId, context);
    if (pending instanceof Rejection) return pending;
    notes.push(pending.hold.note);
  }
  const incomplete = notes.find(({ subscriptionId, subscriptionCount }) => {
    const namedCount = notes.filter((note) => note.subscriptionId === subscriptionId).length;
    return subscriptionId !== 0 && namedCount !== subscriptionCount;
  });
  return incomplete && new Rejection(RejectionCode.BoughtTogether, incomplete.subscriptionId);
}

/** Checks that the holds are of one account and in one currency. */
export function checkOnePayer(holds: readonly Hold[]): Rejection | undefined {
  const [{ accountId, show }] = holds;
  const other = holds.find(
    (hold) => hold.accountId !== accountId || hold.show.terms.assetId !== show.terms.assetId,
  );
  return other && new Rejection(RejectionCode.NotPaidTogether, other.id);
}
