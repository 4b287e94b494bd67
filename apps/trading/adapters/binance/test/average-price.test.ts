import { Market } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { averagePrice } from "../markets/market-data.ts";

const asset = (assetId: number, code: string, decimals: number): ConstructorParameters<typeof Market>[1] =>
  ({ assetId, code, decimals }) as ConstructorParameters<typeof Market>[1];

function market(lotSize: number, tickSize: number): Market {
  const terms = { marketId: 1, symbol: "COIN-USD", baseAssetId: 1, quoteAssetId: 2, lotSize, tickSize };
  return new Market(
    terms as ConstructorParameters<typeof Market>[0],
    asset(1, "COIN", 2),
    asset(2, "USD", 2),
  );
}

test("an average lies between the prices of the book", () => {
  // 100 coins at 0.01 each and 100 at 0.02 cost 3.00 in total.
  expect(averagePrice(market(100, 1), { volumeLots: 200, quoteAmount: 300 })).toBe("0.01500000");
  // Three lots of a hundredth of a coin cost 10.00 in total.
  expect(averagePrice(market(1, 1), { volumeLots: 3, quoteAmount: 1_000 })).toBe("333.33333333");
});

test("an average of nothing is zero", () => {
  expect(averagePrice(market(100, 1), { volumeLots: 0, quoteAmount: 0 })).toBe("0.00000000");
});
