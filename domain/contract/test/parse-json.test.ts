import { expect, onTestFinished, test, vi } from "vitest";
import {
  JSON_DEPTH_MAX,
  JSON_SYNTAX_LENGTH_MAX,
  JSON_VALUES_MAX,
  parseJson,
  parseWithDecimals,
  writtenDecimal,
} from "../wire/json/parse-json.ts";

test.each([
  '{"a":1,"b":{"a":2,"c":[{"a":3},{"a":4}]},"d":"a:\\"b\\":"}',
  '{"":{"":{}},"__proto__":1,"constructor":2}',
  "[[],{},null,true,1e3]",
  ' "a:b" ',
])("%s is what JSON.parse makes of it", (text) => {
  expect(parseJson(text)).toEqual(JSON.parse(text));
});

test.each([
  ['{"a":1,"a":1}', "a"],
  ['{"a" : 1, "b": {"c":1, "d":[{"e":1}], "c":2}}', "c"],
  ['[{"a":{"b":1},"\\u0061":2}]', "a"],
  ['{"__proto__":1,"__proto__":2}', "__proto__"],
  ['{"":1,"":2}', ""],
])("%s has a member twice, which JSON.parse would drop", (text, name) => {
  expect(() => parseJson(text)).toThrow(new SyntaxError(`member "${name}" appears twice in one object`));
});

test("a number with a point is a number, and its text is known", () => {
  const text = '{"a":45.00,"b":[{"c":-1.50e1,"d":"1.0","e":"\\"x: 2.0"}],"f":45}';
  const value = parseJson(text) as { b: object[] };
  expect(value).toEqual(JSON.parse(text));
  expect(["a", "f"].map((name) => writtenDecimal(value, name))).toEqual(["45.00", undefined]);
  expect(["c", "d"].map((name) => writtenDecimal(value.b[0]!, name))).toEqual(["-1.50e1", undefined]);
  expect(parseWithDecimals('{"a":45.00,"b":45}')).toEqual({ a: "45.00", b: 45 });
});

const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
const zeros = (count: number): string => JSON.stringify(Array.from({ length: count }, () => 0));

test("text at the limits is read, and brackets and commas in strings do not count", () => {
  const quoted = JSON.stringify(['"\\', "[{,.".repeat(JSON_SYNTAX_LENGTH_MAX)]);
  for (const text of [nested(JSON_DEPTH_MAX), zeros(JSON_VALUES_MAX), quoted]) {
    expect(parseJson(text)).toEqual(JSON.parse(text));
  }
});

test.each([
  ["too deep", nested(JSON_DEPTH_MAX + 1), "nested more than 64 levels"],
  ["too deep and unfinished", '{"a":'.repeat(JSON_DEPTH_MAX + 1), "nested more than 64 levels"],
  ["too wide", zeros(JSON_VALUES_MAX + 1), "more than 65536 values"],
  ["one long name", `{"${"a".repeat(JSON_SYNTAX_LENGTH_MAX)}":1}`, "outside of string values"],
  ["mostly space", `${" ".repeat(JSON_SYNTAX_LENGTH_MAX)}1`, "outside of string values"],
  ["only points", ".".repeat(JSON_VALUES_MAX + 1), "more than 65536 values"],
])("text that is %s is refused before it is parsed", (_name, text, cause) => {
  const parse = vi.spyOn(JSON, "parse");
  onTestFinished(() => parse.mockRestore());
  expect(() => parseJson(text)).toThrow(cause);
  expect(parse).not.toHaveBeenCalled();
});

test("a number with a point keeps its sign and exponent as written, also in a list", () => {
  expect(parseWithDecimals('[-1.50E+3,true,2.5e-1,1e3,"4.0"]')).toEqual([
    "-1.50E+3",
    true,
    "2.5e-1",
    1000,
    "4.0",
  ]);
  expect(writtenDecimal(parseJson("[1,2.50]") as object, "1")).toBe("2.50");
});

test.each([
  ['{"a":1,}', "a comma before a closing bracket"],
  ['{"a":1 /* one */}', "JSON has no comments"],
  ["{\n# one\n}", "JSON has no comments"],
  ["{'a':1}", "other quotation marks"],
  ["{\u201ca\u201d:1}", "typographic quotation marks"],
  ['{"a":\u00a01}', "a non-breaking space"],
  ['{"a":True}', "JSON has no such word"],
  ['{"b":"#",a:1}', "the name of a member without quotation marks"],
  ["", "there is no text"],
])("%s is refused with what is foreign in it", (text, cause) => {
  expect(() => parseJson(text)).toThrow(cause);
});

test("text that is not JSON is refused", () => {
  for (const text of ["", "{", '{"a":1,}', "NaN", '"a']) expect(() => parseJson(text)).toThrow(SyntaxError);
});

test("a long number beside one with a point is read in time proportional to its length", () => {
  const text = `{"a":45.00,"b":${"1".repeat(1_000_000)}}`;
  expect(writtenDecimal(parseJson(text) as object, "a")).toBe("45.00"); // This would take minutes if the scan began again at each digit.
});
