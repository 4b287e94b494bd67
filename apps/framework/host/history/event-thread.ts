import type { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { FromTaker, TakerThreadData, ToTaker } from "./thread-messages.ts";
import { type Thread, threadPort } from "./thread-port.ts";

/** Interval at which new events are looked for, until the thread has them all. */
const LOOK_INTERVAL_MS = 10;
const RESTART_MS = 5_000;
/** Time for which a thread that has failed repeatedly must run: it may take events, and fail at each commit. */
const PROBATION_MS = 60_000;

export interface EventThreadOptions {
  /** Name for log lines: "the history". */
  readonly name: string;
  /** Path of the thread's compiled main module. */
  readonly path: string;
  /** Start data of the thread, read again at each restart. */
  readonly data: () => TakerThreadData;
  readonly feed: HistoryFeed;
  /** Time for which events that nothing waits for are collected: each delivery wakes both threads. */
  readonly gatherMs: number;
  readonly logger: Logger;
  /** Called when the thread has ended, and again before its restart: nothing that it was asked until then is answered. */
  readonly onExit?: () => void;
}

/**
 * A thread that takes the node's committed events at its own pace, on the node's side. After a failure it restarts from
 * its saved progress.
 */
export class EventThread<To, From extends { readonly kind: string }> {
  /** Ends the polling, or the wait for the next batch. */
  private stopLooking: () => void = () => {};
  /** Undefined until `start` or the first message. */
  private thread: Thread | undefined;
  /** Settled when the thread has ended. */
  private threadEnded: Promise<void> = Promise.resolve();
  /** True when the thread has taken all events that it was given. */
  private isHungry = false;
  private isStopping = false;
  /** Memory for the next stretch. */
  private memory: ArrayBuffer | undefined;
  /** True when the last stretch did not hold all events. */
  private hasMore = true;
  private givenMs = 0;
  /** Position up to which all events were delivered. */
  private reachedPosition = 0;
  private awaitedPosition = 0;
  /** End position of the log, in memory that the thread shares. */
  private readonly end = new Float64Array(new SharedArrayBuffer(8));
  private failure: { readonly text: string; readonly atMs: number; readonly isRepeated: boolean } | undefined;
  private reportedProblem: string | undefined;
  private hasResumed = true;

  constructor(
    private readonly options: EventThreadOptions,
    private readonly onWord: (word: Exclude<From, FromTaker>) => void,
  ) {
    this.startLooking();
  }

  /** Why the thread has failed; undefined once it works again. */
  get problem(): string | undefined {
    const isOnProbation = this.failure?.isRepeated === true && this.hasFailedLately;
    return this.hasResumed && !isOnProbation ? this.reportedProblem : this.failure?.text;
  }

  private get hasFailedLately(): boolean {
    return this.failure !== undefined && performance.now() - this.failure.atMs < PROBATION_MS;
  }

  /**
   * Starts the thread. It loads the whole application, so a starting node calls this when clients can already connect.
   */
  start(): void {
    if (!this.isStopping) this.thread ??= this.launch();
  }

  tell(word: To | ToTaker, memory: ArrayBuffer[] = []): void {
    this.start();
    this.thread?.postMessage(word, memory);
  }

  /** Delivers events up to this position without delay. */
  hurry(position: number): void {
    this.awaitedPosition = Math.max(position, this.awaitedPosition);
    this.feed();
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    this.stopLooking();
    this.hurry(Infinity); // After a restart, the node does not have these events in memory.
    this.tell({ kind: "stop" });
    await this.threadEnded;
  }

  private launch(): Thread {
    const { name, path, data, logger } = this.options;
    const thread = threadPort.start(path, { ...data(), end: this.end });
    let text = "its thread has ended";
    this.threadEnded = new Promise((resolve) => thread.once("exit", () => resolve()));
    thread.on("message", (word: From | FromTaker) => this.hear(word));
    thread.on("error", (error: Error) => {
      text = `its thread has failed: ${error.message}`;
      logger.error({ stack: error.stack }, `${name} failed: ${error.message}`);
    });
    thread.on("exit", () => {
      this.isHungry = false;
      this.options.onExit?.();
      if (this.isStopping) return;
      this.failure = { text, atMs: performance.now(), isRepeated: this.hasFailedLately };
      this.hasResumed = false;
      this.reportedProblem = undefined;
      setTimeout(() => {
        this.options.onExit?.();
        if (!this.isStopping) this.thread = this.launch();
      }, RESTART_MS).unref();
    });
    return thread;
  }

  private hear(word: From | FromTaker): void {
    const { feed, logger } = this.options;
    if (isOfTaker(word)) {
      if (word.kind === "notice") return logger.warn({}, word.text);
      if (word.kind === "problem") return void (this.reportedProblem = word.text);
      if (word.kind === "begin") {
        feed.beginAfter(word.cursor);
        this.hasMore = true;
      } else {
        this.memory = word.memory;
        this.hasResumed = true;
      }
      this.isHungry = true;
      this.feed();
      return;
    }
    this.onWord(word as Exclude<From, FromTaker>);
  }

  private startLooking(): void {
    const timer = setInterval(() => this.look(), LOOK_INTERVAL_MS).unref();
    this.stopLooking = () => clearInterval(timer);
  }

  private look(): void {
    this.end[0] = this.options.feed.position;
    if (this.feed() !== "nothing") return;
    this.stopLooking();
    this.stopLooking = this.options.feed.onceChanged(() => this.startLooking());
  }

  private feed(): "fed" | "later" | "nothing" {
    if (!this.isHungry || !this.isDue()) return "later";
    const { feed } = this.options;
    const stretch = feed.next(this.memory);
    if (stretch === "nothing") return "nothing";
    const end = stretch === "gone" ? undefined : stretch.through;
    this.hasMore = end === undefined;
    if (end !== undefined) this.reachedPosition = end.position;
    this.isHungry = false;
    this.memory = undefined;
    this.givenMs = performance.now();
    if (stretch === "gone") this.tell({ kind: "missed", throughPosition: feed.position });
    else this.tell({ kind: "events", stretch }, [stretch.records.buffer as ArrayBuffer]);
    return "fed";
  }

  private get isAwaited(): boolean {
    return this.awaitedPosition > this.reachedPosition;
  }

  private isDue(): boolean {
    return this.hasMore || this.isAwaited || performance.now() - this.givenMs >= this.options.gatherMs;
  }
}

function isOfTaker(word: { readonly kind: string }): word is FromTaker {
  return word.kind === "begin" || word.kind === "next" || word.kind === "notice" || word.kind === "problem";
}
