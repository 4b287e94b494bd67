import { account, commission, orderLimits, tradeFees } from "./account/account.ts";
import {
  coins,
  depositAddress,
  depositHistory,
  fiatOrders,
  withdraw,
  withdrawalHistory,
} from "./account/wallet.ts";
import type { Endpoint } from "./requests/binance-request.ts";
import { exchangeInfo, myFilters } from "./markets/exchange-info.ts";
import { klines } from "./markets/klines.ts";
import { bookTickers, currentAverage, depth, lastPrices, ping, time } from "./markets/market-data.ts";
import { executionRules, referencePrice } from "./markets/price-rules.ts";
import { amendments, amendOrder } from "./orders/amendments.ts";
import { cancelOpenOrders, cancelOrder, cancelReplace } from "./orders/order-changes.ts";
import { placeOrder, testOrder } from "./orders/order-entry.ts";
import { allOrders, myTrades } from "./orders/order-history.ts";
import { allOrderLists, openOrderLists, orderList } from "./orders/order-list-queries.ts";
import { cancelList, placeLimitAndStop, placeOco, placeOto, placeOtoco } from "./orders/order-lists.ts";
import { openOrders, order } from "./orders/order-queries.ts";
import { preventedMatches } from "./orders/prevented-matches.ts";
import { dayTickers, tradingDayTickers, windowTickers } from "./markets/tickers.ts";
import { aggregateTrades, trades } from "./markets/trades.ts";

type Row = readonly [
  method: Endpoint["method"],
  path: string,
  access: Endpoint["access"],
  answer: Endpoint["answer"],
  webSocketMethod?: string,
];

const nothing = async (): Promise<readonly object[]> => [];

// prettier-ignore
const ROWS: readonly Row[] = [
  ["GET", "ping", "public", ping, "ping"],
  ["GET", "time", "public", time, "time"],
  ["GET", "exchangeInfo", "public", exchangeInfo, "exchangeInfo"],
  ["GET", "executionRules", "public", executionRules, "executionRules"],
  ["GET", "referencePrice", "public", referencePrice, "referencePrice"],
  ["GET", "referencePrice/calculation", "public", referencePrice, "referencePrice.calculation"],
  ["GET", "depth", "public", depth, "depth"],
  ["GET", "trades", "public", trades, "trades.recent"],
  ["GET", "historicalTrades", "public", trades, "trades.historical"],
  ["GET", "historicalBlockTrades", "public", nothing, "blockTrades.historical"], // All trades are in the book.
  ["GET", "aggTrades", "public", aggregateTrades, "trades.aggregate"],
  ["GET", "klines", "public", klines, "klines"],
  ["GET", "uiKlines", "public", klines, "uiKlines"],
  ["GET", "avgPrice", "public", currentAverage, "avgPrice"],
  ["GET", "ticker", "public", windowTickers, "ticker"],
  ["GET", "ticker/24hr", "public", dayTickers, "ticker.24hr"],
  ["GET", "ticker/tradingDay", "public", tradingDayTickers, "ticker.tradingDay"],
  ["GET", "ticker/price", "public", lastPrices, "ticker.price"],
  ["GET", "ticker/bookTicker", "public", bookTickers, "ticker.book"],

  ["GET", "account", "read", account, "account.status"],
  ["GET", "account/commission", "read", commission, "account.commission"],
  ["GET", "order", "read", order, "order.status"],
  ["GET", "openOrders", "read", openOrders, "openOrders.status"],
  ["GET", "allOrders", "read", allOrders, "allOrders"],
  ["GET", "myTrades", "read", myTrades, "myTrades"],
  ["GET", "myFilters", "read", myFilters, "myFilters"],
  ["GET", "myAllocations", "read", nothing, "myAllocations"], // Those of smart order routing, which the exchange has not.
  ["GET", "myPreventedMatches", "read", preventedMatches, "myPreventedMatches"],
  ["GET", "order/amendments", "read", amendments, "order.amendments"],
  ["GET", "rateLimit/order", "read", orderLimits, "account.rateLimits.orders"],

  ["POST", "order", "write", placeOrder, "order.place"],
  ["POST", "order/test", "write", testOrder, "order.test"],
  ["DELETE", "order", "write", cancelOrder, "order.cancel"],
  ["POST", "order/cancelReplace", "write", cancelReplace, "order.cancelReplace"],
  ["PUT", "order/amend/keepPriority", "write", amendOrder, "order.amend.keepPriority"],
  ["DELETE", "openOrders", "write", cancelOpenOrders, "openOrders.cancelAll"],

  ["GET", "orderList", "read", orderList, "orderList.status"],
  ["GET", "openOrderList", "read", openOrderLists, "openOrderLists.status"],
  ["GET", "allOrderList", "read", allOrderLists, "allOrderLists"],
  ["POST", "order/oco", "write", placeLimitAndStop, "orderList.place"],
  ["POST", "orderList/oco", "write", placeOco, "orderList.place.oco"],
  ["POST", "orderList/oto", "write", placeOto, "orderList.place.oto"],
  ["POST", "orderList/otoco", "write", placeOtoco, "orderList.place.otoco"],
  ["DELETE", "orderList", "write", cancelList, "orderList.cancel"],
];

/** Operations of `/api/v3` and of the WebSocket API. */
export const spotEndpoints: readonly Endpoint[] = ROWS.map(toEndpoint);

/** Operations of `/sapi/v1`: the wallet, and what clients call before they trade. */
export const walletEndpoints: readonly Endpoint[] = (
  [
    ["GET", "system/status", "public", async () => ({ status: 0, msg: "normal" })],
    ["GET", "asset/tradeFee", "read", tradeFees],
    ["GET", "capital/config/getall", "read", coins],
    ["GET", "capital/deposit/address", "read", depositAddress],
    ["GET", "capital/deposit/hisrec", "read", depositHistory],
    ["POST", "capital/withdraw/apply", "write", withdraw],
    ["GET", "capital/withdraw/history", "read", withdrawalHistory],
    ["GET", "fiat/orders", "read", fiatOrders],
    ["GET", "margin/allPairs", "public", nothing],
    ["GET", "margin/isolated/allPairs", "public", nothing],
  ] as const satisfies readonly Row[]
).map(toEndpoint);

function toEndpoint([method, path, access, answer, webSocketMethod]: Row): Endpoint {
  return { method, path, access, answer, ...(webSocketMethod === undefined ? {} : { webSocketMethod }) };
}
