import type { Context } from "../../contract/context.ts";
import { cursorOf, type PageQuery, readPage } from "../../contract/history-page.ts";
import type { History, KeptEvent } from "../../contract/projection.ts";
import { type FollowedOrder, followOrders } from "./followed-orders.ts";
import type { ChosenEvents } from "../../contract/history/event-blocks.ts";
import { closesOrder, decoderOf } from "./order-event-kinds.ts";
import { Kind, type OrderIndex } from "./order-index.ts";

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
  readonly accountId: number;
  readonly marketId?: number | undefined;
  readonly orderId?: number | undefined;
  readonly clientOrderId?: number | undefined;
}

export interface ClosedOrderPage {
  readonly orders: readonly ClosedOrder[];
  readonly cursor: string | undefined;
}

/** Reads the orders that were closed last. @returns `undefined` if the query is rejected */
export function readClosedOrders(
  history: History,
  index: OrderIndex,
  query: PageQuery,
  filter: ClosedOrderFilter,
  context: Context,
): ClosedOrderPage | undefined {
  const { accountId } = filter;
  const page = readPage(history, candidatesOf(index, filter), accountId, query, context, (event) =>
    closesWanted(event, filter),
  );
  if (page === undefined) return undefined;
  // Many events may lie between two closings, and the next page need not read them again.
  const cursor = page.next
    ? cursorOf({ position: page.next.position, step: page.next.step + 1 })
    : page.cursor;
  return { orders: closedBy(index, accountId, page.events), cursor };
}

/** Finds the last order with one of the ids. It never gives up: `undefined` means that the history has no such order. */
export function findClosedOrder(index: OrderIndex, filter: ClosedOrderFilter): ClosedOrder | undefined {
  for (const event of candidatesOf(index, filter).newest(filter.accountId)) {
    if (closesWanted(event, filter)) return closedBy(index, filter.accountId, [event])[0];
  }
  return undefined;
}

function candidatesOf(
  index: OrderIndex,
  { accountId, marketId, orderId, clientOrderId }: ClosedOrderFilter,
): ChosenEvents {
  if (orderId !== undefined) return index.ofOrders(accountId, [orderId], "none");
  if (clientOrderId !== undefined) return index.closingsOf(accountId, clientOrderId);
  return index.ofKind(accountId, Kind.Closing, marketId);
}

function closesWanted(kept: KeptEvent, { marketId, orderId, clientOrderId }: ClosedOrderFilter): boolean {
  if (!closesOrder(kept)) return false;
  const event = decoderOf(kept);
  return (
    (marketId === undefined || marketId === event.marketId) &&
    (orderId === undefined || orderId === event.orderId) &&
    (clientOrderId === undefined || (event.hasClientOrderId && clientOrderId === event.clientOrderId))
  );
}

function closedBy(index: OrderIndex, accountId: number, events: readonly KeptEvent[]): ClosedOrder[] {
  const closings = events.map((kept): Closing => {
    const event = decoderOf(kept);
    const { orderId, marketId, clientOrderName } = event;
    const clientOrderId = event.hasClientOrderId ? event.clientOrderId : undefined;
    return { orderId, marketId, clientOrderId, clientOrderName, closedAtUs: kept.timeUs };
  });
  const orderIds = closings.map(({ orderId }) => orderId);
  return followOrders(index, accountId, orderIds).map((order, nth) => Object.assign(order, closings[nth]));
}
