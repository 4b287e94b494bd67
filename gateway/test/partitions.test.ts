import { expect, test } from "vitest";
import { pageOfAll, sumsBy } from "../partitions/joins.ts";
import { newestOfAll } from "../partitions/newest-of-all.ts";
import { inTurn, skippingInAll } from "../partitions/ways.ts";
import type { Fields, PartitionAnswer } from "../partitions/partition-rules.ts";
import type { SpreadRequest } from "../partitions/spread-request.ts";

const PAGE = { definition: { fields: { rows: { kind: "group", entriesMax: 3 } } } } as never;
const rows = (...ids: number[]): Fields[] => ids.map((id) => ({ id }));

test("a page ends at a partition that has more, and where it is full", () => {
  const page = pageOfAll("rows");
  const pageOf = (...replies: [boolean, number[]][]): Fields =>
    page(
      replies.map(([isLast, ids]) => ({ isLast, rows: rows(...ids) })),
      PAGE,
    );
  expect(pageOf([true, [1]], [true, [11, 12]])).toEqual({ isLast: true, rows: rows(1, 11, 12) });
  expect(pageOf([false, [1, 2, 3]], [true, [11]])).toEqual({ isLast: false, rows: rows(1, 2, 3) });
  expect(pageOf([true, [1, 2]], [true, [11, 12]])).toEqual({ isLast: false, rows: rows(1, 2, 11) });
  expect(pageOf([true, []], [true, [12]])).toEqual({ isLast: true, rows: rows(12) });
});

test("balances of an asset are one, and stay in the order of the assets", () => {
  const join = sumsBy("assetId", "balances");
  const one = { accountId: 7, balances: [{ assetId: 2, free: 5, held: 1 }] };
  const other = { accountId: 7, balances: [{ assetId: 1, free: 3, held: 0 }, { assetId: 2, free: 2, held: 2 }] }; // prettier-ignore
  expect(join([one, other], PAGE)).toEqual({
    accountId: 7,
    balances: [
      { assetId: 1, free: 3, held: 0 },
      { assetId: 2, free: 7, held: 3 },
    ],
  });
});

/** The times of each partition's rows; a cursor says how many were seen. */
class Past {
  readonly #times: readonly (readonly number[])[];

  constructor(...times: readonly (readonly number[])[]) {
    this.#times = times;
  }

  request(fields: Fields): SpreadRequest {
    const partitions = this.#times.map((_, at) => at + 1);
    const query = (partition: number, _path: string, { cursor, toUs = Infinity, pageSize }: Fields) => {
      const behind = this.#times[partition - 1]!.map((time, at) => ({ time, at })).filter(
        ({ time, at }) => at >= Number(cursor ?? 0) && time < Number(toUs),
      );
      const page = behind.slice(0, Number(pageSize));
      const own = { rows: page.map(({ time }) => ({ time, from: partition })) };
      const isLast = page.length === behind.length;
      return Promise.resolve(isLast ? own : { ...own, cursor: String(page.at(-1)!.at + 1) });
    };
    const replyIn = (answer: unknown): object => ({ message: undefined, fields: answer as Fields });
    const reply = (_message: unknown, joined: Fields): unknown => joined;
    return { fields, partitions, query, replyIn, reply } as unknown as SpreadRequest;
  }
}

test.each([1, 2, 3, 5, 100])(
  "pages of %i rows of all partitions have each row once, the newest first",
  async (pageSize) => {
    const past = new Past([90, 70, 70, 70, 20], [95, 70, 70, 10, 5], [70]);
    const way = newestOfAll({ path: "any.rows", list: "rows", time: "time" });
    const seen: Fields[] = [];
    for (let cursor: string | undefined; ;) {
      const page = (await way(past.request({ pageSize, cursor }))) as PartitionAnswer & Fields;
      seen.push(...(page["rows"] as Fields[]));
      cursor = page["cursor"] as string | undefined;
      if (cursor === undefined) break;
      expect(cursor.length).toBeLessThanOrEqual(32);
    }
    const times = seen.map(({ time, from }) => `${String(time)} in ${String(from)}`);
    expect(times.join(", ")).toBe(
      "95 in 2, 90 in 1, 70 in 1, 70 in 1, 70 in 1, 70 in 2, 70 in 2, 70 in 3, 20 in 1, 10 in 2, 5 in 2",
    );
  },
);

test.each([1, 2, 3, 100])(
  "pages of %i rows of one partition after the other have each row once",
  async (pageSize) => {
    const past = new Past([3, 2, 1], [], [5, 4]);
    const pages: Fields[][] = [];
    for (let cursor: string | undefined; ;) {
      const page = (await inTurn("any.rows", "rows")(past.request({ pageSize, cursor }))) as PartitionAnswer &
        Fields;
      pages.push(page["rows"] as Fields[]);
      cursor = page["cursor"] as string | undefined;
      if (cursor === undefined) break;
    }
    expect(pages.flat().map(({ time }) => time)).toEqual([3, 2, 1, 5, 4]);
    expect(pages[0]).toHaveLength(Math.min(5, pageSize));
  },
);

test("sums by several fields leave those alone, and count an amount that one partition lacks", () => {
  const one = { rows: [{ assetId: 1, taxPpm: 70_000, amount: 5, kept: undefined }] };
  const other = { completeSinceUs: 9, rows: [{ assetId: 1, taxPpm: 70_000, amount: 2, kept: 1 }] };
  expect(sumsBy(["assetId", "taxPpm"], "rows")([one, other], PAGE)).toEqual({
    completeSinceUs: 9,
    rows: [{ assetId: 1, taxPpm: 70_000, amount: 7, kept: 1 }],
  });
});

test("pages by skipCount have every row of every partition once, and count those that remain", async () => {
  const lists = [rows(1, 2, 3, 4, 5), rows(), rows(21, 22, 23)];
  const pageOf = (list: readonly Fields[], skipCount = 0): Fields => ({
    rows: list.slice(skipCount, skipCount + 2),
    remainingCount: Math.max(0, list.length - skipCount - 2),
  });
  for (const skipCount of [0, 2, 3, 4, 6, 8]) {
    const request = {
      fields: { skipCount },
      partitions: [1, 2, 3],
      sendToAll: async () => lists.map((list) => pageOf(list)),
      query: async (partition: number, _path: string, asked: { skipCount?: number }) =>
        pageOf(lists[partition - 1]!, asked.skipCount),
      replyIn: (fields: Fields) => ({ fields }),
      failureIn: () => undefined,
      reply: (_message: unknown, fields: Fields) => fields,
    } as unknown as SpreadRequest;
    expect(await skippingInAll("list", ["rows"], 2, () => ({}))(request)).toEqual(
      pageOf(lists.flat(), skipCount),
    );
  }
});
