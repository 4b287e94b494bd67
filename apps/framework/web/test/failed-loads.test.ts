import { LockstepError } from "@lockstep/gateway/client";
import { beforeEach, expect, test } from "vitest";
import { failedLoads, forgetFailedLoads, showingFailure } from "../page/session/failed-loads.ts";

const failing = (code: string, status: number): Promise<never> =>
  Promise.reject(new LockstepError(code, code, { status }));

beforeEach(forgetFailedLoads);

test.each([
  ["UNREACHABLE", 0],
  ["RATE_LIMITED", 429],
  ["HISTORY_BEHIND", 503],
])("a load that fails with %s is shown until the same one succeeds", async (code, status) => {
  expect(await showingFailure("the fills", failing(code, status))).toBeUndefined();
  await showingFailure("the keys", Promise.resolve([]));
  expect([...failedLoads.value]).toEqual([["the fills", code]]);
  expect(await showingFailure("the fills", Promise.resolve([1]))).toEqual([1]);
  expect(failedLoads.value.size).toBe(0);
});

test.each([
  ["FORBIDDEN", 403],
  ["UNKNOWN_SHOW", 404],
  ["CLOSED", 0],
])("%s is no failure of a load", async (code, status) => {
  expect(await showingFailure("the show", failing(code, status))).toBeUndefined();
  expect(failedLoads.value.size).toBe(0);
});
