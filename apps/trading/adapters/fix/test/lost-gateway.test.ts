import { accessContract } from "@lockstep/domain/access/access-contract";
import { Connection, type OpenLink } from "@lockstep/gateway/client/requests/connection";
import { until } from "@lockstep/test-kit/until";
import { afterEach, describe, expect, test, vi } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import { Tag } from "../dictionary/fields.ts";
import { readId } from "../orders/order-terms.ts";
import { FixEngine } from "./fix-engine.ts";
import {
  alice,
  change,
  connected,
  fixExchange,
  operator,
  order,
  replacement,
  shown,
} from "./fix-exchange.ts";

const exchange = fixExchange(9);
afterEach(async () => {
  vi.restoreAllMocks();
  for (const accountId of [2, 3]) await exchange.send("exchange.cancel-all-orders", { accountId });
});

type Moment = "before its record" | "after its record";
const MOMENTS: readonly Moment[] = ["before its record", "after its record"];

/**
 * Stops the gateway that records reports next: the log does not get the record, or the gateway does not get the answer.
 *
 * @returns a function that waits for that, and lets the engine continue at the other gateway
 */
function stopGateway(moment: Moment): (engine: FixEngine, subId?: string) => Promise<void> {
  const { cluster } = exchange;
  const submit = cluster.submit.bind(cluster);
  let rest: (() => void) | undefined;
  vi.spyOn(cluster, "submit").mockImplementation((caller, message, options, listener, tag) => {
    const copy = Buffer.from(message);
    const isRecord =
      copy.readUint16LE(4) === accessContract.schemaId &&
      copy.readUint16LE(2) === accessContract.commands.RecordFixReports.id;
    if (rest !== undefined || !isRecord || !hasReports(copy)) {
      submit(caller, message, options, listener, tag);
    } else if (moment === "before its record") {
      rest = () => submit(caller, Uint8Array.from(copy), options, listener, tag);
    } else {
      submit(
        caller,
        message,
        options,
        { onAnswer: (...answer) => (rest = () => listener.onAnswer(...answer)) },
        tag,
      );
    }
  });
  return async (engine, subId) => {
    await until(() => rest !== undefined, "a record");
    await engine.logOn(exchange.other.port, subId);
    rest!();
  };
}

/** True for a record with the text of a message, or with references to events. */
const hasReports = (record: Buffer): boolean =>
  record.includes("\x0135=") || /J\d{13} /.test(record.toString("latin1"));

let lastId = 0;

/** Places an order that finds no seller, by another way than FIX: it gets two reports. @returns both */
async function visit(accountId: number): Promise<string[]> {
  const name = `visit-${++lastId}`;
  const terms = {
    marketId: 1,
    side: "buy",
    priceTicks: 10,
    quantityLots: 100,
    timeInForce: "immediateOrCancel",
  };
  await exchange.send("exchange.place-order", { accountId, ...terms, ...readId(name) });
  return ["0", "4"].map((type) => `${accountId} ${name} ${type}`);
}

const byAccount = (lines: readonly string[]): string[] =>
  lines.toSorted((one, other) => one[0]!.localeCompare(other[0]!));

async function copies(engine: FixEngine, count: number): Promise<string[]> {
  const reports = await engine.has(count);
  return byAccount(reports.map((report) => shown(report, "Account", "ClOrdID", "ExecType")));
}

