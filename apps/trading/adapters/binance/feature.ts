import { defineFeature, type Feature } from "@lockstep/host/feature";

/** The API of Binance Spot v3 in front of the exchange, so that existing bots trade here unmodified. */
export const binance: Feature<unknown, never> = defineFeature({
  name: "binance",
  needs: ["trading", "access"],
  // This API serves the same data without a key.
  publicChannels: ["book", "trades", "ticker", "candles", "markets"],
  async plugins() {
    const { ReferenceData } = await import("@lockstep/trading/markets/reference-data");
    const { binancePlugin } = await import("./binance-plugin.ts");
    return [binancePlugin((cluster) => new ReferenceData(cluster))];
  },
});
