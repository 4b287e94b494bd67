import { expect, test } from "vitest";
import { type Bounds, type Page, table } from "../services/declaration/declaration.ts";
import { type Row, RowType } from "../services/declaration/row-type.ts";
import { Rows } from "../services/declaration/rows.ts";
import { group, optional, u32, utf8 } from "../fields.ts";

const fields = { room: utf8(9, "a room"), at: u32("a time"), rank: optional(u32("a rank")) };
const places = { room: { form: "text" }, at: { form: "number" }, rank: { form: "number?" } };
const indexes = { byRoom: ["room", "at"], byRank: ["rank"] } as const;
const newRows = (): Rows => new Rows(new RowType("visits", fields, places, {}), 0, undefined, indexes);

function drawer(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) =>
    Math.floor(((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * bound);
}

function meets(value: unknown, condition: unknown): boolean {
  if (typeof condition !== "object") return value === condition;
  const { gt, gte, lt, lte } = condition as Bounds<number>;
  const given = value as number | undefined;
  if (given === undefined) return false;
  return !(given <= gt! || given < gte! || given >= lt! || given > lte!);
}

/** Answers a search by reading every row. */
function scan(rows: Map<number, Row>, order: readonly string[], where: Row, page: Page): [number, Row][] {
  const valueOf = ([key, row]: [number, Row], name: string): unknown => (name === "key" ? key : row[name]);
  const found = [...rows].filter((one) =>
    Object.keys(where).every((name) => meets(valueOf(one, name), where[name])),
  );
  for (const name of [...order, "key"].toReversed()) {
    found.sort((one, other) => {
      const [a, b] = [valueOf(one, name) ?? -1, valueOf(other, name) ?? -1] as number[];
      return Number(a! > b!) - Number(a! < b!);
    });
  }
  return (page.reverse === true ? found.toReversed() : found).slice(0, page.limit);
}

test.each([
  { seed: 1, keys: 8 },
  { seed: 2, keys: 60 },
  { seed: 3, keys: 1_500 },
])(
  "searches equal a scan within commands, and after commits, rollbacks and restores: %o",
  ({ seed, keys }) => {
    const draw = drawer(seed);
    const room = (): string => ["", "a", "ab", "b"][draw(4)]!;
    const rank = (): number | undefined => [undefined, 0, 1, 2][draw(4)];
    const bounds = (bound: number): object =>
      Object.fromEntries(
        ["gt", "gte", "lt", "lte"].filter(() => draw(3) === 0).map((name) => [name, draw(bound)]),
      );
    const newRow = (): Row => ({ room: room(), at: draw(30), rank: rank() });
    let kept = new Map(Array.from({ length: keys }, (_, key) => [key, newRow()]));
    let rows = newRows();
    let foundCount = 0;
    const wrong: object[] = [];
    for (let command = 0; command < 150; command++) {
      if (command % 50 === 0) {
        rows = newRows();
        for (const [key, row] of kept) rows.restore(key, row);
      }
      const model = new Map(kept);
      /** Rows that the handler holds, and may change after a search. */
      const held = new Map<number, Row>();
      for (let step = draw(8); step >= 0; step--) {
        const key = draw(keys);
        const page = {
          reverse: draw(2) === 0,
          limit: [0, 1, 3, keys > 100 && draw(8) > 0 ? 9 : keys][draw(4)]!,
        };
        const action = draw(6);
        if (action === 0) {
          model.set(key, newRow());
          held.set(key, rows.set(key, model.get(key)!));
        } else if (action === 1) {
          rows.delete(key);
          model.delete(key);
          held.delete(key);
        } else if (action === 2) {
          for (const [one, row] of [...held].slice(0, 3)) model.set(one, { ...Object.assign(row, newRow()) });
        } else {
          const byRoom = [
            {},
            { room: room() },
            { room: room(), at: bounds(30) },
            { room: room(), at: draw(30) },
          ];
          const where = [
            byRoom[draw(4)]!,
            { rank: draw(2) === 0 ? rank() : bounds(3) },
            { key: bounds(keys) },
          ][action - 3]!;
          const name = action === 3 ? "byRoom" : "byRank";
          const found = "key" in where ? rows.range(where.key, page) : rows.find(name, where, page);
          const expected = scan(model, "key" in where ? [] : indexes[name], where, page);
          if (JSON.stringify(found) !== JSON.stringify(expected)) wrong.push({ command, where, page });
          for (const [one, row] of found) held.set(one as number, row);
          foundCount += found.length;
        }
      }
      if (draw(3) === 0) rows.drop();
      else {
        rows.check(1);
        rows.keep();
        kept = model;
      }
    }
    expect(wrong).toEqual([]);
    expect(foundCount).toBeGreaterThan(100);
  },
);

test("an index stays right while a large table is emptied", () => {
  const rows = newRows();
  for (let key = 0; key < 2_000; key++) rows.restore(key, { at: key });
  for (let key = 1; key < 1_999; key++) rows.delete(key);
  rows.keep();
  expect(rows.find("byRoom", { room: "" }, { reverse: true }).map(([key]) => key)).toEqual([1_999, 0]);
});

test("a search that no index can answer is refused with its cause", () => {
  const rows = newRows();
  expect(() => rows.find("byGuest")).toThrow('an index of visits is "byGuest"');
  expect(() => rows.find("byRoom", { at: 1 })).toThrow("the first fields of room, at, without a gap");
  expect(() => rows.find("byRoom", { room: { gt: "a" }, at: 1 })).toThrow("only the last field");
  expect(() => rows.range({ from: 1 } as object)).toThrow("gt, gte, lt or lte");
  expect(() => rows.range({}, { limit: -1 })).toThrow("an integer from 0");
  const tags = group(2, "tags", fields);
  expect(() => table(u32("a key"), { tags }, { byTags: ["tags"] })).toThrow("neither a list nor bytes");
});
