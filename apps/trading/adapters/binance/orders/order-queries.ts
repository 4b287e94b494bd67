import type { exchange, Market } from "@lockstep/trading/client";
import { formerNumberOf } from "@lockstep/trading/adapters/order-numbers";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError, missingBoth } from "../requests/binance-error.ts";
import type { Exchange } from "../exchange.ts";
import { clientOrderIdOf, isOpen, listedOrderBody, type OrderAt } from "./order-form.ts";
import { toOrderId } from "./order-ids.ts";
import { mapInSlices } from "../requests/slices.ts";
import { rowsOf } from "../account/history-rows.ts";
import { withStandingExecution } from "../markets/standing-executions.ts";

/** Names of the parameters with an order's ids; requests about two orders have other names. */
export interface OrderIdNames {
  readonly orderId: string;
  readonly clientOrderId: string;
}

const ID_NAMES: OrderIdNames = { orderId: "orderId", clientOrderId: "origClientOrderId" };

/** `GET order` */
export async function order(request: BinanceRequest): Promise<object> {
  const symbol = request.parameters.required("symbol").toUpperCase();
  const market = await request.exchange.marketOfHistory(symbol);
  const found = await findOrder(request, market).catch((error: unknown) => {
    if (!isArchived(error)) throw error;
    throw new BinanceError(-2026, "Order is closed, and its beginning is no longer in the history.");
  });
  if (found === undefined) throw new BinanceError(-2013, "Order does not exist.");
  const known = await withStandingExecution(request, await withHistory(request, found));
  return listedOrderBody(known, market, symbol);
}

type KnownOrder = exchange.OrderState & { readonly orderListId?: number; readonly isPending?: boolean };

/** Marks orders that wait for another order to be filled. @param orders all open orders of a market, or more */
export function withPending<Order extends OrderAt>(
  exchange: Exchange,
  orders: readonly Order[],
): (Order & { readonly isPending: boolean })[] {
  const { lists } = exchange.clientOrderIds;
  const open = new Set(orders.map(({ orderId }) => orderId));
  return orders.map((order) => {
    const { orderId, status, trigger } = order;
    const isPending =
      status === "waiting" && (trigger === undefined || open.has(lists.workingOrderOf(orderId) ?? ""));
    return Object.assign({}, order, { isPending });
  });
}

/**
 * Adds data from the history that the exchange does not keep: the time of the last change, and all terms of a closed
 * order.
 */
export async function withHistory(
  request: BinanceRequest,
  order: KnownOrder,
): Promise<KnownOrder & { readonly changedAtUs?: number | undefined }> {
  const { accountId, orderId, status, placedAtUs: fromUs = 0 } = order;
  try {
    if (status === "partlyFilled") return { changedAtUs: await lastFillOf(request, order), ...order };
    if (isOpen(status)) return order;
    const query = { accountId, orderId, fromUs, pageSize: 1 };
    const { orders } = await request.exchange.query(request.caller, "exchange.closed-orders", query);
    if (orders[0] === undefined) return order;
    const { clientOrderId: _number, closedAtUs: changedAtUs, ...terms } = orders[0];
    return { ...order, ...terms, changedAtUs };
  } catch (error) {
    if (lacksHistory(error)) return order;
    throw error;
  }
}

/** Finds the time of an order's last fill. Bots poll their open orders, so it is cached for each fill. */
async function lastFillOf(
  { exchange, caller }: BinanceRequest,
  order: KnownOrder,
): Promise<number | undefined> {
  const { accountId, orderId, placedAtUs } = order;
  const key = fillKeyOf(order);
  const known = exchange.fillTimes.get(key);
  if (known !== undefined) return known;
  const query = { accountId, orderId, fromUs: placedAtUs ?? 0, pageSize: 1 };
  const [last] = (await exchange.query(caller, "exchange.fills", query)).fills;
  if (last === undefined) return placedAtUs;
  exchange.fillTimes.set(key, last.timeUs);
  return last.timeUs;
}

/** @returns undefined if the account has no such order in the market */
export async function findOrder(
  request: BinanceRequest,
  { marketId }: Market,
  names: OrderIdNames = ID_NAMES,
): Promise<KnownOrder | undefined> {
  const { exchange, parameters } = request;
  const orderId = parameters.whole(names.orderId);
  const clientOrderId = parameters.text(names.clientOrderId);
  if (orderId === undefined && clientOrderId === undefined) {
    throw missingBoth(names.clientOrderId, names.orderId);
  }
  const numbered =
    orderId === undefined
      ? await readNamed(request, names.clientOrderId, clientOrderId!)
      : await askForOrder(request, { orderId: toOrderId(orderId) });
  if (numbered?.marketId !== marketId) return undefined;
  const [named] = await exchange.clientOrderIds.named(numbered.accountId, [numbered]);
  const found = { ...named!, isPending: await isPendingNow(request, named!) };
  if (clientOrderId === undefined || clientOrderIdOf(found) === clientOrderId) return found;
  throw new BinanceError(-2039, "Client order ID is not correct for this order ID.");
}

async function isPendingNow(request: BinanceRequest, order: exchange.OrderState): Promise<boolean> {
  if (order.status !== "waiting") return false;
  if (order.trigger === undefined) return true;
  const orderId = request.exchange.clientOrderIds.lists.workingOrderOf(order.orderId);
  const working = orderId === undefined ? undefined : await readOrder(request, { orderId });
  return working !== undefined && isOpen(working.status);
}

