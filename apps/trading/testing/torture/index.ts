import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { ACCOUNT, ASSET } from "@lockstep/test-kit/torture/load/people";
import type { ProductLoad } from "@lockstep/test-kit/torture/load/script";
import { encodeRequest } from "../requests.ts";
import { TICK_SIZE, TradingScript } from "./trading-script.ts";

const market = encodeRequest("CreateMarket", {
  symbol: "BASE-QUOTE",
  baseAssetId: ASSET.base,
  quoteAssetId: ASSET.quote,
  feeAccountId: ACCOUNT.house,
  lotSize: 1,
  tickSize: TICK_SIZE,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000_000,
  minimumNotional: 0,
  maximumNotional: 1_000_000_000,
  openOrdersMax: 10_000,
  makerFeePpm: 0,
  takerFeePpm: 0,
});

/** Traders in one market. */
export const load: ProductLoad = {
  contract: exchangeContract,
  setup: [market],
  newScript: () => new TradingScript(),
};
