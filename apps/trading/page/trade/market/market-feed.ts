import {
  type BookState,
  type exchange,
  FeedBook,
  type feed as messages,
  type LockstepClient,
  type LockstepError,
  type QueryOptions,
} from "../../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { oncePerFrame } from "@lockstep/web/page/session/frame.ts";
import { type Market, markets } from "../../markets.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import type { Candle, CandleInterval } from "../chart/candles.ts";

export interface Level {
  readonly priceTicks: number;
  readonly quantityLots: number;
}

export interface Book {
  /** Best first. */
  readonly bids: readonly Level[];
  readonly offers: readonly Level[];
  readonly state: BookState;
  readonly sequence: number;
}

export interface Trade extends Level {
  readonly tradeId: string;
  readonly timeUs: number;
  readonly takerSide: exchange.Side;
}

/** Interval of combined changes, in which only the last one of each price remains: shorter than a reader can follow. */
const INTERVAL_MS = 100;
const DEPTH = 1_000;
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

/** The feed's book and trades of one market, in ticks and lots. A later market with its symbol has other units. */
export class MarketFeed {
  readonly market: Market;
  book: Book = { bids: [], offers: [], state: "syncing", sequence: 0 };
  /** Trades, newest last. */
  readonly trades: Trade[] = [];
  /** Book changes in each of the last seconds. */
  readonly rates: Signal<readonly number[]> = signal([]);
  /** True if trades are missing or were busted: data derived from them must be loaded again. */
  readonly hasGap: Signal<boolean> = signal(false);
  /** Called for each trade, before the frame that draws it. */
  readonly tradeListeners: Set<(trade: Trade) => void> = new Set();
  readonly history: MarketHistory;
  /** Resolved when `trades` includes those from before the page was opened. */
  readonly earlierTrades: Promise<void>;
  /** True after `earlierTrades` has resolved. */
  isComplete = false;
  private readonly streams: readonly { close(): void }[];
  private readonly clock: ReturnType<typeof setInterval>;
  private countedSequence = 0;

  constructor(from: LockstepClient, market: Market) {
    this.market = market;
    const { marketId, symbol } = market;
    this.history = new MarketHistory(from, marketId);
    const drawBook = oncePerFrame(() => bookFrame.value++);
    const drawTrades = oncePerFrame(() => tradeFrame.value++, TRADES_PAUSE_MS);
    const onChange = ({ market: listed, bids, asks, state, sequence }: FeedBook): void => {
      const levelsOf = (side: typeof bids): Level[] =>
        listed?.marketId === marketId ? side.map(([price, quantity]) => this.levelAt(price, quantity)) : [];
      this.book = { bids: levelsOf(bids), offers: levelsOf(asks), state, sequence };
      drawBook();
    };
    let isListed = false;
    const reload = (): void => void (this.hasGap.value = true);
    this.streams = [
      new FeedBook(from, { symbol, depth: DEPTH, intervalMs: INTERVAL_MS, onChange }),
      from.feed(
        { channel: "trades", symbols: [symbol] },
        {
          onSnapshot: (listed) => (isListed = listed.marketId === marketId),
          onUpdate: (trade) => {
            if (isListed) this.addTrade(trade);
            drawTrades();
          },
          onBust: reload,
          onGap: reload,
        },
      ),
    ];
    this.clock = setInterval(() => this.countChanges(), RATE_MS);
    this.earlierTrades = this.history.trades(TRADES_FIRST).then((earlier) => {
      const first = BigInt(this.trades[0]?.tradeId ?? 2 ** 53);
      this.trades.unshift(...earlier.filter(({ tradeId }) => BigInt(tradeId) < first));
      this.isComplete = true;
      drawTrades();
    });
  }

  close(): void {
    for (const stream of this.streams) stream.close();
    clearInterval(this.clock);
  }

  private levelAt(price: string, quantity: string): Level {
    const { units } = this.market;
    return { priceTicks: units.ticksAt(price), quantityLots: units.lotsAt(quantity) };
  }

  private addTrade({ tradeId, timeUs, takerSide, price, quantity }: messages.Trade): void {
    if (Number(tradeId) <= Number(this.trades.at(-1)?.tradeId ?? 0)) return; // The history had it already.
    const trade = { tradeId, timeUs, takerSide, ...this.levelAt(price, quantity) };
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

/** Follows the selected market, and reopens it after another sign-in, a bust or missed trades. */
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
    return (list?.trades ?? []).filter(({ bustedAtUs }) => bustedAtUs === undefined).toReversed();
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
