import { expect, test } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, bob, change, connected, fixExchange, order } from "./fix-exchange.ts";

const exchange = fixExchange();

/** Picks fields of a message by their names. */
function pick(message: FixMessage, ...names: (keyof typeof Tag)[]): object {
  return Object.fromEntries(names.map((name) => [name, message.get(Tag[name])]));
}

test("an order is accepted, replaced, partly filled and cancelled, and each report names the client's ids", async () => {
  const [buyer, seller] = [
    await connected(exchange.acceptor, "BUYER", alice),
    await connected(exchange.other, "SELLER", bob),
  ];
  buyer.send("D", order("a-1"));
  expect(pick(await buyer.expect("8"), "ClOrdID", "ExecType", "OrdStatus", "LeavesQty", "CumQty")).toEqual({
    ClOrdID: "a-1",
    ExecType: "0",
    OrdStatus: "0",
    LeavesQty: "0.50",
    CumQty: "0.00",
  });
  buyer.send(
    "G",
    change("a-2", "a-1", [
      [Tag.OrdType, "2"],
      [Tag.OrderQty, "0.4"],
      [Tag.Price, "101"],
    ]),
  );
  expect(pick(await buyer.expect("8"), "ClOrdID", "OrigClOrdID", "ExecType", "OrderQty", "Price")).toEqual({
    ClOrdID: "a-2",
    OrigClOrdID: "a-1",
    ExecType: "5",
    OrderQty: "0.40",
    Price: "101.00",
  });
  seller.send(
    "D",
    order("77", { [Tag.Side]: "2", [Tag.OrderQty]: "0.1", [Tag.OrdType]: "1", [Tag.Price]: "" }),
  );
  const fill = await buyer.expect("8");
  expect(
    pick(fill, "ClOrdID", "ExecType", "OrdStatus", "LastQty", "LastPx", "CumQty", "LeavesQty", "AvgPx"),
  ).toEqual({
    ClOrdID: "a-2",
    ExecType: "F",
    OrdStatus: "1",
    LastQty: "0.10",
    LastPx: "101.00",
    CumQty: "0.10",
    LeavesQty: "0.30",
    AvgPx: "101",
  });
  await seller.expect("8");
  expect(pick(await seller.expect("8"), "ClOrdID", "OrdStatus", "LastLiquidityInd")).toEqual({
    ClOrdID: "77",
    OrdStatus: "2",
    LastLiquidityInd: "2",
  });
  buyer.send("F", change("a-3", "a-2"));
  expect(pick(await buyer.expect("8"), "ClOrdID", "OrigClOrdID", "ExecType", "LeavesQty", "CumQty")).toEqual({
    ClOrdID: "a-3",
    OrigClOrdID: "a-2",
    ExecType: "4",
    LeavesQty: "0.00",
    CumQty: "0.10",
  });
  buyer.send("F", change("a-4", "a-2"));
  expect(pick(await buyer.expect("9"), "ClOrdID", "CxlRejResponseTo", "CxlRejReason", "OrdStatus")).toEqual({
    OrdStatus: "4",
    ClOrdID: "a-4",
    CxlRejResponseTo: "1",
    CxlRejReason: "0",
  });
});

test.each([
  ["a stop", { [Tag.OrdType]: "3", [Tag.Price]: "", [Tag.StopPx]: "500" }],
  ["a stop with a limit", { [Tag.OrdType]: "4", [Tag.StopPx]: "500" }],
  ["a take-profit", { [Tag.OrdType]: "J", [Tag.Price]: "", [Tag.StopPx]: "50" }],
  [
    "a trailing stop",
    { [Tag.OrdType]: "P", [Tag.Price]: "", [Tag.ExecInst]: "a", [Tag.PegOffsetValue]: "10" },
  ],
  ["a stop on the best bid", { [Tag.OrdType]: "4", [Tag.StopPx]: "500", [Tag.TriggerPriceType]: "3" }],
  [
    "a trailing stop for later",
    {
      [Tag.OrdType]: "P",
      [Tag.Price]: "",
      [Tag.ExecInst]: "a",
      [Tag.PegOffsetValue]: "10",
      [Tag.TrailsFromPx]: "80",
    },
  ],
  ["an order that decrements", { [Tag.SelfTradePrevention]: "4" }],
  ["an iceberg", { [Tag.MaxFloor]: "0.1" }],
  ["a post-only order", { [Tag.ExecInst]: "6" }],
  ["a dated order", { [Tag.TimeInForce]: "6", [Tag.ExpireTime]: "20991231-00:00:00.000" }],
])("%s is accepted, and its report repeats the terms", async (name, terms) => {
  const client = await connected(exchange.acceptor, `KINDS-${name.replaceAll(" ", "-")}`, alice);
  client.send("D", order(name.replaceAll(" ", "-"), terms));
  const report = await client.expectReport("0");
  expect(pick(report, "ExecType", "Text")).toEqual({ ExecType: "0", Text: undefined });
  for (const [tag, value] of Object.entries(terms)) {
    const reported = report.get(Number(tag)) ?? "";
    expect(Number.isNaN(Number(value)) ? reported : Number(reported)).toBe(
      Number.isNaN(Number(value)) ? value : Number(value),
    );
  }
  expect(report.get(Tag.TimeInForce)).toBe(Tag.ExpireTime in terms ? "6" : "1");
  client.cut();
});

