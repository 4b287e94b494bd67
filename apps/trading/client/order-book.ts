import type {
  ChannelEvent,
  ChannelSubscription,
  LockstepApi,
  LockstepClient,
  LockstepError,
} from "@lockstep/gateway/client";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
import { BookSide } from "./book-side.ts";
import type { exchange } from "./trading-api.ts";

export interface PriceLevel {
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly orderCount: number;
}

/**
 * `inSync`: the levels belong to the sequence. `syncing`: the book waits for an image. `stale`: the connection is lost,
 * and the levels are the last known ones.
 */
export type BookState = "syncing" | "inSync" | "stale";

export interface OrderBookOptions {
  readonly marketId: number;
  /** Interval in which changes are reported together; default 0 reports each at once. */
  readonly intervalMs?: number | undefined;
  /** Called after each change of levels or state, never between the changes of one message. */
  readonly onChange?: ((book: OrderBook) => void) | undefined;
  readonly onError?: ((error: LockstepError) => void) | undefined;
}

/**
 * All price levels of one market in ticks and lots, with their numbers of orders. `FeedBook` has the best ones in decimals,
 * and follows a symbol to its next market.
 *
 * The image of a very deep book has only the best levels (`isCut`): the book keeps to those, and requests a new image
 * before they run out.
 */
export class OrderBook {
  readonly marketId: number;
  readonly #bids = new BookSide<PriceLevel>(-1);
  readonly #offers = new BookSide<PriceLevel>(1);
  /** Levels of bids, best first. */
  readonly bids: PriceLevel[] = this.#bids.levels;
  readonly offers: PriceLevel[] = this.#offers.levels;
  /** True if the market has more levels, beyond the known ones. */
  isCut = false;
  /** Number of the market's last change. */
  sequence = 0;
  /** Resolves when the book is in sync for the first time; rejects if it is not available. */
  readonly synced: Promise<void>;
  readonly #subscription: ChannelSubscription;
  readonly #onChange: (book: OrderBook) => void;
  #state: BookState = "syncing";
  /** Number of levels on the longer side of a cut image; a shorter side is complete. */
  #cutLength = 0;
  #isRenewed = false;
  /** Sequence of the last message; the levels include all changes up to it. */
  #toldSequence = 0;

  constructor(client: LockstepClient<LockstepApi>, options: OrderBookOptions) {
    const { marketId, intervalMs = 0, onChange = () => undefined, onError = () => undefined } = options;
    this.marketId = marketId;
    this.#onChange = onChange;
    const { promise, resolve, reject } = settledFromOutside();
    this.synced = promise;
    this.#subscription = client.subscribe(
      { channel: "exchange.book", key: marketId, intervalMs, imageOnReconnect: true },
      {
        onImage: ({ sequence, bids, offers, isCut }) => {
          this.isCut = isCut;
          this.#isRenewed = false;
          this.#cutLength = isCut ? Math.max(bids.length, offers.length) : 0;
          this.#bids.load(bids, this.#cutLength);
          this.#offers.load(offers, this.#cutLength);
          this.sequence = this.#toldSequence = sequence;
          this.#enter("inSync");
          resolve();
        },
        onEvent: ({ body }: ChannelEvent<{ "book-level-changed": exchange.BookLevelChanged }>) =>
          this.#apply(body),
        onBatchEnd: ({ firstSequence = 0, lastSequence = 0 }) => {
          const isGap = firstSequence > this.#toldSequence + 1;
          this.#toldSequence = lastSequence;
          if (isGap || this.#runsOut()) this.#subscription.refresh();
          this.#enter(isGap ? "syncing" : this.#state);
        },
        onResync: () => this.#enter("syncing"),
        onInterrupted: () => this.#enter("stale"),
        onError: (error) => {
          this.#enter("stale");
          reject(error);
          onError(error);
        },
      },
    );
  }

  get state(): BookState {
    return this.#state;
  }

  /**
   * True if the best bid is as high as the best offer, which happens only while a market collects orders for an
   * auction.
   */
  get isCrossed(): boolean {
    return this.bids.length > 0 && this.offers.length > 0
      ? this.bids[0]!.priceTicks >= this.offers[0]!.priceTicks
      : false;
  }

  close(): void {
    this.#subscription.close();
    this.#state = "stale";
  }

  /** True if half of a cut side is gone and no new image was requested yet. */
  #runsOut(): boolean {
    const isShort = [this.#bids, this.#offers].some((side) => side.runsOut(this.#cutLength / 2));
    if (!isShort || this.#isRenewed) return false;
    this.#isRenewed = true;
    return true;
  }

  #enter(state: BookState): void {
    this.#state = state;
    this.#onChange(this);
  }

  #apply({ side, priceTicks, quantityLots, orderCount, sequence }: exchange.BookLevelChanged): void {
    this.sequence = sequence;
    (side === "buy" ? this.#bids : this.#offers).set({ priceTicks, quantityLots, orderCount });
  }
}
