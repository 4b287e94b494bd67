import { type exchangeHistory, type Market, writeAmount } from "@lockstep/trading/client";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { BinanceError, illegal } from "../requests/binance-error.ts";
import type { Exchange } from "../exchange.ts";
import { timeRange } from "../account/history-rows.ts";
import { KLINE_INTERVALS, type KlineInterval } from "./kline-intervals.ts";

type Candle = exchangeHistory.CandleList["candles"][number];

const PAGE_ROWS = 1_000;
const MINUTES_OFFSET_MAX = 14 * 60;
const DAY_MS = 86_400_000;
/** Later than any trade. */
const TIME_US_MAX = 2 ** 52;

/** Prices of a time interval. Without trades, they equal the last price before it. */
export interface Kline {
  readonly beginMs: number;
  /** The interval's last millisecond. */
  readonly endMs: number;
  readonly openTicks: number;
  readonly highTicks: number;
  readonly lowTicks: number;
  readonly closeTicks: number;
  readonly volumeLots: number;
  readonly quoteAmount: number;
  readonly tradeCount: number;
  /** Quantity and amount that takers bought; undefined if a part of it was not counted. */
  readonly boughtLots: number | undefined;
  readonly boughtAmount: number | undefined;
}

/** `GET klines` */
export async function klines({ exchange, parameters }: BinanceRequest): Promise<readonly unknown[]> {
  const symbol = parameters.required("symbol");
  const market = await exchange.marketOfHistory(symbol);
  const interval = KLINE_INTERVALS.get(parameters.required("interval"));
  if (interval === undefined) throw new BinanceError(-1120, "Invalid interval.");
  const offsetMs = readOffset(parameters.text("timeZone"));
  const limit = parameters.limit(500, 1_000);
  const { fromUs, toUs = Infinity } = timeRange(parameters);
  const endMs = Math.min(toUs / 1_000, exchange.nowMs() + 1);
  const wanted = { market, interval, offsetMs, limit, endMs };
  const found = await readKlines(
    exchange,
    fromUs === undefined ? wanted : { ...wanted, startMs: fromUs / 1_000 },
  );
  return found.map((kline) => [
    kline.beginMs,
    market.price(kline.openTicks),
    market.price(kline.highTicks),
    market.price(kline.lowTicks),
    market.price(kline.closeTicks),
    market.quantity(kline.volumeLots),
    kline.endMs,
    writeAmount(market.quote, kline.quoteAmount),
    kline.tradeCount,
    ...boughtOf(kline, market),
    "0",
  ]);
}

/** Formats quantity and amount that takers bought; null if the history does not know them. */
export function boughtOf({ boughtLots, boughtAmount }: Kline, market: Market): readonly (string | null)[] {
  return [
    boughtLots === undefined ? null : market.quantity(boughtLots),
    boughtAmount === undefined ? null : writeAmount(market.quote, boughtAmount),
  ];
}

/** Parses a time zone offset, such as `+02:00`, `-7` or `5:45`, into milliseconds east of UTC. */
export function readOffset(text = "0"): number {
  const match = /^([+-]?)(\d{1,2})(?::(\d{2}))?$/.exec(text);
  const minutes = match === null ? NaN : Number(match[2]) * 60 + Number(match[3] ?? 0);
  if (!(minutes <= MINUTES_OFFSET_MAX) || minutes % 15 !== 0) throw illegal("timeZone", "-12:00 to +14:00");
  return (match![1] === "-" ? -minutes : minutes) * 60_000;
}

export interface KlinesWanted {
  readonly market: Market;
  readonly interval: KlineInterval;
  readonly offsetMs: number;
  readonly limit: number;
  /** Selects the first klines that begin at this time or later; if absent, the last ones. */
  readonly startMs?: number;
  /** Klines begin before this time. */
  readonly endMs: number;
}

export async function readKlines(exchange: Exchange, wanted: KlinesWanted): Promise<Kline[]> {
  const { market, interval, offsetMs } = wanted;
  const begins = await beginsOf(exchange, wanted);
  if (begins.length === 0) return [];
  const fromMs = begins[0]!;
  const candles = await readCandles(exchange, wanted, fromMs, interval.next(begins.at(-1)!, offsetMs));
  let closeTicks = await closeBefore(exchange, market, fromMs);
  const found: Kline[] = [];
  let at = candles.length - 1; // The newest come first.
  for (const beginMs of begins) {
    const nextMs = interval.next(beginMs, offsetMs);
    const within: Candle[] = [];
    for (; at >= 0 && candles[at]!.beginsUs < nextMs * 1_000; at--) within.push(candles[at]!);
    if (within.length === 0 && closeTicks === undefined) continue; // The interval is before the market's first trade.
    const kline = joined(within, closeTicks!);
    closeTicks = kline.closeTicks;
    found.push({ beginMs, endMs: nextMs - 1, ...kline });
  }
  return found;
}

