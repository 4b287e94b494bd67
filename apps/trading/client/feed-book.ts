import type { FeedSubscription, LockstepClient, LockstepError } from "@lockstep/gateway/client";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
import type { BookState } from "./order-book.ts";
import type { exchange, feed } from "./trading-api.ts";

type Level = feed.Book["bids"][number];

export interface FeedBookOptions extends Omit<feed.Channels["book"]["options"], "symbols"> {
  readonly symbol: string;
  /** Called after each message, and when the connection is lost. */
  readonly onChange?: ((book: FeedBook) => void) | undefined;
  readonly onError?: ((error: LockstepError) => void) | undefined;
}

/** The best price levels of a symbol in decimals, from the feed. It stays with the symbol when that is listed again. */
export class FeedBook {
  /** Best first. */
  bids: readonly Level[] = [];
  asks: readonly Level[] = [];
  /** The market that the levels are of; undefined before the first snapshot, and while the symbol is delisted. */
  market: Pick<feed.Listing, "marketId" | "priceStep" | "quantityStep"> | undefined;
  phase: exchange.MarketPhase | undefined;
  /** Number of the market's last book change. */
  sequence = 0;
  state: BookState = "syncing";
  /** Resolves when the book is in sync for the first time; rejects if it is not available. */
  readonly synced: Promise<void>;
  readonly #subscription: FeedSubscription;

  constructor(client: LockstepClient, { symbol, onChange, onError, ...options }: FeedBookOptions) {
    const { promise, resolve, reject } = settledFromOutside();
    this.synced = promise;
    const enter = (state: BookState): void => {
      this.state = state;
      onChange?.(this);
      if (state === "inSync") resolve();
    };
    this.#subscription = client.feed(
      { channel: "book", symbols: [symbol], ...options },
      {
        onSnapshot: ({ marketId, priceStep, quantityStep, bids, asks, phase, sequence }) => {
          Object.assign(this, { market: { marketId, priceStep, quantityStep }, bids, asks, phase, sequence });
          enter("inSync");
        },
        onUpdate: ({ bids, asks, phase, sequence }) => {
          this.bids = merged(this.bids, bids, -1);
          this.asks = merged(this.asks, asks, 1);
          this.phase = phase;
          this.sequence = sequence;
          enter("inSync");
        },
        onDelisted: () => {
          Object.assign(this, { market: undefined, bids: [], asks: [], phase: undefined });
          enter("inSync");
        },
        onInterrupted: () => enter("stale"),
        onError: (error) => {
          enter("stale");
          reject(error);
          onError?.(error);
        },
      },
    );
  }

  close(): void {
    this.#subscription.close();
    this.state = "stale";
  }
}

/** Compares two prices of one market, which have the same number of decimal places. */
export const comparePrices = (one: string, other: string): number =>
  one.length - other.length || Number(one > other) - Number(one < other);

/** Both lists are sorted from the best. @param direction 1 if prices rise from the best, -1 if they fall */
function merged(levels: readonly Level[], changes: readonly Level[], direction: 1 | -1): readonly Level[] {
  if (changes.length === 0) return levels;
  const result = [...levels];
  let at = 0;
  for (const change of changes) {
    const [price, quantity] = change;
    while (at < result.length && comparePrices(result[at][0], price) * direction < 0) at++;
    result.splice(at, result.at(at)?.[0] === price ? 1 : 0, ...(quantity === "0" ? [] : [change]));
  }
  return result;
}
