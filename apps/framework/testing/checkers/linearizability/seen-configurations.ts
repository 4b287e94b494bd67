import type { BitSet } from "./bit-set.ts";

/**
 * Configurations that the search has visited (Lowe's cache): the operations linearized so far, and the resulting state.
 * From the same configuration, the search can only repeat itself.
 *
 * Operations of unknown outcome need not be linearized at all. If two configurations differ only in these, the one
 * that has used fewer of them can continue in every way of the other, which is therefore skipped, too.
 */
export class SeenConfigurations {
  /** Sets of unknown operations by completed operations and state; no set contains another one. */
  private readonly unknownSets = new Map<string, BitSet[]>();

  /** @returns false if the configuration cannot lead to a new result */
  add(completed: BitSet, unknown: BitSet, state: string): boolean {
    const key = `${completed.identify()} ${state}`;
    const sets = this.unknownSets.get(key);
    if (sets === undefined) {
      this.unknownSets.set(key, [unknown.copy()]);
      return true;
    }
    let kept = 0;
    for (const set of sets) {
      if (set.isSubsetOf(unknown)) return false;
      if (!unknown.isSubsetOf(set)) sets[kept++] = set;
    }
    sets.length = kept;
    sets.push(unknown.copy());
    return true;
  }
}
