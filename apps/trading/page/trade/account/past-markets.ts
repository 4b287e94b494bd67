import type { exchangeHistory, MarketTerms } from "../../../client/index.ts";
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

const delisted: Signal<readonly PastMarket[]> = signal([]);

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
      const { markets: former } = await from.query("exchange.former-markets", {});
      delisted.value = former.filter(({ tickSize }) => tickSize > 0).map(withUnits);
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
  const [base, quote] = [terms.baseAssetId, terms.quoteAssetId].map((id) => assets.peek().get(id)!);
  return { ...terms, units: new MarketUnits(terms as MarketTerms, base!, quote!) };
}
