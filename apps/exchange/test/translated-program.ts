import { programOf } from "../javascript-core/runtime.ts";
import { translate } from "../javascript-core/translator/translator.ts";

/** Function of the samples. It takes an i32 twice, an i64 and an f64. */
export type Sample = (a: number, b: number, long: bigint, float: number) => unknown;

/** Translates one file, `/text/sample.ts`, and starts it on a new memory. @returns its exports */
export function translated(text: string, imports: object = {}): Record<string, Sample> {
  const program = programOf(
    translate("sample.ts", () => text),
    "/text",
  );
  const { modules } = program({ buffer: new ArrayBuffer(65_536), imports, isAtBreakPoint: () => false });
  return modules["sample.ts"] as Record<string, Sample>;
}

/** Declarations that the bodies of samples use. */
export const SAMPLE_DECLARATIONS = `
@unmanaged class Mixed { byte: u8; word: i32; half: u16; long: i64; float: f64; }
function mixed(): Mixed { return changetype<Mixed>(64); }
function widened(value: f64): f64 { return value; }
`;

export const sampleText = (name: string, result: string, body: string): string =>
  `export function ${name}(a: i32, b: i32, long: i64, float: f64): ${result} { ${body} }\n`;