/** Lists the beginnings of the wanted klines, as far as the market can have had trades. */
async function beginsOf(exchange: Exchange, wanted: KlinesWanted): Promise<number[]> {
  const { market, interval, offsetMs, limit, startMs, endMs } = wanted;
  const begins: number[] = [];
  if (startMs === undefined) {
    for (let beginMs = interval.beginOf(endMs - 1, offsetMs); begins.length < limit && beginMs >= 0;) {
      begins.unshift(beginMs);
      beginMs = interval.beginOf(beginMs - 1, offsetMs);
    }
    return begins;
  }
  const hadTrades = (await closeBefore(exchange, market, startMs)) !== undefined;
  const tradedMs = hadTrades ? startMs : await firstTradeFrom(exchange, market, startMs);
  if (tradedMs === undefined) return [];
  let beginMs = interval.beginOf(tradedMs, offsetMs);
  if (beginMs < startMs) beginMs = interval.next(beginMs, offsetMs);
  for (; begins.length < limit && beginMs < endMs; beginMs = interval.next(beginMs, offsetMs)) {
    begins.push(beginMs);
  }
  return begins;
}

/** Reads candles, newest first. */
async function readCandles(
  exchange: Exchange,
  { market, interval, offsetMs }: KlinesWanted,
  fromMs: number,
  toMs: number,
): Promise<Candle[]> {
  const candles: Candle[] = [];
  for (let toUs = toMs * 1_000; ;) {
    const page = await exchange.query(ANONYMOUS, "exchange.candles", {
      marketId: market.marketId,
      interval: interval.candles,
      pageSize: PAGE_ROWS,
      fromUs: fromMs * 1_000,
      toUs,
      ...(offsetMs === 0 ? {} : { utcOffsetMinutes: offsetMs / 60_000 }),
    });
    candles.push(...page.candles);
    if (page.candles.length < PAGE_ROWS) return candles;
    toUs = page.candles.at(-1)!.beginsUs;
  }
}

/** Returns the last price before a moment; undefined if there was no trade. */
async function closeBefore(
  exchange: Exchange,
  { marketId }: Market,
  timeMs: number,
): Promise<number | undefined> {
  // The history removes candles of seconds after a while and keeps those of days.
  for (const [interval, toMs] of [
    ["second", timeMs],
    ["day", timeMs - (timeMs % DAY_MS)],
  ] as const) {
    const before = { marketId, interval, pageSize: 1, toUs: toMs * 1_000 };
    const [last] = (await exchange.query(ANONYMOUS, "exchange.candles", before)).candles;
    if (last !== undefined) return last.closeTicks;
  }
  return undefined;
}

/** Finds the second of the first trade from a moment on: its month, then its day, its hour, and so on. */
async function firstTradeFrom(
  exchange: Exchange,
  { marketId }: Market,
  timeMs: number,
): Promise<number | undefined> {
  let fromUs = 0; // No trade happened before this time.
  let toUs = TIME_US_MAX;
  for (const interval of ["month", "day", "hour", "minute", "second"] as const) {
    const query = { marketId, interval, pageSize: PAGE_ROWS, fromUs, toUs };
    const { candles } = await exchange.query(ANONYMOUS, "exchange.candles", query);
    if (candles.length === 0 && interval === "second") break; // The history removes candles of seconds after a while.
    if (candles.length === 0) return undefined;
    fromUs = candles.at(-1)!.beginsUs;
    toUs = candles.at(-2)?.beginsUs ?? toUs;
  }
  return Math.max(fromUs / 1_000, timeMs);
}

function joined(candles: readonly Candle[], before: number): Omit<Kline, "beginMs" | "endMs"> {
  const sum = (read: (candle: Candle) => number): number =>
    candles.reduce((total, candle) => total + read(candle), 0);
  const isCounted = candles.every(({ boughtLots }) => boughtLots !== undefined);
  return {
    openTicks: candles[0]?.openTicks ?? before,
    highTicks: candles.length === 0 ? before : Math.max(...candles.map(({ highTicks }) => highTicks)),
    lowTicks: candles.length === 0 ? before : Math.min(...candles.map(({ lowTicks }) => lowTicks)),
    closeTicks: candles.at(-1)?.closeTicks ?? before,
    volumeLots: sum(({ volumeLots }) => volumeLots),
    quoteAmount: sum(({ quoteAmount }) => quoteAmount),
    tradeCount: sum(({ tradeCount }) => tradeCount),
    boughtLots: isCounted ? sum(({ boughtLots }) => boughtLots!) : undefined,
    boughtAmount: isCounted ? sum(({ boughtAmount }) => boughtAmount!) : undefined,
  };
}
