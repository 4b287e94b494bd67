import { SHORT_RUN_OPTIONS } from "@lockstep/test-kit/v8-options";
import { expect, test } from "vitest";
import { reportOf } from "../../bench/bench.ts";
import { measureGrowth } from "../limits/growth.ts";
import { limitsText } from "../limits/limits-report.ts";
import { measureLimits } from "../limits/limits.ts";

/** Under a heap cap, this option of the tests makes V8 collect without pause: it counts the tables outside the heap against the cap. */
const ACCOUNTED = "--external-memory-accounted-in-global-limit";
const nodeFlags = SHORT_RUN_OPTIONS.includes(ACCOUNTED) ? [ACCOUNTED.replace("--", "--no-")] : [];

test("a node at 0.3 % of the large venue's sizes answers everything", async () => {
  const report = await reportOf(measureLimits, { percent: 0.3, nodeFlags }, () => {});
  console.log(limitsText(report));
  expect(report.failures).toEqual([]);
  expect(report.orderCount).toBeGreaterThan(100);
  expect(report.stepCount).toBeGreaterThan(2_000);
  expect(report.turns.length).toBeGreaterThan(0);
});

test("the growth report has answers of every kind of step", async () => {
  const only = /exchange.fills \(|GET .shows.:showId \(|top-of-book \(|lockstep fills|open-account \(/.source;
  const { failures, lines } = await reportOf(measureGrowth, { percent: 0.2, only, nodeFlags }, () => {});
  expect(failures).toEqual([]);
  expect(lines.filter(({ refusal, largeMs }) => refusal !== undefined || largeMs === 0)).toEqual([]);
  const lineOf = (name: string) => lines.find(({ step }) => step.startsWith(`${name} (`));
  const names = [
    "exchange.fills",
    "GET /shows/:showId",
    "subscribe exchange.top-of-book",
    "lockstep fills",
    "accounts.open-account",
    "export exchange.fills",
  ];
  expect(names.filter((name) => lineOf(name) === undefined)).toEqual([]);
});
