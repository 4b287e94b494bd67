import type { ArrayCopier, CopiedArray } from "@lockstep/domain/contract/context";

/** Size up to which the memory grows. A larger state gets further memory for each copy. */
const BYTES_MAX = 2 ** 32;

/**
 * Memory that both threads see, for the copies of a node's state. Touching a new page costs more than copying into it, so the
 * memory serves one snapshot after the other, and grows in place.
 */
export class CopyMemory {
  private buffer: SharedArrayBuffer | undefined;

  get bytes(): number {
    return this.buffer?.byteLength ?? 0;
  }

  /** Grows to this size, or to the largest one. @returns the added bytes, whose pages are not there yet */
  grow(bytes: number): Uint8Array {
    const before = this.bytes;
    this.buffer ??= new SharedArrayBuffer(0, { maxByteLength: BYTES_MAX });
    this.buffer.grow(Math.max(before, Math.min(bytes, BYTES_MAX)));
    return new Uint8Array(this.buffer, before, this.bytes - before);
  }

  /**
   * Returns the function for the copies of one snapshot. They overwrite those of the snapshot before, and extend the memory
   * if the state has outgrown it. Before the first `grow`, each copy gets memory of its own.
   */
  copier(): ArrayCopier {
    let used = 0;
    return <A extends CopiedArray>(array: A, length: number = array.length): A => {
      const Kind = array.constructor as new (buffer: SharedArrayBuffer, offset: number, length: number) => A;
      const bytes = length * array.BYTES_PER_ELEMENT;
      let copy: A;
      if (this.buffer !== undefined && used + bytes <= BYTES_MAX) {
        if (used + bytes > this.bytes) this.buffer.grow(used + bytes);
        copy = new Kind(this.buffer, used, length);
        used += (bytes + 7) & ~7;
      } else {
        copy = new Kind(new SharedArrayBuffer(bytes), 0, length);
      }
      copy.set(array.subarray(0, length));
      return copy;
    };
  }
}
