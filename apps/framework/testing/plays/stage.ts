import type { PlayedCluster } from "./played-cluster.ts";

/** Tools for the play of an example. Its module exports `play`: a short session that is printed and checked. */
export interface Stage {
  /** Cluster of the example's application: three new, empty nodes with a leader. */
  readonly cluster: PlayedCluster;
  /** Arguments after the example's name: `--kills 200`. */
  readonly args: readonly string[];
  /** Prints a line of the play. */
  readonly print: (line: string) => void;
  /** Prints a check and its result. A failed check ends the run with exit code 1. */
  readonly check: (isRight: boolean, what: string) => void;
  /** Returns a numeric argument by name, such as `--kills 200`. @throws RangeError if it is not a number */
  readonly number: (name: string, fallback: number) => number;
  /** Clusters of the applications that the example's own `calls`. */
  readonly called: readonly PlayedCluster[];
}

export type Play = (stage: Stage) => Promise<void>;
