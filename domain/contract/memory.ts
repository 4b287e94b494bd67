/** Memory from which a service takes its arrays: the heap, or memory that compiled code reads as well. */
export interface Memory {
  /**
   * Takes an array of zeros.
   *
   * @param name name by which compiled code finds the array
   * @param before shorter array that the new one replaces, and whose content it gets
   */
  ints(length: number, name?: string, before?: Int32Array): Int32Array;
  /** Returns an array that is no longer used, to memory without a garbage collector. */
  give?(array: Int32Array): void;
}

export const heap: Memory = {
  ints(length, _name, before) {
    const ints = new Int32Array(length);
    if (before !== undefined) ints.set(before);
    return ints;
  },
};

/** Returns a view of the same bytes as floats. */
export function floatsOf({ buffer, byteOffset, length }: Int32Array): Float64Array {
  return new Float64Array(buffer, byteOffset, length >> 1);
}

/** Returns a view of the same words as bytes. */
export function bytesOf({ buffer, byteLength, byteOffset }: Int32Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}

/** Returns a view of the same bytes as signed words. */
export function signed({ buffer, byteLength, byteOffset }: ArrayBufferView): Int32Array {
  return new Int32Array(buffer, byteOffset, byteLength >> 2);
}

/** Returns a view of the same words as unsigned ones. */
export function unsigned({ buffer, byteOffset, length }: Int32Array): Uint32Array {
  return new Uint32Array(buffer, byteOffset, length);
}
