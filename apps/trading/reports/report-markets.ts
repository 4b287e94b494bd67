import { findAsset } from "@lockstep/host/features/balances/account-reports";
import type { Lookup } from "@lockstep/host/ports/reports";
import { Market, type MarketTerms } from "../client/market.ts";

/** Each market with its quote asset. Events of version 1 have no assets; version 2 publishes the markets again. */
export const QUOTE_ASSETS = `(
  SELECT market_id, max(quote_asset) AS quote_asset FROM exchange_market_added GROUP BY market_id)`;

/** Finds a market, also a delisted one. */
export async function findMarket(lookUp: Lookup, marketId: number): Promise<Market | undefined> {
  const terms =
    (await lookUp<MarketTerms>("exchange.market", { marketId })) ?? (await formerTerms(lookUp, marketId));
  if (terms === undefined) return undefined;
  const [base, quote] = [
    await findAsset(lookUp, terms.baseAssetId),
    await findAsset(lookUp, terms.quoteAssetId),
  ];
  return base && quote && new Market(terms, base, quote);
}

async function formerTerms(lookUp: Lookup, marketId: number): Promise<MarketTerms | undefined> {
  const page = await lookUp<{ markets: readonly MarketTerms[] }>("exchange.former-markets", {
    beforeId: marketId + 1,
  });
  return page?.markets.find((terms) => terms.marketId === marketId);
}
