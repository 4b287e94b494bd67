import type { Context } from "../../contract/context.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";

/**
 * Checks that the caller may buy the holds in one step: each is pending and named once, and subscriptions are
 * complete.
 *
 * @returns 0, or a `RejectionCode` with its value in `change`
 */
export function checkHolds(
  { checks, change, holds }: Pick<Office, "holds" | "change" | "checks">,
  holdIds: readonly number[],
  context: Context,
): number {
  if (holdIds.length === 0) return change.refuse(RejectionCode.CountOutOfRange, 0);
  const repeated = holdIds.find((holdId, at) => holdIds.indexOf(holdId) !== at);
  if (repeated !== undefined) return change.refuse(RejectionCode.UnknownHold, repeated);
  const subscriptions: number[] = [];
  for (const holdId of holdIds) {
    const code = checks.buyable(holdId, context);
    if (code !== 0) return code;
    subscriptions.push(holds.noteOf(change.slot).subscriptionId);
  }
  const missing = holdIds.findIndex((holdId, at) => {
    const { subscriptionId, subscriptionCount } = holds.noteOf(holds.find(holdId));
    const isWhole = subscriptions.filter((one) => one === subscriptionId).length === subscriptionCount;
    return subscriptions[at] !== 0 && !isWhole;
  });
  return missing < 0 ? 0 : change.refuse(RejectionCode.BoughtTogether, subscriptions[missing]);
}
