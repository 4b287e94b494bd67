import { afterEach, expect, test, vi } from "vitest";
import { checkBaselines } from "../bench/baseline-check.ts";

afterEach(() => {
  process.exitCode = undefined;
  vi.restoreAllMocks();
});

test("a run fails, and names the baseline, if one that does less is far slower", () => {
  const printed = vi.spyOn(console, "error").mockImplementation(() => {});
  checkBaselines({ "log switched off": 240 / 37, "echo service": 0.4 });
  expect(printed.mock.calls).toEqual([[expect.stringMatching(/"log switched off".* 6\.5 times as long/)]]);
  expect(process.exitCode).toBe(1);
});

test("a baseline that was skipped, or is slower only by noise, fails no run", () => {
  checkBaselines({ "log switched off": 1.2, "echo service": undefined });
  expect(process.exitCode).toBeUndefined();
});
