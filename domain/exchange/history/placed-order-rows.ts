import type { Context } from "../../contract/context.ts";
import { readPage } from "../../contract/history-page.ts";
import type { History, KeptEvent } from "../../contract/projection.ts";
import { findPlace } from "../../contract/values/find-place.ts";
import type { Decoder } from "../exchange-history-messages.ts";
import { type FollowedOrder, followOrders } from "./followed-orders.ts";
import { decoderOf, Template } from "./order-event-kinds.ts";
import { Kind, type OrderIndex } from "./order-index.ts";

export interface PlacedOrderPage {
  readonly orders: readonly FollowedOrder[];
  readonly cursor: string | undefined;
}

/** Reads which orders an account has placed in a market, and follows them. @returns `undefined` if the query is rejected */
export function readPlacedOrders(
  history: History,
  index: OrderIndex,
  query: Decoder<"PlacedOrders">,
  context: Context,
): PlacedOrderPage | undefined {
  const { accountId, marketId } = query;
  const isWanted = (event: KeptEvent): boolean =>
    event.templateId === Template.OrderAccepted && decoderOf(event).marketId === marketId;
  const begin = query.hasFromUs
    ? findPlace(index.all, accountId, ({ timeUs }) => timeUs < query.fromUs)
    : undefined;
  const events = index.ofKind(accountId, Kind.Acceptance, marketId);
  const page = readPage(history, events, accountId, query, context, isWanted, begin);
  if (page === undefined) return undefined;
  const orderIds = page.events.map((event) => decoderOf(event).orderId);
  return { orders: followOrders(index, accountId, orderIds), cursor: page.cursor };
}
