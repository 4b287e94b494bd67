import { expect, test } from "vitest";
import { GrowingList } from "@lockstep/host/node/notation/symbols/growing-list";

type Row = readonly [id: number, name: string];

test("a long list gets new rows at once, and loses former ones when their name is taken or it has aged", async () => {
  let rows = Array.from({ length: 2_500 }, (_, at): Row => [at + 1, `A${at + 1}`]);
  const list = new GrowingList<Row>(
    ({ afterId = 0, pageSize = 2_000 }) =>
      Promise.resolve(rows.filter(([id]) => id > afterId).slice(0, pageSize)),
    (row) => row,
  );
  await list.load(0);
  rows = [...rows.slice(2), [2_501, "A1"]];
  expect(await list.load(1_000)).toEqual([[2, "A2"], ...rows]);
  expect(await list.load(2_000)).toEqual(rows);
});
