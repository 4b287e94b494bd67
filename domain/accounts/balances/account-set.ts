/** Ordered set of account ids: a bitset that stores only the words that are not 0. */
export class AccountSet {
  /** @param words pairs of a word's number (id >> 5) and its bits, by number */
  constructor(private words: number[] = []) {}

  copyWords(): number[] {
    return this.words.slice();
  }

  has(accountId: number): boolean {
    const at = this.search(accountId);
    return this.words[at] === accountId >> 5 && (this.words[at + 1] & (1 << (accountId & 31))) !== 0;
  }

  add(accountId: number): void {
    const at = this.search(accountId);
    if (this.words[at] !== accountId >> 5) this.words.splice(at, 0, accountId >> 5, 0);
    this.words[at + 1] |= 1 << (accountId & 31);
  }

  /** Removes a member. Its word stays until `compact`, so that many removals move the others once. */
  remove(accountId: number): void {
    this.words[this.search(accountId) + 1] &= ~(1 << (accountId & 31));
  }

  compact(): void {
    this.words = this.words.filter((_, at, words) => words[at | 1] !== 0);
  }

  /** Iterates over the members from `first` on and below `end`, in order. */
  *between(first: number, end: number): Iterable<number> {
    const { words } = this;
    for (let at = this.search(first); at < words.length; at += 2) {
      for (let bits = words[at + 1]; bits !== 0; bits &= bits - 1) {
        const accountId = (words[at] << 5) | (31 - Math.clz32(bits & -bits));
        if (accountId >= end) return;
        if (accountId >= first) yield accountId;
      }
    }
  }

  /** Visits all members in order, many times faster than `between`. */
  forEach(visit: (accountId: number) => void): void {
    const { words } = this;
    for (let at = 0; at < words.length; at += 2) {
      for (let bits = words[at + 1]; bits !== 0; bits &= bits - 1) {
        visit((words[at] << 5) | (31 - Math.clz32(bits & -bits)));
      }
    }
  }

  /** @returns the index of the account's word, or of the next one */
  private search(accountId: number): number {
    let low = 0;
    for (let high = this.words.length >> 1; low < high;) {
      const middle = (low + high) >> 1;
      if (this.words[2 * middle] < accountId >>> 5) low = middle + 1;
      else high = middle;
    }
    return 2 * low;
  }
}
