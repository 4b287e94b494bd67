import { expect, test, vi } from "vitest";
import { type Bounds, type Page, table } from "../services/declaration/declaration.ts";
import { rowReads } from "../services/declaration/row-reads.ts";
import { type Row, RowType } from "../services/declaration/row-type.ts";
import { Rows } from "../services/declaration/rows.ts";
import { SortedList } from "../services/declaration/sorted-list.ts";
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

const textOf = (found: unknown): string => JSON.stringify(found, Object.keys(fields));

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
  { seed: 1, keys: 8, stepsMax: 8 },
  { seed: 2, keys: 60, stepsMax: 8 },
  { seed: 3, keys: 1_500, stepsMax: 8 },
  // So many searches that the drafts are watched.
  { seed: 4, keys: 12, stepsMax: 500 },
])(
  "searches equal a scan within commands, and after commits, rollbacks and restores: %o",
  ({ seed, keys, stepsMax }) => {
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
    for (let command = 0; command < (stepsMax > 8 ? 30 : 150); command++) {
      if (command % 50 === 0) {
        rows = newRows();
        for (const [key, row] of kept) rows.restore(key, row);
      }
      const model = new Map(kept);
      /** Rows that the handler holds, and may change after a search. */
      const held = new Map<number, Row>();
      for (let step = draw(stepsMax); step >= 0; step--) {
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
          for (const [one, row] of [...held].slice(0, 3)) {
            if (Object.assign(row, newRow())["rank"] === undefined) delete row["rank"];
            model.set(one, { room: row["room"], at: row["at"], rank: row["rank"] });
          }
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
          if (textOf(found) !== textOf(expected)) wrong.push({ command, where, page });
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

test.each([1, 2, 3])(
  "an iteration lists the keys that the table had at its start and still has: seed %i",
  (seed) => {
    const draw = drawer(seed);
    const rows = newRows();
    let kept = new Set<number>();
    const wrong: object[] = [];
    for (let command = 0; command < 100; command++) {
      const model = new Set(kept);
      const iterations: { keys: Iterator<unknown>; left: number[] }[] = [];
      for (let step = 0; step < 60; step++) {
        const [key, action] = [draw(12), draw(8)];
        if (action < 2) {
          rows.set(key, {});
          model.add(key);
        } else if (action < 4) {
          rows.delete(key);
          model.delete(key);
        } else {
          if (action === 4 || iterations.length === 0) {
            iterations.push({ keys: rows.keys(), left: [...model].sort((one, other) => one - other) });
          }
          const { keys, left } = action === 4 ? iterations.at(-1)! : iterations[draw(iterations.length)]!;
          while (left.length > 0 && !model.has(left[0]!)) left.shift();
          if (keys.next().value !== left.shift()) wrong.push({ command, step });
        }
      }
      if (draw(3) === 0) rows.drop();
      else {
        rows.keep();
        kept = model;
      }
      expect(rows.size).toBe(kept.size);
    }
    expect(wrong).toEqual([]);
  },
);

/** Counts the steps of binary searches, the items that are sorted, and the reads of rows. */
function workOf(act: () => void): number {
  const prototype = SortedList.prototype as unknown as {
    firstWhere: (test: (item: unknown) => boolean) => unknown;
  };
  const { firstWhere } = prototype;
  let count = -rowReads.count;
  const sort = vi.spyOn(Array.prototype, "sort");
  prototype.firstWhere = function (test) {
    return firstWhere.call(this, (item) => (count++, test(item)));
  };
  try {
    act();
    return (
      count + rowReads.count + sort.mock.contexts.reduce((sum: number, all) => sum + (all as []).length, 0)
    );
  } finally {
    prototype.firstWhere = firstWhere;
    sort.mockRestore();
  }
}

function filled(count: number): Rows {
  const rows = newRows();
  for (let key = 0; key < count; key++) rows.restore(key, { room: "a", at: key });
  rows.buildIndexes();
  return rows;
}

const loops: Record<string, (rows: Rows, nth: number) => unknown> = {
  "finds a row and changes it": (rows, at) => (rows.find("byRoom", { room: "a", at })[0]![1]["rank"] = 1),
  "moves the first row of an index": (rows) =>
    (rows.find("byRoom", { room: "a" }, { limit: 1 })[0]![1]["room"] = "b"),
  "deletes the last row of an index": (rows) =>
    rows.delete(rows.find("byRoom", {}, { limit: 1, reverse: true })[0]![0]),
  "adds a row and finds it": (rows, at) => [
    rows.set(1e6 - at, { room: "c", at }),
    rows.find("byRoom", { room: "c", at }),
  ],
  "deletes the oldest row": (rows) => rows.delete(rows.keys().next().value),
  "deletes the newest row": (rows) => rows.delete(rows.range({}, { limit: 1, reverse: true })[0]![0]),
};

test.each(Object.keys(loops))(
  "a handler that %s in a loop works no more for each row in a larger table",
  (name) => {
    const workPerRow = (count: number): number => {
      const rows = filled(count);
      let lookCount = 0;
      // A search reads the draft of each row that it compares.
      const touched = vi
        .spyOn(rows.type, "draft")
        .mockImplementation(
          (row) => new Proxy({ ...row }, { get: (draft, field) => (lookCount++, Reflect.get(draft, field)) }),
        );
      const work = workOf(() => {
        for (let nth = 0; nth < count; nth++) loops[name]!(rows, nth);
        rows.drop();
        rows.keys().next();
      });
      touched.mockRestore();
      expect([...rows.keys()]).toHaveLength(count);
      expect(rows.find("byRoom", { room: "a" })).toHaveLength(count);
      return (work + lookCount) / count;
    };
    expect(workPerRow(2_000)).toBeLessThan(1.6 * workPerRow(200));
  },
);

test("the oldest row after a delete or a rejection costs a search, not a sort", () => {
  const rows = filled(20_000);
  const work = workOf(() => {
    for (const end of ["keep", "drop", "keep"] as const) {
      rows.delete(rows.keys().next().value);
      rows.set(50_000, {});
      rows[end]();
    }
  });
  expect(rows.keys().next().value).toBe(2);
  expect(work).toBeLessThan(500);
});

test("a watched draft behaves as a plain object, and searches see its changes", () => {
  const rows = filled(3);
  const [row, frozen] = [rows.get(0)!, Object.freeze(rows.get(1)!)];
  for (let nth = 0; nth < 100; nth++) rows.find("byRoom", { room: "b" });
  row["room"] = "b";
  expect(rows.find("byRoom", { room: "b" })[0]![1]).toBe(row);
  expect([{ ...row }, structuredClone(row)]).toEqual(Array(2).fill({ room: "b", at: 0, rank: undefined }));
  expect(rows.find("byRoom", { room: "a" })[0]![1]).toBe(frozen);
  rows.checkpoint();
  row["room"] = "c";
  expect(rows.findKeys("byRoom", { room: "c" })).toEqual([0]);
  rows.drop();
  expect(rows.findKeys("byRoom", { room: "b" })).toEqual([0]);
});

test("values that no field can hold leave the index whole", () => {
  const rows = filled(600);
  for (const [key, at] of [Number.NaN, "7", null, {}, Number.NaN].entries()) rows.get(100 * key)!["at"] = at;
  expect(rows.findKeys("byRoom", { room: "a", at: { gte: 0 } })).toHaveLength(595);
  rows.drop();
  expect(rows.findKeys("byRoom", {})).toEqual([...rows.keys()]);
});

test("an index without fields lists the rows by key", () => {
  const rows = new Rows(new RowType("visits", fields, places, {}), 0, undefined, { byKey: [] });
  for (const key of [5, 1, 9]) rows.restore(key, {});
  rows.set(3, {});
  expect(rows.findKeys("byKey", {})).toEqual([1, 3, 5, 9]);
  expect(rows.findKeys("byKey", {}, { keys: { lt: 9 }, reverse: true, limit: 2 })).toEqual([5, 3]);
  expect(() => rows.find("byKey", { room: "a" })).toThrow("a field in the search of visits.byKey");
});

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
