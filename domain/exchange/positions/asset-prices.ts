import type { History } from "../../contract/projection.ts";
import { Candles } from "../history/candles.ts";
import { MarketHistory, type MarketTermsRow } from "../history/market-history.ts";
import { candleUnitsOf } from "../history/market-units.ts";
import { proportionOf } from "./position.ts";

/** Lots whose price stands for that of one lot, if that is no whole amount. */
const FRACTION_LOTS = 1_000_000;

/** Exchange of one asset for another one at a market. */
interface Step {
  readonly fromAssetId: number;
  readonly toAssetId: number;
  readonly marketId: number;
  readonly terms: MarketTermsRow;
}

/**
 * Converts an amount, in minor units, at the last prices before a full hour; undefined if there was no trade yet.
 */
export type Conversion = (amount: number, hourUs: number) => number | undefined;

/** Prices of assets in each other, from the trades of all markets, delisted ones too. For queries only. */
export class AssetPrices {
  private readonly candles: Candles;
  private readonly markets: MarketHistory;

  constructor(history: History) {
    this.candles = new Candles(history);
    this.markets = new MarketHistory(history);
  }

  /** True if a market trades the asset. */
  isTraded(assetId: number): boolean {
    return this.steps().some(({ toAssetId }) => toAssetId === assetId);
  }

  /** Finds the way from each asset to another one: by a market of both, or else by two markets. */
  conversionsTo(assetId: number): (fromAssetId: number) => Conversion {
    const steps = this.steps();
    const last = steps.filter(({ toAssetId }) => toAssetId === assetId);
    return (fromAssetId) => {
      if (fromAssetId === assetId) return (amount) => amount;
      const direct = last.filter((step) => step.fromAssetId === fromAssetId).map((step) => [step]);
      const further = steps
        .filter((step) => step.fromAssetId === fromAssetId && step.toAssetId !== assetId)
        .flatMap((first) =>
          last.filter((step) => step.fromAssetId === first.toAssetId).map((step) => [first, step]),
        );
      const ways = [...direct, ...further];
      return (amount, hourUs) => {
        for (const way of ways) {
          const worth = this.follow(way, amount, hourUs);
          if (worth !== undefined) return worth;
        }
        return undefined;
      };
    };
  }

  /** Lists both directions of each market, the newest market first. */
  private steps(): Step[] {
    return [...this.markets.all()].reverse().flatMap(({ marketId, ...terms }) => {
      const { baseAssetId, quoteAssetId } = terms;
      return [
        { fromAssetId: baseAssetId, toAssetId: quoteAssetId, marketId, terms },
        { fromAssetId: quoteAssetId, toAssetId: baseAssetId, marketId, terms },
      ];
    });
  }

  private follow(way: readonly Step[], amount: number, hourUs: number): number | undefined {
    let worth = amount;
    for (const { fromAssetId, marketId, terms } of way) {
      const priceTicks = this.candles.closeBefore(marketId, hourUs);
      if (priceTicks === undefined) return undefined;
      const units = candleUnitsOf(terms);
      // A price in later units of the market may be a fraction of a tick.
      const lots = Number.isInteger(priceTicks) ? 1 : FRACTION_LOTS;
      const [price, quantity] = [Math.round(priceTicks * units.tickSize * lots), units.lotSize * lots];
      const isSale = fromAssetId === terms.baseAssetId;
      worth = isSale ? proportionOf(price, worth, quantity) : proportionOf(quantity, worth, price);
    }
    return worth;
  }
}
