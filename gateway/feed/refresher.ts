import type { ChannelEntry } from "../catalog.ts";
import type { ChannelListener } from "../events/event-stream.ts";
import type { ProblemBody } from "../problem.ts";
import type { ReadOptions } from "../requests/requests.ts";
import { toProblem } from "../requests/to-problem.ts";
import { type FeedSetup, RETRY_MS } from "./feed.ts";

export interface RefresherOptions {
  /** Channels whose events with this key change the result. */
  readonly channels: readonly ChannelEntry[];
  readonly key: string;
  /** Shortest time from the end of one refresh to the next. */
  readonly pauseMs: number;
  /** Queries the state, and sends what has changed. @param read options that cover all events so far */
  refresh(read: ReadOptions): Promise<void>;
  /** Called for an error that a retry cannot mend. Nothing follows. */
  onFailed(problem: ProblemBody): void;
}

/** Keeps the result of a query current: it repeats the query once for all events that arrive during the one before. */
export class Refresher {
  readonly #setup: FeedSetup;
  readonly #options: RefresherOptions;
  readonly #unlisten: (() => void)[] = [];
  #minPosition = 0;
  #isDue = false;
  #isBusy = false;
  #isFailing = false;
  #isClosed = false;

  /** @param minPosition position that the first result must include */
  constructor(setup: FeedSetup, options: RefresherOptions, minPosition = 0) {
    this.#setup = setup;
    this.#options = options;
    const { channels, key } = options;
    for (const channel of channels) {
      for (const { hub } of setup.cluster.logsOf(channel, key)) {
        const onEvent = (): void => this.wake(hub.cursorOf(channel).position);
        const onGap = (): void => {
          this.#minPosition = 0; // The log may be another one.
          onEvent();
        };
        const listener: ChannelListener = { isPrompt: true, cursor: undefined, onEvent, onGap };
        hub.listen(channel, key, listener);
        this.#unlisten.push(() => hub.unlisten(channel, key, listener));
        onEvent();
      }
    }
    this.wake(minPosition);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Asks for a refresh that includes this position. */
  wake(position = 0): void {
    this.#minPosition = Math.max(this.#minPosition, position);
    this.#isDue = true;
    if (this.#isBusy) return;
    this.#isBusy = true;
    queueMicrotask(() => void this.#run()); // After the other events of this frame.
  }

  close(): void {
    this.#isClosed = true;
    for (const unlisten of this.#unlisten.splice(0)) unlisten();
  }

  async #run(): Promise<void> {
    while (this.#isDue && !this.#isClosed) {
      this.#isDue = false;
      const pauseMs = await this.#refresh();
      await new Promise((resolve) => setTimeout(resolve, pauseMs).unref());
    }
    this.#isBusy = false;
  }

  /** @returns the pause before the next one */
  async #refresh(): Promise<number> {
    const { logger } = this.#setup;
    try {
      await this.#options.refresh({ consistency: "local", minPosition: this.#minPosition });
      this.#isFailing = false;
      return this.#options.pauseMs;
    } catch (error) {
      if (this.#isClosed) return 0;
      const problem = toProblem(error, logger);
      if (problem.status > 500) {
        if (!this.#isFailing) logger.warn({ code: problem.code }, "a stream of the feed waits for its query");
        this.#isFailing = this.#isDue = true;
      } else {
        this.close();
        this.#options.onFailed(problem);
      }
      return RETRY_MS;
    }
  }
}
