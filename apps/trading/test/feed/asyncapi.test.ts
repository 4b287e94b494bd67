import { Ajv } from "ajv";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Message } from "../../../../gateway/test/websocket-client.ts";
import { ALICE } from "../exchange-in-memory.ts";
import { FeedInMemory } from "./feed-in-memory.ts";

let feed: FeedInMemory;
beforeEach(async () => void (feed = await FeedInMemory.start()));
afterEach(() => feed.stop());

const documentAt = (query: string): Promise<Message> =>
  feed.gateway.app.inject(`/docs/asyncapi.json${query}`);

/** Forbids the members that a schema does not name. */
function closed(schema: Message): Message {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== "object" || schema === null) return schema;
  const copy = Object.fromEntries(Object.entries(schema).map(([name, value]) => [name, closed(value)]));
  return schema.type === "object" && "properties" in schema ? { ...copy, additionalProperties: false } : copy;
}

test("the document describes every member of the feed's requests and messages", async () => {
  const { messages } = (await documentAt("?service=exchange")).json().channels.ws;
  const ajv = new Ajv({ strict: false, validateFormats: false });
  const checked = new Set<string>();
  const check = (name: string, message: object): void => {
    ajv.validate(closed(messages[name].payload), message);
    expect(ajv.errors, JSON.stringify(message)).toBeNull();
    checked.add(name);
  };
  const client = await feed.connect(ALICE);
  const readUntil = async (...names: readonly string[]): Promise<void> => {
    while (!names.every((name) => checked.has(name))) {
      const message = await client.next();
      check(
        message.type === "reply" ? "reply.exchange.place-order" : `${message.channel}.${message.type}`,
        message,
      );
    }
  };
  const send = (name: string, request: object): void => {
    check(name, request);
    client.send(request);
  };
  await feed.trade("100");
  await feed.order(2, "buy", "90", "1", { clientOrderId: "resting" });
  const [ofMarkets, ofAccount] = [
    ["book", "trades", "ticker", "candles"],
    ["orders", "balances"],
  ];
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
  await readUntil("reply.exchange.place-order");
  await feed.order(3, "buy", "101", "1");
  await feed.order(2, "buy", "101", "0.5");
  await feed.send("exchange/amend-order", {
    accountId: 2,
    market: "BTC-USD",
    clientOrderId: "a-1",
    price: "102",
    quantity: "2",
  });
  await readUntil(...each("update"));
  await feed.send("exchange/delist-market", { market: "BTC-USD" });
  await readUntil(...ofMarkets.map((channel) => `${channel}.delisted`));
});

test("the document covers one service on request, and all without", async () => {
  const namesAt = async (query: string): Promise<string[]> =>
    Object.keys((await documentAt(query)).json().operations);
  expect(await namesAt("")).toEqual(expect.arrayContaining(["command.accounts.deposit", "exchange.book"]));
  expect(await namesAt("?service=exchange")).not.toContain("command.accounts.deposit");
  expect((await documentAt("?service=none")).statusCode).toBe(404);
});
