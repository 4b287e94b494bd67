import type { Bench } from "./bench.ts";

export interface PeersOptions {
  /** Duration of each load. */
  readonly seconds: number;
  /** Number of kills of the leader; the median gap is printed. */
  readonly kills: number;
  readonly nodeFlags: readonly string[];
}

/** Comparisons with other systems, by name. Each product's `commands.ts` may export some. */
export type Peers = Record<
  string,
  (options: PeersOptions, bench: Bench) => Promise<{ readonly figures: object; readonly text: string }>
>;
