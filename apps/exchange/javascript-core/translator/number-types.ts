// AssemblyScript's rules for the types of numbers. JavaScript holds an i64 as a bigint, and the others as numbers.

/** A type of number, `bool`, `void`, or the name of a record. `usize` is `u32`. */
export type Type = string;

/** Sizes of the types of numbers in bytes. */
export const bytesOf: ReadonlyMap<Type, number> = new Map([
  ["u8", 1],
  ["u16", 2],
  ["i32", 4],
  ["u32", 4],
  ["i64", 8],
  ["f64", 8],
]);

export const isNumber = (type: Type): boolean => bytesOf.has(type);
export const isInteger = (type: Type): boolean => isNumber(type) && type !== "f64";
export const isWord = (type: Type): boolean => type === "i32" || type === "u32";

/** True if a value converts without a cast. */
export function isAssignable(from: Type, to: Type): boolean {
  if (from === to) return true;
  if (!isInteger(from) || !isNumber(to)) return false;
  return to === "f64" ? from !== "i64" : bytesOf.get(from)! <= bytesOf.get(to)!;
}

/** Returns the type in which an operator combines two values; undefined if they need a cast. */
export function commonType(left: Type, right: Type): Type | undefined {
  if (isAssignable(right, left)) return left;
  return isAssignable(left, right) ? right : undefined;
}

/** Returns the type of an integer literal: the expected type if the value fits, else the smallest one that holds it. */
export function literalType(value: bigint, expected: Type | undefined): Type {
  if (expected === "f64") return expected;
  const fits = (type: Type): boolean => {
    const bits = 8 * bytesOf.get(type)!;
    return value === (type.startsWith("u") ? BigInt.asUintN(bits, value) : BigInt.asIntN(bits, value));
  };
  return [expected ?? "", "i32", "u32"].filter(isInteger).find(fits) ?? "i64";
}

/** Lists the functions that convert a number, the innermost first; undefined if there is no such conversion. */
export function conversionOf(from: Type, to: Type): string[] | undefined {
  if (from === to) return [];
  if (!isNumber(from) || !isNumber(to)) return undefined;
  if (from === "f64") return to === "i32" || to === "i64" ? [`$.${to}OfFloat`] : undefined;
  if (to === "f64") return from === "i64" ? ["Number"] : [];
  if (to === "i64") return ["BigInt"];
  if (from === "i64") return to === "i32" ? ["$.lowWord"] : ["$.lowWord", `$.${to}`];
  return bytesOf.get(from)! < bytesOf.get(to)! ? [] : [`$.${to}`];
}
