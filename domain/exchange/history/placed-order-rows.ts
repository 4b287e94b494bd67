import type { Context } from "../../contract/context.ts";
import { findPlace } from "../../contract/values/find-place.ts";
import { cursorOf, limitOf, pageCursorOf } from "../../contract/history-page.ts";
import type { ChannelEvents, EventCursor, History } from "../../contract/projection.ts";
import type { Decoder } from "../exchange-history-messages.ts";
import { decoders } from "../exchange-messages.ts";
import { type FollowedOrder, followOrders } from "./followed-orders.ts";

export interface PlacedOrderPage {
  readonly orders: readonly FollowedOrder[];
  readonly cursor: string | undefined;
}

/** Bound on the events that one answer reads to find orders, and again to follow them. */
const EVENTS_READ_MAX = 100_000;

const accepted = new decoders.OrderAccepted();

/**
 * Reads which orders an account has placed in a market, and follows them from there.
 *
 * @returns `undefined` if the query is rejected
 */
export function readPlacedOrders(
  history: History,
  events: ChannelEvents,
  query: Decoder<"PlacedOrders">,
  context: Context,
): PlacedOrderPage | undefined {
  const pageSize = limitOf(query, context);
  if (pageSize === undefined) return undefined;
  const place = pageCursorOf(history, query, context);
  if (place === "rejected") return undefined;
  const { accountId, marketId, hasFromUs: isFromStart } = query;
  const fromUs = isFromStart ? query.fromUs : 0;
  const toUs = query.hasToUs ? query.toUs : Infinity;
  const begin = (): EventCursor => findPlace(events, accountId, ({ timeUs }) => timeUs < fromUs);
  const read = isFromStart
    ? events.oldest(accountId, query.hasCursor ? place : begin())
    : events.newest(accountId, place);

  const orderIds: number[] = [];
  let oldest: EventCursor | undefined;
  let last: EventCursor | undefined;
  let cursor: string | undefined;
  let readCount = 0;
  for (const event of read) {
    if (isFromStart && event.timeUs >= toUs) break;
    if (orderIds.length === pageSize || readCount++ === EVENTS_READ_MAX) {
      cursor = cursorOf(last!);
      break;
    }
    last = event;
    if (event.timeUs < fromUs || event.timeUs >= toUs) continue;
    if (event.templateId !== decoders.OrderAccepted.templateId) continue;
    const order = accepted.wrap(event.view, event.offset);
    if (order.marketId !== marketId) continue;
    orderIds.push(order.orderId);
    if (!isFromStart || oldest === undefined) oldest = event;
  }
  if (oldest === undefined) return { orders: [], cursor };
  return { orders: followOrders(events, accountId, orderIds, oldest, EVENTS_READ_MAX), cursor };
}
