import { expect, test } from "vitest";
import { readMoment } from "../values/moment.ts";

const noon = Date.UTC(2026, 0, 31, 12) * 1_000;

test.each([
  ["2026-01-31T12:00:00Z", noon],
  ["2026-01-31 12:00z", noon],
  ["2026-01-31T13:00:00.000007+01:00", noon + 7],
  ["2026-01-31T13:00:00 01:00", noon], // URLs turn a plus into a blank.
  ["2026-01-31T06:30-0530", noon],
  [" 2026-01-31 ", noon - 12 * 3_600_000_000],
  ["2026-01-31T12:00:00.123456789Z", noon + 123_456], // Format of Java and Go.
  ["2026-01-31T13:00+01", noon],
  ["2028-02-29T12:00Z", Date.UTC(2028, 1, 29, 12) * 1_000],
  [String(noon), noon],
])("%j is a moment", (text, us) => {
  expect(readMoment(text)).toBe(us);
});

test.each([
  "2026-01-31T12:00", // The time zone is missing.
  "2026-02-30",
  "2026-02-30T12:00Z",
  "2026-01-31T25:00Z",
  "31.01.2026",
  "01/31/2026",
  "2026-02-29",
  "2026-13-01",
  "2026-01-31T12:60Z",
  "1969-12-31",
  "",
])("%j is refused with what is one", (text) => {
  expect(readMoment(text)).toContain("a date, 2026-01-31, or a time with its zone");
});

test.each([
  [1_769_860_800, "seconds"],
  ["1769860800000", "milliseconds"],
])("%j is refused, and its unit named", (text, unit) => {
  expect(readMoment(text)).toContain(`this is a number of ${unit}`);
});

test("each day of a leap year and of a century is the one that calendars have", () => {
  for (const year of [1970, 2000, 2028, 2100, 2200]) {
    for (let ms = Date.UTC(year, 0, 1); ms < Date.UTC(year + 1, 2, 2); ms += 86_400_000) {
      expect(readMoment(new Date(ms).toISOString())).toBe(ms * 1_000);
    }
  }
});
