import { inDecimals, LockstepClient, Markets, OrderBook } from "@lockstep/client";

const client = new LockstepClient({
  urls: process.env["LOCKSTEP_URL"] ?? "http://127.0.0.1:8080",
  key: "dev",
});

const markets = await Markets.load(client);
const market = markets.market("BTC-USD");
const { marketId } = market;

const book = new OrderBook(client, { marketId });
await book.synced;
console.log("best offer", market.price(book.offers[0]?.priceTicks ?? 0));

const trades = client.subscribe(
  { channel: "exchange.trades", key: marketId },
  {
    onEvent: ({ body }) =>
      console.log("trade", market.quantity(body.quantityLots), "at", market.price(body.priceTicks)),
  },
);

const { status, executed } = await inDecimals(client).command("exchange.place-order", {
  accountId: 1,
  market: "BTC-USD",
  side: "buy",
  type: "market",
  quantity: "0.01",
});
console.log("order", status, executed);

trades.close();
client.close();
