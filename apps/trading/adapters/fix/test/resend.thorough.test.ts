import { accessContract } from "@lockstep/domain/access/access-contract";
import { RecentEvents } from "@lockstep/gateway/events/recent-events";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test, vi } from "vitest";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { FixClient } from "./fix-client.ts";
import { alice, change, connected, fixExchange, order, replacement, shown } from "./fix-exchange.ts";

const exchange = fixExchange(4);
afterEach(async () => {
  vi.restoreAllMocks();
  await exchange.send("exchange.cancel-all-orders", { accountId: 2 });
});

const HEADER = new Set([Tag.BodyLength, Tag.CheckSum, Tag.PossDupFlag, Tag.SendingTime, Tag.OrigSendingTime]);
const contentOf = ({ fields }: FixMessage): string => fields.filter(([tag]) => !HEADER.has(tag)).join(" ");
const reportsOf = ({ received }: FixClient): FixMessage[] =>
  received.filter(({ type }) => type === "8" || type === "9");
const passDay = (): unknown => exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 86_400_000_000 });

async function logOnAnswer(name: string, next: number, { port } = exchange.other): Promise<string> {
  const client = new FixClient(port, name);
  client.next = next;
  client.logOn(alice);
  await until(() => client.received.length > 0);
  return shown(client.received[0]!, "MsgType", "MsgSeqNum");
}

test("another gateway resends 1,200 reports as they were, although the log has got less than a fifth of their bytes", async () => {
  const submit = vi.spyOn(exchange.cluster, "submit");
  let loggedBytes = 0;
  const original = Object.getPrototypeOf(exchange.cluster).submit.bind(exchange.cluster);
  submit.mockImplementation((caller, message, ...rest) => {
    const bytes = Buffer.from(message);
    const isRecord =
      bytes.readUint16LE(4) === accessContract.schemaId &&
      bytes.readUint16LE(2) === accessContract.commands.RecordFixReports.id;
    if (isRecord) loggedBytes += bytes.length;
    original(caller, message, ...rest);
  });
  const client = await connected(exchange.acceptor, "BUSY", alice);
  for (let round = 0; round < 10; round++) {
    for (let nth = 40 * round; nth < 40 * (round + 1); nth++) {
      client.send("D", order(`new-${nth}`, { [Tag.TimeInForce]: String(nth % 2) }));
      client.send("G", replacement(`dearer-${nth}`, `new-${nth}`, "101"));
      client.send("F", change(`end-${nth}`, `dearer-${nth}`));
    }
    await until(() => reportsOf(client).length === 120 * (round + 1));
  }
  client.send("D", order("traded"));
  client.send("F", change("late", "end-1"));
  await client.expect("9");
  await exchange.send("exchange.place-order", {
    accountId: 3,
    marketId: 1,
    side: "sell",
    priceTicks: 100,
    quantityLots: 20,
  });
  await until(() => reportsOf(client).length === 1_203);
  const sent = reportsOf(client);
  expect(loggedBytes).toBeLessThan(
    sent.reduce((sum, report) => sum + Number(report.get(Tag.BodyLength)), 0) / 5,
  );

  const again = await connected(exchange.other, "BUSY", alice, client.next);
  again.send("2", [
    [Tag.BeginSeqNo, "1"],
    [Tag.EndSeqNo, "0"],
  ]);
  await until(() => reportsOf(again).length === sent.length);
  expect(reportsOf(again).map(contentOf)).toEqual(sent.map(contentOf));
  // A range that begins in the life of an order.
  const fill = sent.at(-1)!;
  again.send("2", [
    [Tag.BeginSeqNo, String(fill.sequence)],
    [Tag.EndSeqNo, String(fill.sequence)],
  ]);
  await until(() => reportsOf(again).length > sent.length);
  expect(contentOf(reportsOf(again).at(-1)!)).toBe(contentOf(fill));
});

