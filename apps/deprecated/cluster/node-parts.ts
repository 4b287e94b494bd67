import type { NodeOptions } from "@lockstep/cluster/node/node-options";
import { joinParts, type NodeParts as Parts } from "@lockstep/cluster/node/node-parts";

/* oxlint-disable typescript/no-unsafe-declaration-merging -- the constructor sets all parts */
export interface JoinedParts extends Parts {}

/** The parts of a node, for a subclass with its own loop. They send outputs, and handle halts and quarantine, themselves. */
export abstract class JoinedParts {
  constructor(protected readonly options: NodeOptions) {
    const parts = joinParts(options, {
      wake: () => this.wake(),
      tryShortTurn: () => false,
      agree: () => this.agree(),
      until: (isDone, waitMsMax, goOn) => this.until(isDone, waitMsMax, goOn),
    });
    Object.assign(this, parts);
  }

  get desk(): Parts["admin"] {
    return this.admin;
  }

  get transfer(): Parts["snapshotTransfer"] {
    return this.snapshotTransfer;
  }

  get succession(): Parts["leadershipTransfer"] {
    return this.leadershipTransfer;
  }

  get duties(): Parts["leaderTasks"] {
    return this.leaderTasks;
  }

  /** Does what the Raft core asks for; by default, in the next poll. */
  protected agree(): void {
    this.wake();
  }

  /** Asks for a poll. */
  abstract wake(): void;
  /** Waits for a condition, but not longer than given; then continues. */
  protected abstract until(isDone: () => boolean, waitMsMax: number, goOn: () => void): void;
}

// One release had a class of this name, and the later ones an interface.
export const NodeParts: typeof JoinedParts = JoinedParts;
export type NodeParts = Parts;
