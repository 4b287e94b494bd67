import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { type Field, FixMessage } from "../codec/message.ts";
import {
  ACCEPTED_VALUES,
  fieldPolicies,
  INFORMATIONAL_FIELDS,
  unsupportedIn,
} from "../dictionary/field-policy.ts";
import { Tag } from "../dictionary/fields.ts";
import { headerTags, knownFields, type Shape, shapes, trailerTags } from "../dictionary/shapes.ts";
import type { FixClient } from "./fix-client.ts";
import { alice, change, connected, fixExchange, order, shown } from "./fix-exchange.ts";
import { filled } from "./sample-fields.ts";

const exchange = fixExchange(4);
let client: FixClient;
beforeAll(async () => {
  client = await connected(exchange.acceptor, "POLICY", alice);
});

type Terms = Readonly<Record<number, string>>;
const LATER = "20991231-00:00:00";
const STOP: Terms = { 40: "4", 99: "300" };
const TWAP: Terms = { 847: "1000", 5003: "2", 5004: "60" };
const manual = readFileSync("docs/reference/exchange-reference.md", "utf8");
const tagOf = (name: string): number => knownFields.findIndex((field) => field?.name === name);
const rowOf = (title: string): string => manual.split("\n").find((line) => line.startsWith(`| ${title} |`))!;
let count = 0;

function place(terms: Terms): Promise<FixMessage> {
  client.send("D", order(`policy-${++count}`, terms));
  return client.expect("8");
}

/** Lists the body fields of the dictionary. Other groups than a list's orders stand or fall with their counters. */
const tagsOf = ({ tags, groups }: Shape): number[] =>
  [...tags, ...(groups.get(Tag.NoOrders)?.tags ?? [])].filter(
    (tag) => !headerTags.has(tag) && !trailerTags.has(tag),
  );

/** What the manual says in prose, by message type. */
const ALSO_ACCEPTED: Readonly<Record<string, (name: string, value: string) => boolean>> = {
  F: (name) => name !== "OrigOrdModTime",
  G: (name) => name === "ListID",
  S: (name, value) => name === "OrdType" && value === "2",
};

test.each([...fieldPolicies.keys()])(
  "each field and value of message %s is in the manual, or rejected by name",
  (type) => {
    const shape = shapes.get(type)!;
    const rows = [`${shape.name} (${type})`, ...Object.keys(INFORMATIONAL_FIELDS)].map(rowOf).join();
    for (const tag of tagsOf(shape)) {
      const { name, values = ["1"] } = knownFields[tag]!;
      const isListed =
        new RegExp(`\\b${name}\\*? ${tag}\\b`).test(rows) && !(type === "G" && tag === Tag.CashOrderQty);
      const naming: unknown = expect.stringContaining(`${name} (${tag})`);
      for (const value of values) {
        const isAccepted =
          ALSO_ACCEPTED[type]?.(name, value) || (ACCEPTED_VALUES[name]?.includes(value) ?? isListed);
        expect(
          unsupportedIn(
            new FixMessage([
              [Tag.MsgType, type],
              [tag, value],
            ]),
          ),
          `${name}=${value}`,
        ).toEqual(isAccepted ? undefined : naming);
      }
    }
  },
);

test("a ListCancelRequest has no field to reject, so its handler needs no check", () => {
  expect(new Set(fieldPolicies.get("K")!.values())).toEqual(new Set(["obeyed", "informational"]));
});

test("an order with every informational field, hops, neutral values and an empty group is accepted", async () => {
  const shape = shapes.get("D")!;
  const extra = filled(shape, (tag) => fieldPolicies.get("D")!.get(tag) === "informational");
  const fields = order("verbose", {
    60: "",
    15: "USD",
    120: "USD",
    18: "1 6",
    110: "0.00",
    63: "0",
    78: "0",
  });
  client.send(
    "D",
    [...fields, ...extra],
    filled(shape, (tag) => tag === tagOf("NoHops")),
  );
  expect(shown(await client.expect("8"), "ExecType", "Text")).toBe("0 -");
});

test.each(["Side", "OrdType", "TimeInForce"] as const)(
  "each %s of the dictionary is reported back or rejected",
  async (name) => {
    for (const value of knownFields[Tag[name]]!.values!) {
      const id = `${name}-${value}`;
      client.send("D", order(id, { [Tag[name]]: value }));
      let report = await client.expect("8");
      while (report.get(Tag.ClOrdID) !== id) report = await client.expect("8");
      expect(report.get(Tag.ExecType) === "8" || report.get(Tag[name]) === value, id).toBe(true);
    }
  },
);