test("a resend of events that the cluster has lost is a gap fill, and the session goes on", async () => {
  const client = await connected(exchange.acceptor, "FORGOTTEN", alice);
  client.send("D", order("forgotten"));
  await client.expectReport("0");
  // Neither the gateway nor its node has the event.
  const isGone = vi.spyOn(RecentEvents.prototype, "isGone").mockImplementation(function (
    this: RecentEvents,
    cursor,
  ) {
    return this.hasAfter(cursor);
  });
  vi.spyOn(exchange.cluster, "subscribe").mockImplementationOnce((from, listener) => {
    queueMicrotask(() => listener.onResync({ position: from!.position + 1, step: 0 }));
    return { close: () => undefined };
  });
  client.send("2", [
    [Tag.BeginSeqNo, "1"],
    [Tag.EndSeqNo, "0"],
  ]);
  expect((await client.expect("4")).get(Tag.NewSeqNo)).toBe("3");
  isGone.mockRestore();
  client.send("F", change("remembered", "forgotten"));
  expect(shown(await client.expect("8"), "ExecType", "ClOrdID")).toBe("4 remembered");
});

test("a reset at another gateway keeps the states and ids of open orders", async () => {
  const client = await connected(exchange.acceptor, "RESETS", alice);
  client.send("D", order("first"));
  client.send("G", replacement("second", "first", "101"));
  await client.expectReport("5");
  const again = await connected(exchange.other, "RESETS", [...alice, [Tag.ResetSeqNumFlag, "Y"]]);
  again.send("F", change("third", "second"));
  expect(shown(await again.expect("8"), "ExecType", "OrigClOrdID", "Price")).toBe("4 second 101.00");
});

test("a refused Logon leaves the live session alone", async () => {
  const live = await connected(exchange.acceptor, "LIVE", alice);
  live.send("D", order("live-1"));
  await live.expectReport("0");
  expect(await logOnAnswer("LIVE", 1)).toBe("5 1");
  live.send("D", order("live-2"));
  await live.expectReport("0");
});

test("an engine begins its day with MsgSeqNum 1 after a Logout, or after a silent midnight", async () => {
  const polite = await connected(exchange.acceptor, "POLITE", alice);
  polite.send("5", []);
  await polite.closed();
  expect(await logOnAnswer("POLITE", 1)).toBe("A 1");

  const silent = await connected(exchange.acceptor, "SILENT", alice);
  for (const id of ["s-1", "s-2", "s-3"]) silent.send("D", order(id));
  await until(() => reportsOf(silent).length === 3);
  passDay();
  expect(await logOnAnswer("SILENT", 2)).toBe("A 1");
});

test("a gateway with a schedule logs its sessions out shortly before that time, and then resets their numbers", async () => {
  const scheduled = await exchange.open({ resetTime: (exchange.nowMs() + 2_300) % 86_400_000 });
  const client = await connected(scheduled, "SCHEDULED", alice);
  expect((await client.expect("5")).get(Tag.Text)).toContain("day is over");
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 1_000_000 });
  await client.closed();
  const early = new FixClient(scheduled.port, "SCHEDULED");
  early.next = client.next;
  early.logOn(alice);
  await early.closed();
  expect(early.received.map((each) => shown(each, "MsgType", "MsgSeqNum"))).toEqual(["5 3"]);
  exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 2_000_000 });
  expect(await logOnAnswer("SCHEDULED", 1, scheduled)).toBe("A 1");
});

test.each([
  { first: "acceptor", isReset: false },
  { first: "other", isReset: false },
  { first: "acceptor", isReset: true },
] as const)(
  "an idle connection is logged out when another one takes its session over: %o",
  async ({ first, isReset }) => {
    const name = `TWICE-${first}-${isReset}`;
    const old = await connected(exchange[first], name, alice);
    const taking = isReset
      ? await connected(exchange.acceptor, name, [...alice, [Tag.ResetSeqNumFlag, "Y"]])
      : await connected(exchange.acceptor, name, alice, old.next);
    expect((await old.expect("5")).get(Tag.Text)).toBe("another connection has logged on to this session");
    await old.closed();
    taking.send("D", order(name, { [Tag.TimeInForce]: "3" }));
    expect((await taking.expectReport("0")).get(Tag.ClOrdID)).toBe(name);
  },
);

test("a session that asks for it loses its orders with its connection", async () => {
  const copy = await connected(exchange.other, "WATCHER", alice);
  const client = await connected(exchange.acceptor, "NERVOUS", [...alice, [Tag.CancelOnDisconnect, "Y"]]);
  client.send("D", order("nervous"));
  await client.expectReport("0");
  client.cut();
  expect(shown(await copy.expectReport("4"), "ClOrdID", "Text")).toBe("nervous disconnected");
});
