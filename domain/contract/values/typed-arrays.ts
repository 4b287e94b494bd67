type NumberArray = Int32Array | Uint32Array | Uint8Array | Float64Array;

/** Returns a new array of this length that begins with the content of `array`, followed by zeros. */
export function lengthened<Numbers extends NumberArray>(array: Numbers, length: number): Numbers {
  const longer = new (array.constructor as new (length: number) => Numbers)(length);
  longer.set(array);
  return longer;
}

/** Returns a view of the same bytes as floats. */
export function floatsOf({ buffer, byteOffset, length }: Int32Array): Float64Array {
  return new Float64Array(buffer, byteOffset, length >> 1);
}

/** Copies a few words, a multiple of 4. For so few, that is faster than a call of `set` or `copyWithin`. Hot path. */
export function copyWords(
  source: Int32Array,
  from: number,
  target: Int32Array,
  to: number,
  count: number,
): void {
  for (let word = 0; word < count; word += 4) {
    target[to + word] = source[from + word];
    target[to + word + 1] = source[from + word + 1];
    target[to + word + 2] = source[from + word + 2];
    target[to + word + 3] = source[from + word + 3];
  }
}
