import type {
  ChannelEvent,
  ChannelSubscription,
  LockstepApi,
  LockstepClient,
  LockstepError,
} from "@lockstep/gateway/client";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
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
 * Price levels of a market, kept up to date from an image and every later change. The image of a very deep book has
 * only the best levels (`isCut`): the book keeps to those, and requests a new image before they run out.
 */
export class OrderBook {
  readonly marketId: number;
  /** Levels of bids, best first. */
  readonly bids: PriceLevel[] = [];
  readonly offers: PriceLevel[] = [];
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
  #imageLength = 0;
  /** Ticks of the last bid and offer of a cut image; the levels beyond them are unknown. */
  #lastKnown = { buy: 0, sell: Infinity };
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
          this.#noteCut(isCut, bids, offers);
          this.bids.splice(0, Infinity, ...bids);
          this.offers.splice(0, Infinity, ...offers);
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

  #noteCut(isCut: boolean, bids: readonly PriceLevel[], offers: readonly PriceLevel[]): void {
    this.isCut = isCut;
    this.#isRenewed = false;
    this.#imageLength = isCut ? Math.max(bids.length, offers.length) : 0;
    const isWhole = ({ length }: readonly PriceLevel[]): boolean => !isCut || length < this.#imageLength;
    this.#lastKnown = {
      buy: isWhole(bids) ? 0 : bids.at(-1)!.priceTicks,
      sell: isWhole(offers) ? Infinity : offers.at(-1)!.priceTicks,
    };
  }

  /** True if half of a cut side is gone and no new image was requested yet. */
  #runsOut(): boolean {
    const { buy, sell } = this.#lastKnown;
    const least = this.#imageLength / 2;
    const isShort = (buy > 0 && this.bids.length < least) || (sell < Infinity && this.offers.length < least);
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
    const isKnown = side === "buy" ? priceTicks >= this.#lastKnown.buy : priceTicks <= this.#lastKnown.sell;
    if (!isKnown) return;
    const [levels, direction] = side === "buy" ? [this.bids, -1] : [this.offers, 1];
    const at = placeOf(levels, priceTicks, direction);
    const isThere = levels[at]?.priceTicks === priceTicks;
    if (quantityLots > 0) levels.splice(at, isThere ? 1 : 0, { priceTicks, quantityLots, orderCount });
    else if (isThere) levels.splice(at, 1);
  }
}

/** Finds the index of a price, or its place, in levels that are sorted from the best. */
function placeOf(levels: readonly PriceLevel[], priceTicks: number, direction: number): number {
  let from = 0;
  let to = levels.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((levels[middle]!.priceTicks - priceTicks) * direction < 0) from = middle + 1;
    else to = middle;
  }
  return from;
}
