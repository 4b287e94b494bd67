import { Connection, type OpenLink } from "@lockstep/gateway/client/requests/connection";
import { expect, test } from "vitest";
import { entriesOf } from "../dictionary/dictionary.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, bob, connected, fixExchange, order } from "./fix-exchange.ts";

const exchange = fixExchange();

/** Formats the entries of market data: action, type, price and size. */
const shown = (message: FixMessage): string[] =>
  entriesOf(message, Tag.NoMDEntries).map((entry) =>
    [Tag.MDUpdateAction, Tag.MDEntryType, Tag.MDEntryPx, Tag.MDEntrySize]
      .flatMap((tag) => entry.get(tag) ?? [])
      .join(" "),
  );

const request = (id: string, type: string, depth: string): Field[] => [
  [Tag.MDReqID, id],
  [Tag.SubscriptionRequestType, type],
  [Tag.MarketDepth, depth],
  [Tag.MDUpdateType, "1"],
  [Tag.NoMDEntryTypes, "3"],
  [Tag.MDEntryType, "0"],
  [Tag.MDEntryType, "1"],
  [Tag.MDEntryType, "2"],
  [Tag.NoRelatedSym, "1"],
  [Tag.Symbol, "BTC-USD"],
];

const statusRequest = (id: string): Field[] => [
  [Tag.SecurityStatusReqID, id],
  [Tag.Symbol, "BTC-USD"],
  [Tag.SubscriptionRequestType, "1"],
];

test("a client follows the book and the trades of a market", async () => {
  const watcher = await connected(exchange.acceptor, "WATCHER", bob);
  const trader = await connected(exchange.acceptor, "TRADER", alice);
  trader.send("D", order("1", { [Tag.Price]: "100" }));
  await trader.expectReport("0");
  watcher.send("V", request("book", "1", "2"));
  expect(shown(await watcher.expect("W"))).toEqual(["0 100.00 0.50"]);
  trader.send("D", order("2", { [Tag.Price]: "101" }));
  expect(shown(await watcher.expect("X"))).toEqual(["0 0 101.00 0.50"]);
  trader.send("D", order("3", { [Tag.Price]: "102" }));
  expect(shown(await watcher.expect("X"))).toEqual(["0 0 102.00 0.50", "2 0 100.00 0.00"]);
  watcher.send("D", order("4", { [Tag.Side]: "2", [Tag.OrderQty]: "0.2", [Tag.Price]: "102" }));
  const changes = [...shown(await watcher.expect("X")), ...shown(await watcher.expect("X"))];
  expect(changes.toSorted()).toEqual(["0 2 102.00 0.20", "1 0 102.00 0.30"]);
  watcher.send("V", request("book", "2", "2"));
  watcher.send("V", request("once", "0", "1"));
  expect(shown(await watcher.expect("W"))).toEqual(["0 102.00 0.30"]);
  watcher.send("V", request("other", "0", "1").with(-1, [Tag.Symbol, "ABC"]));
  expect((await watcher.expect("Y")).get(Tag.MDReqRejReason)).toBe("0");
});

test("each of a session's requests for one symbol has its own depth and trades, until it is ended", async () => {
  const watcher = await connected(exchange.acceptor, "TWICE", bob);
  const entriesFor = (id: string): string[] =>
    watcher.received
      .filter((message) => message.get(Tag.MDReqID) === id)
      .flatMap(shown)
      .toSorted();
  const place = (
    accountId: number,
    side: string,
    priceTicks: number,
    quantityLots: number,
  ): Promise<unknown> =>
    exchange.send("exchange.place-order", { accountId, marketId: 1, side, priceTicks, quantityLots });
  await exchange.send("exchange.cancel-market-orders", { marketId: 1 });
  for (const [id, depth] of [
    ["top", "1"],
    ["all", "0"],
    ["ended", "3"],
  ]) {
    watcher.send("V", request(id, "1", depth));
    await watcher.expect("W");
  }
  watcher.send("V", request("ended", "2", "3"));
  watcher.send("V", request("once", "0", "1"));
  await watcher.expect("W");
  await place(2, "buy", 100, 50);
  await place(2, "buy", 99, 50);
  await place(3, "sell", 100, 50);
  const expected = ["0 0 100.00 0.50", "0 0 99.00 0.50", "0 2 100.00 0.50", "2 0 100.00 0.00"];
  await expect.poll(() => ["top", "all", "ended"].map(entriesFor)).toEqual([expected, expected, []]);
});

