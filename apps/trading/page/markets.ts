import type { LockstepClient, MarketTerms } from "../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { MarketUnits } from "./market-units.ts";
import { allMarkets } from "../client/market-lists.ts";

export interface Market extends MarketTerms {
  readonly units: MarketUnits;
}

/** Most markets that a list shows, and whose state the page loads in advance. The search finds the others. */
export const SHOWN_MARKETS_MAX = 200;

export const markets: Signal<readonly Market[]> = signal([]);

/** True for the market of a screen that was open during its delisting. */
export const isDelisted = (marketId: number): boolean =>
  !markets.value.some((market) => market.marketId === marketId);

/** Loads the markets with the page's reference data. @returns a function that publishes them once the assets are known */
export async function loadMarkets(client: LockstepClient): Promise<() => void> {
  const list = await allMarkets(client);
  return () => {
    const byId = assets.peek();
    markets.value = list.flatMap((market) => {
      const [base, quote] = [byId.get(market.baseAssetId), byId.get(market.quoteAssetId)];
      if (!base || !quote) return []; // It came or went between the two queries.
      return { ...market, units: new MarketUnits(market, base, quote) };
    });
  };
}
