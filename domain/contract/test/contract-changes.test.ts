import { expect, test } from "vitest";
import { contractChanges } from "../wire/schema/contract-changes.ts";
import { contractShape } from "../wire/schema/contract-shape.ts";
import type { Contract, FieldDefinition } from "../contract.ts";
import { defineContract } from "../define-contract.ts";
import { ascii, bool, enumeration, enumOf, since, u32, u53, unicodeSince } from "../fields.ts";

type Fields = Record<string, FieldDefinition>;

function shop(version: number, fields: Fields, more: Partial<Contract> = {}): string {
  return contractShape(
    defineContract({
      name: "shop",
      schemaId: 60,
      version,
      doc: "Sells coffee.",
      enums: { Size: { encoding: "u8", values: { Small: 0, Large: 1 }, docs: {} } },
      commands: { Order: { id: 1, doc: "Orders.", roles: 1, reply: "Ordered", fields } },
      replies: { Ordered: { id: 20, doc: "It is on its way.", fields: {} } },
      ...more,
    }),
  );
}

const cups = u32("how many");
const size = enumOf("Size", "of each");
const written = shop(1, { cups, size });

/** Formats each change as "path what", with "!" in front if stored messages are misread. */
const changesTo = (now: string): string[] =>
  contractChanges(written, now, 1).map(
    ({ path, what, isMisread }) => `${isMisread ? "! " : ""}${path} ${what}`,
  );

test("an added, removed, moved or retyped field is reported, and misreads stored messages", () => {
  expect(changesTo(written)).toEqual([]);
  expect(changesTo(shop(1, { cups, withMilk: bool("with milk"), size }))).toEqual([
    "! Order.withMilk is new",
  ]);
  expect(changesTo(shop(1, { cups }))).toEqual(["! Order.size is gone"]);
  expect(changesTo(shop(1, { size, cups }))).toEqual([
    "! Order.size is in another place",
    "! Order.cups is in another place",
  ]);
  expect(changesTo(shop(1, { cups: u53("how many"), size }))).toEqual([
    '! Order.cups.kind was "u32" and is "u53"',
  ]);
});

test("a part of a later version is no change", () => {
  const withMilk = bool("with milk");
  expect(changesTo(shop(2, { cups, size, withMilk: since(2, withMilk, false) }))).toEqual([]);
  expect(changesTo(shop(2, { cups, size, withMilk }))).toEqual(["! Order.withMilk is new"]);
});

test("text that takes all alphabets from a later version on is no change", () => {
  const note = ascii(8, "on the cup");
  const before = shop(1, { note });
  const after = shop(2, { note: unicodeSince(2, note) });
  expect(contractChanges(before, after, 1)).toEqual([]);
  expect(contractChanges(before, after, 2)).toEqual([
    { path: "Order.note.unicodeSince", what: "is new", isMisread: true },
  ]);
});

test("a new enum misreads no stored message, and a field that begins to use it does", () => {
  const enums = { Size: { encoding: "u8", values: { Small: 0, Large: 1 }, docs: {} } } as const;
  const Milk = { encoding: "u8", values: { None: 0, Oat: 1 }, docs: {} } as const;
  expect(changesTo(shop(1, { cups, size }, { enums: { ...enums, Milk } }))).toEqual(["Milk is new"]);
  const [change, ...others] = changesTo(
    shop(1, { cups, size: enumOf("Milk", "in it") }, { enums: { ...enums, Milk } }),
  );
  expect([change, others]).toEqual(['! Order.size.of was "Size" and is "Milk"', ["Milk is new"]]);
});

test("renumbered values misread stored messages; roles and rejections do not", () => {
  const enums = { Size: { encoding: "u8", values: { Small: 0, Medium: 1, Large: 2 }, docs: {} } } as const;
  expect(changesTo(shop(1, { cups, size }, { enums }))).toEqual([
    "! Size.Large was 1 and is 2",
    "! Size.Medium is new",
  ]);
  const commands = { Order: { id: 1, doc: "Orders.", roles: 4, reply: "Ordered", fields: { cups, size } } };
  const rejections = { SoldOut: { code: 10, doc: "there is none left" } };
  expect(changesTo(shop(1, {}, { commands, rejections }))).toEqual([
    "Order.roles was 1 and is 4",
    "SoldOut is new",
  ]);
});

test("a new value of an enum is no change if a later version adds it", () => {
  const withHuge = (valuesSince: Record<string, number>): string[] =>
    changesTo(
      shop(
        2,
        { cups, size },
        { enums: { Size: enumeration("u8", { Small: 0, Large: 1, Huge: 2 }, valuesSince) } },
      ),
    );
  expect(withHuge({ Huge: 2 })).toEqual([]);
  expect(withHuge({ Huge: 1 })).toEqual(["! Size.Huge is new"]);
  expect(withHuge({})).toEqual(["! Size.Huge is new"]);
});
