import { expect, test } from "vitest";
import { chosenHallTime, hallTimeValue, readHallTime } from "../../page/hall-time.ts";

const us = (text: string): number => Date.parse(text) * 1_000;

test.each([
  ["2027-03-02T19:30", "Europe/Berlin", "2027-03-02T18:30Z"],
  ["2027-07-02T19:30", "Europe/Berlin", "2027-07-02T17:30Z"],
  ["2027-03-02T19:30", "America/New_York", "2027-03-03T00:30Z"],
  ["2027-03-02T19:30", "Asia/Kathmandu", "2027-03-02T13:45Z"],
  ["2027-03-02T19:30", "UTC", "2027-03-02T19:30Z"],
  ["2027-10-31T02:30", "Europe/Berlin", "2027-10-31T00:30Z"],
])("%s in %s is %s", (text, timeZone, expected) => {
  expect(readHallTime(text, timeZone)).toBe(us(expected));
  expect(hallTimeValue(us(expected), timeZone)).toBe(text);
});

test("an hour that the clock skips, and an empty field, are no times", () => {
  expect(readHallTime("2027-03-28T02:30", "Europe/Berlin")).toBeUndefined();
  expect(readHallTime("", "Europe/Berlin")).toBeUndefined();
});

test("a form refuses an hour that the clock skips, and does not take it for an empty field", () => {
  expect(() => chosenHallTime("2027-03-28T02:30", "Europe/Berlin")).toThrow("skip 2027-03-28 02:30");
  expect(chosenHallTime("", "Europe/Berlin")).toBeUndefined();
});
