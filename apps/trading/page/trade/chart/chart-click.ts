import type { ISeriesApi, MouseEventParams } from "lightweight-charts";
import type { Market } from "../../markets.ts";
import { draft } from "../ticket/order-draft.ts";
import type { Candle } from "./candles.ts";
import { chartTool, drawPoint } from "./drawings.ts";
import { timeAt } from "./drawn-lines.ts";

/** Draws with the chosen tool, or takes the clicked price into the order form. */
export function handleChartClick(
  { logical, paneIndex, point }: MouseEventParams,
  prices: ISeriesApi<"Candlestick">,
  candles: readonly Candle[],
  { marketId, units }: Market,
): void {
  const price = point === undefined ? null : prices.coordinateToPrice(point.y);
  if (price === null || paneIndex !== 0) return;
  const priceTicks = Math.max(1, Math.round(price));
  if (chartTool.peek() === "price") draft.takePrice(units.plainPrice(priceTicks));
  else drawPoint(marketId, { time: timeAt(logical ?? 0, candles), priceTicks });
}
