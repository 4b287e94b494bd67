import { effect } from "@preact/signals";
import { type IPriceLine, type ISeriesApi, LineStyle } from "lightweight-charts";
import { look, styleColour } from "@lockstep/web/page/look/look.ts";
import type { Market } from "../../markets.ts";
import { positionIn } from "../account/own-positions.ts";
import { alerts } from "../background/price-alerts.ts";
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

/** Shows the average entry price of the account's position. @returns a function that ends it */
export function showEntryLine(prices: ISeriesApi<"Candlestick">, { marketId, units }: Market): () => void {
  return effect(() => {
    void look.value;
    const { quantity = 0, entryAmount = 0 } = positionIn(marketId) ?? {};
    if (quantity === 0) return undefined;
    const line = prices.createPriceLine({
      price: entryAmount / units.notional(1, Math.abs(quantity) / units.lotSize),
      title: quantity > 0 ? "Long entry" : "Short entry",
      color: styleColour("--text"),
      axisLabelTextColor: styleColour("--panel"),
      lineWidth: 1,
      lineStyle: LineStyle.Dashed,
    });
    return () => prices.removePriceLine(line);
  });
}

/** Shows a market's alerts in its chart. @returns a function that ends it */
export function showAlertLines(prices: ISeriesApi<"Candlestick">, marketId: number): () => void {
  return effect(() => {
    void look.value;
    const lines = alerts.value
      .filter((alert) => alert.marketId === marketId)
      .map(({ priceTicks }) =>
        prices.createPriceLine({
          price: priceTicks,
          title: "Alert",
          color: styleColour("--accent"),
          axisLabelTextColor: styleColour("--on-colour"),
          lineWidth: 1,
          lineStyle: LineStyle.SparseDotted,
        }),
      );
    return () => {
      for (const line of lines) prices.removePriceLine(line);
    };
  });
}
