import type { Candle } from "./candles.ts";

/** Value of an indicator for each candle; undefined while there are too few candles before it. */
export type IndicatorValues = readonly (number | undefined)[];

const DAY_S = 86_400;

/** Averages the closing prices of the last `length` candles. */
export function movingAverage(candles: readonly Candle[], length: number): IndicatorValues {
  let sum = 0;
  return candles.map(({ close }, at) => {
    sum += close - (candles[at - length]?.close ?? 0);
    return at + 1 < length ? undefined : sum / length;
  });
}

/** Band around the moving average, at a distance of some standard deviations of the closing prices. */
export function bollingerBand(
  candles: readonly Candle[],
  length: number,
  deviations: number,
): { readonly upper: IndicatorValues; readonly lower: IndicatorValues } {
  const averages = movingAverage(candles, length);
  const distances = averages.map((average, at) => {
    if (average === undefined) return undefined;
    let squares = 0;
    for (const { close } of candles.slice(at + 1 - length, at + 1)) squares += (close - average) ** 2;
    return deviations * Math.sqrt(squares / length);
  });
  const shifted = (sign: 1 | -1): IndicatorValues =>
    averages.map((average, at) => (average === undefined ? undefined : average + sign * distances[at]!));
  return { upper: shifted(1), lower: shifted(-1) };
}

/** Volume-weighted average price (VWAP) since midnight UTC, from each candle's mean of high, low and close. */
export function volumeWeightedPrice(candles: readonly Candle[]): IndicatorValues {
  let [day, amount, volume] = [-1, 0, 0];
  return candles.map((candle) => {
    const candleDay = Math.floor(candle.time / DAY_S);
    if (candleDay !== day) [day, amount, volume] = [candleDay, 0, 0];
    amount += ((candle.high + candle.low + candle.close) / 3) * candle.volume;
    volume += candle.volume;
    return volume === 0 ? undefined : amount / volume;
  });
}

/**
 * Relative strength index (RSI) from 0 to 100: the share of gains in all changes of the closing price, smoothed as
 * J. Welles Wilder does.
 */
export function relativeStrength(candles: readonly Candle[], length: number): IndicatorValues {
  let [gain, loss] = [0, 0];
  return candles.map(({ close }, at) => {
    if (at === 0) return undefined;
    const change = close - candles[at - 1]!.close;
    // The first value is a plain average; later ones keep a part of the value before.
    const kept = at <= length ? 1 : (length - 1) / length;
    gain = gain * kept + Math.max(0, change) / length;
    loss = loss * kept + Math.max(0, -change) / length;
    if (at < length) return undefined;
    return gain + loss === 0 ? 50 : (100 * gain) / (gain + loss);
  });
}
