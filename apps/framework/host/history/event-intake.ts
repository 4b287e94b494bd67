import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import { type GapEnd, takeMissedEvents } from "@lockstep/cluster/history/missed-events";
import { continues } from "@lockstep/cluster/history/stretch-events";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "../application.ts";
import { replayableOf } from "../node/versions/service-versions.ts";
import type { FromTaker, ToTaker } from "./thread-messages.ts";

export interface EventIntakeOptions {
  /** The node's directory. */
  readonly directory: string;
  readonly application: Application;
  readonly taker: EventTaker;
  /** Sends a message to the node. @param memory buffers to transfer with it */
  readonly tell: (word: FromTaker, memory?: ArrayBuffer[]) => void;
  /**
   * Called after each stretch of events, and before a replay; the next stretch is requested when the promise settles.
   *
   * @param replayed position of the replay, if the stretch is from one
   */
  readonly onTaken: (replayed?: number) => Promise<void> | void;
  /** Called before a replay. @returns true if the taker has moved on, and so may need none */
  readonly onMissed?: () => Promise<boolean>;
  /** Called when no replay gives the next events. @returns true if the taker got them elsewhere */
  readonly onGap?: (throughPosition: number) => Promise<boolean>;
  /** Called before events are left out. @returns why they may not be: the taker then waits. By default they are left out */
  readonly refuseGap?: (end: GapEnd, cause: string) => string | undefined;
  /** True if the taker can get events later that this build cannot reproduce, and so goes on without them. */
  readonly isRepairable?: boolean;
}

/** Time after which a taker that waits for such events tries again: a member may have them by then. */
const RETRY_MS = 60_000;

/**
 * Takes events from the node, on the thread's side. Events that the node has dropped from memory are read from its log.
 *
 * Rebuilt rows are usually behind those that they replace, while the events for the old rows are already on their way.
 * So the taker moves only between two steps of the intake, and a stretch that does not continue it is requested anew.
 */
export class EventIntake {
  /** Replays the log while the node no longer has the next events in memory. */
  private machine: StateMachine | undefined;
  private isStopping = false;
  /** Why the last replay did not give the next events. */
  private unreproduced: string | undefined;
  private retry: NodeJS.Timeout | undefined;
  /** Settled when all steps so far have ended. A failure ends the thread. */
  private steps: Promise<void> = Promise.resolve();

  constructor(private readonly options: EventIntakeOptions) {}

  /** Requests events from the taker's place. */
  begin(): void {
    if (this.retry !== undefined) this.options.tell({ kind: "problem", text: undefined });
    clearTimeout(this.retry);
    this.retry = undefined;
    if (!this.isStopping) this.options.tell({ kind: "begin", cursor: this.options.taker.cursor });
  }

  hear(word: Exclude<ToTaker, { readonly kind: "stop" }>): Promise<void> {
    return this.inTurn(() =>
      word.kind === "missed" ? this.catchUp(word.throughPosition) : this.take(word.stretch),
    );
  }

  /** Runs work that gives the taker another place, while it takes nothing, and continues from there. */
  moveTaker(move: () => Promise<void>): Promise<void> {
    return this.inTurn(async () => {
      await move();
      this.begin();
    });
  }

  stop(): void {
    this.isStopping = true;
    clearTimeout(this.retry);
  }

  private inTurn(step: () => Promise<void>): Promise<void> {
    this.steps = this.steps.then(() => (this.isStopping ? undefined : step()));
    return this.steps;
  }

  private async take(stretch: EventStretch): Promise<void> {
    const { taker } = this.options;
    if (!continues(stretch, taker.cursor)) return this.begin();
    this.machine = undefined;
    taker.take(stretch);
    await this.options.onTaken();
    if (this.isStopping) return;
    const memory = stretch.records.buffer as ArrayBuffer;
    this.options.tell({ kind: "next", memory }, [memory]);
  }

  /** Reads missed events from the log. Later events are in the node's memory, or in the log again. */
  private async catchUp(throughPosition: number): Promise<void> {
    const { onGap = () => Promise.resolve(false), onTaken, tell } = this.options;
    await onTaken(); // A taker that cannot follow the load pauses before it verifies and replays the log.
    if (await this.options.onMissed?.()) return this.begin();
    this.machine = await this.readLog(throughPosition, 0);
    if (this.machine === undefined && !(await onGap(throughPosition))) {
      this.machine = await this.readLog(throughPosition, Infinity);
      if (this.machine === undefined) return this.waitForEvents();
    }
    const halt = this.machine?.halt;
    if (halt !== undefined) tell({ kind: "notice", text: `event delivery stopped: ${halt.text}` });
    else this.begin();
  }

  private waitForEvents(): void {
    const { taker, tell } = this.options;
    const text = `it lacks the events after position ${taker.cursor.position}, because ${this.unreproduced}`;
    tell({ kind: "problem", text });
    this.retry = setTimeout(() => this.begin(), RETRY_MS).unref();
  }

  private readLog(throughPosition: number, leaveOutThrough: number): Promise<StateMachine | undefined> {
    const { directory, application, taker, tell, onTaken, refuseGap, isRepairable = false } = this.options;
    return takeMissedEvents({
      directory,
      application: replayableOf(application, directory),
      taker,
      throughPosition,
      leaveOutThrough,
      isLossless: !isRepairable,
      machine: this.machine,
      onUnreproduced: (reason) => (this.unreproduced = reason),
      acceptsGap: refuseGap && ((end, cause) => (this.unreproduced = refuseGap(end, cause)) === undefined),
      notice: (text) => tell({ kind: "notice", text }),
      onProgress: async (replayed) => {
        await new Promise((resolve) => setImmediate(resolve));
        await onTaken(replayed);
      },
    });
  }
}
