import type { exchangeHistory } from "@lockstep/trading/client";

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** An interval of Binance's klines, and the history's candles that make up a kline. */
export interface KlineInterval {
  readonly name: string;
  readonly candles: exchangeHistory.CandleInterval;
  /** Beginning of the kline that contains a time. Days begin `offsetMs` before those of UTC. */
  beginOf(timeMs: number, offsetMs: number): number;
  /** Beginning of the next kline. */
  next(beginMs: number, offsetMs: number): number;
}

/** The first Monday after the epoch, which was a Thursday. */
const MONDAY = 4 * DAY;

function even(
  name: string,
  ms: number,
  candles: exchangeHistory.CandleInterval,
  originMs = 0,
): KlineInterval {
  return {
    name,
    candles,
    beginOf(timeMs, offsetMs) {
      const local = timeMs + offsetMs - originMs;
      return local - (((local % ms) + ms) % ms) - offsetMs + originMs;
    },
    next: (beginMs) => beginMs + ms,
  };
}

const months: KlineInterval = {
  name: "1M",
  candles: "month",
  beginOf: (timeMs, offsetMs) => monthBegin(timeMs, offsetMs, 0),
  next: (beginMs, offsetMs) => monthBegin(beginMs, offsetMs, 1),
};

function monthBegin(timeMs: number, offsetMs: number, later: number): number {
  const local = new Date(timeMs + offsetMs);
  return Date.UTC(local.getUTCFullYear(), local.getUTCMonth() + later) - offsetMs;
}

const ALL: readonly KlineInterval[] = [
  even("1s", SECOND, "second"),
  even("1m", MINUTE, "minute"),
  even("3m", 3 * MINUTE, "minute"),
  even("5m", 5 * MINUTE, "fiveMinutes"),
  even("15m", 15 * MINUTE, "fifteenMinutes"),
  even("30m", 30 * MINUTE, "fifteenMinutes"),
  even("1h", HOUR, "hour"),
  even("2h", 2 * HOUR, "hour"),
  even("4h", 4 * HOUR, "fourHours"),
  even("6h", 6 * HOUR, "hour"),
  even("8h", 8 * HOUR, "fourHours"),
  even("12h", 12 * HOUR, "fourHours"),
  even("1d", DAY, "day"),
  even("3d", 3 * DAY, "day"),
  even("1w", 7 * DAY, "week", MONDAY),
  months,
];

/** Intervals by name: `1m` is a minute and `1M` a month. */
export const KLINE_INTERVALS: ReadonlyMap<string, KlineInterval> = new Map(
  ALL.map((interval) => [interval.name, interval]),
);
