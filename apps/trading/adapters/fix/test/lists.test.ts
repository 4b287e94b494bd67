import { expect, test } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { entriesOf } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";
import type { FixClient } from "./fix-client.ts";
import { alice, bob, change, connected, fixExchange, order, replacement } from "./fix-exchange.ts";

const exchange = fixExchange();

type Changes = Readonly<Record<number, string>>;

/** Fields of a list whose orders are `order` with these changes. */
function list(id: string, contingency: "1" | "2", ...orders: readonly Changes[]): Field[] {
  return [
    [Tag.ListID, id],
    [Tag.BidType, "3"],
    [Tag.ContingencyType, contingency],
    [Tag.TotNoOrders, String(orders.length)],
    [Tag.NoOrders, String(orders.length)],
    ...orders.flatMap((changes, nth) => {
      const [clientId, ...terms] = order(`${id}-${nth + 1}`, changes);
      return [clientId!, [Tag.ListSeqNo, String(nth + 1)] as const, ...terms];
    }),
  ];
}

const stop = { [Tag.OrdType]: "3", [Tag.Price]: "" };
const entry = { [Tag.Price]: "105" };
const bracket: readonly Changes[] = [
  entry,
  { [Tag.Side]: "2", [Tag.Price]: "120" },
  { ...stop, [Tag.Side]: "2", [Tag.StopPx]: "90" },
];

/** Formats a report: client's id, list, ExecType, and LeavesQty. */
const told = (report: FixMessage): string =>
  [Tag.ClOrdID, Tag.ListID, Tag.ExecType, Tag.LeavesQty].map((tag) => report.get(tag) ?? "-").join(" ");

async function reports(client: FixClient, count: number): Promise<string[]> {
  const all: string[] = [];
  while (all.length < count) all.push(told(await client.expect("8")));
  return all;
}

/** Reads the next ListStatus: type, status, and each order with its status. */
async function status(client: FixClient): Promise<string> {
  const message = await client.expect("N");
  const orders = entriesOf(message, Tag.NoOrders).map(
    (each) => `${each.get(Tag.ClOrdID)}:${each.get(Tag.OrdStatus)}`,
  );
  return [message.get(Tag.ListStatusType), message.get(Tag.ListOrderStatus), ...orders].join(" ");
}

test("a bracket protects what its first order buys, and ends when the profit is taken", async () => {
  const fund = await connected(exchange.acceptor, "BRACKETS", alice);
  const seller = await connected(exchange.other, "SELLER", bob);
  fund.send("E", list("b", "2", ...bracket));
  expect(await reports(fund, 3)).toEqual(["b-1 b 0 0.50", "b-2 b 0 0.50", "b-3 b 0 0.50"]);
  expect(await status(fund)).toBe("4 3 b-1:0 b-2:0 b-3:0");
  seller.send("D", order("1", { [Tag.Side]: "2", [Tag.OrderQty]: "0.2", [Tag.Price]: "105" }));
  const bought = await fund.expectReport("F");
  expect(told(bought)).toBe("b-1 b F 0.30");
  seller.send("D", order("2", { [Tag.OrderQty]: "0.2", [Tag.Price]: "120" }));
  expect(told(await fund.expectReport("F"))).toBe("b-2 b F 0.00");
  expect(await status(fund)).toBe("5 6 b-1:4 b-2:2 b-3:4");
});

test("one order cancels the other", async () => {
  const fund = await connected(exchange.acceptor, "ALTERNATIVES", alice);
  const seller = await connected(exchange.other, "SELLER-2", bob);
  fund.send("E", list("o", "1", { [Tag.Price]: "101" }, { ...stop, [Tag.StopPx]: "500" }));
  expect(await reports(fund, 2)).toEqual(["o-2 o 0 0.50", "o-1 o 0 0.50"]);
  expect(await status(fund)).toBe("4 3 o-2:0 o-1:0");
  seller.send("D", order("3", { [Tag.Side]: "2", [Tag.Price]: "101" }));
  expect((await reports(fund, 2)).toSorted()).toEqual(["o-1 o F 0.00", "o-2 o 4 0.00"]);
  expect(await status(fund)).toBe("5 6 o-2:4 o-1:2");
});

