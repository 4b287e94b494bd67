import { type IPriceLine, type ISeriesApi, LineStyle } from "lightweight-charts";
import { styleColour } from "@lockstep/web/page/look/look.ts";
import type { Candle } from "./candles.ts";

/** Line of the last trade's price. The library's own line has low contrast, and shows the last visible candle. */
export class LastPrice {
  private readonly line: IPriceLine;

  constructor(prices: ISeriesApi<"Candlestick">) {
    this.line = prices.createPriceLine({
      price: 0,
      lineWidth: 1,
      lineStyle: LineStyle.Dotted,
      axisLabelVisible: false,
    });
  }

  /** @param newest undefined before the first trade */
  mark(newest: Candle | undefined): void {
    if (newest === undefined) return;
    this.line.applyOptions({
      price: newest.close,
      color: styleColour(newest.close >= newest.open ? "--buy" : "--sell"),
      axisLabelTextColor: styleColour("--on-colour"),
      axisLabelVisible: true,
    });
  }
}
