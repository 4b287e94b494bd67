import { afterEach, expect, test } from "vitest";
import { readTime } from "../codec/fix-time.ts";
import type { Field } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { FixClient } from "./fix-client.ts";
import {
  alice,
  bob,
  change,
  connected,
  fixExchange,
  operator,
  order,
  replacement,
  shown,
} from "./fix-exchange.ts";

const exchange = fixExchange();
afterEach(async () => {
  for (const accountId of [2, 3]) await exchange.send("exchange.cancel-all-orders", { accountId });
});

const offer = { accountId: 3, marketId: 1, side: "sell", priceTicks: 100, quantityLots: 50 };
const question = (id: string): Field[] => [
  [Tag.ClOrdID, id],
  [Tag.Symbol, "BTC-USD"],
  [Tag.Side, "1"],
];

function logOn(compId: string, subId: string, credentials: readonly Field[]): FixClient {
  const client = new FixClient(exchange.acceptor.port, compId);
  client.send(
    "A",
    [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...credentials],
    [[Tag.SenderSubID, subId]],
  );
  return client;
}

test("a group gets both sides of a trade between its accounts, and takes no orders", async () => {
  const copy = logOn("COPY", "2, 3", operator);
  await copy.expect("A");
  await exchange.send("exchange.place-order", offer);
  await exchange.send("exchange.place-order", { ...offer, accountId: 2, side: "buy" });
  const fills = [await copy.expectReport("F"), await copy.expectReport("F")];
  expect(fills.map((fill) => shown(fill, "Account", "Side", "LastQty", "ExecID")).toSorted()).toEqual([
    "2 1 0.50 T1.1.1",
    "3 2 0.50 T1.1.2",
  ]);
  copy.send("D", order("from-a-copy"));
  expect(shown(await copy.expect("j"), "RefMsgType", "BusinessRejectReason")).toBe("D 6");
});

test.each([
  ["2,3", "account 3: "],
  ["3-2", "such as 2,5,10-14"],
  ["2;3", "such as 2,5,10-14"],
  ["1-999999999", "at most 30 accounts"],
])("Alice's Logon for the group %s is refused with the reason", async (subId, reason) => {
  const client = logOn("NOSY", subId, alice);
  expect((await client.expect("5")).get(Tag.Text)).toContain(reason);
  expect(client.received.length).toBe(1);
});

test("all times are the log's, and a fill has the time of its trade", async () => {
  const client = await connected(exchange.acceptor, "CLOCK", alice);
  client.send("D", order("clock-1"));
  await client.expectReport("0");
  await exchange.send("exchange.place-order", offer);
  const fill = await client.expectReport("F");
  expect(Math.abs(exchange.nowMs() - Date.now())).toBeGreaterThan(3_600_000);
  expect(Math.abs(readTime(fill.get(Tag.TransactTime)!)! - exchange.nowMs())).toBeLessThan(10);
  for (const message of client.received) {
    expect(Math.abs(readTime(message.get(Tag.SendingTime)!)! - exchange.nowMs())).toBeLessThan(60_000);
  }
});

test("the report of a busted trade names the report of the trade", async () => {
  const client = await connected(exchange.acceptor, "BUSTED", alice);
  await exchange.send("exchange.place-order", offer);
  client.send("D", order("busted-1"));
  const fill = await client.expectReport("F");
  await exchange.send("exchange.bust-trade", { marketId: 1, tradeId: fill.get(Tag.SecondaryExecID) });
  expect(shown(await client.expectReport("H"), "ExecRefID", "ClOrdID", "LastQty", "CumQty")).toBe(
    `${fill.get(Tag.ExecID)} busted-1 0.50 0.00`,
  );
});

