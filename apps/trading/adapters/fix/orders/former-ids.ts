import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import { formerNumberOf, type StoredId } from "@lockstep/trading/adapters/order-numbers";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { AccountSession } from "./account-session.ts";
import { isHistoryBehind, unlessUnanswered } from "./refusals.ts";

/** Time for which the exchange keeps the id of a closed order taken. */
const TAKEN_MS = 600_000;

/** True if a request has an id that an earlier release may have stored under another number. Hot path. */
export function mayHaveFormerId(message: FixMessage): boolean {
  if (message.type === MsgType.NewOrderList) {
    return message.fields.some(([tag, value]) => tag === Tag.ClOrdID && formerNumberOf(value) !== undefined);
  }
  return formerNumberOf(message.get(Tag.OrigClOrdID) ?? message.get(Tag.ClOrdID) ?? "") !== undefined;
}

/**
 * Tells the session which of the account's orders have a former number. The exchange would not find them by their ids, and
 * would take a retry for a new order.
 *
 * @throws LockstepError if the cluster gave no answer
 */
export async function learnFormerIds({ client, accountId, ids, nowMs }: AccountSession): Promise<void> {
  const open = await client.query("exchange.open-orders", { accountId });
  const lately = { accountId, fromUs: Math.max(0, Math.floor(nowMs() - TAKEN_MS) * 1_000) };
  // Local, because no command waits for the history. A node without one refuses the query.
  const closed = await fullPage("orders", { pageSize: Infinity }, (part) =>
    client.query("exchange.closed-orders", { ...lately, ...part }, { consistency: "local" }),
  ).catch((error: unknown) => (isHistoryBehind(error) ? undefined : unlessUnanswered(error)));
  const orders: (StoredId & { readonly orderId: string })[] = [...open.orders, ...(closed?.orders ?? [])];
  for (const { orderId, clientOrderId, clientOrderName: id } of orders) {
    if (id && clientOrderId && formerNumberOf(id) === clientOrderId && !ids.isKnown(id)) {
      ids.noteReported(id, orderId);
    }
  }
}