describe.each(MOMENTS)("when a gateway dies %s", (moment) => {
  test("the drop copy of a group gets each report of each account once, and in order", async () => {
    const engine = new FixEngine(`GROUP ${moment}`, operator);
    await engine.logOn(exchange.acceptor.port, "2-3");
    const expected = await visit(3);
    await engine.has(2);
    const goOn = stopGateway(moment);
    for (const accountId of [2, 3, 2, 2, 3]) expected.push(...(await visit(accountId)));
    await goOn(engine, "2-3");
    for (const accountId of [3, 2]) expected.push(...(await visit(accountId)));
    expect(await copies(engine, expected.length)).toEqual(byAccount(expected));
  });

  test("the cancel of a TWAP gets its own answer", async () => {
    const id = (name: string): string => `${name}-twap/${MOMENTS.indexOf(moment)}`;
    const engine = new FixEngine(`TWAP ${moment}`, alice);
    await engine.logOn(exchange.acceptor.port);
    const twap = { [Tag.TargetStrategy]: "1000", [Tag.PartCount]: "2", [Tag.DurationSeconds]: "1000" };
    engine.send("D", order(id("parent"), twap));
    await engine.has(3);
    const goOn = stopGateway(moment);
    engine.send("F", change(id("end"), id("parent")));
    await goOn(engine);
    expect(shown((await engine.has(4))[3]!, "ExecType", "ClOrdID")).toBe(`4 ${id("end")}`);
  });

  test("each request under way gets one answer, with its own ids", async () => {
    const id = (name: string): string => `${name}/${MOMENTS.indexOf(moment)}`;
    const engine = new FixEngine(`FUND ${moment}`, alice);
    await engine.logOn(exchange.acceptor.port);
    engine.send("D", order(id("old")));
    await engine.has(1);
    const goOn = stopGateway(moment);
    engine.send("G", replacement(id("dearer"), id("old"), "101"));
    engine.send("D", order(id("iceberg"), { [Tag.MaxFloor]: "0.1" }));
    engine.send("D", order(id("wrong"), { [Tag.Symbol]: "NONE" }));
    engine.send("D", order(id("new")));
    engine.send("G", replacement(id("higher"), id("new"), "102"));
    engine.send("F", change(id("enough"), id("higher")));
    engine.send("q", [
      [Tag.ClOrdID, id("all")],
      [Tag.MassCancelRequestType, "7"],
      [Tag.TransactTime, writeTime(Date.now())],
    ]);
    engine.send("D", order(id("last")));
    await goOn(engine);
    engine.send("F", change(id("end"), id("last")));
    const answers = (await engine.has(12)).map((each) =>
      shown(
        each,
        "MsgType",
        "ExecType",
        "ClOrdID",
        "OrigClOrdID",
        "MaxFloor",
        "TotalAffectedOrders",
      ).replaceAll(/\/\d/g, ""),
    );
    expect(answers.toSorted()).toEqual([
      "8 0 iceberg - 0.10 -",
      "8 0 last - - -",
      "8 0 new - - -",
      "8 0 old - - -",
      "8 4 dearer - - -",
      "8 4 end last - -",
      "8 4 enough higher - -",
      "8 4 iceberg - 0.10 -",
      "8 5 dearer old - -",
      "8 5 higher new - -",
      "8 8 wrong - - -",
      "r - all - - 2",
    ]);
  });
});

test("a client that missed 1,200 reports gets all", async () => {
  const engine = new FixEngine("FAR-BEHIND", operator);
  await engine.logOn(exchange.acceptor.port, "2,3");
  const goOn = stopGateway("after its record");
  const expected: string[] = [];
  for (let nth = 0; nth < 600; nth++) expected.push(...(await visit(2 + (nth % 2))));
  await goOn(engine, "2,3");
  expect(await copies(engine, expected.length)).toEqual(byAccount(expected));
});

test("an account that joins a group begins with the states of its orders, and the others continue", async () => {
  const engine = new FixEngine("GROWING", operator);
  await engine.logOn(exchange.acceptor.port, "2,1");
  const goOn = stopGateway("before its record");
  const expected = await visit(2);
  const resting = {
    accountId: 3,
    marketId: 1,
    side: "buy",
    priceTicks: 10,
    quantityLots: 100,
    clientOrderId: "9000",
  };
  await exchange.send("exchange.place-order", resting);
  await goOn(engine, "2,3");
  expect(await copies(engine, 3)).toEqual([...expected, "3 9000 I"]);
});

test("the next gateway reports the new trigger of a stop that it has not seen placed", async () => {
  const engine = new FixEngine("STOPS", alice);
  const stop = { [Tag.OrdType]: "3", [Tag.Price]: "", [Tag.StopPx]: "500" };
  await engine.logOn(exchange.acceptor.port);
  engine.send("D", order("stop-1", stop));
  await engine.has(1);
  await engine.logOn(exchange.other.port);
  engine.send("G", [[Tag.OrigClOrdID, "stop-1"], ...order("stop-2", { ...stop, [Tag.StopPx]: "600" })]);
  expect(shown((await engine.has(2))[1]!, "ExecType", "ClOrdID", "OrdType", "StopPx")).toBe(
    "5 stop-2 3 600.00",
  );
});