test("requests that follow each other at once are answered in their order", async () => {
  const client = await connected(exchange.acceptor, "HASTY", alice);
  client.send("D", order("h-1"));
  client.send("G", replacement("h-2", "h-1", "0"));
  client.send("G", replacement("h-3", "h-1", "101"));
  client.send("G", replacement("h-4", "h-3", "102"));
  client.send("H", [...question("h-4"), [Tag.OrdStatusReqID, "why"]]);
  expect(shown(await client.expectReport("I"), "ClOrdID", "Price", "OrdStatusReqID", "ExecID")).toBe(
    "h-4 102.00 why 0",
  );
  const answers = client.received
    .slice(1, -1)
    .map((each) => shown(each, "MsgType", "ClOrdID", "OrigClOrdID", "Price"));
  expect(answers.toSorted()).toEqual([
    "8 h-1 - 100.00",
    "8 h-3 h-1 101.00",
    "8 h-4 h-3 102.00",
    "9 h-2 h-1 -",
  ]);
});

test("a change is refused with the order's status and the cause", async () => {
  const client = await connected(exchange.acceptor, "CHANGES", alice);
  const refusal = async (type: string, fields: readonly Field[]): Promise<string> => {
    client.send(type, fields);
    return shown(await client.expect("9"), "OrdStatus", "CxlRejReason", "Text");
  };
  client.send("D", order("c-1"));
  await client.expectReport("0");
  expect(await refusal("F", change("c-1", "c-1"))).toBe("0 6 there is a request c-1 already");
  expect(await refusal("F", change("c-2", "never"))).toMatch(/^8 1 UNKNOWN_ORDER/);
  expect(await refusal("G", [...replacement("c-3", "c-1", "99"), [Tag.MaxFloor, "0.1"]])).toMatch(
    /^0 99 MaxFloor of the order is none/,
  );
  await exchange.send("exchange.place-order", offer);
  expect(await refusal("F", change("c-4", "c-1"))).toMatch(/^2 0 ORDER_CLOSED/);
});

test("a replacement reports the new expiry, and another program's change is a restatement", async () => {
  const client = await connected(exchange.acceptor, "DATED", alice);
  const dated = (year: number): Record<number, string> => ({
    [Tag.TimeInForce]: "6",
    [Tag.ExpireTime]: `${year}1231-00:00:00`,
  });
  client.send("D", order("d-1", dated(2098)));
  client.send("G", [[Tag.OrigClOrdID, "d-1"], ...order("d-2", dated(2099))]);
  const replaced = await client.expectReport("5");
  expect(replaced.get(Tag.ExpireTime)).toBe("20991231-00:00:00.000");
  await exchange.send("exchange.amend-order", {
    accountId: 2,
    orderId: replaced.get(Tag.OrderID),
    quantityLots: 40,
  });
  expect(shown(await client.expect("8"), "ExecType", "ClOrdID", "OrderQty")).toBe("D d-2 0.40");
});

test("an order by amount is reported with its amount", async () => {
  const client = await connected(exchange.acceptor, "CASH", alice);
  await exchange.send("exchange.place-order", offer);
  client.send(
    "D",
    order("cash-1", { [Tag.OrdType]: "1", [Tag.Price]: "", [Tag.OrderQty]: "", [Tag.CashOrderQty]: "20.5" }),
  );
  expect(shown(await client.expectReport("F"), "CashOrderQty", "CumQty", "OrdStatus")).toBe("20.50 0.20 2");
});

test("a quote replaces the last one, and its status names a refused side", async () => {
  const client = await connected(exchange.acceptor, "MAKER", bob);
  const quote = (id: string, bid: string): Promise<string> => {
    client.send("S", [
      [Tag.QuoteID, id],
      [Tag.Symbol, "BTC-USD"],
      [Tag.BidPx, bid],
      [Tag.BidSize, "0.5"],
      [Tag.OfferPx, "120"],
      [Tag.OfferSize, "0.5"],
    ]);
    return client.expect("AI").then((status) => shown(status, "QuoteID", "QuoteStatus", "Text"));
  };
  expect(await quote("q-1", "90")).toBe("q-1 0 -");
  await exchange.send("exchange.place-order", { ...offer, accountId: 2 });
  expect(await quote("q-2", "110")).toBe("q-2 5 bid: POST_ONLY_WOULD_TRADE");
  const reports = (): string[] =>
    client.received.filter(({ type }) => type === "8").map((each) => shown(each, "ExecType", "Price"));
  await expect.poll(reports).toEqual(["0 90.00", "0 120.00", "4 90.00", "4 120.00", "0 120.00"]);
});

