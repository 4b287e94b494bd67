import { type exchangeHistory, type Market, writeAmount } from "@lockstep/trading/client";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { firstOf, rowsOf, type TimeRange, timeRange } from "../account/history-rows.ts";
import { isOpen, listedOrderBody, type OrderAt, toMs } from "./order-form.ts";
import { toBotOrderId, toOrderId } from "./order-ids.ts";
import { numberedOpenOrdersOf, readOrder } from "./order-queries.ts";
import { standing, withStandingExecution } from "../markets/standing-executions.ts";
import { oldestFirst, readBeginning } from "../markets/trades.ts";

type ClosedOrder = exchangeHistory.ClosedOrderList["orders"][number];
type PlacedOrder = exchangeHistory.PlacedOrderList["orders"][number];

const PAGE_ROWS_MAX = 1_000;

/** `GET allOrders`: open and closed orders of a market, by the time of their placement. */
export async function allOrders(request: BinanceRequest): Promise<readonly object[]> {
  const { exchange, parameters } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOfHistory(symbol);
  const limit = parameters.limit(500, PAGE_ROWS_MAX);
  const id = parameters.whole("orderId");
  const range = timeRange(parameters);
  const found =
    id === undefined
      ? await firstOf(await placedOrders(request, market, limit, range), limit)
      : await readOrdersFrom(request, market, limit, id);
  const isNewestFirst = id === undefined && range.fromUs === undefined;
  const orders = await asTheyAre(request, market, isNewestFirst ? found.toReversed() : found);
  const named = await exchange.clientOrderIds.named(await request.accountId(), orders);
  const known = await Promise.all(named.map((order) => withStandingExecution(request, order)));
  return known.map((order) => listedOrderBody(order, market, symbol));
}

/** Reads orders, oldest first if the range has a beginning. */
async function placedOrders(
  request: BinanceRequest,
  { marketId }: Market,
  pageSize: number,
  range: TimeRange,
): Promise<AsyncIterable<PlacedOrder>> {
  const { exchange, caller } = request;
  const query = { accountId: await request.accountId(), marketId, pageSize, ...range };
  return rowsOf(exchange, caller, "exchange.placed-orders", query);
}

/**
 * Reads orders from an id on. The id is an order's, or the one after it: see `toBotOrderId`. Any other id means all
 * orders.
 */
async function readOrdersFrom(
  request: BinanceRequest,
  market: Market,
  limit: number,
  id: number,
): Promise<readonly PlacedOrder[]> {
  const isOdd = id % 2 === 1;
  for (const isBehind of [isOdd, !isOdd]) {
    const orderId = toOrderId(isBehind ? Math.max(0, id - 1) : id);
    if (Number(orderId) < ORDER_ID_MIN) continue;
    const first = (await readOrder(request, { orderId })) ?? (await readClosedOrder(request, { orderId }));
    if (first?.marketId !== market.marketId) continue;
    // One more than requested: the order itself comes first, except for orders of the same moment.
    const pageSize = Math.min(limit + 1, PAGE_ROWS_MAX);
    const rows = await placedOrders(request, market, pageSize, { fromUs: first.placedAtUs ?? 0 });
    return firstOf(rowsFrom(rows, orderId, isBehind), limit);
  }
  return firstOf(await placedOrders(request, market, limit, { fromUs: 0 }), limit);
}

/** Orders have no lower ids; bots begin with 0 or 1. */
const ORDER_ID_MIN = 2 ** 24;

async function* rowsFrom(
  rows: AsyncIterable<PlacedOrder>,
  orderId: string,
  isBehind: boolean,
): AsyncGenerator<PlacedOrder> {
  let isReached = false;
  for await (const row of rows) {
    if (isReached) yield row;
    else if (row.orderId === orderId) {
      isReached = true;
      if (!isBehind) yield row;
    }
  }
}

/**
 * Updates orders from the exchange: the history reports changes with a short delay, and the exchange still knows open
 * orders.
 */
async function asTheyAre(
  request: BinanceRequest,
  { marketId }: Market,
  orders: readonly PlacedOrder[],
): Promise<readonly (OrderAt & { readonly changedAtUs: number })[]> {
  const openOrders = await numberedOpenOrdersOf(request, marketId);
  const open = new Map(openOrders.map((order) => [order.orderId, order]));
  return Promise.all(
    orders.map(async (order) => {
      const { orderId, placedAtUs, changedAtUs } = order;
      if (!isOpen(order.status)) return { ...order, marketId };
      const now = open.get(orderId);
      if (now !== undefined) return { ...now, changedAtUs };
      const closed = await readClosedOrder(request, { orderId, fromUs: placedAtUs });
      return { ...order, marketId, ...closed, changedAtUs: closed?.closedAtUs ?? changedAtUs };
    }),
  );
}

/** Reads a closed order with all of its terms. */
export async function readClosedOrder(
  request: BinanceRequest,
  wanted: { readonly orderId: string; readonly fromUs?: number },
): Promise<ClosedOrder | undefined> {
  const { exchange, caller } = request;
  const query = { accountId: await request.accountId(), ...wanted, pageSize: 1 };
  return (await firstOf(rowsOf(exchange, caller, "exchange.closed-orders", query), 1))[0];
}

/** `GET myTrades`: the account's executions in a market, oldest first. */
export async function myTrades(request: BinanceRequest): Promise<readonly object[]> {
  const { exchange, parameters, caller } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOfHistory(symbol);
  const limit = parameters.limit(500, 1_000);
  const id = parameters.whole("orderId");
  const beginning = await readBeginning(request, market);
  const query = {
    accountId: await request.accountId(),
    marketId: market.marketId,
    pageSize: limit,
    ...beginning,
    ...(id === undefined ? {} : { orderId: toOrderId(id) }),
  };
  const rows = rowsOf(exchange, caller, "exchange.fills", query);
  return oldestFirst(await firstOf(standing(rows), limit), beginning).map((fill) => ({
    symbol,
    id: Number(fill.tradeId),
    orderId: toBotOrderId(fill.orderId),
    orderListId: -1,
    price: market.price(fill.priceTicks),
    qty: market.quantity(fill.quantityLots),
    quoteQty: writeAmount(market.quote, fill.quoteAmount),
    commission: writeAmount(market.quote, fill.feeAmount),
    commissionAsset: market.quote.code,
    time: toMs(fill.timeUs),
    isBuyer: fill.side === "buy",
    isMaker: fill.liquidity === "maker",
    isBestMatch: true,
    ...(fill.customFields && { customFields: fill.customFields }),
  }));
}
