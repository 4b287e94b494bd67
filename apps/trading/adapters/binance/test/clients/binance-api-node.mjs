import { client } from "../../examples/binance-api-node.mjs";
import { caused, check, run, settled, symbol } from "./calls.mjs";

const limit = { symbol, side: "BUY", quantity: "0.01", price: "60000" };
let order;
let ownOrders = 0;

/** The first message of a stream. */
async function firstOf(subscribe, cause = async () => {}) {
  const { promise, resolve } = settled();
  const close = subscribe(resolve);
  const message = await caused(promise, cause);
  (await close)();
  return message;
}

await run(
  {
    "ping, time": async () => {
      check(await client.ping());
      check((await client.time()) > 0);
    },
    async exchangeInfo() {
      check((await client.exchangeInfo()).symbols[0].symbol === symbol);
    },
    async "book (depth)"() {
      check((await client.book({ symbol })).asks[0].price === "65000.00");
    },
    async accountInfo() {
      check((await client.accountInfo()).canTrade);
    },
    async order() {
      order = await client.order(limit);
      check(order.clientOrderId.startsWith("x-"), order);
    },
    async getOrder() {
      check(
        (await client.getOrder({ symbol, orderId: order.orderId })).clientOrderId === order.clientOrderId,
      );
    },
    async "ws.user, and an own order"() {
      const report = await firstOf(
        (resolve) => client.ws.user((event) => event.eventType === "executionReport" && resolve(event)),
        () => {
          ownOrders++;
          return client.order(limit);
        },
      );
      check(report.executionType === "NEW" && report.symbol === symbol, report);
    },
  },
  {
    async "updateOrder (cancelReplace), while the cluster elects"() {
      const wish = { ...limit, type: "LIMIT", price: "60001", cancelOrderId: order.orderId };
      order = (await client.updateOrder(wish)).newOrderResponse;
      check(order.price === "60001.00", order);
    },
    async openOrders() {
      check((await client.openOrders({ symbol })).length === 1 + ownOrders);
    },
    async cancelOrder() {
      check((await client.cancelOrder({ symbol, orderId: order.orderId })).status === "CANCELED");
    },
    async cancelOpenOrders() {
      check((await client.cancelOpenOrders({ symbol })).length === ownOrders);
    },
    async "allOrders, myTrades"() {
      check((await client.allOrders({ symbol })).length === 2 + ownOrders);
      check((await client.myTrades({ symbol })).length === 0);
    },
    async "candles, trades, aggTrades, dailyStats, prices, allBookTickers"() {
      check((await client.candles({ symbol, interval: "1m" })).at(-1).close === "65000.00");
      check((await client.trades({ symbol })).length > 0);
      check((await client.aggTrades({ symbol })).length > 0);
      check((await client.dailyStats({ symbol })).lastPrice === "65000.00");
      check((await client.prices())[symbol] === "65000.00");
      check((await client.allBookTickers())[symbol].askPrice === "65000.00");
    },
    async "ws.depth"() {
      const change = await firstOf(
        (resolve) => client.ws.depth(symbol, resolve),
        () => client.order({ ...limit, price: "59000" }),
      );
      check(change.bidDepth.length > 0, change);
      await client.cancelOpenOrders({ symbol });
    },
    async "ws.candles, ws.miniTicker"() {
      check((await firstOf((resolve) => client.ws.candles(symbol, "1m", resolve))).close === "65000.00");
      check((await firstOf((resolve) => client.ws.miniTicker(symbol, resolve))).curDayClose === "65000.00");
    },
  },
);