test("an order is cancelled before its first report, and the next report names the request", async () => {
  const client = await connected(exchange.acceptor, "QUICK", alice);
  client.send("D", order("quick-1"));
  client.send("F", change("quick-2", "quick-1"));
  expect(pick(await client.expectReport("4"), "ClOrdID", "OrigClOrdID")).toEqual({
    ClOrdID: "quick-2",
    OrigClOrdID: "quick-1",
  });
});

test("refused orders are reported with a reason", async () => {
  const client = await connected(exchange.acceptor, "REFUSED", bob);
  const reasonOf = async (id: string, changes: Readonly<Record<number, string>>): Promise<object> => {
    client.send("D", order(id, changes));
    return pick(await client.expectReport("8"), "ExecType", "OrdStatus", "OrdRejReason");
  };
  const refused = { ExecType: "8", OrdStatus: "8" };
  expect(await reasonOf("r1", { [Tag.Symbol]: "ABC" })).toEqual({ ...refused, OrdRejReason: "1" });
  expect(await reasonOf("r2", { [Tag.OrderQty]: "0.001" })).toEqual({ ...refused, OrdRejReason: "13" });
  expect(await reasonOf("r3", { [Tag.OrderQty]: "900", [Tag.Price]: "90000" })).toEqual({
    ...refused,
    OrdRejReason: "3",
  });
  expect(await reasonOf("r4", { [Tag.OrdType]: "3" })).toEqual({ ...refused, OrdRejReason: "11" });
  expect(await reasonOf("r5", { [Tag.Price]: "" })).toEqual({ ...refused, OrdRejReason: "11" });
  client.send("D", order("r6"));
  await client.expectReport("0");
  expect(await reasonOf("r6", {})).toEqual({ ...refused, OrdStatus: "0", OrdRejReason: "6" });
});

test("a client asks for the state of an order, and cancels all orders of a market", async () => {
  const client = await connected(exchange.acceptor, "ASKS", bob);
  client.send("D", order("s-1", { [Tag.Price]: "99", [Tag.MaxFloor]: "0.1" }));
  await client.expectReport("0");
  client.send("H", [
    [Tag.ClOrdID, "s-1"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.Side, "1"],
  ]);
  expect(pick(await client.expect("8"), "ClOrdID", "ExecType", "MaxFloor")).toEqual({
    ClOrdID: "s-1",
    ExecType: "I",
    MaxFloor: "0.10",
  });
  client.send("q", [
    [Tag.ClOrdID, "s-2"],
    [Tag.MassCancelRequestType, "1"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.TransactTime, writeTime(Date.now())],
  ]);
  const report = await client.expect("r");
  expect(Number(report.get(Tag.TotalAffectedOrders))).toBeGreaterThan(0);
});

test("200 orders that arrive at once are placed in their order, and reported once", async () => {
  const client = await connected(exchange.acceptor, "FLOOD", alice);
  const ids = Array.from({ length: 200 }, (_, at) => `flood-${at}`);
  const terms = { [Tag.OrderQty]: "0.01", [Tag.TimeInForce]: "3", [Tag.Price]: "1000" };
  for (const id of ids) client.send("D", order(id, terms));
  const reported: string[] = [];
  while (reported.length < ids.length) reported.push((await client.expectReport("0")).get(Tag.ClOrdID)!);
  expect(reported).toEqual(ids);
});

test("a rejection names prices and quantities as the client writes them, and no internal id", async () => {
  const client = await connected(exchange.acceptor, "UNITS", alice);
  const textOf = async (id: string, changes: Record<number, string>): Promise<string | undefined> => {
    client.send("D", order(id, changes));
    return (await client.expectReport("8")).get(Tag.Text);
  };
  expect(await textOf("units-1", { [Tag.Price]: "95.001" })).toContain("such as 95.00 or 96.00");
  expect(await textOf("units-2", { [Tag.OrderQty]: "1000000" })).toMatch(
    /^BAD_QUANTITY: The quantity is outside .* BTC-USD; the limit is \d+\.00 BTC\.$/,
  );
  client.send("F", change("units-3", "never-placed"));
  expect((await client.expect("9")).get(Tag.Text)).toMatch(/^UNKNOWN_ORDER: Account 2 has no such order\D+$/);
});

test("a rejected order is found by its ClOrdID", async () => {
  const client = await connected(exchange.acceptor, "REJECTED", alice);
  client.send("D", order("too-dear", { [Tag.OrderQty]: "900", [Tag.Price]: "60000" }));
  const detail = (await client.expectReport("8")).get(Tag.Text);
  const { body } = await exchange.http("history/rejections?clientId=too-dear");
  expect(body).toMatchObject({ rejections: [{ accountId: 2, code: "INSUFFICIENT_FUNDS" }] });
  expect(detail).toContain((body as { rejections: { detail: string }[] }).rejections[0].detail);
});