async function readNamed(
  request: BinanceRequest,
  parameter: string,
  clientOrderId: string,
): Promise<exchange.OrderState | undefined> {
  const { clientOrderIds } = request.exchange;
  const id = clientOrderIds.forLookUp(parameter, clientOrderId);
  const former = formerNumberOf(clientOrderId);
  const named =
    (await askForOrder(request, (await openFormerId(request, clientOrderId)) ?? id)) ??
    (former === undefined ? undefined : await askForOrder(request, { clientOrderId: former }));
  // An order without a client's id is found by the exchange's id.
  if (named !== undefined || !/^\d{1,15}$/.test(clientOrderId)) return named;
  return askForOrder(request, { orderId: toOrderId(Number(clientOrderId)) });
}

/** Returns the number under which an earlier release stored an id, if the account has an open order with it. */
export async function openFormerId(
  request: BinanceRequest,
  id: string,
): Promise<{ readonly clientOrderId: string } | undefined> {
  const clientOrderId = formerNumberOf(id);
  if (clientOrderId === undefined) return undefined;
  const order = await readOrder(
    request,
    { clientOrderId },
    { consistency: "linearizable", skipsHistory: true },
  );
  return order !== undefined && isOpen(order.status) ? { clientOrderId } : undefined;
}

/** @returns undefined if the order is unknown, or its terms are */
export function readOrder(...args: Parameters<typeof askForOrder>): Promise<exchange.OrderState | undefined> {
  return askForOrder(...args).catch((error: unknown) =>
    isArchived(error) ? undefined : Promise.reject(error),
  );
}

/** True if an order has existed, but the history no longer has its terms. */
const isArchived = (error: unknown): boolean =>
  error instanceof RejectedError && error.code === "ORDER_CLOSED";

async function askForOrder(
  request: BinanceRequest,
  id: Pick<exchange.Order, "orderId" | "clientOrderId">,
  read?: ReadOptions,
): Promise<exchange.OrderState | undefined> {
  const fields = { accountId: await request.accountId(), ...id };
  return request.exchange.query(request.caller, "exchange.order", fields, read).catch((error: unknown) => {
    if (error instanceof RejectedError && UNKNOWN.has(error.code)) return undefined;
    throw error;
  });
}

/** Rejections that mean an unknown order; id 0 gets `BAD_ORDER_REFERENCE`. */
const UNKNOWN: ReadonlySet<string> = new Set(["UNKNOWN_ORDER", "BAD_ORDER_REFERENCE"]);

/** `GET openOrders`: the open orders of one market, or of all. */
export async function openOrders(request: BinanceRequest): Promise<readonly object[]> {
  const symbols = await request.exchange.symbols();
  const symbol = request.parameters.text("symbol");
  const wanted = symbol === undefined ? undefined : symbols.market(symbol).marketId;
  const orders = await openOrdersOf(request, wanted);
  await learnLastFills(request, orders);
  return mapInSlices(orders, async (each) => {
    const known = await withStandingExecution(request, await withHistory(request, each));
    return listedOrderBody(known, symbols.byId(each.marketId), symbols.nameOf(each.marketId));
  });
}

/** Rows of a page of fills, and the orders that a page must settle to cost less than a search for each. */
const [FILLS_PAGE_ROWS, SETTLED_MIN] = [1_000, 20];

/** Caches the last fills of many orders from one pass over the account's newest fills. `lastFillOf` searches for the rest. */
async function learnLastFills(request: BinanceRequest, orders: readonly KnownOrder[]): Promise<void> {
  const { exchange, caller } = request;
  const unknown = orders.filter(
    (each) => each.status === "partlyFilled" && exchange.fillTimes.get(fillKeyOf(each)) === undefined,
  );
  if (unknown.length < SETTLED_MIN) return;
  const keys = new Map(unknown.map((each) => [each.orderId, fillKeyOf(each)]));
  const query = { accountId: await request.accountId(), pageSize: FILLS_PAGE_ROWS };
  let rowsLeft = FILLS_PAGE_ROWS;
  try {
    for await (const { orderId, timeUs } of rowsOf(exchange, caller, "exchange.fills", query)) {
      const key = keys.get(orderId);
      if (key !== undefined) {
        exchange.fillTimes.set(key, timeUs);
        keys.delete(orderId);
        rowsLeft += FILLS_PAGE_ROWS / SETTLED_MIN;
      }
      if (keys.size === 0 || --rowsLeft === 0) return;
    }
  } catch (error) {
    if (!lacksHistory(error)) throw error;
  }
}

const fillKeyOf = ({ orderId, executedLots }: KnownOrder): string => `${orderId} ${executedLots}`;

/** True if a query has failed because this node keeps no history. */
const lacksHistory = (error: unknown): boolean => error instanceof Problem && error.code === "UNKNOWN_TYPE";

export async function openOrdersOf(
  request: BinanceRequest,
  marketId: number | undefined,
): Promise<readonly KnownOrder[]> {
  const orders = await numberedOpenOrdersOf(request, marketId);
  const named = await request.exchange.clientOrderIds.named(await request.accountId(), orders);
  return withPending(request.exchange, named);
}

/** Returns open orders with the numbers that stand for the clients' ids. */
export async function numberedOpenOrdersOf(
  request: BinanceRequest,
  marketId: number | undefined,
): Promise<exchange.OpenOrderList["orders"]> {
  const accountId = await request.accountId();
  const { orders } = await request.exchange.query(request.caller, "exchange.open-orders", { accountId });
  return marketId === undefined ? orders : orders.filter((each) => each.marketId === marketId);
}
