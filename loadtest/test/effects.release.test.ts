import { expect, test } from "vitest";
import { reportOf } from "../bench/bench.ts";
import { effectsText, measureEffects } from "../framework/effects/effects.ts";

test("effects against a server that fails every third request", async () => {
  const report = await reportOf(measureEffects, { effects: [300], nodes: 1, nodeFlags: [] }, () => {});
  expect(report.runs).toMatchObject([{ keys: 300, repeated: 0, requests: 449 }]);
  expect(effectsText(report)).toContain("peak MiB");
});
