import type { Market } from "@lockstep/trading/client";
import { allTickers } from "@lockstep/trading/client/all-tickers";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import type { Exchange } from "../exchange.ts";
import { type DayTicker, readDayTicker, readWindowTicker, type TickerFigures } from "../markets/tickers.ts";
import { PolledStream, type StreamOptions, type StreamSource } from "./polled-stream.ts";

const SECOND_MS = 1_000;
const HOUR_MS = 3_600_000;
const WINDOWS_MS: Readonly<Record<string, number>> = { "1h": HOUR_MS, "4h": 4 * HOUR_MS, "1d": 24 * HOUR_MS };

/** Creates the message about one market. */
export type ReadTicker = (exchange: Exchange, symbol: string, market: Market) => Promise<object>;

export const readTicker: ReadTicker = async (exchange, symbol, market) =>
  tickerMessage(symbol, await readDayTicker(exchange, market));

export const readMiniTicker: ReadTicker = async (exchange, symbol, market) =>
  miniTickerMessage("24hrMiniTicker", symbol, await readDayTicker(exchange, market));

/** @returns undefined for an unknown window */
export function windowTickerReader(window: string): ReadTicker | undefined {
  const windowMs = Object.hasOwn(WINDOWS_MS, window) ? WINDOWS_MS[window]! : undefined;
  if (windowMs === undefined) return undefined;
  return async (exchange, symbol, market) =>
    changeBody(`${window}Ticker`, symbol, await readWindowTicker(exchange, market, windowMs));
}

/** `btcusd@ticker`, `btcusd@miniTicker` and `btcusd@ticker_1h` */
export function tickerStream(
  { exchange, symbol, market, send }: StreamOptions,
  readOne: ReadTicker,
): StreamSource {
  const read = (): Promise<object> => readOne(exchange, symbol, market);
  return new PolledStream({ intervalMs: SECOND_MS, read, send, nowMs: exchange.nowMs });
}

/**
 * `!ticker@arr` and similar streams: at first the tickers of all markets, then those that changed within the last
 * second.
 */
export class AllTickersStream implements StreamSource {
  readonly #exchange: Exchange;
  readonly #readOne: ReadTicker;
  readonly #polls: PolledStream;
  /** Last message about each market, and the data that it was made of. */
  readonly #known = new Map<number, { readonly source: string; readonly message: object }>();

  constructor(exchange: Exchange, send: (data: object) => void, readOne: ReadTicker) {
    this.#exchange = exchange;
    this.#readOne = readOne;
    const read = (): Promise<object | undefined> => this.#readChanged();
    this.#polls = new PolledStream({ intervalMs: SECOND_MS, read, send, nowMs: exchange.nowMs });
  }

  get state(): object | undefined {
    return this.#known.size === 0 ? undefined : Array.from(this.#known.values(), ({ message }) => message);
  }

  close(): void {
    this.#polls.close();
  }

  async #readChanged(): Promise<object | undefined> {
    const exchange = this.#exchange;
    const symbols = await exchange.symbols();
    const tickers = await allTickers((page) => exchange.query(ANONYMOUS, "exchange.tickers", page));
    const listed = tickers.filter(({ marketId }) => symbols.has(marketId));
    for (const marketId of this.#known.keys()) if (!symbols.has(marketId)) this.#known.delete(marketId);
    const E = Math.floor(exchange.nowMs());
    const changed = await Promise.all(
      listed.map(async (ticker) => {
        const { marketId } = ticker;
        const source = JSON.stringify(ticker);
        if (this.#known.get(marketId)?.source === source) return [];
        const body = await this.#readOne(exchange, symbols.nameOf(marketId), symbols.byId(marketId));
        const message = { E, ...body };
        this.#known.set(marketId, { source, message });
        return [message];
      }),
    );
    const messages = changed.flat();
    return messages.length === 0 ? undefined : messages;
  }
}

function miniTickerMessage(e: string, symbol: string, { mini }: TickerFigures): object {
  return {
    e,
    s: symbol,
    c: mini.lastPrice,
    o: mini.openPrice,
    h: mini.highPrice,
    l: mini.lowPrice,
    v: mini.volume,
    q: mini.quoteVolume,
  };
}

function tickerMessage(symbol: string, day: DayTicker): object {
  const { now } = day;
  return {
    ...changeBody("24hrTicker", symbol, day),
    x: now.prevClosePrice,
    Q: now.lastQty,
    b: now.bidPrice,
    B: now.bidQty,
    a: now.askPrice,
    A: now.askQty,
  };
}

function changeBody(e: string, symbol: string, figures: TickerFigures): object {
  const { mini, change } = figures;
  return {
    ...miniTickerMessage(e, symbol, figures),
    p: change.priceChange,
    P: change.priceChangePercent,
    w: change.weightedAvgPrice,
    O: mini.openTime,
    C: mini.closeTime,
    F: mini.firstId,
    L: mini.lastId,
    n: mini.count,
  };
}