test("a session follows 960 statuses, and is told when it asks for more", async () => {
  const client = await connected(exchange.acceptor, "STATUSES", bob);
  for (let id = 0; id <= 960; id++) client.send("e", statusRequest(String(id)));
  const texts = (): string[] =>
    client.received.filter(({ type }) => type === "f").map((status) => status.get(Tag.Text)!);
  await expect
    .poll(() => texts().toSorted().toReversed())
    .toEqual([...Array<string>(960).fill("open"), "a session may follow at most 960 statuses"]);
  client.cut();
});

test("a client lists the markets, and asks whether one is open", async () => {
  const client = await connected(exchange.acceptor, "LISTS", bob);
  client.send("x", [
    [Tag.SecurityReqID, "1"],
    [Tag.SecurityListRequestType, "4"],
  ]);
  const [security] = entriesOf(await client.expect("y"), Tag.NoRelatedSym);
  expect([Tag.Symbol, Tag.Currency, Tag.RoundLot, Tag.Text].map((tag) => security!.get(tag))).toEqual([
    "BTC-USD",
    "USD",
    "0.01",
    "MinPriceIncrement=1.00",
  ]);
  client.send("e", [
    [Tag.SecurityStatusReqID, "1"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.SubscriptionRequestType, "0"],
  ]);
  expect((await client.expect("f")).get(Tag.SecurityTradingStatus)).toBe("17");
  client.send("R", []); // A QuoteRequest.
  expect((await client.expect("j")).get(Tag.BusinessRejectReason)).toBe("3");
});

test("on a node whose feed lacks the channel of markets, a status still follows the phase", async () => {
  const openLocalLink: OpenLink = async (...terms) => {
    const link = await Connection.open(...terms);
    const sendText = link.sendText.bind(link);
    link.sendText = (text, ...rest) =>
      sendText(text.replace('"channel":"markets"', '"channel":"later"'), ...rest);
    return link;
  };
  const client = await connected(await exchange.open({ openLocalLink }), "UPGRADING", bob);
  client.send("e", statusRequest("1"));
  await client.expect("f");
  await exchange.send("exchange.halt-market", { marketId: 1 });
  expect((await client.expect("f")).get(Tag.Text)).toBe("halted");
  await exchange.send("exchange.resume-market", { marketId: 1 });
  client.cut();
});

test("market data and status stay with a symbol that is listed again with another tick", async () => {
  const watcher = await connected(exchange.acceptor, "RELISTED", bob);
  watcher.send("V", request("book", "1", "0"));
  await watcher.expect("W");
  watcher.send("e", statusRequest("1"));
  await watcher.expect("f");
  const { body } = await exchange.http("exchange/markets");
  const [{ marketId, ...terms }] = (body as { markets: Record<string, unknown>[] }).markets;
  await exchange.send("exchange.delist-market", { marketId });
  await exchange.send("exchange.create-market", { ...terms, tickSize: 5 });
  const bid = { accountId: 2, marketId: 2, side: "buy", priceTicks: 30, quantityLots: 20 };
  await exchange.send("exchange.place-order", bid);
  await exchange.send("exchange.place-order", { ...bid, accountId: 3, side: "sell", quantityLots: 10 });
  const ofType = (...types: string[]): FixMessage[] =>
    watcher.received.filter(({ type }) => types.includes(type));
  await expect
    .poll(() => ofType("f").map((status) => status.get(Tag.Text)))
    .toEqual(["open", "halted", "delisted", "open"]);
  const entries = (): string[] => ofType("W", "X").flatMap(shown);
  await expect.poll(entries).toContain("0 2 150.00 0.10");
  await expect.poll(() => entries().findLast((entry) => /0 150/.test(entry))).toMatch(/0 150.00 0.10$/);
});
