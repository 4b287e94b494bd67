import { defineExtension, optional, u32, utf8 } from "@lockstep/host/extension";
import { defineApplication } from "@lockstep/host/features";
import { trading } from "@lockstep/trading/feature";
import { expect, test } from "vitest";
import { application } from "../../../application.ts";
import { type Field, writeFields } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { encodeCustomFields } from "../orders/custom-fields.ts";
import { Envelope } from "../session/envelope.ts";
import { ReportJournal } from "../session/report-journal.ts";
import { alice, bob, connected, fixExchange, order, shown } from "./fix-exchange.ts";

const desk = defineExtension(trading, {
  name: "desk",
  doc: "For tests.",
  module: import.meta.url,
  customFields: { deskId: u32("Desk"), note: optional(utf8(1_000, "Note")) },
});
const exchange = fixExchange(
  4,
  defineApplication({ ...application, features: [...application.features!, desk] }),
);

const DESK = '{"deskId":7}';
const tagged = (id: string, value = DESK, more = {}): Field[] =>
  order(id, { [Tag.CustomFields]: value, ...more });
const asking: Field[] = [...alice, [Tag.ReportCustomFields, "Y"]];
const cancelAll = (): Promise<unknown> => exchange.send("exchange.cancel-all-orders", { accountId: 2 });

test.each([
  ["short", DESK],
  ["longest", encodeCustomFields({ deskId: 7, note: `\x01=${"é".repeat(496)}` })],
])("the %s value is in every report of its order, also after a reconnect", async (id, value) => {
  const first = await connected(exchange.acceptor, id, asking);
  first.send("D", tagged(id, value));
  expect(shown(await first.expect("8"), "ExecType", "CustomFields")).toBe(`0 ${value}`);
  const client = await connected(exchange.acceptor, id, [...asking, [Tag.ResetSeqNumFlag, "Y"]]);
  client.send("G", tagged(`${id}-2`, value, { [Tag.OrigClOrdID]: id, [Tag.Price]: "101" }));
  expect(shown(await client.expectReport("5"), "ExecType", "CustomFields")).toBe(`5 ${value}`);
  client.send("G", tagged(`${id}-3`, '{"deskId":8}', { [Tag.OrigClOrdID]: `${id}-2` }));
  expect(shown(await client.expect("9"), "Text")).toMatch(/^CustomFields cannot change/);
  await cancelAll();
  expect(shown(await client.expect("8"), "ExecType", "CustomFields")).toBe(`4 ${value}`);
});

test("a report that is too long for the log is kept without its custom fields", () => {
  const envelope = new Envelope([[Tag.TargetSubID, "2".repeat(400)]]);
  const journal = new ReportJournal(envelope, true);
  const report = (...more: Field[]) => ({
    type: "8",
    number: 1,
    timeMs: 0,
    body: writeFields([[Tag.ListID, "x".repeat(600)], ...more]),
  });
  const short = report([Tag.CustomFields, DESK]);
  journal.add(short, {});
  journal.add(report([Tag.CustomFields, JSON.stringify({ note: "x".repeat(1_000) })]), {});
  expect(journal.take().map(({ text }) => text)).toEqual([envelope.textOf(short), envelope.textOf(report())]);
});

test("quotes and algo orders pass a required field on to their orders", async () => {
  const client = await connected(exchange.acceptor, "KINDS", asking);
  client.send(
    "D",
    tagged("ladder", DESK, { [Tag.TargetStrategy]: "1001", [Tag.PartCount]: "2", [Tag.LastPartPx]: "98" }),
  );
  for (let nth = 0; nth < 3; nth++) {
    expect(shown(await client.expect("8"), "ExecType", "CustomFields")).toBe(`0 ${DESK}`);
  }
  client.send("S", [
    [Tag.QuoteID, "q"],
    [Tag.Symbol, "BTC-USD"],
    [Tag.BidPx, "90"],
    [Tag.BidSize, "1"],
    [Tag.CustomFields, DESK],
  ]);
  await expect
    .poll(async () => (await exchange.http("exchange/open-orders?accountId=2")).body)
    .toMatchObject({
      orders: Array.from({ length: 3 }, () => ({ customFields: { deskId: 7 } })),
    });
});

test("a session gets the tag only if it asks, and a bad value is rejected with its cause", async () => {
  const client = await connected(exchange.acceptor, "PLAIN", [...bob, [Tag.PrivateTags, "Y"]]);
  client.send("D", tagged("good"));
  expect((await client.expectReport("0")).get(Tag.CustomFields)).toBeUndefined();
  const causes = [
    ["", /deskId/],
    ['{"deskId":"seven"}', /deskId/],
    ['{"deskId":7,"note":{}}', /note/],
    ['{"deskId":7,"other":1}', /other|UNDECLARED/],
    ["7", /JSON object/],
    ['{"deskId":7,"note":"\xe9"}', /UTF-8/],
  ] as const;
  for (const [nth, [value, cause]] of causes.entries()) {
    client.send("D", tagged(`bad-${nth}`, value));
    expect(shown(await client.expectReport("8"), "Text")).toMatch(cause);
  }
});