test("one order triggers the other", async () => {
  const fund = await connected(exchange.acceptor, "FOLLOWERS", alice);
  const seller = await connected(exchange.other, "SELLER-3", bob);
  fund.send("E", list("t", "2", { [Tag.Price]: "101" }, { [Tag.Side]: "2", [Tag.Price]: "400" }));
  expect(await reports(fund, 2)).toEqual(["t-1 t 0 0.50", "t-2 t 0 0.50"]);
  seller.send("D", order("4", { [Tag.Side]: "2", [Tag.Price]: "101" }));
  expect((await reports(fund, 2)).toSorted()).toEqual(["t-1 t F 0.00", "t-2 t D 0.50"]);
});

test.each([
  ["a cancel", "F", (id: string) => change(`${id}-c`, `${id}-1`), "4"],
  ["a replacement", "G", (id: string) => replacement(`${id}-r`, `${id}-1`, "91"), "5"],
  [
    "a mass cancel",
    "q",
    (id: string): Field[] => [
      [Tag.ClOrdID, `${id}-m`],
      [Tag.MassCancelRequestType, "7"],
      [Tag.TransactTime, writeTime(Date.now())],
    ],
    "4",
  ],
])("%s right behind two lists finds their orders", async (_, type, fieldsOf, execType) => {
  const fund = await connected(exchange.acceptor, `HASTY-${type}`, alice);
  for (const id of [`${type}1`, `${type}2`]) {
    fund.send("E", list(id, "1", { [Tag.Price]: "90" }, { ...stop, [Tag.StopPx]: "500" }));
  }
  fund.send(type, fieldsOf(`${type}2`));
  await fund.expectReport(execType);
  fund.send("M", [[Tag.ListID, "unknown"]]);
  await fund.expect("j");
  const refusals = fund.received.filter((each) => each.type === "9" || each.get(Tag.ExecType) === "8");
  expect(refusals).toEqual([]);
});

test("another gateway knows a client's lists, and cancels all orders of one", async () => {
  const before = await connected(exchange.acceptor, "MOVES", alice);
  before.send("E", list("m", "2", { [Tag.Price]: "95" }, ...bracket.slice(1)));
  await status(before);
  before.cut();
  const fund = await connected(exchange.other, "MOVES", alice, before.next);
  fund.send("M", [[Tag.ListID, "m"]]);
  expect(await status(fund)).toBe("2 3 m-1:0 m-2:0 m-3:0");
  fund.send("K", [
    [Tag.ListID, "m"],
    [Tag.TransactTime, writeTime(Date.now())],
  ]);
  expect(await status(fund)).toBe("5 6 m-1:4 m-2:4 m-3:4");
  fund.send("M", [[Tag.ListID, "unknown"]]);
  expect((await fund.expect("j")).get(Tag.BusinessRejectReason)).toBe("1");
});

test("a refused list is reported with the reason, and none of its orders stays open", async () => {
  const fund = await connected(exchange.acceptor, "REFUSED-LISTS", bob);
  const refusalOf = async (fields: Field[]): Promise<string[]> => {
    fund.send("E", fields);
    const refused = await fund.expectReport("8");
    expect(await status(fund)).toMatch(/^2 7 /);
    return [refused.get(Tag.ClOrdID)!, refused.get(Tag.OrdRejReason)!];
  };
  const terms = [{ [Tag.Price]: "50" }, ...bracket.slice(1)];
  expect(await refusalOf(list("r1", "2", ...terms.with(1, { [Tag.Price]: "120" })))).toEqual(["r1-1", "11"]);
  expect(await refusalOf(list("r2", "1", {}, {}))).toEqual(["r2-1", "11"]);
  expect(await refusalOf(list("r3", "2", ...terms.with(0, { [Tag.Symbol]: "ABC" })))).toEqual(["r3-1", "11"]);
  // The exchange takes the stop, and refuses the other order, for which there is no money.
  const dear = { [Tag.OrderQty]: "900", [Tag.Price]: "90000" };
  expect(await refusalOf(list("r4", "1", { ...stop, [Tag.StopPx]: "500" }, dear))).toEqual(["r4-2", "3"]);
  fund.send("q", [
    [Tag.ClOrdID, "all"],
    [Tag.MassCancelRequestType, "7"],
    [Tag.TransactTime, writeTime(Date.now())],
  ]);
  expect((await fund.expect("r")).get(Tag.TotalAffectedOrders)).toBe("0");
});
