import { expect, test } from "vitest";
import { parseJson, parseWithDecimals, writtenDecimal } from "../wire/json/parse-json.ts";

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

test("nesting may be deeper than the call stack", () => {
  const text = "[".repeat(100_000) + "]".repeat(100_000);
  expect(Array.isArray(parseJson(text))).toBe(true);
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
