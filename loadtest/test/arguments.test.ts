import { expect, test } from "vitest";
import { collect, integer, seconds } from "../bench/arguments.ts";

test("an integer option takes digits in its range and nothing else", () => {
  const parse = integer(1, 100);
  expect(parse("1")).toBe(1);
  expect(parse("100")).toBe(100);
  for (const text of ["0", "101", "", " ", "1.5", "-1", "1e1", "0x10", "NaN"]) {
    expect(() => parse(text)).toThrow("an integer from 1 to 100");
  }
});

test("seconds may be parts of one", () => {
  expect(seconds("0.5")).toBe(0.5);
  expect(seconds("60")).toBe(60);
  for (const text of ["0", "-1", "", "x", "NaN", "86401"]) expect(() => seconds(text)).toThrow("a day");
});

test("a repeated option keeps every value", () => {
  expect(collect("b", collect("a", []))).toEqual(["a", "b"]);
});
