import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import { expect, test } from "vitest";
import { HistoryComparison } from "../history/history-comparison.ts";

type Rows = Pick<EventsDigest, "events" | "checksum"> | "down";

const WHOLE = { events: 100, checksum: 1 };
const HOLED = { events: 90, checksum: 2 };
const CHANGED = { events: 100, checksum: 3 };
const RANGE = { after: 0, through: 50 };

/** A node's comparison with the members `b` and `c`. */
function compare(rows: { own: Rows; b: Rows; c: Rows }, canRepair = true) {
  const seen = { repairs: [] as (readonly string[])[], asked: [] as PositionRange[], nowMs: 0 };
  const digest = (of: Rows, { after, through }: PositionRange): Promise<EventsDigest> =>
    of === "down" ? Promise.reject(new Error("refused")) : Promise.resolve({ after, through, ...of });
  const comparison = new HistoryComparison({
    ownDigest: (range) => digest(rows.own, range),
    digestOf(member, range) {
      seen.asked.push(range);
      return digest(rows[member as "b" | "c"], range);
    },
    repair(sources) {
      seen.repairs.push(sources);
      if (canRepair) rows.own = WHOLE;
      return Promise.resolve(canRepair);
    },
    nowMs: () => seen.nowMs,
    logger: { info() {}, warn() {}, error() {} },
  });
  return { comparison, seen, round: (range = RANGE) => comparison.round(["b", "c"], range) };
}

test.each([
  ["all are equal", WHOLE, WHOLE, WHOLE, []],
  ["both others have a hole", WHOLE, HOLED, HOLED, []],
  ["a third member confirms its events", WHOLE, CHANGED, WHOLE, []],
  ["it has a hole", HOLED, WHOLE, WHOLE, [["b"]]],
  ["it shares a hole with one member", HOLED, HOLED, WHOLE, [["c"]]],
  ["it has a hole and a member is down", HOLED, "down", WHOLE, [["c"]]],
  ["both others have other events", CHANGED, WHOLE, WHOLE, [["b"]]],
  ["no third member can decide, so that only its log will do", CHANGED, WHOLE, "down", [[]]],
] as const)(
  "a node repairs its history from the right source, or not at all, when %s",
  async (_, own, b, c, repairs) => {
    const { comparison, seen, round } = compare({ own, b, c });
    await round();
    await round();
    expect(seen.repairs).toEqual(repairs);
    expect(comparison.isDamaged).toBe(false);
  },
);

test("each range is compared once with each member", async () => {
  const { seen, round } = compare({ own: WHOLE, b: WHOLE, c: WHOLE });
  for (const through of [50, 50, 80]) await round({ after: 0, through });
  const later = { after: 50, through: 80 };
  expect(seen.asked).toEqual([RANGE, RANGE, later, later]);
});

test("a history that cannot be repaired counts as damaged, and is tried again ever more rarely", async () => {
  const { comparison, seen, round } = compare({ own: HOLED, b: WHOLE, c: WHOLE }, false);
  for (; seen.nowMs <= 220_000; seen.nowMs += 5_000) await round();
  expect(comparison.isDamaged).toBe(true);
  expect(seen.repairs).toHaveLength(4);
});