test.each<[string, Terms]>([
  ["MinQty (110)", { 110: "0.2" }],
  ["EffectiveTime (168)", { 168: LATER }],
  ["MaxShow (210)", { 210: "0.1" }],
  ["NoAllocs (78)", { 78: "1", 79: "3" }],
  ["ExecInst (18)", { 18: "6 K" }],
  ["ExecInst a", { ...STOP, 18: "a" }],
  ["ExpireTime (126)", { 59: "1", 126: LATER }],
  ["ExpireDate (432)", { ...STOP, 59: "3", 432: "20991231" }],
  ["Currency (15)", { 15: "EUR" }],
  ["SettlCurrency (120)", { 120: "EUR" }],
  ["ParticipationRate (849)", { ...TWAP, 849: "0.1" }],
  ["ExpireDate", { ...TWAP, 432: "20991231" }],
  ["BAD_TERMS", { 99: "300" }],
  ["BAD_TERMS", { 211: "5" }],
  ["TrailsFromPx", { ...STOP, 5002: "200" }],
])("an order is rejected with %s for %o", async (text, terms) => {
  const report = await place(terms);
  expect(shown(report, "ExecType", "OrdRejReason")).toBe("8 11");
  expect(report.get(Tag.Text)).toContain(text);
});

test("of ExpireTime and ExpireDate, the earlier one counts", async () => {
  const report = await place({ 59: "6", 126: LATER, 432: "20981230" });
  expect(report.get(Tag.ExpireTime)).toBe("20981231-00:00:00.000");
});

test.each<[string, Terms, Terms]>([
  ["MinQty", {}, { 110: "0.2" }],
  ["ExecInst", {}, { 18: "G" }],
  ["CashOrderQty", {}, { 38: "", 152: "50" }],
  ["ExpireTime", {}, { 59: "1", 126: LATER }],
  ["SelfTradePrevention", {}, { 5001: "2" }],
  ["SelfTradePrevention", STOP, { 5001: "2" }],
  ["TriggerPriceType", STOP, { 1107: "1" }],
  ["TriggerPriceType", { ...STOP, 1107: "1" }, { 1107: "2" }],
])("a replacement is rejected for a new %s on %o", async (name, terms, changes) => {
  const id = (await place(terms)).get(Tag.ClOrdID)!;
  client.send("G", order(`${id}-new`, { 41: id, ...terms, ...changes }));
  expect((await client.expect("9")).get(Tag.Text)).toContain(name);
});

test.each(["1", "2"])(
  "a replacement may repeat TriggerPriceType and SelfTradePrevention %s",
  async (value) => {
    const terms = { ...STOP, 1107: value, 5001: value };
    const id = (await place(terms)).get(Tag.ClOrdID)!;
    client.send("G", order(`${id}-new`, { 41: id, ...terms, 38: "0.4" }));
    expect(shown(await client.expect("8"), "ExecType")).toBe("5");
  },
);

test("a replacement may repeat the reported expiry of a Day order", async () => {
  const report = await place({ 59: "0" });
  client.send(
    "G",
    order("day", { 41: report.get(Tag.ClOrdID)!, 38: "0.4", 59: "0", 126: report.get(Tag.ExpireTime)! }),
  );
  expect(shown(await client.expect("8"), "ExecType")).toBe("5");
});

const entry = (nth: string, terms: Terms): Field[] => order(`entry-${nth}`, { 67: nth, ...terms });
const fieldsOf = (terms: Terms): Field[] => Object.entries(terms).map(([tag, value]) => [Number(tag), value]);
const list = [...fieldsOf({ 66: "list", 68: "2", 394: "3", 1385: "2" }), [Tag.NoOrders, "2"] as const];

test.each<[string, string, string, Field[]]>([
  ["E", "TargetStrategy", "8", [...list, ...entry("1", {}), ...entry("2", { 847: "1000" })]],
  ["F", "OrigOrdModTime", "9", change("cancel", "verbose", [[586, LATER]])],
  ["S", "ValidUntilTime", "AI", fieldsOf({ 117: "quote", 55: "BTC-USD", 132: "90", 134: "1", 62: LATER })],
  ["q", "TradingSessionID", "r", fieldsOf({ 11: "some", 530: "7", 60: LATER, 336: "1" })],
  ["q", "Symbol", "r", fieldsOf({ 11: "all", 530: "7", 60: LATER, 55: "BTC-USD" })],
])("message %s with %s is rejected by message %s", async (type, name, answer, fields) => {
  client.send(type, fields);
  expect((await client.expect(answer)).get(Tag.Text)).toContain(name);
});
