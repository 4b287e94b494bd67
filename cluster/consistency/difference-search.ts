import type { BatchOutputs } from "./batch-outputs.ts";
import { type Digest, type DigestWindow, hasSameOutputs, isSameDigest } from "./digest-window.ts";

/** Request to another member for a digest: of all outputs up to an index, or of a batch's outputs up to a position. */
export interface Question {
  readonly index: number;
  /** 0 asks for the digest of all outputs up to the index. */
  readonly position: number;
}

/** Place where the outputs of two nodes begin to differ, as exactly as it could be found. */
export interface FirstDifference {
  /** Index up to which the batches are known to have equal outputs. */
  readonly afterIndex: number;
  /** Index by whose end the outputs differ. It is the first such batch if it follows `afterIndex`. */
  readonly index: number;
  /**
   * Position of the first command with another answer; `undefined` if it could not be found, for the reason in `why`.
   */
  readonly position: number | undefined;
  readonly why: string | undefined;
}

interface DifferenceSearchParts {
  /** Index at which the digests are known to be equal. */
  readonly agreedIndex: number;
  /** Index at which the digests are known to differ. */
  readonly index: number;
  /** True if the replies and events up to there agree. */
  readonly isInStored?: boolean | undefined;
  /** Members to compare with. */
  readonly majority: readonly number[];
  readonly window: DigestWindow;
  /** Replays up to a batch here. @throws when the log and the snapshots do not reach back that far */
  readonly replay: (index: number) => BatchOutputs;
  readonly ask: (nodeId: number, question: Question) => void;
}

/** Time to wait for a member's answer. */
const ANSWER_TIMEOUT_MS = 1_000;
const ATTEMPTS_MAX = 30;

/**
 * Finds the first command that this node answered differently from the majority. It halves the range: first among the
 * batches whose digests are remembered, then among the commands of one batch, which both sides replay for it.
 */
export class DifferenceSearch {
  found: FirstDifference | undefined;
  /** Bounds of the search, indexes first, then positions: equal up to `same`, different from `differs` on. */
  private same: number;
  private differs: number;
  /** True if only what the services have stored differs at `differs`. */
  private isInStored: boolean;
  private outputs: BatchOutputs | undefined;
  private asked: Question | undefined;
  private askedMs = 0;
  private attempts = 0;

  constructor(private readonly parts: DifferenceSearchParts) {
    this.same = Math.max(parts.agreedIndex, parts.window.first - 1);
    this.differs = parts.index;
    this.isInStored = parts.isInStored === true;
  }

  /** Continues the search. Called once per turn. */
  step(nowMs: number): void {
    if (this.found !== undefined) return;
    if (this.outputs === undefined && this.differs - this.same <= 1) this.beginReplay();
    if (this.found !== undefined) return;
    const { outputs } = this;
    if (outputs !== undefined && !outputs.isDone) {
      outputs.step();
      if (outputs.isReplaying) return;
      if (!outputs.isDone) return this.giveUp("a replay of the log does not reach it");
      this.same = outputs.firstPosition - 1;
      this.differs = outputs.lastPosition + 1;
      if (this.differs - this.same === 1) return this.finish(); // The batch has no command.
    }
    if (this.asked !== undefined && nowMs - this.askedMs < ANSWER_TIMEOUT_MS) return;
    this.ask(nowMs);
  }

  get isReplaying(): boolean {
    return this.outputs?.isReplaying === true;
  }

  /** Takes the answer of a member. @param digest `undefined` if the member does not know it */
  onQuestion({ index, position }: Question, digest: Digest | undefined): void {
    if (this.asked?.index !== index || this.asked.position !== position) return;
    if (digest === undefined) return; // The node asks another member when the time is over.
    this.asked = undefined;
    this.attempts = 0;
    const { window } = this.parts;
    const own = position === 0 ? window.at(index) : { a: this.outputs!.through(position), b: 0 };
    const place = position === 0 ? index : position;
    if (own !== undefined && isSameDigest(own, digest)) this.same = place;
    else {
      this.differs = place;
      this.isInStored = own !== undefined && hasSameOutputs(own, digest);
    }
    if (this.outputs !== undefined && this.differs - this.same === 1) this.finish();
  }

  private beginReplay(): void {
    if (this.isInStored) {
      return this.giveUp("the replies and events agree, but its state, timers or effects do not");
    }
    try {
      this.outputs = this.parts.replay(this.differs);
    } catch (error) {
      this.giveUp((error as Error).message);
    }
  }

  private finish(): void {
    const { index, firstPosition, lastPosition } = this.outputs!;
    const isFound = this.differs <= lastPosition;
    if (!isFound) {
      const batch = `positions ${firstPosition} to ${lastPosition}`;
      this.giveUp(
        `a local replay gives the same outputs as the others: something other than the log affected ${batch}`,
      );
    } else {
      this.found = { afterIndex: index - 1, index, position: this.differs, why: undefined };
    }
  }

  private giveUp(why: string): void {
    const isInBatch = this.outputs !== undefined;
    const index = isInBatch ? this.outputs!.index : this.differs;
    this.found = { afterIndex: isInBatch ? index - 1 : this.same, index, position: undefined, why };
  }

  private ask(nowMs: number): void {
    if (++this.attempts > ATTEMPTS_MAX) return this.giveUp("no member of the majority has the digest");
    const { majority, ask } = this.parts;
    const middle = Math.floor((this.same + this.differs) / 2);
    const index = this.outputs?.index ?? middle;
    this.asked = { index, position: this.outputs === undefined ? 0 : middle };
    this.askedMs = nowMs;
    ask(majority[this.attempts % majority.length], this.asked);
  }
}
