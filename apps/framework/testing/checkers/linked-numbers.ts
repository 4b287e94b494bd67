/**
 * A linked list of some of the numbers 0 to size - 1 in a given order; removing and restoring a number takes constant
 * time.
 */
export class LinkedNumbers {
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly end: number;

  constructor(size: number, numbers: readonly number[]) {
    this.end = size;
    this.next = new Int32Array(size + 1);
    this.previous = new Int32Array(size + 1);
    let last = this.end;
    for (const number of [...numbers, this.end]) {
      this.next[last] = number;
      this.previous[number] = last;
      last = number;
    }
  }

  first(): number | undefined {
    return this.after(this.end);
  }

  /** Returns the next number, also after one that was removed. */
  after(number: number): number | undefined {
    const next = this.next[number];
    return next === this.end ? undefined : next;
  }

  take(number: number): void {
    this.next[this.previous[number]] = this.next[number];
    this.previous[this.next[number]] = this.previous[number];
  }

  /** Restores a number. Numbers must be restored in the reverse order of their removal. */
  putBack(number: number): void {
    this.next[this.previous[number]] = number;
    this.previous[this.next[number]] = number;
  }
}
