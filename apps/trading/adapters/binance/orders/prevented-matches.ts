import type { exchangeHistory, Market } from "@lockstep/trading/client";
import { cursorOf } from "@lockstep/domain/contract/history-page";
import { firstOf, rowsOf } from "../account/history-rows.ts";
import { combinationInvalid, missingBoth } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { isOpen, type OrderAt, preventedLotsOf, selfTradeModeOf, toMs } from "./order-form.ts";
import { toBotOrderId, toEventId, toEventPlace, toOrderId } from "./order-ids.ts";
import { readClosedOrder } from "./order-history.ts";
import { readOrder } from "./order-queries.ts";

type PreventedTrade = exchangeHistory.PreventedTradeList["trades"][number];

/** `GET myPreventedMatches`: one match by its id, or those of an order, oldest first. */
export async function preventedMatches(request: BinanceRequest): Promise<readonly object[]> {
  const { parameters, exchange } = request;
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketOfHistory(symbol);
  const matchId = parameters.whole("preventedMatchId");
  const orderId = parameters.whole("orderId");
  const fromId = parameters.whole("fromPreventedMatchId");
  const limit = parameters.limit(500, 1_000);
  if (matchId === undefined && orderId === undefined) throw missingBoth("preventedMatchId", "orderId");
  if (matchId !== undefined && (orderId ?? fromId) !== undefined) throw combinationInvalid();
  const found =
    matchId === undefined
      ? await matchesOf(request, market, toOrderId(orderId!))
      : await matchAt(request, market, matchId);
  const wanted = found.filter((trade) => toEventId(trade) >= (fromId ?? 0)).slice(0, limit);
  return Promise.all(wanted.map((trade) => matchBody(request, market, symbol, trade)));
}

/** Finds a match by its id, which is the place of its event. */
async function matchAt(
  request: BinanceRequest,
  { marketId }: Market,
  matchId: number,
): Promise<readonly PreventedTrade[]> {
  const { exchange, caller } = request;
  const { position, step } = toEventPlace(matchId);
  const cursor = cursorOf({ position, step: step + 1 }); // A page begins before its cursor.
  const query = { accountId: await request.accountId(), marketId, cursor, pageSize: 1 };
  const { trades } = await exchange.query(caller, "exchange.prevented-trades", query);
  return trades.filter((trade) => toEventId(trade) === matchId);
}

async function matchesOf(
  request: BinanceRequest,
  { marketId }: Market,
  orderId: string,
): Promise<readonly PreventedTrade[]> {
  const { exchange, caller } = request;
  const order = (await readOrder(request, { orderId })) ?? (await readClosedOrder(request, { orderId }));
  if (order === undefined) return [];
  const accountId = await request.accountId();
  const query = { accountId, marketId, orderId, fromUs: order.placedAtUs ?? 0, pageSize: 1_000 };
  const rows = rowsOf(exchange, caller, "exchange.prevented-trades", query);
  return (await firstOf(rows, Infinity)).toReversed();
}

async function matchBody(
  request: BinanceRequest,
  market: Market,
  symbol: string,
  trade: PreventedTrade,
): Promise<object> {
  const [taker, maker] = await Promise.all(
    [trade.orderId, trade.restingOrderId].map(async (orderId) => {
      const order = await readOrder(request, { orderId });
      if (order !== undefined && isOpen(order.status)) return order;
      return readClosedOrder(request, { orderId, fromUs: trade.timeUs });
    }),
  );
  const mode = taker && selfTradeModeOf(taker);
  const isPartial = mode === "DECREMENT";
  const quantityOf = (order: OrderAt | undefined): string =>
    market.quantity(isPartial || order === undefined ? trade.quantityLots : preventedLotsOf(order));
  return {
    symbol,
    preventedMatchId: toEventId(trade),
    takerOrderId: toBotOrderId(trade.orderId),
    makerSymbol: symbol,
    makerOrderId: toBotOrderId(trade.restingOrderId),
    tradeGroupId: -1,
    selfTradePreventionMode: mode ?? null,
    price: market.price(trade.priceTicks),
    ...(mode === "EXPIRE_MAKER" ? {} : { takerPreventedQuantity: quantityOf(taker) }),
    ...(mode === "EXPIRE_TAKER" ? {} : { makerPreventedQuantity: quantityOf(maker) }),
    transactTime: toMs(trade.timeUs),
  };
}
