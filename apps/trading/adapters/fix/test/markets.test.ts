import { expect, test } from "vitest";
import { entriesOf } from "../dictionary/dictionary.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { levelChanges } from "../markets/book-changes.ts";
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

test("market data and status stay with a symbol that is listed again with another tick", async () => {
  const watcher = await connected(exchange.acceptor, "RELISTED", bob);
  watcher.send("V", request("book", "1", "0"));
  await watcher.expect("W");
  watcher.send("e", [
    [Tag.SecurityStatusReqID, "1"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.SubscriptionRequestType, "1"],
  ]);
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

test("only levels that differ are reported", () => {
  const level = (priceTicks: number, quantityLots: number): Parameters<typeof levelChanges>[0][number] => ({
    priceTicks,
    quantityLots,
    orderCount: 1,
  });
  const before = [level(10, 1), level(9, 1), level(7, 1)];
  const after = [level(10, 2), level(8, 1), level(7, 1)];
  expect(levelChanges(before, after, -1)).toEqual([
    { action: "1", priceTicks: 10, quantityLots: 2 },
    { action: "2", priceTicks: 9, quantityLots: 0 },
    { action: "0", priceTicks: 8, quantityLots: 1 },
  ]);
});
