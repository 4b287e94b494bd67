import { plainDecimal } from "@lockstep/gateway/client";
import { expect, test } from "vitest";
import { readCount } from "../page/controls/typed-number.ts";
import { amountText } from "../page/units/decimal.ts";

test.each([
  [0, 0, "0"],
  [5, 2, "0.05"],
  [-123_456_789, 2, "−1,234,567.89"],
  [-123_456, 0, "−123,456"],
  [100_000_000, 8, "1.00000000"],
  [1_000, 0, "1,000"],
])("%d with %d decimals is written %s", (units, decimals, text) => {
  expect(amountText(units, { decimals })).toBe(text);
});

test.each([
  ["0.25", "0.25"],
  ["0,25", "0.25"],
  [".5", "0.5"],
  ["5.", "5"],
  ["65 200.50", "65200.50"],
  ["65\u202f200,5", "65200.5"],
  ["65,200.50", "65200.50"],
  ["65.200,50", "65200.50"],
  ["1,234,567", "1234567"],
  ["0,125", "0.125"],
  ["+7", "7"],
  ["1e-7", "0.0000001"],
  ["1'000", "1000"],
  ["1’234’567.5", "1234567.5"],
])("%s is read as it is meant", (text, plain) => {
  expect(plainDecimal(text)).toBe(plain);
});

test.each([
  ["65,200", "“65,200” can be 65.200 or 65200: write it without the comma"],
  ["", "is missing"],
  ["-1", "“-1” is not an amount"],
  ["1 2", "“1 2” has misplaced separators"],
  ["1.234.567.8", "has misplaced separators"],
  ["12,34,5.6", "“12,34,5.6” has misplaced separators"],
  ["ten", "“ten” is not an amount"],
])("%j is refused with the reason", (text, reason) => {
  expect(() => plainDecimal(text)).toThrow(reason);
});

test("thousands with a point are asked back where there are no such decimals", () => {
  expect(() => readCount("1.000")).toThrow("must be 1000 or 1: 1.000 can be either");
  expect(() => readCount("2,5")).toThrow("must be a whole number, such as 2 or 3");
  expect([readCount("1000"), readCount("1 000")]).toEqual([1_000, 1_000]);
});
