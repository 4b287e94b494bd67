import { cursorOf, limitOf, type PageQuery, pageCursorOf } from "../../contract/history-page.ts";
import type { Context } from "../../contract/context.ts";
import type { ChannelEvents, EventCursor, History, KeptEvent } from "../../contract/projection.ts";
import { type Decoder, decoders } from "../exchange-messages.ts";
import { type FollowedOrder, followOrders } from "./followed-orders.ts";

/** An order and the event that closed it. */
interface Closing {
  readonly orderId: number;
  readonly clientOrderId?: number | undefined;
  readonly clientOrderName?: string | undefined;
  readonly marketId: number;
  readonly closedAtUs: number;
}
export type ClosedOrder = Omit<FollowedOrder, keyof Closing> & Closing;

export interface ClosedOrderFilter {
  readonly marketId: number | undefined;
  readonly orderId: number | undefined;
  readonly clientOrderId: number | undefined;
}

export interface ClosedOrderPage {
  readonly orders: readonly ClosedOrder[];
  readonly cursor: string | undefined;
}

/** Bound on the events that one answer reads. An order that was placed before them lacks its first terms. */
const EVENTS_READ_MAX = 200_000;

const accepted = new decoders.OrderAccepted();
const filled = new decoders.OrderFilled();
type ClosingDecoder = Decoder<"OrderFilled"> | Decoder<"OrderCancelled"> | Decoder<"OrderExpired">;
const CLOSING = new Map<number, ClosingDecoder>([
  [decoders.OrderFilled.templateId, filled],
  [decoders.OrderCancelled.templateId, new decoders.OrderCancelled()],
  [decoders.OrderExpired.templateId, new decoders.OrderExpired()],
]);

/**
 * Reads an account's events backwards until the orders that they closed begin, and follows those orders from there. So the history
 * keeps no rows for orders, of which there are more than of anything else.
 *
 * @returns `undefined` if the query is rejected
 */
export function readClosedOrders(
  history: History,
  events: ChannelEvents,
  accountId: number,
  query: PageQuery,
  filter: ClosedOrderFilter,
  context: Context,
): ClosedOrderPage | undefined {
  const pageSize = limitOf(query, context);
  if (pageSize === undefined) return undefined;
  const before = pageCursorOf(history, query, context);
  if (before === "rejected") return undefined;
  const toUs = query.hasToUs ? query.toUs : Infinity;
  const fromUs = query.hasFromUs ? query.fromUs : 0;
  const closings: Closing[] = [];
  const unfinished = new Set<number>();
  let begin: EventCursor | undefined;
  let last: EventCursor | undefined;
  let cursor: string | undefined;
  let read = 0;
  for (const event of events.newest(accountId, before)) {
    const isPageFull = closings.length === pageSize;
    const isOver = event.timeUs < fromUs || cursor !== undefined;
    const isFound = filter.orderId !== undefined && closings.length > 0; // It was closed once.
    if (unfinished.size === 0 && (isOver || isFound)) break;
    if (++read > EVENTS_READ_MAX) {
      cursor ??= cursorOf(last!);
      break;
    }
    if (cursor === undefined) last = event;
    const closed = event.timeUs < toUs && event.timeUs >= fromUs ? closedBy(event, filter) : undefined;
    if (closed !== undefined && isPageFull) {
      cursor ??= cursorOf({ position: event.position, step: event.step + 1 });
    }
    if (closed !== undefined && cursor === undefined) {
      closings.push(closed);
      unfinished.add(closed.orderId);
    }
    if (unfinished.size > 0) begin = event;
    if (event.templateId === decoders.OrderAccepted.templateId) {
      unfinished.delete(accepted.wrap(event.view, event.offset).orderId);
    }
  }
  if (begin === undefined) return { orders: [], cursor };
  const orderIds = closings.map(({ orderId }) => orderId);
  const orders = followOrders(events, accountId, orderIds, begin, EVENTS_READ_MAX);
  return { orders: orders.map((order, nth) => ({ ...order, ...closings[nth]! })), cursor };
}

/** Finds a closed order with all of its terms; `undefined` if they are not known, or too much has happened since. */
export function findClosedOrder(
  history: History,
  events: ChannelEvents,
  accountId: number,
  filter: ClosedOrderFilter,
  context: Context,
): ClosedOrder | undefined {
  const order = readClosedOrders(history, events, accountId, ONE, filter, context)?.orders[0];
  return order?.selfTradePrevention === undefined ? undefined : order;
}

const ONE: PageQuery = {
  hasPageSize: true,
  pageSize: 1,
  hasFromUs: false,
  fromUs: 0,
  hasToUs: false,
  toUs: 0,
  hasCursor: false,
  cursor: "",
};

/** Returns the order that an event closes, if the query asks for it. */
function closedBy(
  { view, offset, templateId, timeUs }: KeptEvent,
  { marketId, orderId, clientOrderId }: ClosedOrderFilter,
): Closing | undefined {
  const event = CLOSING.get(templateId);
  if (event === undefined) return undefined;
  event.wrap(view, offset);
  if (event === filled && filled.remainingLots > 0) return undefined;
  const closing = {
    orderId: event.orderId,
    marketId: event.marketId,
    clientOrderId: event.hasClientOrderId ? event.clientOrderId : undefined,
    closedAtUs: timeUs,
  };
  const isWanted =
    (marketId ?? closing.marketId) === closing.marketId &&
    (orderId ?? closing.orderId) === closing.orderId &&
    (clientOrderId ?? closing.clientOrderId) === closing.clientOrderId;
  return isWanted ? { ...closing, clientOrderName: event.clientOrderName } : undefined;
}