test("a TWAP reports its parts and its progress, and is cancelled at another gateway", async () => {
  const client = await connected(exchange.acceptor, "TWAP", alice);
  await exchange.send("exchange.place-order", offer);
  client.send(
    "D",
    order("t-1", { [Tag.TargetStrategy]: "1000", [Tag.PartCount]: "2", [Tag.DurationSeconds]: "3600" }),
  );
  expect(
    shown(await client.expectReport("D"), "ClOrdID", "OrdStatus", "CumQty", "LeavesQty", "PartCount"),
  ).toBe("t-1 1 0.25 0.25 2");
  const fills = client.received.filter((each) => each.get(Tag.ExecType) === "F");
  expect(fills.map((fill) => shown(fill, "ClOrdID", "LastQty"))).toEqual(["- 0.25"]);
  const again = await connected(exchange.other, "TWAP", alice, client.next);
  again.send("F", change("t-2", "t-1"));
  expect(shown(await again.expect("8"), "ExecType", "ClOrdID", "OrigClOrdID", "CumQty")).toBe(
    "4 t-2 t-1 0.25",
  );
  again.send("F", change("t-3", "t-1"));
  expect(shown(await again.expect("9"), "OrdStatus", "CxlRejReason")).toBe("4 0");
});

test("a ladder places an order at each price, and one request cancels all", async () => {
  const client = await connected(exchange.acceptor, "LADDER", alice);
  const ladder = { [Tag.TargetStrategy]: "1001", [Tag.PartCount]: "2" };
  client.send("D", order("l-0", ladder));
  expect((await client.expectReport("8")).get(Tag.Text)).toBe("a ladder needs LastPartPx");
  client.send("D", order("l-1", { ...ladder, [Tag.LastPartPx]: "90" }));
  client.send("H", question("l-1"));
  await client.expectReport("I");
  client.send("F", change("l-2", "l-1"));
  const reports = (): string[] =>
    client.received
      .slice(2)
      .filter(({ type }) => type === "8")
      .map((each) => shown(each, "ClOrdID", "ExecType", "Price", "LeavesQty"))
      .toSorted();
  await expect
    .poll(reports)
    .toEqual([
      "- 0 100.00 0.25",
      "- 0 90.00 0.25",
      "- 4 100.00 0.00",
      "- 4 90.00 0.00",
      "l-1 0 100.00 0.50",
      "l-1 I 100.00 0.50",
      "l-2 4 100.00 0.00",
    ]);
});

test("a value that no answer could repeat is rejected, and the session goes on", async () => {
  const client = await connected(exchange.acceptor, "WORDY", alice);
  client.send("D", order("x".repeat(5_000)));
  expect(shown(await client.expect("3"), "RefTagID", "Text")).toBe("11 ClOrdID takes at most 100 characters");
  client.send("D", order("short"));
  expect((await client.expectReport("0")).get(Tag.ClOrdID)).toBe("short");
});

test("a day order is reported as one, and its replacement may repeat that", async () => {
  const client = await connected(exchange.acceptor, "DAY", alice);
  const opensAtUs = exchange.run.nowUs - 1_000_000;
  await exchange.send("exchange.schedule-trading-hours", {
    marketId: 1,
    opensAtUs,
    closesAtUs: opensAtUs + 3_600_000_000,
  });
  client.send("D", order("day-1", { [Tag.TimeInForce]: "0" }));
  expect(shown(await client.expect("8"), "ExecType", "TimeInForce")).toBe("0 0");
  client.send("G", [...replacement("day-2", "day-1", "101"), [Tag.TimeInForce, "0"]]);
  expect(shown(await client.expect("8"), "ExecType", "TimeInForce", "Price")).toBe("5 0 101.00");
  await exchange.send("exchange.clear-trading-hours", { marketId: 1 });
});
