import { type exchangeHistory, type Market, writeAmount } from "@lockstep/trading/client";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import { BinanceError, illegal } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import type { Exchange } from "../exchange.ts";
import { KLINE_INTERVALS, type KlineInterval } from "./kline-intervals.ts";
import { readKlines, readOffset } from "./klines.ts";
import { averagePrice, ofSymbols } from "./market-data.ts";
import { lastTrade, tradeIdsIn } from "./trades.ts";

type Ticker = exchangeHistory.TickerList["tickers"][number];

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** Trades of a time interval. */
interface Stretch {
  readonly openTime: number;
  /** The interval's last millisecond. */
  readonly closeTime: number;
  readonly tradeIds: readonly [firstId: number, lastId: number];
  readonly openTicks: number;
  readonly highTicks: number;
  readonly lowTicks: number;
  readonly lastTicks: number;
  readonly volumeLots: number;
  readonly quoteAmount: number;
  readonly tradeCount: number;
}

const NO_TRADES = {
  openTicks: 0,
  highTicks: 0,
  lowTicks: 0,
  lastTicks: 0,
  volumeLots: 0,
  quoteAmount: 0,
  tradeCount: 0,
};

/** Members of all tickers, in the short form and in the full one. */
export interface TickerFigures {
  readonly mini: {
    readonly openPrice: string;
    readonly highPrice: string;
    readonly lowPrice: string;
    readonly lastPrice: string;
    readonly volume: string;
    readonly quoteVolume: string;
    readonly openTime: number;
    readonly closeTime: number;
    readonly firstId: number;
    readonly lastId: number;
    readonly count: number;
  };
  readonly change: {
    readonly priceChange: string;
    readonly priceChangePercent: string;
    readonly weightedAvgPrice: string;
  };
}

function figuresOf(market: Market, stretch: Stretch): TickerFigures {
  const { openTicks, lastTicks, tradeCount } = stretch;
  const [firstId, lastId] = stretch.tradeIds;
  const changeTicks = lastTicks - openTicks;
  const percent = openTicks === 0 ? 0 : (100 * changeTicks) / openTicks;
  return {
    mini: {
      openPrice: market.price(openTicks),
      highPrice: market.price(stretch.highTicks),
      lowPrice: market.price(stretch.lowTicks),
      lastPrice: market.price(lastTicks),
      volume: market.quantity(stretch.volumeLots),
      quoteVolume: writeAmount(market.quote, stretch.quoteAmount),
      openTime: stretch.openTime,
      closeTime: stretch.closeTime,
      firstId,
      lastId,
      count: tradeCount,
    },
    change: {
      priceChange: `${changeTicks < 0 ? "-" : ""}${market.price(Math.abs(changeTicks))}`,
      priceChangePercent: percent.toFixed(3),
      weightedAvgPrice: averagePrice(market, stretch),
    },
  };
}

/** Ticker of the last 24 hours, with the present best prices. */
export interface DayTicker extends TickerFigures {
  readonly now: {
    readonly prevClosePrice: string;
    readonly lastQty: string;
    readonly bidPrice: string;
    readonly bidQty: string;
    readonly askPrice: string;
    readonly askQty: string;
  };
}

/** Reads a market's last 24 hours. @param known its ticker, if it was read before */
export async function readDayTicker(exchange: Exchange, market: Market, known?: Ticker): Promise<DayTicker> {
  const { marketId } = market;
  const [{ tickers }, last] = await Promise.all([
    known === undefined ? exchange.query(ANONYMOUS, "exchange.tickers", { marketId }) : { tickers: [known] },
    lastTrade(exchange, market),
  ]);
  const day = tickers[0] ?? NOTHING;
  const closeTime = Math.floor(exchange.nowMs());
  const openTime = closeTime - DAY_MS;
  const range = { fromUs: openTime * 1_000, toUs: (closeTime + 1) * 1_000 };
  const tradeIds = await tradeIdsIn(exchange, market, day.tradeCount, range);
  return {
    ...figuresOf(market, { ...day, openTime, closeTime, tradeIds }),
    now: {
      prevClosePrice: market.price(day.openTicks),
      lastQty: market.quantity(last?.quantityLots ?? 0),
      bidPrice: market.price(day.bidPriceTicks),
      bidQty: market.quantity(day.bidQuantityLots),
      askPrice: market.price(day.offerPriceTicks),
      askQty: market.quantity(day.offerQuantityLots),
    },
  };
}

