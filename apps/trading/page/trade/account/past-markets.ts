import type { Asset, exchangeHistory, MarketTerms } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import type { Fill } from "../../own-account.ts";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { markets } from "../../markets.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { MarketUnits } from "../../market-units.ts";

type Terms = exchangeHistory.FormerMarketList["markets"][number];

/** A listed or delisted market, as far as rows of the past need it. */
export interface PastMarket extends Terms {
  readonly units: MarketUnits;
}

/** Rows of a full page of delisted markets. */
const PAGE_ROWS = 1_000;

const delisted: Signal<readonly PastMarket[]> = signal([]);
const retired = new Map<number, Asset>();
const assetOf = (id: number): Asset | undefined => assets.peek().get(id) ?? retired.get(id);

/** Returns a function that finds the markets of rows, and loads the delisted markets if a row needs one. */
export function usePastMarkets(
  rows: readonly { readonly marketId: number }[],
): (marketId: number) => PastMarket | undefined {
  const all = [...markets.value, ...delisted.value];
  const find = (id: number): PastMarket | undefined => all.find(({ marketId }) => marketId === id);
  const missingId = rows.find(({ marketId }) => find(marketId) === undefined)?.marketId;
  const from = client.value;
  useEffect(() => {
    if (missingId === undefined || from === undefined) return;
    void keepTrying(from, async () => {
      let list = await from.query("exchange.former-markets", {});
      if (list.markets.length === PAGE_ROWS && missingId < list.markets[0]!.marketId) {
        list = await from.query("exchange.former-markets", { beforeId: missingId + 1 });
      }
      for (const asset of list.retiredAssets ?? []) retired.set(asset.assetId, asset);
      const known = new Set(delisted.peek().map(({ marketId }) => marketId));
      const added = list.markets.filter(
        (each) =>
          !known.has(each.marketId) &&
          each.tickSize > 0 &&
          assetOf(each.baseAssetId) &&
          assetOf(each.quoteAssetId),
      );
      delisted.value = [...delisted.peek(), ...added.map(withUnits)];
    });
  }, [missingId, from]);
  return find;
}

/** Formats the exact price and quantity of a fill, which may be from before a change of its market's units. */
export function fillTexts(
  fill: Fill,
  market: PastMarket,
): { readonly price: string; readonly quantity: string } {
  const { tradedTickSize: tickSize, tradedLotSize: lotSize } = fill;
  const { units } =
    tickSize === undefined || lotSize === undefined ? market : withUnits({ ...market, tickSize, lotSize });
  return {
    price: units.priceText(fill.tradedTickCount ?? fill.priceTicks),
    quantity: units.quantityText(fill.tradedLotCount ?? fill.quantityLots),
  };
}

function withUnits(terms: Terms): PastMarket {
  const [base, quote] = [terms.baseAssetId, terms.quoteAssetId].map(assetOf);
  return { ...terms, units: new MarketUnits(terms as MarketTerms, base!, quote!) };
}
