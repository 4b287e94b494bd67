import { FeedBook, inDecimals, LockstepClient } from "@lockstep/client";

const client = new LockstepClient({
  urls: process.env["LOCKSTEP_URL"] ?? "http://127.0.0.1:8080",
  key: "dev",
});

const book = new FeedBook(client, { symbol: "BTC-USD" });
await book.synced;
console.log("best offer", book.asks[0]?.[0]);

const nextTrade = new Promise((resolve) => {
  client.feed(
    { channel: "trades", symbols: ["BTC-USD"] },
    { onUpdate: ({ quantity, price }) => resolve(`${quantity} at ${price}`) },
  );
});

const { status, executed } = await inDecimals(client).command("exchange.place-order", {
  accountId: 1,
  market: "BTC-USD",
  side: "buy",
  type: "market",
  quantity: "0.01",
});
console.log("order", status, executed);
console.log("trade", await nextTrade);

client.close();
