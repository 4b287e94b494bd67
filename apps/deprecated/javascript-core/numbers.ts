// Operations on numbers that WebAssembly has and JavaScript lacks. Translated code calls them as `$.i32(a + b)`.

export const u8 = (value: number): number => value & 0xff;
export const u16 = (value: number): number => value & 0xffff;
export const i32 = (value: number): number => value | 0;
export const u32 = (value: number): number => value >>> 0;
export const i64 = (value: bigint): bigint => BigInt.asIntN(64, value);

export const lowWord = (value: bigint): number => Number(BigInt.asIntN(32, value));

/** Rounds towards zero. A value outside the range becomes the nearest end, and NaN becomes 0. */
export function i32OfFloat(value: number): number {
  return Math.max(-(2 ** 31), Math.min(2 ** 31 - 1, value)) | 0;
}

/** Rounds like `i32OfFloat`. */
export function i64OfFloat(value: number): bigint {
  if (value >= 2 ** 63) return 2n ** 63n - 1n;
  return BigInt(Math.max(-(2 ** 63), Math.trunc(value) || 0));
}

/** Counts the zeros below the lowest set bit. */
export const ctz = (bits: number): number => (bits === 0 ? 32 : 31 - Math.clz32(bits & -bits));