const NOTHING = {
  ...NO_TRADES,
  bidPriceTicks: 0,
  bidQuantityLots: 0,
  offerPriceTicks: 0,
  offerQuantityLots: 0,
};

/** `GET ticker/24hr`: the full form, or the short one with `type=MINI`. */
export function dayTickers(request: BinanceRequest): Promise<object> {
  return answerTickers(request, (market) => readDayTicker(request.exchange, market));
}

/** `GET ticker`: the last minutes, hours or days, and the minute before them. */
export function windowTickers(request: BinanceRequest): Promise<object> {
  const windowMs = readWindow(request.parameters.text("windowSize"));
  return answerTickers(request, (market) => readWindowTicker(request.exchange, market, windowMs));
}

export function readWindowTicker(
  exchange: Exchange,
  market: Market,
  windowMs: number,
): Promise<TickerFigures> {
  const closeTime = Math.floor(exchange.nowMs());
  const openTime = closeTime - windowMs - ((closeTime - windowMs) % MINUTE_MS);
  return readFigures(exchange, market, openTime, closeTime);
}

/** `GET ticker/tradingDay`: the time since midnight in a time zone. */
export function tradingDayTickers(request: BinanceRequest): Promise<object> {
  const { exchange, parameters } = request;
  const offsetMs = readOffset(parameters.text("timeZone"));
  const day = KLINE_INTERVALS.get("1d")!;
  const openTime = day.beginOf(exchange.nowMs(), offsetMs);
  const closeTime = day.next(openTime, offsetMs) - 1;
  return answerTickers(request, (market) => readFigures(exchange, market, openTime, closeTime));
}

const INVALID_TYPE = new BinanceError(-1139, "Invalid ticker type.");

async function answerTickers(
  request: BinanceRequest,
  read: (market: Market) => Promise<TickerFigures & Partial<DayTicker>>,
): Promise<object> {
  const isMini = request.parameters.choice("type", { FULL: false, MINI: true }, INVALID_TYPE) ?? false;
  return ofSymbols(request, async (symbol, market) => {
    const { mini, change, now } = await read(market);
    return isMini ? { symbol, ...mini } : { symbol, ...mini, ...change, ...now };
  });
}

/** Reads the figures of an interval of whole minutes as one long kline. */
async function readFigures(
  exchange: Exchange,
  market: Market,
  openTime: number,
  closeTime: number,
): Promise<TickerFigures> {
  const interval: KlineInterval = {
    name: "window",
    candles: "minute",
    beginOf: () => openTime,
    next: () => closeTime + 1,
  };
  const wanted = { market, interval, offsetMs: 0, limit: 1, startMs: openTime, endMs: closeTime + 1 };
  const [kline] = await readKlines(exchange, wanted);
  const range = { fromUs: openTime * 1_000, toUs: (closeTime + 1) * 1_000 };
  const tradeIds = await tradeIdsIn(exchange, market, kline?.tradeCount ?? 0, range);
  const traded = kline === undefined ? NO_TRADES : { ...kline, lastTicks: kline.closeTicks };
  return figuresOf(market, { ...traded, openTime, closeTime, tradeIds });
}

/** Greatest count of each unit, and the unit in milliseconds. */
const UNITS: Readonly<Record<string, readonly [max: number, ms: number]>> = {
  m: [59, MINUTE_MS],
  h: [23, 60 * MINUTE_MS],
  d: [7, DAY_MS],
};

/** Parses `15m`, `4h` or `7d`. */
function readWindow(text = "1d"): number {
  const [, count, unit] = /^([1-9]\d?)([mhd])$/.exec(text) ?? [];
  const [max, ms] = UNITS[unit ?? ""] ?? [0, 0];
  if (Number(count) <= max) return Number(count) * ms;
  throw illegal("windowSize", "1m to 59m, 1h to 23h, 1d to 7d");
}
