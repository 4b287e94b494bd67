import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { assemblyFolder, coreScripts } from "../javascript-core/core-scripts.ts";
import { SAMPLE_DECLARATIONS, sampleText, translated } from "./translated-program.ts";

const I32_MAX = 2 ** 31 - 1;

test.each([
  ["i32", "return a + 1;", -(2 ** 31)],
  ["i32", "return a * a;", 1],
  ["i32", "a *= a; a -= b; return a++ + a;", 7],
  ["i32", "return b >>> 0;", -2],
  ["bool", "return <u32>b > <u32>a;", true],
  ["i32", "return <i32>float;", I32_MAX],
  ["i32", "return <i32>(long >> 32);", 2 ** 30],
  ["i64", "return (long << 1) | a;", -(2n ** 63n) + BigInt(I32_MAX)],
  ["bool", "return long == <i64>(<f64>long);", false],
  ["f64", "return widened(a * 2);", -2],
  ["f64", "return widened(2 * a);", 2 * I32_MAX],
  ["i32", "mixed().word = b; mixed().half = 7; return load<i32>(64, 4) + load<u16>(72);", 5],
])("a function that returns %s by `%s` gives what WebAssembly gives", (result, body, expected) => {
  const { sample } = translated(SAMPLE_DECLARATIONS + sampleText("sample", result, body));
  expect(sample!(I32_MAX, -2, 2n ** 62n + 1n, 1e12)).toBe(expected);
});

test("the result of an imported function becomes an i32", () => {
  const text =
    "declare function checksum(of: i32): i32;\n" + sampleText("sample", "i32", "return checksum(a);");
  const { sample } = translated(text, { checksum: (of: number) => 2 ** 32 - of });
  expect(sample!(5, 0, 0n, 0)).toBe(-5);
});

test("unreachable() throws an error whose stack begins with its file and line", () => {
  const { sample } = translated(sampleText("sample", "void", "\n\nif (a > b) unreachable();\n"));
  expect(() => sample!(2, 1, 0n, 0)).toThrow(
    expect.objectContaining({
      stack: expect.stringMatching(/^Error: unreachable\n +at .*sample \(.*\/text\/sample\.ts:3:\d+\)/),
    }),
  );
});

test.each([
  ["return a / b;", "/ on i32: a / b"],
  ["return <i32>(long << a);", "this count of a shift: long << a"],
  ["return mixed().half << 3;", "<< on u16 without a cast to i32"],
  ["return mixed() == mixed() ? 1 : 0;", "a comparison of records"],
  ["return long;", "i64 in the place of i32: long"],
  ["return a < <u32>b ? 1 : 0;", "i32 < u32"],
  ["return <i32>(<f32>float);", "this type: f32"],
  ["return popcnt(a);", "this name: popcnt"],
  ["return mixed().other;", "this member: mixed().other"],
  ["mixed().word *= a; return 0;", "*= on this i32"],
  ["return (a = b);", "this expression: a = b"],
  ["switch (a) { default: return 0; }", "this statement: switch"],
])("the translator refuses `%s` with the file and the line", (body, what) => {
  const text = SAMPLE_DECLARATIONS + sampleText("sample", "i32", `\n${body}\n`);
  expect(() => translated(text)).toThrow(`sample.ts:6: the JavaScript build does not support ${what}`);
});

test.each([
  ["class Managed { word: i32; }", "a class without @unmanaged"],
  ["@unmanaged class Pair { left: Pair; }", "a field that is no number"],
  ["export let count = 0;", "this statement outside a function"],
  ['import { sample } from "./sample";', "a cycle of imports"],
  [
    "@unmanaged class A { id: i32; } @unmanaged class B { id: i64; } " +
      "function clear<T>(one: T): void { one.id = 0; } function both(a: A, b: B): void { clear(a); clear(b); }",
    "this member: one.id",
  ],
  ["function untyped(a: i32) {}", "a declaration without a type"],
])("the translator refuses the declaration `%s`", (text, what) => {
  expect(() => translated(`\n${text}`)).toThrow(`sample.ts:2: the JavaScript build does not support ${what}`);
});

test("each function, variable and return of the core stays on its line, with its name", async () => {
  const landmarks = (text: string): string[] =>
    text.split("\n").map((line) => /function \w+|^ +(const|let) \w+|^ +return\b/.exec(line)?.[0] ?? "");
  const scripts = await coreScripts();
  expect(scripts.map(({ name }) => name)).toContain("matching.ts");
  for (const { name, code } of scripts) {
    const source = landmarks(readFileSync(join(assemblyFolder, name), "utf8"));
    expect(landmarks(code).slice(0, source.length), name).toEqual(source);
  }
});
