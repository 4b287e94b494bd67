import { client } from "../../examples/node-binance-api.mjs";
import { caused, check, run, settled, symbol } from "./calls.mjs";

let order;
let ownOrders = 0;
const place = (price = 60_000) => {
  ownOrders++;
  return client.buy(symbol, 0.01, price);
};

await run(
  {
    "ping, time": async () => {
      await client.ping();
      check((await client.time()).serverTime > 0);
    },
    async exchangeInfo() {
      check((await client.exchangeInfo()).symbols[0].symbol === symbol);
    },
    async depth() {
      const { asks } = await client.depth(symbol);
      check(asks[0].price === "65000.00", asks);
    },
    async balance() {
      const { USD } = await client.balance();
      check(USD.available === "100000.00", USD);
    },
    async buy() {
      order = await place();
      check(order.status === "NEW" && order.clientOrderId.startsWith("x-"), order);
    },
    async orderStatus() {
      const found = await client.orderStatus(symbol, order.orderId);
      check(found.clientOrderId === order.clientOrderId, found);
    },
    async "websockets.userData, and an own order"() {
      const { promise, resolve } = settled();
      client.websockets.userData(undefined, undefined, resolve);
      const report = await caused(promise, () => place());
      check(report.x === "NEW" && report.s === symbol, report);
    },
  },
  {
    async "cancel, while the cluster elects"() {
      check((await client.cancel(symbol, order.orderId)).status === "CANCELED");
    },
    async openOrders() {
      check((await client.openOrders(symbol)).length === ownOrders - 1);
    },
    async cancelAll() {
      check((await client.cancelAll(symbol)).length === ownOrders - 1);
    },
    async "marketBuy, marketBuyWithCost, myTrades"() {
      const { fills } = await client.marketBuy(symbol, 0.01);
      check(fills[0].price === "65000.00", fills);
      const spent = await client.marketBuyWithCost(symbol, 1_310);
      check(spent.executedQty === "0.02" && spent.origQuoteOrderQty === "1310.00", spent);
      check((await client.myTrades(symbol)).length === 2);
    },
    async allOrders() {
      check((await client.allOrders(symbol)).length === ownOrders + 2);
    },
    async "ocoOrder, cancel"() {
      const above = { aboveType: "LIMIT_MAKER", abovePrice: 70_000 };
      const below = { belowType: "STOP_LOSS", belowStopPrice: 50_000 };
      const { orderReports } = await client.ocoOrder("SELL", symbol, 0.02, { ...above, ...below });
      await client.cancel(symbol, orderReports[0].orderId);
      check((await client.openOrders(symbol)).length === 0);
    },
    async "candles, recentTrades, aggTrades, prevDay, prices, bookTickers"() {
      check((await client.candles(symbol, "1m")).at(-1).close === "65000.00");
      check((await client.recentTrades(symbol)).length > 0);
      check((await client.aggTrades(symbol)).length > 0);
      check((await client.prevDay(symbol)).lastPrice === "65000.00");
      check((await client.prices())[symbol] === "65000.00");
      const { [symbol]: top } = await client.bookTickers();
      check(top.askPrice === "65000.00", top);
    },
    async "WebSocket API ticker.price"() {
      const [{ price }] = await client.tickerPrice(undefined, [symbol]);
      check(price === "65000.00", price);
    },
    async "websockets.trades"() {
      const { promise, resolve } = settled();
      client.websockets.trades(symbol, resolve);
      check((await caused(promise, () => client.marketBuy(symbol, 0.01))).p === "65000.00");
    },
    async "websockets.depthCache"() {
      const { promise, resolve } = settled();
      client.websockets.depthCache(symbol, (_symbol, book) => resolve(book));
      check((await promise).asks["65000.00"] > 0);
    },
  },
);
