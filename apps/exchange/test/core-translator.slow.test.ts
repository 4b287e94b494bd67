import { webAssembly } from "@lockstep/domain/exchange/core/web-assembly";
import { expect, test } from "vitest";
import { type Sample, SAMPLE_DECLARATIONS, sampleText, translated } from "./translated-program.ts";

const words = [0, 1, -1, 31, 33, 0x1234_5678, 2 ** 31 - 1, -(2 ** 31)];
const longs = [0n, -1n, 2n ** 32n + 5n, 2n ** 53n + 1n, 2n ** 63n - 1n, -(2n ** 63n)];
const floats = [0, -0.5, 7.9, -(2 ** 31) - 1, 2 ** 40, 2 ** 63, -Infinity, NaN];
const onWords = ["+", "-", "*", "&", "|", "^", "<<", ">>", ">>>"];
const onLongs = ["+", "-", "*", "&", "|", "^"];

/** Bodies of functions, by the type of their result. */
const bodies: Readonly<Record<string, readonly string[]>> = {
  f64: [
    ...onWords.flatMap((operator) => [
      `return a ${operator} b;`,
      `return <u32>a ${operator} b;`,
      `return a ${operator} <u32>b;`,
      `const word = 3 ${operator} a; return word;`,
      `a ${operator}= b | 1; return a;`,
      `let unsigned = <u32>a; unsigned ${operator}= b; return unsigned;`,
    ]),
    ...[
      "3 * a",
      "3 - a",
      "-a",
      "~a",
      "-(<u32>a)",
      "~(<u32>a)",
      "-float",
      "a++ + a",
      "--a - a",
      "<u8>a",
      "<u16>long",
      "<u32>long",
    ].map(returned),
    ...["<i32>float", "<f64>long", "clz(a)", "ctz(a)", "min(a, b)", "max(<u32>a, b)", "max(0, float)"].map(
      returned,
    ),
    ...["max(1, a)", "Math.floor(float) / 3", "a * float", "a > b ? 0 : float", "a * <i32>0x9e3779b1"].map(
      returned,
    ),
    "const chosen = a > b ? <u32>a : b; return chosen;",
    "mixed().word = a; mixed().word += b; return --mixed().word;",
    "mixed().byte = <u8>a; mixed().half = <u16>b; return (<i32>mixed().byte << 16) | mixed().half;",
    "mixed().float = a; i32.store8(64, b); return load<f64>(64, 24) + i32.load8_u(64);",
  ],
  i64: [
    ...onLongs.flatMap((operator) => [
      `return long ${operator} a;`,
      `return <u32>a ${operator} long;`,
      `return 3 ${operator} a;`,
      `long ${operator}= long + 1; return long;`,
    ]),
    ...["long << 24", "long >> 33", "-long", "~long", "long++ + long", "<i64>float", "a > b ? long : -1"].map(
      returned,
    ),
    "mixed().long = long; mixed().long++; return load<i64>(64, 16);",
  ],
  i32: [
    "long == a",
    "long != -1",
    "<u32>a < <u32>b",
    "<u8>a == b",
    "a < float",
    "((1 << a) & b) != 0",
    "1 + a < b",
  ].map((condition) => `if (${condition}) return 1; return 0;`),
};

function returned(expression: string): string {
  return `return ${expression};`;
}

/** Part of the compiler's interface. Its own types would declare the globals of AssemblyScript everywhere. */
interface Compiler {
  compileString(
    text: string,
    options: object,
  ): Promise<{ readonly binary?: Uint8Array; readonly stderr: Buffer }>;
}
const compilerModule: string = "assemblyscript/asc";

test("each operator and conversion gives the same in JavaScript and WebAssembly, for the extreme values of each type", async () => {
  const samples = Object.entries(bodies).flatMap(([result, ofType]) =>
    ofType.map((body) => ({ result, body })),
  );
  const text =
    SAMPLE_DECLARATIONS +
    samples.map(({ result, body }, at) => sampleText(`sample${at}`, result, body)).join("");
  const compiler = (await import(compilerModule)) as Compiler;
  const { binary, stderr } = await compiler.compileString(text, { runtime: "stub", initialMemory: 1 });
  expect(stderr.toString()).toBe("");
  const compiled = new webAssembly.Instance(new webAssembly.Module(binary!), {}).exports as Record<
    string,
    Sample
  >;
  const inJavaScript = translated(text);
  const inputs = words.flatMap((a) =>
    words.flatMap((b) => longs.flatMap((long) => floats.map((float) => [a, b, long, float] as const))),
  );
  const differences = samples.flatMap(({ body }, at) => {
    const [one, other] = [compiled[`sample${at}`]!, inJavaScript[`sample${at}`]!];
    const input = inputs.find((values) => !Object.is(one(...values), other(...values)));
    return input === undefined ? [] : { body, input, compiled: one(...input), inJavaScript: other(...input) };
  });
  expect(differences).toEqual([]);
});
