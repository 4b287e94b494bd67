import { expect, test } from "vitest";
import { reportOf } from "../../bench/bench.ts";
import { measureRows, rowsText } from "../rows/rows.ts";

test("the history's rows of a recorded flow, beside plain puts of its events", async () => {
  const options = { commands: 20_000, markets: 5, accounts: 20, rounds: 1 };
  const report = await reportOf(measureRows, options, () => {});
  expect(report.rowsNs).toBeGreaterThan(0);
  expect(report.replayNs).toBeGreaterThan(0);
  expect(rowsText(report)).toContain("ratio to baseline");
});
