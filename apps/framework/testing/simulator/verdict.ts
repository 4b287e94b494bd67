import type { Invariant } from "./history/violation.ts";

/** Result of the command as an exit code. */
export const Verdict = {
  Clean: 0,
  Assertion: 127,
  Liveness: 128,
  Correctness: 129,
  NotDeterministic: 130,
  /** A checker reached its limit, which is not a pass. */
  Undecided: 131,
  BadFile: 2,
} as const;
export type Verdict = (typeof Verdict)[keyof typeof Verdict];

export function verdictOf(invariant: Invariant): Verdict {
  if (invariant === "no assertion breaks" || invariant === "no handler fails") return Verdict.Assertion;
  if (invariant === "the checker has an answer") return Verdict.Undecided;
  return invariant === "a healed group makes progress" ? Verdict.Liveness : Verdict.Correctness;
}

/** Shell comment after the command that repeats such a seed. `--regressions` runs only these seeds twice. */
export const NOT_DETERMINISTIC = "# not deterministic";
