import type { SnapshotPolicy } from "@lockstep/cluster/snapshots/snapshot-policy";
import type { Random } from "../../drawing/random.ts";

/** Conditions for snapshots, drawn from the seed and equal on all nodes. */
export interface SnapshotConditions {
  /** Undefined if nodes take no snapshots. */
  readonly policy: SnapshotPolicy | undefined;
  /** Mean time from the copy of the state until the snapshot is verified. */
  readonly writeMeanMs: number;
  /** Probability that a bit of the newest snapshot flips while the process is down. */
  readonly rotRate: number;
  /** Size of the pieces in a transfer between members; small, so that a transfer takes many of them. */
  readonly pieceBytes: number;
}

/**
 * Draws the conditions. Real clusters take snapshots every few gigabytes; here they are so frequent that nodes often
 * start from them.
 */
export function drawSnapshotConditions(random: Random): SnapshotConditions {
  const policy: SnapshotPolicy = {
    commands: random.pick([0, 500, 1_500, 5_000]),
    bytes: random.pick([0, 0, 300_000]),
    minutes: random.pick([0, 0, 0.1]),
    by: random.pick(["all", "all", "followers"]),
  };
  return {
    policy: random.chance(0.2) ? undefined : policy,
    writeMeanMs: random.pick([1, 50, 1_000]),
    rotRate: random.pick([0, 0, 0.3]),
    pieceBytes: random.pick([512, 4_096, 131_072]),
  };
}
