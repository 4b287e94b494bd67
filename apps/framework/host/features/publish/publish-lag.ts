import type { PublishFigures } from "@lockstep/cluster/client/admin-messages";
import type { HistoryFeed } from "@lockstep/cluster/history/history-feed";

/** Tells how far publishing is behind a node's log. */
export class PublishLag {
  /** Time since which the first command after `position` has waited at most, in milliseconds since 1970. */
  private sinceMs: number;
  private stopWatching: () => void = () => {};

  constructor(
    private readonly feed: Pick<HistoryFeed, "position" | "onceChanged">,
    private position: number,
    private readonly nowMs: () => number = Date.now,
  ) {
    this.sinceMs = nowMs();
    this.reached(position, 0);
  }

  get figures(): PublishFigures {
    const lag = Math.max(0, this.feed.position - this.position);
    const lagSeconds = lag === 0 ? 0 : Math.max(0, this.nowMs() - this.sinceMs) / 1_000;
    return { position: this.position, lag, lagSeconds };
  }

  /** @param timeUs cluster time of the next event; 0 if unknown */
  reached(position: number, timeUs: number): void {
    this.position = position;
    if (timeUs > 0) this.sinceMs = timeUs / 1_000;
    this.stopWatching();
    if (position >= this.feed.position) this.watch();
  }

  /** A quiet night is no lag: the wait begins with the next command. */
  private watch(): void {
    this.stopWatching = this.feed.onceChanged(() => {
      this.sinceMs = this.nowMs();
      if (this.position >= this.feed.position) this.watch();
    });
  }
}
