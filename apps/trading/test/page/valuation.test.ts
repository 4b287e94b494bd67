import { expect, test } from "vitest";
import { valuationOf } from "../../page/trade/account/valuation.ts";

const [USD, BTC, ETH, AAPL, DOGE] = [1, 2, 3, 4, 5];
const markets = [
  { baseAssetId: DOGE, quoteAssetId: ETH, rate: 2 },
  { baseAssetId: ETH, quoteAssetId: BTC, rate: 0.5 },
  { baseAssetId: BTC, quoteAssetId: USD, rate: 100 },
];
const balance = (assetId: number, free: number, held = 0) => ({ assetId, free, held });

test("free and held balances count at the price of their market, in either direction", () => {
  const balances = [balance(USD, 300), balance(BTC, 1, 1)];
  expect(valuationOf(balances, markets, USD)).toEqual({ amount: 500, unpricedAssetIds: [] });
  expect(valuationOf(balances, markets, BTC)).toEqual({ amount: 5, unpricedAssetIds: [] });
});

test("an asset is priced through one other asset, unless it has a direct market", () => {
  expect(valuationOf([balance(ETH, 4)], markets, USD).amount).toBe(200);
  const direct = { baseAssetId: ETH, quoteAssetId: USD, rate: 60 };
  expect(valuationOf([balance(ETH, 4)], [...markets, direct], USD).amount).toBe(240);
});

test("assets without a price are named, if the account has any", () => {
  const balances = [balance(USD, 7), balance(AAPL, 0), balance(DOGE, 9)];
  expect(valuationOf(balances, markets, USD)).toEqual({ amount: 7, unpricedAssetIds: [DOGE] });
});
