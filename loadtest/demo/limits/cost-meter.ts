import { pause } from "@lockstep/test-kit/until";
import { cpuMsOfEndedChildren, cpuMsOfThreads } from "../../bench/process-usage.ts";
import { isRefusal, type Steps, type Trial } from "./trial.ts";

export interface Cost {
  /** CPU time of all threads of the node, and of the programs that the step has run. */
  readonly cpuMs: number;
  readonly answerSize: number;
  /** Code with which the node has refused it. */
  readonly refusal?: string;
}

/** Rounds of a step at the first size, and at the second while it seems to grow. */
const ROUNDS = { first: 3, growingMax: 8 };
/** Excess from which another round may show that it was noise. */
const DOUBTFUL_EXCESS = 1.4;
/** Cost from which noise matters too little for the time of another round. */
const REPEATED_MS_MAX = 500;
/** Added to both CPU times, so that noise does not make a cheap step the worst. */
const NOISE_MS = 1;
/** The kernel adds a thread's time when it stops running, and a node still works after its reply. */
const SETTLE_SECONDS = 0.002;
/** A node is idle if it uses less than this in one such pause. One that never is gets measured all the same. */
const IDLE = { cpuMs: 0.3, pausesMax: 200 };
/** Difference up to which a later round has the first one's answer: ids and times vary in length. */
const SIZE_TOLERANCE = 0.1;

export interface Comparison {
  readonly cpuGrowth: number;
  readonly answerGrowth: number;
  /** Growth of the CPU time that the answer does not explain: about 1 or less is right. */
  readonly excess: number;
}

export function compare(small: Cost, large: Cost): Comparison {
  const cpuGrowth = (large.cpuMs + NOISE_MS) / (small.cpuMs + NOISE_MS);
  const answerGrowth = Math.max(1, large.answerSize) / Math.max(1, small.answerSize);
  return { cpuGrowth, answerGrowth, excess: cpuGrowth / Math.max(1, answerGrowth) };
}

/** Runs the steps of a trial, and keeps their costs. */
export class CostMeter {
  readonly costs: Map<string, Cost> = new Map();

  /**
   * @param only selects the steps by their whole names
   * @param smaller costs at the first size, if this is the second
   */
  constructor(
    private readonly trial: Trial,
    private readonly nodePid: number,
    private readonly only: RegExp,
    private readonly smaller?: ReadonlyMap<string, Cost>,
  ) {}

  /** Returns steps whose names end with that of their subject. A step may return the size of its answer, or the answer. */
  about(subject: string): Steps {
    const step = async (name: string, run: () => Promise<unknown>): Promise<void> => {
      const whole = `${name} (${subject})`;
      if (!this.only.test(whole)) return;
      await this.trial.step(whole, async () =>
        this.costs.set(whole, await this.leastOf(run, this.smaller?.get(whole))),
      );
    };
    return { step, request: step };
  }

  /** Garbage collection and compilation only add to a cost. A repeated command may have nothing left to do: that does not count. */
  private async leastOf(run: () => Promise<unknown>, small: Cost | undefined): Promise<Cost> {
    let least = await this.costOf(run);
    for (let round = 1; round < (small === undefined ? ROUNDS.first : ROUNDS.growingMax); round++) {
      if (least.cpuMs > REPEATED_MS_MAX) break;
      if (small !== undefined && compare(small, least).excess < DOUBTFUL_EXCESS) break;
      const cost = await this.costOf(run);
      const isAlike = Math.abs(cost.answerSize - least.answerSize) <= SIZE_TOLERANCE * least.answerSize;
      if (!isAlike || cost.refusal !== least.refusal) break;
      if (cost.cpuMs < least.cpuMs) least = cost;
    }
    return least;
  }

  private async costOf(run: () => Promise<unknown>): Promise<Cost> {
    let threads = cpuMsOfThreads(this.nodePid);
    const lapMs = async (): Promise<number> => {
      await pause(SETTLE_SECONDS);
      const before = threads;
      threads = cpuMsOfThreads(this.nodePid);
      return threads.entries().reduce((sum, [threadId, ms]) => sum + ms - (before.get(threadId) ?? 0), 0);
    };
    for (let pauses = 0; pauses < IDLE.pausesMax; pauses++) if ((await lapMs()) < IDLE.cpuMs) break;
    const childrenMs = cpuMsOfEndedChildren();
    const outcome = await run().then(
      (answer) => ({ answerSize: typeof answer === "number" ? answer : JSON.stringify(answer ?? "").length }),
      (error: unknown) => {
        if (!isRefusal(error)) throw error;
        return { answerSize: 0, refusal: error.code };
      },
    );
    return { ...outcome, cpuMs: (await lapMs()) + cpuMsOfEndedChildren() - childrenMs };
  }
}
