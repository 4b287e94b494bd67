import { api, client, streams } from "../../examples/binance.mjs";
import { caused, check, run, settled, symbol } from "./calls.mjs";

const limit = { symbol, side: "BUY", type: "LIMIT", timeInForce: "GTC", quantity: 0.01, price: 60_000 };
let order;

/** The first message of a stream that the test knows. */
function firstOf(topic, event) {
  const { promise, resolve } = settled();
  streams.on("message", (data) => {
    if (data.e === event || (event === "bookTicker" && data.B !== undefined)) resolve(data);
  });
  return streams.subscribe([topic], "main").then(() => promise);
}

await run(
  {
    "ping (testConnectivity)": () => client.testConnectivity(),
    async getExchangeInfo() {
      const { symbols } = await client.getExchangeInfo();
      check(symbols[0].symbol === symbol, symbols);
    },
    async getOrderBook() {
      const { asks } = await client.getOrderBook({ symbol });
      check(asks[0][0] === "65000.00", asks);
    },
    async getAccountInformation() {
      check((await client.getAccountInformation()).canTrade);
    },
    async submitNewOrder() {
      order = await client.submitNewOrder({ ...limit, newClientOrderId: client.generateNewOrderId() });
      check(order.status === "NEW" && order.clientOrderId.startsWith("x-"), order);
    },
    async getOrder() {
      const found = await client.getOrder({ symbol, origClientOrderId: order.clientOrderId });
      check(found.orderId === order.orderId, found);
    },
    async "WebSocket API order.amend.keepPriority"() {
      const { orderId } = await client.submitNewOrder({ ...limit, quantity: 0.05 });
      const wish = { symbol, orderId, newQty: 0.02, timestamp: Date.now() };
      const { amendedOrder } = (await api.amendSpotOrderKeepPriority(wish)).result;
      check(amendedOrder.qty === "0.02", amendedOrder);
    },
    async "subscribeUserDataStream, and an own order"() {
      const { promise, resolve } = settled();
      api.getWSClient().on("message", (data) => {
        const event = data.event ?? data;
        if (event.e === "executionReport") resolve(event);
      });
      await api.subscribeUserDataStream("mainWSAPI");
      const own = await client.submitNewOrder({ ...limit });
      check((await promise).i === own.orderId, own);
    },
  },
  {
    async "cancelOrder, while the cluster elects"() {
      const cancelled = await client.cancelOrder({ symbol, orderId: order.orderId });
      check(cancelled.status === "CANCELED", cancelled);
    },
    async getOpenOrders() {
      check((await client.getOpenOrders({ symbol })).length === 2);
    },
    async "replaceOrder (cancelReplace)"() {
      const [{ orderId }] = await client.getOpenOrders({ symbol });
      const wish = { ...limit, price: 60_002, cancelReplaceMode: "STOP_ON_FAILURE", cancelOrderId: orderId };
      check((await client.replaceOrder(wish)).newOrderResult === "SUCCESS");
    },
    async "cancelAllSymbolOrders (DELETE openOrders)"() {
      check((await client.cancelAllSymbolOrders({ symbol })).length === 2);
    },
    async "submitNewOrder market"() {
      const { fills } = await client.submitNewOrder({ symbol, side: "BUY", type: "MARKET", quantity: 0.01 });
      check(fills[0].price === "65000.00", fills);
    },
    async "getAccountTradeList (myTrades)"() {
      check((await client.getAccountTradeList({ symbol })).length === 1);
    },
    async getAllOrders() {
      check((await client.getAllOrders({ symbol })).length === 5);
    },
    async "getRecentTrades, getAggregateTrades, getKlines"() {
      check((await client.getRecentTrades({ symbol })).length > 0);
      check((await client.getAggregateTrades({ symbol })).length > 0);
      check((await client.getKlines({ symbol, interval: "1m" })).length > 0);
    },
    async "get24hrChangeStatistics, getSymbolOrderBookTicker"() {
      check((await client.get24hrChangeStatistics({ symbol })).lastPrice === "65000.00");
      check((await client.getSymbolOrderBookTicker({ symbol })).askPrice === "65000.00");
    },
    async "stream trade"() {
      const order = { symbol, side: "BUY", type: "MARKET", quantity: 0.01 };
      const trade = await caused(firstOf("btcusd@trade", "trade"), () => client.submitNewOrder(order));
      check(trade.p === "65000.00");
    },
    async "stream miniTicker"() {
      check((await firstOf("btcusd@miniTicker", "24hrMiniTicker")).c === "65000.00");
    },
    async "stream kline"() {
      check((await firstOf("btcusd@kline_1m", "kline")).k.c === "65000.00");
    },
    async "WebSocket API ping, time, depth"() {
      check((await api.testSpotConnectivity()).status === 200);
      check((await api.getSpotServerTime()).result.serverTime > 0);
      check((await api.getSpotOrderBook({ symbol })).result.asks.length > 0);
    },
    async "WebSocket API order.place, order.status, order.cancel"() {
      const now = () => Date.now();
      const { result } = await api.submitNewSpotOrder({ ...limit, timestamp: now() });
      const reference = { symbol, orderId: result.orderId };
      check((await api.getSpotOrderStatus({ ...reference, timestamp: now() })).result.status === "NEW");
      check((await api.cancelSpotOrder({ ...reference, timestamp: now() })).result.status === "CANCELED");
    },
    async "WebSocket API account.status, openOrders.status, openOrders.cancelAll"() {
      await client.submitNewOrder({ ...limit });
      const signed = () => ({ symbol, timestamp: Date.now() });
      check((await api.getSpotAccountInformation({ timestamp: Date.now() })).result.canTrade);
      check((await api.getSpotOpenOrders(signed())).result.length === 1);
      check((await api.cancelAllSpotOpenOrders(signed())).result.length === 1);
    },
  },
);
