// A market maker: a bid and an offer around the middle of the book, moved when the middle moves.
//   npm install ccxt
//   LOCKSTEP_URL=http://127.0.0.1:8080 KEY=dev SECRET=any node market-maker.mjs BTC/USD
import { exchange } from "./ccxt.mjs";

const [symbol = "BTC/USD", quantity = 0.01, spread = 0.002, rounds = Infinity] = process.argv.slice(2);
await exchange.loadMarkets();

process.once("SIGINT", () => {
  void withdraw().finally(() => process.exit(0));
});

let quoted = 0;
for (let round = 0; round < Number(rounds);) {
  const { bids, asks } = await exchange.watchOrderBook(symbol);
  if (bids.length === 0 || asks.length === 0) continue;
  const middle = (bids[0][0] + asks[0][0]) / 2;
  if (Math.abs(middle / quoted - 1) < Number(spread) / 4) continue; // The quotes are still where they belong.
  quoted = middle;
  await withdraw();
  await quote("buy", middle * (1 - spread / 2));
  await quote("sell", middle * (1 + spread / 2));
  round++;
}
await withdraw();
process.exit(0);

async function quote(side, price) {
  try {
    // Post-only: it is refused when it would trade at once, and the next round comes soon.
    const { id } = await exchange.createOrder(symbol, "limit", side, Number(quantity), price, {
      postOnly: true,
    });
    console.log(side, quantity, "at", exchange.priceToPrecision(symbol, price), "is order", id);
  } catch (error) {
    if (!["OrderImmediatelyFillable", "InvalidOrder", "InsufficientFunds"].includes(error.name)) throw error;
    console.log(side, "refused:", error.message);
  }
}

async function withdraw() {
  for (const { id } of await exchange.fetchOpenOrders(symbol)) {
    await exchange.cancelOrder(id, symbol).catch((error) => {
      if (error.name !== "OrderNotFound") throw error; // It was filled meanwhile.
    });
  }
}
