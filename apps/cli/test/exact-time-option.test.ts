import { expect, test } from "vitest";
import { exactTimeOf } from "../input/exact-time-option.ts";

test.each([
  "2026-01-31T09:30:00Z",
  "2026-01-31t09:30z",
  " 2026-01-31 09:30:00.000 UTC ",
  "2026-01-31 10:30:00+01",
  "2026-01-31 10:30:00 +0100",
  "2026-01-31 04:30 -05:00",
  "2026-01-31T10:30[Europe/Berlin]",
  "1769851800000000",
])("%j is half past nine in UTC", (text) => {
  expect(exactTimeOf(text)).toBe(Date.UTC(2026, 0, 31, 9, 30) * 1_000);
});

test.each([
  ["2026-01-31T09:30:00", "it has no zone"],
  ["2026-01-31 09:30", "it has no zone"],
  ["2026-01-31", "it has no time of day"],
  ["2026-02-30T09:30Z", "a time that exists once"],
  ["2026-10-25T02:30[Europe/Berlin]", "a time that exists once"],
  ["2026-01-31 09:30 CET", "with its zone"],
  ["2026-01-31 09:30 PM", "with its zone"],
  ["31.01.2026 09:30Z", "with its zone"],
  ["1769851800", "with its zone"],
  ["yesterday", "with its zone"],
  ["", "with its zone"],
])("%j is refused: %s", (text, message) => {
  expect(() => exactTimeOf(text)).toThrow(message);
});
