import { exchange } from "../../examples/ccxt.mjs";
import { caused, check, run } from "./calls.mjs";

const market = "BTC/USD";
let placed = 0;
const place = (price) => {
  placed++;
  return exchange.createOrder(market, "limit", "buy", 0.01, price);
};
let order;

await run(
  {
    async loadMarkets() {
      const { [market]: found } = await exchange.loadMarkets();
      check(found.active && found.precision.price === 1 && found.precision.amount === 0.01, found);
    },
    fetchTime: () => exchange.fetchTime(),
    async fetchOrderBook() {
      const { asks } = await exchange.fetchOrderBook(market);
      check(asks[0][0] === 65000, asks);
    },
    async fetchBalance() {
      const { USD } = await exchange.fetchBalance();
      check(USD.free > 0, USD);
    },
    async watchOrderBook() {
      const book = await exchange.watchOrderBook(market);
      check(book.asks[0][0] === 65000, book);
    },
    async "createOrder limit"() {
      order = await place(60_000);
      check(order.status === "open" && order.clientOrderId.startsWith("x-"), order);
    },
    async watchOrders() {
      const [own] = await caused(exchange.watchOrders(market), async () => {
        await exchange.cancelOrder(order.id, market);
        order = await place(60_000);
      });
      check(own.symbol === market && own.price === 60_000, own);
    },
    async fetchOrder() {
      const found = await exchange.fetchOrder(order.id, market);
      check(found.clientOrderId === order.clientOrderId && found.price === 60_000, found);
    },
    async fetchOpenOrders() {
      const open = await exchange.fetchOpenOrders(market);
      check(open.length === 1 && open[0].id === order.id, open);
    },
    async "editOrder (cancelReplace)"() {
      order = await exchange.editOrder(order.id, market, "limit", "buy", 0.02, 60_001);
      check(order.price === 60_001, order);
    },
  },
  {
    async "createOrder market, while the cluster elects"() {
      const bought = await exchange.createOrder(market, "market", "buy", 0.01);
      check(bought.status === "closed" && bought.average === 65_000 && bought.fees.length === 1, bought);
    },
    async cancelOrder() {
      const cancelled = await exchange.cancelOrder(order.id, market);
      check(cancelled.status === "canceled", cancelled);
    },
    async "cancelOrder of an unknown one"() {
      const error = await exchange.cancelOrder(order.id, market).catch((refusal) => refusal);
      check(error.name === "OrderNotFound", error);
    },
    async "createOrder beyond the balance"() {
      const error = await exchange
        .createOrder(market, "limit", "buy", 900, 64_000)
        .catch((refusal) => refusal);
      check(error.name === "InsufficientFunds", error);
    },
    async fetchMyTrades() {
      const [trade] = await exchange.fetchMyTrades(market);
      check(trade.price === 65_000 && trade.takerOrMaker === "taker" && trade.fee.currency === "USD", trade);
    },
    async "fetchOrders (allOrders)"() {
      const all = await exchange.fetchOrders(market);
      check(all.length === placed + 2, all);
    },
    async fetchTrades() {
      const trades = await exchange.fetchTrades(market);
      check(trades.length > 0 && trades[0].price === 65_000, trades);
    },
    async "fetchOHLCV (klines)"() {
      const candles = await exchange.fetchOHLCV(market, "1m");
      check(candles.at(-1)[4] === 65_000, candles);
    },
    async "fetchTicker (24hr)"() {
      const { last } = await exchange.fetchTicker(market);
      check(last === 65_000, last);
    },
    async "fetchBidsAsks (bookTicker)"() {
      const { [market]: top } = await exchange.fetchBidsAsks([market]);
      check(top.ask === 65_000, top);
    },
    async fetchTradingFees() {
      const { [market]: fee } = await exchange.fetchTradingFees();
      check(fee.taker === 0.0005, fee);
    },
    async watchTrades() {
      const buy = () => exchange.createOrder(market, "market", "buy", 0.01);
      const trades = await caused(exchange.watchTrades(market), buy);
      check(trades[0].price === 65_000, trades);
    },
    async watchTicker() {
      const { last } = await exchange.watchTicker(market);
      check(last === 65_000, last);
    },
    async watchOHLCV() {
      const candles = await exchange.watchOHLCV(market, "1m");
      check(candles.length > 0, candles);
    },
    async "createOrderWs (order.place)"() {
      order = await exchange.createOrderWs(market, "limit", "buy", 0.01, 60_000);
      check(order.status === "open", order);
    },
    async "fetchOrderWs (order.status)"() {
      check((await exchange.fetchOrderWs(order.id, market)).id === order.id, order);
    },
    async "fetchOpenOrdersWs (openOrders.status)"() {
      check((await exchange.fetchOpenOrdersWs(market)).length === 1, order);
    },
    async "cancelOrderWs (order.cancel)"() {
      check((await exchange.cancelOrderWs(order.id, market)).status === "canceled", order);
    },
    async "fetchBalanceWs (account.status)"() {
      const { info } = await exchange.fetchBalanceWs(); // It parses balances of futures alone.
      check(info.canTrade && info.balances.length === 2, info);
    },
    async fetchCurrencies() {
      const { USD, BTC } = await exchange.fetchCurrencies();
      check(USD.fee === 1 && USD.withdraw && USD.type === "fiat" && !BTC.deposit, [USD, BTC]);
    },
    async fetchDepositAddress() {
      const { address, tag } = await exchange.fetchDepositAddress("USD");
      check(address === "DE89370400440532013000" && tag.startsWith("RF"), [address, tag]);
    },
    async fetchDeposits() {
      exchange.enableRateLimit = false; // ccxt would wait half a minute after each list of fiat orders.
      for (const [deposit] of [await exchange.fetchDeposits(), await exchange.fetchDeposits("USD")]) {
        check(deposit.amount === 100_000 && deposit.status === "ok", deposit);
      }
    },
    async "withdraw, fetchWithdrawals"() {
      const { id } = await exchange.withdraw("USD", 25.5, "NL91ABNA0417164300");
      for (const [found] of [await exchange.fetchWithdrawals(), await exchange.fetchWithdrawals("USD")]) {
        check(
          found.id === id && found.amount === 24.5 && found.fee.cost === 1 && found.status === "pending",
          found,
        );
      }
    },
    async "cancelAllOrders (DELETE openOrders)"() {
      await place(60_000);
      await place(60_001);
      check((await exchange.cancelAllOrders(market)).length === 2);
    },
  },
);
