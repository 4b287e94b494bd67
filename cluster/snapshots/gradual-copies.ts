import type { GradualCopy } from "@lockstep/domain/contract/context";

/** Bytes of one step: about a millisecond, most of it for new pages. */
const STEP_BYTES = 1_048_576;
/** Time after which a turn begins no further step. */
const TURN_US_MAX = 8_000;

/**
 * Completes the gradual copies of one snapshot between commands. In each turn of the event loop it copies for as long as
 * the node has worked since the last one: a quiet node answers promptly, and a busy one finishes before it has had to
 * save much of its state from changes.
 */
export class GradualCopies {
  /** Longest time that a turn has spent here. */
  longestUs = 0;
  private readonly copies: GradualCopy[] = [];
  private completeCount = 0;
  private nextTurn: NodeJS.Immediate | undefined;

  constructor(private readonly nowUs: () => number) {}

  /** Serves as `later` of an `ArrayCopier`. */
  readonly add = (copy: GradualCopy): void => void this.copies.push(copy);

  /** Memory of the complete copies. */
  get buffers(): ArrayBuffer[] {
    return this.copies.flatMap(({ buffers }) => buffers);
  }

  /** Completes small copies at once, and the others in later turns, which adds nothing to the present pause. */
  complete(onComplete: () => void): void {
    const left = this.copies.slice(this.completeCount);
    if (left.reduce((sum, { bytes }) => sum + bytes, 0) <= STEP_BYTES) this.work(TURN_US_MAX, onComplete);
    else this.nextTurn = setImmediate(() => this.work(0, onComplete));
  }

  /** Leaves the copies unfinished. */
  stop(): void {
    clearImmediate(this.nextTurn);
  }

  private work(forUs: number, onComplete: () => void): void {
    const { copies, nowUs } = this;
    const beganUs = nowUs();
    while (this.completeCount < copies.length) {
      if (copies[this.completeCount].step(STEP_BYTES)) this.completeCount++;
      else if (nowUs() - beganUs >= forUs) break;
    }
    const endedUs = nowUs();
    if (this.completeCount === copies.length) onComplete();
    else this.nextTurn = setImmediate(() => this.work(Math.min(nowUs() - endedUs, TURN_US_MAX), onComplete));
    this.longestUs = Math.max(this.longestUs, nowUs() - beganUs);
  }
}
