import type { EventCursor } from "@lockstep/gateway/cluster-port";
import type { FeedSetup } from "@lockstep/gateway/feed/feed";
import type { Market } from "@lockstep/trading/client";
import { type Listing, Listings } from "@lockstep/trading/feed/listings";
import { SymbolFollower } from "@lockstep/trading/feed/symbol-follower";
import type { Exchange } from "../exchange.ts";
import { KLINE_INTERVALS } from "../markets/kline-intervals.ts";
import { readOffset } from "../markets/klines.ts";
import { readAverage, readDepth } from "../markets/market-data.ts";
import { BinanceError } from "../requests/binance-error.ts";
import { ChannelFeed, type EventOf } from "./channel-feed.ts";
import { aggregateStream, bookTickerStream, tradeStream } from "./event-streams.ts";
import { klineStream } from "./kline-stream.ts";
import { PolledStream, type StreamOptions, type StreamSource } from "./polled-stream.ts";
import {
  AllTickersStream,
  readMiniTicker,
  readTicker,
  type ReadTicker,
  tickerStream,
  windowTickerReader,
} from "./ticker-streams.ts";

/** Receives the messages of its streams, as JSON that all readers share. */
export interface StreamReader {
  onData(stream: string, data: string): void;
  /** Called before a stream's update ids begin again with the symbol's next market. */
  onRelisted?(stream: string): void;
}

interface OpenStream {
  readonly source: StreamSource;
  readonly readers: Set<StreamReader>;
}

const DEPTH_CHANGES = /@depth(?:@|$)/;

/** Streams of market data by name, such as `btcusd@depth@100ms`. Each exists once, while it has readers. */
export class MarketStreams {
  readonly #exchange: Exchange;
  readonly #listings: Listings;
  readonly #open = new Map<string, OpenStream>();

  constructor(exchange: Exchange, logger: FeedSetup["logger"] = console) {
    this.#exchange = exchange;
    this.#listings = new Listings({ cluster: exchange.cluster, logger });
  }

  /** @throws BinanceError if there is no such stream */
  async subscribe(name: string, reader: StreamReader): Promise<void> {
    const start = await this.#starterOf(name);
    let stream = this.#open.get(name);
    if (stream === undefined) {
      const readers = new Set<StreamReader>();
      const send = (data: object): void => {
        const text = JSON.stringify(data);
        for (const each of readers) each.onData(name, text);
      };
      const source = start(send, () => {
        // Only this stream's messages depend on earlier ones.
        if (DEPTH_CHANGES.test(name)) for (const each of readers) each.onRelisted?.(name);
      });
      this.#open.set(name, (stream = { source, readers }));
    }
    const { state } = stream.source;
    if (state !== undefined) reader.onData(name, JSON.stringify(state));
    stream.readers.add(reader);
  }

  unsubscribe(name: string, reader: StreamReader): void {
    const stream = this.#open.get(name);
    if (stream === undefined || !stream.readers.delete(reader) || stream.readers.size > 0) return;
    this.#open.delete(name);
    stream.source.close();
  }

  async #starterOf(
    name: string,
  ): Promise<(send: (data: object) => void, onRelisted: () => void) => StreamSource> {
    const exchange = this.#exchange;
    const readTicker = allTickersReader(name);
    if (readTicker !== undefined) return (send) => new AllTickersStream(exchange, send, readTicker);
    const [, symbol = "", kind = ""] = /^([^@]+)@(.+)$/.exec(name) ?? [];
    const start = starterOf(kind);
    if (start === undefined) {
      throw new BinanceError(2, `Invalid request: there is no stream ${name.slice(0, 60)}`);
    }
    const market = await exchange.marketOf(symbol);
    const listing = await this.#listings.locate(market.symbol, market);
    return (send, onRelisted) =>
      followSymbol(this.#listings, listing, (next = market, from) => {
        if (from !== undefined) onRelisted();
        return start({ exchange, symbol: symbol.toUpperCase(), market: next, from, send });
      });
  }
}

/** Keeps a stream on the market that has its symbol. A delisted market's stream stays until the next listing. */
function followSymbol(
  listings: Listings,
  first: Listing,
  start: (market: Market | undefined, from?: EventCursor) => StreamSource,
): StreamSource {
  let { marketId } = first;
  let source = start(first.market);
  const follower = new SymbolFollower(listings, (listing) => {
    if (listing.market !== undefined && listing.marketId !== marketId) {
      source.close();
      marketId = listing.marketId;
      source = start(listing.market, listing.cursor);
    }
    follower.follow(listing);
  });
  follower.follow(first);
  return {
    get state() {
      return source.state;
    },
    close() {
      follower.close();
      source.close();
    },
  };
}

