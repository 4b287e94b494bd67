import { testKit } from "@lockstep/test-kit/test-kit";
import { expect, expectTypeOf, test } from "vitest";
import { defineExtension, group, Role, u32, utf8 } from "../extension.ts";
import { accounts, defineApplication } from "../features.ts";
import { projectionsNote } from "../history/rows/history-directory.ts";

const operator = { principalId: 1, roles: Role.Operator };
const owner = { principalId: 2, roles: Role.Trader };
const other = { principalId: 3, roles: Role.Trader };
const fields = { accountId: u32("the account"), points: u32("points"), shop: utf8(20, "the shop") };
const named = { doc: "For tests.", module: import.meta.url };

const points = defineExtension(accounts, {
  ...named,
  name: "points",
  commands: {
    Earn: {
      fields,
      handle(earned, { publish, principalId }) {
        publish("Earned", earned);
        publish("Checked", earned);
        publish("Sold", earned);
        publish("Thanked", { principalId, gifts: [{ points: earned.points }] });
      },
    },
    Announce: { handle: (_, { publish }) => publish("Announced", { text: "x".repeat(60_000) }) },
  },
  channels: { own: { doc: "Of an account.", key: "accountId" }, shops: { doc: "Of a shop.", key: "shop" } },
  events: {
    Earned: { channel: "own", fields },
    Checked: { channel: "own", fields },
    Sold: { channel: "shops", fields },
    Thanked: {
      private: true,
      fields: { principalId: u32("the guest"), gifts: group(3, "gifts", { points: fields.points }) },
    },
    Announced: { fields: { text: utf8(60_000, "the news") } },
  },
  access: { Earn: "everyone", own: "owner", shops: "everyone" },
  history: { Earnings: "Earned", Sales: "Sold", Thanks: "Thanked", News: "Announced" },
});
const application = defineApplication({
  ...named,
  name: "shop",
  description: "",
  features: [accounts, points],
});
const scenario = testKit(application);

type Page = NonNullable<typeof points.types>["api"]["queries"]["points.earnings"]["reply"];

test("a list has one kind of event for one key, newest first and in pages", () =>
  scenario(({ given, answer }) => {
    for (const each of [1, 2, 3, 4, 5, 6]) {
      given(owner, "Earn", { accountId: 1 + (each % 2), points: each, shop: each > 2 ? "north" : "süd" });
    }
    const page = (name: "Earnings" | "News" | "Sales" | "Thanks", query: object): Page =>
      answer(operator, name, query) as unknown as Page;
    const first = page("Earnings", { accountId: 1, pageSize: 2 });
    const second = page("Earnings", { accountId: 1, cursor: first.cursor });
    const pages = [first, second, page("Sales", { shop: "süd" })];
    expect(pages.map(({ rows }) => rows.map((row) => row.points))).toEqual([[6, 4], [2], [2, 1]]);
    expect(second.cursor).toBeUndefined();
    expectTypeOf(first.rows[0]!.shop).toEqualTypeOf<string>();
  }));

test("a list is as open as its channel", () =>
  scenario(({ given, ask }) => {
    given(operator, "OpenAccount", { ownerPrincipalId: owner.principalId });
    given(owner, "Earn", { accountId: 1, points: 5, shop: "north" });
    ask(owner, "Earnings", { accountId: 1 }).expect("EarningsReply", { rows: [{ points: 5 }] });
    ask(owner, "Thanks", { principalId: 2 }).expect("ThanksReply", { rows: [{ gifts: [{ points: 5 }] }] });
    ask(other, "Sales", { shop: "north" }).expect("SalesReply", { rows: [{ points: 5 }] });
    ask(other, "Thanks", { principalId: 2 }).expectRejection("Forbidden");
    ask(other, "Earnings", { accountId: 1 }).expectRejection("Forbidden");
    ask(other, "News").expectRejection("Forbidden");
  }));

test("a page of large events ends early, and the next has the rest", () =>
  scenario(({ given, answer }) => {
    for (let nth = 0; nth < 6; nth++) given(operator, "Announce");
    const first = answer(operator, "News") as unknown as Page;
    const second = answer(operator, "News", { cursor: first.cursor }) as unknown as Page;
    expect([first.rows.length, second.rows.length]).toEqual([4, 2]);
  }));

test("declaring a list makes no node rebuild its history", () => {
  expect(projectionsNote(application)).not.toContain("points");
});

test.each([
  [{ List: "Erned" }, /an event: Earned, Timed/],
  [{ Earned: "Earned" }, /Earned is a message/],
  [{ One: "Earned", Two: "Earned" }, /one list for an event/],
  [{ List: "Timed" }, /without the field timeUs/],
])("a list that cannot be made is refused: %j", (history: Record<string, string>, cause) => {
  const events = { Earned: { fields }, Timed: { fields: { timeUs: u32("a time") } } };
  expect(() => defineExtension(accounts, { ...named, name: "bad", events, history: history as {} })).toThrow(
    cause,
  );
});
