import { expect, test } from "vitest";
import { type ListSlice, LongLists, ReceivedLists, SLICE_ROWS } from "../snapshots/long-lists.ts";

const rowsOf = (length: number): object[] =>
  Array.from({ length }, (_, id) => ({ id, tags: [undefined, NaN] }));

test("no message has more rows than a slice, wherever a copy has its lists, and the receiver gets them all", () => {
  const frozen = Object.freeze({ rows: rowsOf(SLICE_ROWS + 1), sum: NaN });
  const copy = {
    short: rowsOf(SLICE_ROWS),
    services: [{ copied: [frozen, rowsOf(4 * SLICE_ROWS)] }],
    none: null,
  };
  const before = structuredClone(copy);
  const slices: ListSlice[] = [];
  const lists = new LongLists(copy, (slice) => slices.push(structuredClone(slice)));
  while (!lists.step());
  expect(slices.map(({ names, values }) => values.length / (names?.length ?? 1))).toEqual([
    SLICE_ROWS,
    1,
    ...Array(4).fill(SLICE_ROWS),
  ]);
  expect(lists.rest.services).toEqual([{ copied: [{ rows: [], sum: NaN }, []] }]);

  const { rest, places } = structuredClone({ rest: lists.rest, places: lists.places });
  const received = new ReceivedLists();
  for (const slice of slices) received.add(slice);
  received.fill(places);
  expect([rest, copy]).toEqual([before, before]);
});

test.for([{ b: 2, a: 1 }, { a: 1 }, { a: 1, b: 2, c: 3 }, new Map([[1, 2]]), [1, 2], null, {}])(
  "a row that differs from the others arrives as it is: %o",
  (odd) => {
    const rows = Array.from({ length: 3 * SLICE_ROWS }, (_, a): unknown => ({
      a,
      b: a % 2 ? [a] : undefined,
    }));
    rows[0] = rows[SLICE_ROWS + 1] = odd;
    const received = new ReceivedLists();
    const lists = new LongLists(rows, (slice) => received.add(structuredClone(slice)));
    while (!lists.step());
    received.fill(lists.places);
    expect(lists.rest).toStrictEqual(rows);
  },
);

test("memory stays in the copy, and a cycle ends the search", () => {
  const copy = { pages: Array.from({ length: 1_000 }, () => new Int32Array(1)), self: {} };
  copy.self = copy;
  const lists = new LongLists(copy, () => expect.unreachable());
  expect([lists.rest === copy, lists.step()]).toEqual([true, true]);
});