const oldMarket = {
  symbol: "OLD-USD",
  baseAssetId: 2,
  quoteAssetId: 1,
  feeAccountId: 1,
  lotSize: 1_000_000,
  tickSize: 1,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 100,
  minimumNotional: 0,
  maximumNotional: 1_000_000,
  openOrdersMax: 100,
  makerFeePpm: 0,
  takerFeePpm: 0,
};

test("a client logs on again after the market of its open order was delisted, and learns of its end", async () => {
  await exchange.send("exchange.create-market", oldMarket);
  const engine = new FixEngine("DELISTED", alice);
  await engine.logOn(exchange.acceptor.port);
  engine.send("D", order("orphan", { [Tag.Symbol]: "OLD-USD" }));
  await engine.has(1);
  const goOn = stopGateway("before its record");
  await exchange.send("exchange.delist-market", { marketId: 2 });
  await goOn(engine);
  engine.send("D", order("after-orphan"));
  const reports = (await engine.has(3)).map((report) => shown(report, "ClOrdID", "ExecType", "Symbol"));
  expect(reports).toEqual(["orphan 0 OLD-USD", "orphan 4 OLD-USD", "after-orphan 0 BTC-USD"]);
});

test("a missed fill has its own market's price, although the symbol has passed to a market with other ticks", async () => {
  await exchange.send("exchange.create-market", oldMarket);
  const engine = new FixEngine("RELISTED", alice);
  await engine.logOn(exchange.acceptor.port);
  engine.send("D", order("earlier", { [Tag.Symbol]: "OLD-USD", [Tag.Price]: "101", [Tag.OrderQty]: "0.01" }));
  await engine.has(1);
  const goOn = stopGateway("before its record");
  await exchange.send("exchange.place-order", {
    accountId: 3,
    marketId: 3,
    side: "sell",
    priceTicks: 101,
    quantityLots: 1,
  });
  await exchange.send("exchange.delist-market", { marketId: 3 });
  await exchange.send("exchange.create-market", { ...oldMarket, tickSize: 5 });
  await goOn(engine);
  const reports = (await engine.has(2)).map((report) => shown(report, "ClOrdID", "ExecType", "LastPx"));
  expect(reports.at(-1)).toBe("earlier F 101.00");
});

test("a replacement's id stays with its order when another protocol uses it too, also at the next gateway", async () => {
  const first = await connected(exchange.acceptor, "SHARED", alice);
  first.send("D", order("first"));
  first.send("G", replacement("second", "first", "101"));
  const orderId = (await first.expectReport("5")).get(Tag.OrderID);
  const other = {
    accountId: 2,
    marketId: 1,
    side: "buy",
    priceTicks: 90,
    quantityLots: 50,
    clientOrderId: "second",
  };
  await exchange.http("exchange/place-order", other);
  await first.expectReport("0");
  first.send("H", [
    [Tag.ClOrdID, "second"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.Side, "1"],
  ]);
  expect((await first.expectReport("I")).get(Tag.OrderID)).toBe(orderId);
  const second = await connected(exchange.other, "SHARED", alice, first.next);
  second.send("F", change("third", "second"));
  expect((await second.expectReport("4")).get(Tag.OrderID)).toBe(orderId);
});

test("a session whose gateway outlives a restore is logged out, and told what to do", async () => {
  const { cluster } = exchange;
  cluster.statusChanges = { ...cluster.statusChanges, clusterId: 7 };
  let link!: Awaited<ReturnType<OpenLink>>;
  const openLocalLink: OpenLink = async (...terms) => (link = await Connection.open(...terms));
  const client = await connected(await exchange.open({ openLocalLink }), "RESTORED", alice);
  client.send("D", order("lost"));
  await client.expectReport("0");
  cluster.statusChanges = { ...cluster.statusChanges, clusterId: 8 };
  link.close("the test drops it");
  expect((await client.expect("5")).get(Tag.Text)).toContain("log on with ResetSeqNumFlag");
});
