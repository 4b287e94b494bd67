import type { exchange } from "../../../client/index.ts";
import type { SeriesMarker, UTCTimestamp } from "lightweight-charts";
import type { Candle } from "./candles.ts";

interface OwnFill {
  readonly timeUs: number;
  readonly side: exchange.Side;
}

/** Creates arrows at the candles with the account's trades: below for purchases, above for sales. */
export function fillMarks(
  fills: readonly OwnFill[],
  candles: readonly Candle[],
  color: string,
): SeriesMarker<UTCTimestamp>[] {
  const marks = new Map<string, SeriesMarker<UTCTimestamp>>();
  for (const { timeUs, side } of fills) {
    const candle = candles.findLast(({ time }) => time <= timeUs / 1_000_000);
    if (candle === undefined) continue; // The trade is older than the chart.
    const time = candle.time as UTCTimestamp;
    marks.set(
      `${time} ${side}`,
      side === "buy"
        ? { time, color, position: "belowBar", shape: "arrowUp" }
        : { time, color, position: "aboveBar", shape: "arrowDown" },
    );
  }
  return [...marks.values()].toSorted((one, other) => one.time - other.time);
}
