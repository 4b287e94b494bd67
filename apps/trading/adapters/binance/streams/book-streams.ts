import { type BookListener, type Level, LiveBook } from "@lockstep/trading/feed/live-book";
import { ChannelFeed, type EventOf } from "./channel-feed.ts";
import { PolledStream, type StreamOptions, type StreamSource } from "./polled-stream.ts";

/** `btcusd@bookTicker`: the present best prices, and each change of them. */
export function bookTickerStream({ exchange, symbol, market, send }: StreamOptions): StreamSource {
  const book = LiveBook.of(exchange.cluster, market.marketId);
  let state: object | undefined;
  let [bid, ask]: (Level | undefined)[] = [];
  const tell = (): void => {
    const [[bestBid], [bestAsk]] = [book.bids.levels, book.asks.levels];
    if (!book.isLoaded || (state !== undefined && bestBid === bid && bestAsk === ask)) return;
    [bid, ask] = [bestBid, bestAsk];
    const [[b, B], [a, A]] = [bid, ask].map((level) => decimalsOf(market, level));
    send((state = { u: book.sequence, s: symbol, b, B, a, A }));
  };
  const listener: BookListener = { onChange: tell, onLoaded: tell };
  book.join(listener);
  tell();
  return {
    get state() {
      return state;
    },
    close: () => book.leave(listener),
  };
}

/** `btcusd@depth20@100ms`: the present best levels. */
export function partialDepthStream(
  { exchange, market, send }: StreamOptions,
  levels: number,
  intervalMs: number,
): StreamSource {
  const book = LiveBook.of(exchange.cluster, market.marketId);
  const read = async (): Promise<object | undefined> => {
    const [bids, asks] = [book.bids, book.asks].map((side) =>
      side.levels.slice(0, levels).map((level) => decimalsOf(market, level)),
    );
    return book.isLoaded ? { lastUpdateId: book.sequence, bids, asks } : undefined;
  };
  const polls = new PolledStream({ intervalMs, read, send, nowMs: exchange.nowMs });
  const listener: BookListener = { onLoaded: () => polls.wake() };
  book.join(listener);
  return {
    get state() {
      return polls.state;
    },
    close() {
      polls.close();
      book.leave(listener);
    },
  };
}

const decimalsOf = (market: StreamOptions["market"], level: Level | undefined): readonly string[] => [
  market.price(level?.priceTicks ?? 0),
  market.quantity(level?.quantityLots ?? 0),
];

/**
 * `btcusd@depth@100ms`: the changes of the book since the last message. `U` and `u` are the first and last change in
 * it, so that a client that started with `GET depth` detects missing changes.
 *
 * It cannot be made of the feed's updates, which leave out a level that has changed and changed back: a client may have
 * loaded its book in between.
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
