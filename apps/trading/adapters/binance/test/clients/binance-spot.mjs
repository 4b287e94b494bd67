import { client } from "../../examples/binance-spot.mjs";
import { caused, check, run, settled, symbol } from "./calls.mjs";

/** The answer to a call by HTTP. */
const ask = async (call, parameters = {}) => (await client.restAPI[call](parameters)).data();

const limit = { symbol, side: "BUY", type: "LIMIT", timeInForce: "GTC", quantity: 0.01, price: 60_000 };
let order;

await run(
  {
    "ping, time": async () => {
      await ask("ping");
      check((await ask("time")).serverTime > 0);
    },
    async exchangeInfo() {
      check((await ask("exchangeInfo")).symbols[0].symbol === symbol);
    },
    async depth() {
      check((await ask("depth", { symbol })).asks[0][0] === "65000.00");
    },
    async getAccount() {
      check((await ask("getAccount")).canTrade);
    },
    async newOrder() {
      order = await ask("newOrder", { ...limit, newClientOrderId: "my:first/order_1" });
      check(order.clientOrderId === "my:first/order_1", order);
    },
    async getOrder() {
      check(
        (await ask("getOrder", { symbol, origClientOrderId: "my:first/order_1" })).orderId === order.orderId,
      );
    },
  },
  {
    async "newOrder, while the cluster elects"() {
      check((await ask("newOrder", { ...limit, price: 60_001 })).status === "NEW");
    },
    async getOpenOrders() {
      check((await ask("getOpenOrders", { symbol })).length === 2);
    },
    async "orderAmendKeepPriority, orderAmendments"() {
      const { orderId } = await ask("newOrder", { ...limit, quantity: 0.05 });
      const { executionId } = await ask("orderAmendKeepPriority", { symbol, orderId, newQty: 0.02 });
      const amendments = await ask("orderAmendments", { symbol, orderId, fromExecutionId: executionId });
      check(amendments.length === 1 && amendments[0].origQty === "0.05", amendments);
      await ask("deleteOrder", { symbol, orderId });
    },
    async deleteOrder() {
      check((await ask("deleteOrder", { symbol, orderId: order.orderId })).status === "CANCELED");
    },
    async deleteOpenOrders() {
      check((await ask("deleteOpenOrders", { symbol })).length === 1);
    },
    async "allOrders, myTrades"() {
      check((await ask("allOrders", { symbol })).length === 3);
      check((await ask("myTrades", { symbol })).length === 0);
    },
    async "historicalTrades and allOrders page by page"() {
      check((await ask("historicalTrades", { symbol, fromId: 0, limit: 1 }))[0].id === 1);
      const [first] = await ask("allOrders", { symbol, orderId: 0, limit: 1 });
      const next = await ask("allOrders", { symbol, orderId: first.orderId + 1 });
      check(next.length === 2 && next[0].orderId !== first.orderId, next);
    },
    async "klines, aggTrades, getTrades, ticker24hr, tickerBookTicker"() {
      check((await ask("klines", { symbol, interval: "1m" })).length > 0);
      check((await ask("aggTrades", { symbol })).length > 0);
      check((await ask("getTrades", { symbol })).length > 0);
      check((await ask("ticker24hr", { symbol })).symbol === symbol);
      check((await ask("tickerBookTicker", { symbol })).symbol === symbol);
    },
    async "orderListOco, getOrderList, deleteOrderList"() {
      const above = { aboveType: "STOP_LOSS", aboveStopPrice: 70_000 };
      const below = { belowType: "LIMIT_MAKER", belowPrice: 60_000 };
      const list = await ask("orderListOco", { symbol, side: "BUY", quantity: 0.01, ...above, ...below });
      check(list.orderReports.length === 2, list);
      const { orderListId } = list;
      check((await ask("getOrderList", { orderListId })).listOrderStatus === "EXECUTING");
      check((await ask("deleteOrderList", { symbol, orderListId })).orderReports.length === 2);
    },
    async myPreventedMatches() {
      await ask("newOrder", { symbol, side: "BUY", type: "MARKET", quantity: 0.01 });
      const { orderId } = await ask("newOrder", { ...limit, price: 64_999 });
      await ask("newOrder", { ...limit, side: "SELL", price: 64_999 });
      const [match] = await ask("myPreventedMatches", { symbol, orderId });
      const { preventedMatchId } = match;
      const again = await ask("myPreventedMatches", { symbol, preventedMatchId });
      check(again[0].makerOrderId === orderId && again[0].selfTradePreventionMode === "EXPIRE_MAKER", again);
      await ask("deleteOpenOrders", { symbol });
    },
    async "stream bookTicker"() {
      const connection = await client.websocketStreams.connect();
      const { promise, resolve } = settled();
      // Earlier changes may still be under way.
      const isOwn = ({ b }) => b === "64999.00";
      connection.bookTicker({ symbol: "btcusd" }).on("message", (top) => isOwn(top) && resolve());
      await caused(promise, () => ask("newOrder", { ...limit, price: 64_999 }));
      await ask("deleteOpenOrders", { symbol });
      await connection.disconnect();
    },
    async "WebSocket API orderPlace, orderCancel, and the user data stream"() {
      const connection = await client.websocketAPI.connect();
      const { promise, resolve } = settled();
      const { stream } = await connection.userDataStreamSubscribeSignature();
      stream.on("message", (event) => resolve(event));
      const placed = (await connection.orderPlace(limit)).data;
      const { orderId } = typeof placed === "function" ? placed() : placed;
      check((await promise).i === orderId || (await promise).e !== undefined, await promise);
      await connection.orderCancel({ symbol, orderId });
      await connection.disconnect();
    },
  },
);