/** @param name `!ticker@arr` */
function allTickersReader(name: string): ReadTicker | undefined {
  const [, kind = "", window] = /^!(ticker|miniTicker)(?:_(\w+))?@arr$/.exec(name) ?? [];
  if (window !== undefined) return kind === "ticker" ? windowTickerReader(window) : undefined;
  return TICKERS[kind];
}

const TICKERS: Readonly<Record<string, ReadTicker>> = { ticker: readTicker, miniTicker: readMiniTicker };

type Start = (options: StreamOptions) => StreamSource;

const SIMPLE: Readonly<Record<string, Start>> = {
  trade: tradeStream,
  aggTrade: aggregateStream,
  bookTicker: bookTickerStream,
  ticker: (options) => tickerStream(options, readTicker),
  miniTicker: (options) => tickerStream(options, readMiniTicker),
  avgPrice: averagePriceStream,
};

/** @param kind part after the symbol: `depth20@100ms` */
function starterOf(kind: string): Start | undefined {
  if (Object.hasOwn(SIMPLE, kind)) return SIMPLE[kind];
  const depth = /^depth(5|10|20)?(?:@(100|1000)ms)?$/.exec(kind);
  if (depth !== null) {
    const intervalMs = Number(depth[2] ?? 1_000);
    const levels = Number(depth[1] ?? 0);
    if (levels === 0) return (options) => depthStream(options, intervalMs);
    return (options) => partialDepthStream(options, levels, intervalMs);
  }
  const [, window] = /^ticker_(\w+)$/.exec(kind) ?? [];
  if (window !== undefined) {
    const read = windowTickerReader(window);
    return read && ((options) => tickerStream(options, read));
  }
  const [, name = "", timeZone] = /^kline_(\w+)(?:@([+-]\d\d:\d\d))?$/.exec(kind) ?? [];
  const interval = KLINE_INTERVALS.get(name);
  return interval && ((options) => klineStream(options, interval, readOffset(timeZone)));
}

const SECOND_MS = 1_000;

/** `btcusd@depth20@100ms`: the present best levels. */
export function partialDepthStream(
  { exchange, market, send }: StreamOptions,
  levels: number,
  intervalMs: number,
): StreamSource {
  const read = (): Promise<object> => readDepth(exchange, market, levels);
  return new PolledStream({ intervalMs, read, send, nowMs: exchange.nowMs });
}

/** `btcusd@avgPrice` */
export function averagePriceStream({ exchange, symbol, market, send }: StreamOptions): StreamSource {
  const read = async (): Promise<object> => {
    const { mins, price, closeTime } = await readAverage(exchange, market);
    return { e: "avgPrice", s: symbol, i: `${mins}m`, w: price, T: closeTime };
  };
  return new PolledStream({ intervalMs: SECOND_MS, read, send, nowMs: exchange.nowMs });
}

/**
 * `btcusd@depth@100ms`: the changes of the book since the last message. `U` and `u` are the first and last change in
 * it, so that a client that started with `GET depth` detects missing changes.
 */
export function depthStream(
  { exchange, symbol, market, from, send }: StreamOptions,
  intervalMs: number,
): StreamSource {
  /** Changed quantities by price; a later one replaces an earlier one. */
  const changes = { buy: new Map<number, number>(), sell: new Map<number, number>() };
  let [U, u] = [0, 0];
  const add = ({ body }: EventOf<"exchange.book">): void => {
    changes[body.side].set(body.priceTicks, body.quantityLots);
    if (U === 0) U = body.sequence;
    u = body.sequence;
  };
  // After missed events too: the next message then has a gap, which tells clients to load the book again.
  const forget = (): void => {
    changes.buy.clear();
    changes.sell.clear();
    U = 0;
  };
  const feed = new ChannelFeed(exchange.cluster, "exchange.book", market.marketId, add, forget, from);
  const flush = (): void => {
    if (U === 0) return;
    const [b, a] = [changes.buy, changes.sell].map((levels) =>
      Array.from(levels, ([ticks, lots]) => [market.price(ticks), market.quantity(lots)]),
    );
    send({ e: "depthUpdate", E: Math.floor(exchange.nowMs()), s: symbol, U, u, b, a });
    forget();
  };
  const timer = setInterval(flush, intervalMs).unref();
  return {
    close() {
      clearInterval(timer);
      feed.close();
    },
  };
}
