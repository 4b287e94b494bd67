import type { Market } from "@lockstep/trading/client";
import type { BinanceRequest } from "../requests/binance-request.ts";
import type { Exchange } from "../exchange.ts";
import type { OrderList } from "./listed-orders.ts";
import { clientOrderIdOf, type OrderAt, orderBody } from "./order-form.ts";
import { type ListBody, listBody } from "./order-list-queries.ts";
import { mapInSlices } from "../requests/slices.ts";

/** Orders that one command cancelled together. */
export interface CancelledTogether<Order extends OrderAt> {
  readonly orders: readonly Order[];
  readonly market: Market;
  readonly symbol: string;
  /** The client's id of the cancel request. */
  readonly cancelId?: string | undefined;
}

/**
 * Cancels orders with one command.
 *
 * @param before the orders that it may cancel
 * @param send resolves with the command's place in the log, and with the number of cancelled orders
 * @returns the cancelled orders
 */
export async function cancelTogether<Order extends OrderAt>(
  request: BinanceRequest,
  { orders: before, market, cancelId }: CancelledTogether<Order>,
  send: () => Promise<{ readonly position: number; readonly orderCount: number }>,
): Promise<readonly Order[]> {
  const { exchange } = request;
  for (const order of before) nameCancel(exchange, order, cancelId);
  const watch = exchange.accountEvents.watch(await request.accountId(), market.marketId);
  try {
    const { position, orderCount } = await send();
    const events = await watch.at(position, (all) => all.length >= orderCount);
    const cancelled = new Set(events.map(({ body }) => body.orderId));
    return before.filter(({ orderId }) => cancelled.has(orderId));
  } finally {
    watch.end();
  }
}

/** Notes the client's id of a cancel before it happens, for reports to the account's owner. */
export function nameCancel(exchange: Exchange, order: OrderAt, cancelId: string | undefined): void {
  exchange.cancelIds.set(order.orderId, cancelId ?? clientOrderIdOf(order));
}

export function cancelledBody(
  nowMs: number,
  order: OrderAt,
  market: Market,
  symbol: string,
  cancelId?: string,
): object {
  const origClientOrderId = clientOrderIdOf(order);
  return Object.assign(orderBody(order, market, symbol), {
    origClientOrderId,
    clientOrderId: cancelId ?? origClientOrderId,
    transactTime: Math.floor(nowMs),
  });
}

/** Formats cancelled orders. The orders of a list share one row with the list's state. */
export async function cancelledRows(
  request: BinanceRequest,
  cancelled: CancelledTogether<OrderAt>,
): Promise<readonly object[]> {
  const { lists } = request.exchange.clientOrderIds;
  const single: OrderAt[] = [];
  const byList = new Map<OrderList, OrderAt[]>();
  for (const order of cancelled.orders) {
    const list = lists.listOf(order.orderId);
    if (list === undefined) single.push(order);
    else byList.set(list, [...(byList.get(list) ?? []), order]);
  }
  const ofSingle = await mapInSlices(
    single,
    (order) => reportsOf(request, { ...cancelled, orders: [order] })[0]!,
  );
  const ofLists = await mapInSlices([...byList], ([list, orders]) =>
    cancelledListBody(request, list, { ...cancelled, orders }),
  );
  return [...ofSingle, ...ofLists];
}

export async function cancelledListBody(
  request: BinanceRequest,
  list: OrderList,
  cancelled: CancelledTogether<OrderAt>,
): Promise<ListBody & { readonly orderReports: readonly object[] }> {
  const { exchange } = request;
  const orders = cancelled.orders.filter(
    ({ orderId }) => exchange.clientOrderIds.lists.listOf(orderId) === list,
  );
  const body = await listBody(exchange, await request.accountId(), list, false);
  const transactionTime = Math.floor(exchange.nowMs());
  return { ...body, transactionTime, orderReports: reportsOf(request, { ...cancelled, orders }) };
}

function reportsOf(
  { exchange }: BinanceRequest,
  { orders, market, symbol, cancelId }: CancelledTogether<OrderAt>,
): readonly object[] {
  const nowMs = exchange.nowMs();
  return orders.map((order) =>
    cancelledBody(nowMs, { ...order, status: "cancelled" }, market, symbol, cancelId),
  );
}
