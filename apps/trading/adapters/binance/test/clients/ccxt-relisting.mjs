import { exchange } from "../../examples/ccxt.mjs";
import { run } from "./calls.mjs";

/** Watches the book in a loop that goes on after a network error, as ccxt's manual says. */
async function watchUntilBid(price) {
  for (let book; book?.bids[0]?.[0] !== price;) {
    book = await exchange.watchOrderBook("BTC/USD").catch((error) => {
      if (error.name !== "NetworkError") throw error;
    });
  }
}

let later;
await run(
  {
    async "watchOrderBook before"() {
      await exchange.watchOrderBook("BTC/USD");
      later = watchUntilBid(150);
    },
  },
  { "watchOrderBook after": () => later },
);
