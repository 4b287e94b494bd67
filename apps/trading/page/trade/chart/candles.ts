import type { LockstepApi } from "../../../client/index.ts";
import type { Trade } from "../market/market-feed.ts";

export type CandleInterval = LockstepApi["queries"]["exchange.candles"]["fields"]["interval"];

/** A candle in ticks and lots. Its time is its beginning, in seconds since 1970, and unique in the chart. */
export interface Candle {
  readonly time: number;
  open: number;
  high: number;
  low: number;
  close: number;
  volume: number;
}

/** Extent of a candle: a time interval, or a few trades, whatever time they take. */
export type Interval =
  | { readonly name: "trades"; readonly seconds: undefined; readonly text: string }
  | { readonly name: CandleInterval; readonly seconds: number; readonly text: string };

const TRADES_IN_CANDLE = 5;

export const INTERVALS: readonly Interval[] = [
  { name: "trades", seconds: undefined, text: "trades" },
  { name: "second", seconds: 1, text: "1s" },
  { name: "minute", seconds: 60, text: "1m" },
  { name: "fiveMinutes", seconds: 300, text: "5m" },
  { name: "fifteenMinutes", seconds: 900, text: "15m" },
  { name: "hour", seconds: 3_600, text: "1h" },
  { name: "fourHours", seconds: 14_400, text: "4h" },
  { name: "day", seconds: 86_400, text: "1d" },
];

/** Adds a trade to the last candle, or begins the next one. @returns the candle that contains it */
export function addToCandles(candles: Candle[], trade: Trade, { seconds }: Interval): Candle {
  const { priceTicks, quantityLots } = trade;
  const last = candles.at(-1);
  const time = seconds === undefined ? beginOfFew(trade, last) : beginOfTime(trade, seconds);
  if (last === undefined || last.time < time) {
    const fresh = {
      time,
      open: priceTicks,
      high: priceTicks,
      low: priceTicks,
      close: priceTicks,
      volume: quantityLots,
    };
    candles.push(fresh);
    return fresh;
  }
  last.high = Math.max(last.high, priceTicks);
  last.low = Math.min(last.low, priceTicks);
  last.close = priceTicks;
  last.volume += quantityLots;
  return last;
}

const beginOfTime = ({ timeUs }: Trade, seconds: number): number =>
  Math.floor(timeUs / 1_000_000 / seconds) * seconds;

/** Returns a new candle's beginning. Trades of the same moment may need two candles with different times. */
function beginOfFew({ tradeId, timeUs }: Trade, last: Candle | undefined): number {
  if (last === undefined) return timeUs / 1_000_000;
  const isFirst = Number(tradeId) % TRADES_IN_CANDLE === 1;
  return isFirst ? Math.max(timeUs / 1_000_000, last.time + 0.001) : last.time;
}

/**
 * Corrects the last candles by the history. Trades that arrived during the query may be in either or both:
 * their prices count anyway, and the next correction makes the volume right.
 *
 * @param told newest last
 * @returns new and changed candles
 */
export function correctCandles(candles: Candle[], told: readonly Candle[], isBehind: boolean): Candle[] {
  return told.flatMap((right) => {
    const own = candles.findLast(({ time }) => time <= right.time);
    if (own?.time !== right.time) {
      const place = own === undefined ? 0 : candles.indexOf(own) + 1;
      candles.splice(place, 0, right);
      return [right];
    }
    const isLast = own === candles.at(-1);
    const close = isLast && isBehind ? own.close : right.close;
    const corrected = {
      ...right,
      close,
      high: Math.max(right.high, own.high),
      low: Math.min(right.low, own.low),
    };
    const isSame = Object.entries(corrected).every(([name, value]) => own[name as keyof Candle] === value);
    Object.assign(own, corrected);
    return isSame ? [] : [own];
  });
}
