import {
  type exchange,
  type LockstepClient,
  type LockstepError,
  OrderBook,
  type QueryOptions,
} from "../../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { oncePerFrame } from "@lockstep/web/page/session/frame.ts";
import { type Market, markets } from "../../markets.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import type { Candle, CandleInterval } from "../chart/candles.ts";

export interface Trade {
  readonly tradeId: string;
  readonly timeUs: number;
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly takerSide: exchange.Side;
}

/** Interval of combined changes, in which only the last one of each price remains: shorter than a reader can follow. */
const INTERVAL_MS = 100;
/** Pause between two drawings of the list of trades, which needs fewer updates. */
const TRADES_PAUSE_MS = 200;
const TRADES_FIRST = 500;
const TRADES_KEPT = 2_000;
const RATE_MS = 1_000;
const RATES_KEPT = 60;

/** Selected market; 0 before the first one is known. */
export const selectedMarketId: Signal<number> = signal(0);
export const feed: Signal<MarketFeed | undefined> = signal();
/** Numbers of the frames in which the book or the trades are redrawn. */
export const bookFrame: Signal<number> = signal(0);
export const tradeFrame: Signal<number> = signal(0);

/** Book and trades of one market, as they arrive. */
export class MarketFeed {
  readonly market: Market;
  readonly book: OrderBook;
  /** Trades, newest last. */
  readonly trades: Trade[] = [];
  /** Book changes in each of the last seconds. */
  readonly rates: Signal<readonly number[]> = signal([]);
  /** True if some trades are missing: data derived from them must be loaded again. */
  readonly hasGap: Signal<boolean> = signal(false);
  /** Called for each trade, before the frame that draws it. */
  readonly tradeListeners: Set<(trade: Trade) => void> = new Set();
  readonly history: MarketHistory;
  /** Resolved when `trades` includes those from before the page was opened. */
  readonly earlierTrades: Promise<void>;
  /** True after `earlierTrades` has resolved. */
  isComplete = false;
  private readonly subscription: { close(): void };
  private readonly clock: ReturnType<typeof setInterval>;
  private countedSequence = 0;

  constructor(from: LockstepClient, market: Market) {
    this.market = market;
    const { marketId } = market;
    this.history = new MarketHistory(from, marketId);
    const drawBook = oncePerFrame(() => bookFrame.value++);
    const drawTrades = oncePerFrame(() => tradeFrame.value++, TRADES_PAUSE_MS);
    this.book = new OrderBook(from, { marketId, intervalMs: INTERVAL_MS, onChange: drawBook });
    this.subscription = from.subscribe(
      { channel: "exchange.trades", key: marketId, intervalMs: INTERVAL_MS },
      {
        onEvent: ({ body }) => this.addTrade(body),
        onBatchEnd: drawTrades,
        onResync: () => (this.hasGap.value = true),
      },
    );
    this.clock = setInterval(() => this.countChanges(), RATE_MS);
    this.earlierTrades = this.history.trades(TRADES_FIRST).then((earlier) => {
      const first = BigInt(this.trades[0]?.tradeId ?? 2 ** 53);
      this.trades.unshift(...earlier.filter(({ tradeId }) => BigInt(tradeId) < first));
      this.isComplete = true;
      drawTrades();
    });
  }

  close(): void {
    this.book.close();
    this.subscription.close();
    clearInterval(this.clock);
  }

  private addTrade(trade: Trade): void {
    this.trades.push(trade);
    if (this.trades.length > TRADES_KEPT) this.trades.splice(0, TRADES_KEPT / 2);
    for (const listener of this.tradeListeners) listener(trade);
  }

  private countChanges(): void {
    const { sequence } = this.book;
    const rate = Math.max(0, sequence - this.countedSequence);
    if (this.countedSequence > 0) this.rates.value = [...this.rates.peek().slice(1 - RATES_KEPT), rate];
    this.countedSequence = sequence;
  }
}

/** Follows the selected market, and reopens it after another sign-in or missed trades. */
export function followSelectedMarket(): void {
  effect(() => {
    const market = markets.value.find(({ marketId }) => marketId === selectedMarketId.value);
    if (client.value === undefined || market === undefined) return undefined;
    const opened = new MarketFeed(client.value, market);
    void opened.hasGap.value;
    feed.value = opened;
    return () => opened.close();
  });
}

/** A market's past from the nodes' histories; empty if the cluster keeps none. */
class MarketHistory {
  private readonly client: LockstepClient;
  private readonly marketId: number;

  constructor(client: LockstepClient, marketId: number) {
    this.client = client;
    this.marketId = marketId;
  }

  /** Returns the last trades, newest last. */
  async trades(count: number): Promise<readonly Trade[]> {
    const fields = { marketId: this.marketId, pageSize: count };
    const list = await knownRows((options) => this.client.query("exchange.trades", fields, options));
    return (list?.trades ?? []).toReversed();
  }

  /** Returns candles, newest last. @param beforeS selects those that begin earlier, in seconds since 1970 */
  async candles(interval: CandleInterval, count: number, beforeS?: number): Promise<Candle[]> {
    const until = beforeS === undefined ? {} : { toUs: beforeS * 1_000_000 };
    const fields = { marketId: this.marketId, interval, pageSize: count, ...until };
    const list = await knownRows((options) => this.client.query("exchange.candles", fields, options));
    return (list?.candles ?? []).toReversed().map((candle) => ({
      time: candle.beginsUs / 1_000_000,
      open: candle.openTicks,
      high: candle.highTicks,
      low: candle.lowTicks,
      close: candle.closeTicks,
      volume: candle.volumeLots,
    }));
  }
}

/** Returns the rows that a history has if it is behind; undefined if there are none. */
async function knownRows<Reply>(ask: (options?: QueryOptions) => Promise<Reply>): Promise<Reply | undefined> {
  const rows = ask().catch((error: LockstepError) => {
    if (error.code !== "HISTORY_BEHIND") throw error;
    return ask({ consistency: "local" });
  });
  return showingFailure("the market’s history", rows);
}
