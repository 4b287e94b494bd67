import { expect, test } from "vitest";
import { reportOf } from "../../bench/bench.ts";
import { fixText, measureFix } from "../fix/fix.ts";

test("the FIX load, beside as many WebSockets with the same orders", async () => {
  const options = {
    seconds: 0.4,
    warmupSeconds: 0.1,
    nodeFlags: [],
    markets: 5,
    sessions: [3],
    window: 60,
    rate: 200,
  };
  const report = await reportOf(measureFix, options, () => {});
  for (const { fix, pacedFix, webSocket, webSocketAfter } of report.comparisons) {
    for (const measured of [fix, pacedFix, webSocket, webSocketAfter]) {
      expect(measured.refused).toEqual({});
      expect(measured.commands).toBeGreaterThan(0);
    }
  }
  expect(fixText(report)).toContain("3 sessions: ratio to WebSockets");
});
