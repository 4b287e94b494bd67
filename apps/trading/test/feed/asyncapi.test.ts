import { afterEach, beforeEach, expect, test } from "vitest";
import type { Message } from "../../../../gateway/test/websocket-client.ts";
import { AsyncApiCheck } from "../../testing/asyncapi-check.ts";
import { ALICE } from "../exchange-in-memory.ts";
import { FeedInMemory, MARKET_DATA } from "./feed-in-memory.ts";

let feed: FeedInMemory;
beforeEach(async () => void (feed = await FeedInMemory.start()));
afterEach(() => feed.stop());

const documentAt = (query: string): Promise<Message> =>
  feed.gateway.app.inject(`/docs/asyncapi.json${query}`);

test("the document describes every member of the feed's requests and messages", async () => {
  const api = new AsyncApiCheck((await documentAt("?service=exchange")).json());
  const checked = new Set<string>();
  const check = (name: string, message: object): void => {
    expect([api.faultIn(message), api.matchesOf(message)]).toEqual([undefined, [name]]);
    checked.add(name);
  };
  const client = await feed.connect(ALICE);
  const readUntil = async (...names: readonly string[]): Promise<void> => {
    while (!names.every((name) => checked.has(name))) {
      const message = await client.next();
      check(message.type === "reply" ? "reply.order-placed" : `${message.channel}.${message.type}`, message);
    }
  };
  const send = (name: string, request: object): void => {
    check(name, request);
    client.send(request);
  };
  await feed.trade("100");
  await feed.order(2, "buy", "90", "1", { clientOrderId: "resting" });
  const [ofMarkets, ofAccount] = [MARKET_DATA, ["orders", "balances"]];
  for (const channel of ofMarkets) {
    send(`${channel}.subscribe`, { id: 1, subscribe: { channel, symbols: ["BTC-USD"] } });
  }
  for (const channel of ofAccount) {
    send(`${channel}.subscribe`, { id: 1, subscribe: { channel, accountId: 2 } });
  }
  const each = (type: string): string[] =>
    [...ofMarkets, ...ofAccount].map((channel) => `${channel}.${type}`);
  await readUntil(...each("snapshot"));

  const body = {
    accountId: 2,
    market: "BTC-USD",
    side: "sell",
    price: "101",
    quantity: "2",
    clientOrderId: "a-1",
  };
  send("command.exchange.place-order", { id: 2, command: "exchange.place-order", body });
  await readUntil("reply.order-placed");
  await feed.order(3, "buy", "101", "1");
  await feed.order(2, "buy", "101", "0.5");
  await feed.send("exchange/amend-order", {
    accountId: 2,
    market: "BTC-USD",
    clientOrderId: "a-1",
    price: "102",
    quantity: "2",
  });
  await feed.send("exchange/bust-trade", { market: "BTC-USD", tradeId: "1" });
  await feed.send("exchange/set-market-phase", { market: "BTC-USD", phase: "auction" });
  await readUntil(...each("update"), "trades.bust");
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  await readUntil(...ofMarkets.map((channel) => `${channel}.delisted`));
});

test("the answer to a login fits the document", async () => {
  const api = new AsyncApiCheck((await documentAt("?service=access")).json());
  const key = feed.exchange.options.developmentKeys![0].key;
  expect(api.faultIn(await (await feed.connect()).ask({ id: 1, login: { key } }))).toBeUndefined();
});

test("the document has servers, and each message a name and an example that matches it alone", async () => {
  const document = (await documentAt("?service=exchange")).json();
  const api = new AsyncApiCheck(document);
  expect(document.servers.node).toMatchObject({ host: "{host}", protocol: "ws" });
  const messages = Object.values<Message>(document.channels.ws.messages);
  const misfits = messages.filter(({ name, examples }) => api.matchesOf(examples[0].payload).join() !== name);
  expect(misfits.map(({ name, examples }) => `${name} ${JSON.stringify(examples)}`)).toEqual([]);
});

test("the document covers one service on request, and all without", async () => {
  const namesAt = async (query: string): Promise<string[]> =>
    Object.keys((await documentAt(query)).json().operations);
  expect(await namesAt("")).toEqual(expect.arrayContaining(["command.accounts.deposit", "exchange.book"]));
  expect(await namesAt("?service=exchange")).not.toContain("command.accounts.deposit");
  expect((await documentAt("?service=none")).statusCode).toBe(404);
});
