import type { Described } from "./draft.ts";
import { addTo } from "./rows.ts";

/** Most candidates with one key that are tested in vain, so that equal amounts take linear time. */
const TESTED_MAX = 100;

/** Pairs those that have a key in common, and pass the test. */
export interface Pass {
  readonly keysOf: (each: Described) => readonly string[];
  readonly test?: (seeker: Described, candidate: Described) => boolean;
}

/** Gives each seeker the first free candidate of the first pass that has one. */
export function pairUp<Seeker extends Described, Candidate extends Described>(
  seekers: readonly Seeker[],
  candidates: readonly Candidate[],
  passes: readonly Pass[],
): Map<Seeker, Candidate> {
  const found = new Map<Seeker, Candidate>();
  const free = new Set(candidates);
  for (const { keysOf, test = () => true } of passes) {
    if (found.size === seekers.length || free.size === 0) break;
    const index = new Map<string, Candidate[]>();
    for (const each of [...free].reverse()) for (const key of keysOf(each)) addTo(index, key, each);
    for (const seeker of seekers) {
      for (const key of found.has(seeker) || index.size === 0 ? [] : keysOf(seeker)) {
        const alike = index.get(key) ?? [];
        while (alike.length > 0 && !free.has(alike.at(-1)!)) alike.pop();
        const partner = alike.slice(-TESTED_MAX).findLast((each) => free.has(each) && test(seeker, each));
        if (partner === undefined) continue;
        found.set(seeker, partner);
        free.delete(partner);
        break;
      }
    }
  }
  return found;
}
