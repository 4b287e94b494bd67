import { expect, test } from "vitest";
import { reportOf } from "../../bench/bench.ts";
import { onsaleText } from "../onsale-report.ts";
import { measureOnsale } from "../onsale.ts";
import { measureConference } from "../conference-sale.ts";

test("a crowd buys seats of an arena, each once, also when the leader is killed", async () => {
  const report = await reportOf(measureOnsale, { size: 4, seconds: 6, nodeFlags: [] }, () => {});
  expect(report).toMatchObject({ oversold: 0, orphaned: 0, created: 0 });
  expect(report.tally).toMatchObject({ unknown: 0, soldTwice: 0 });
  expect(report.sold).toBeGreaterThan(0);
  expect(report.tally.unpaid).toBeGreaterThan(0);
  expect(onsaleText(report)).toContain("SeatTaken");
});

test("buyers get exactly the early birds and passes that two days have room for, also when the leader is killed", async () => {
  const report = await reportOf(measureConference, { size: 10, seconds: 0, nodeFlags: [] }, () => {});
  expect(report).toMatchObject({ earlyBirds: 10, passes: 500, oversold: 0, created: 0 });
  expect(report.sold).toEqual({ Saturday: 510, Sunday: 510, "Early birds": 10 });
});
