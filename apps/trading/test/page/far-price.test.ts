import type { MarketTerms } from "../../client/index.ts";
import { expect, test } from "vitest";
import type { Market } from "../../page/markets.ts";
import { checkOrder } from "../../page/trade/ticket/order-check.ts";
import type { DraftValues } from "../../page/trade/ticket/order-draft.ts";
import { farPriceText } from "../../page/trade/ticket/far-price.ts";
import { MarketUnits } from "../../page/market-units.ts";

const terms = {
  minimumQuantityLots: 1,
  maximumQuantityLots: 99,
  maximumNotional: 1e9,
  lotSize: 1,
  tickSize: 1,
};
const assets = [
  { assetId: 2, code: "AAPL", decimals: 0 },
  { assetId: 1, code: "USD", decimals: 2 },
] as const;
const market = {
  ...terms,
  units: new MarketUnits(terms as MarketTerms, ...assets),
} as unknown as Market;
const levels = [
  { priceTicks: 100_00, quantityLots: 5, orderCount: 1 },
  { priceTicks: 140_00, quantityLots: 5, orderCount: 1 },
];

function textOf(values: Partial<DraftValues>): string | undefined {
  const draft = { side: "buy", type: "limit", waiting: "stop", texts: {}, ...values } as DraftValues;
  const prices = { levels, lastTicks: 99_00 };
  return farPriceText(draft, checkOrder(draft, market, prices), prices, market);
}

test("an order that pays much more than the market asks is doubtful, and so is one that waits far away", () => {
  const limit = (price: string): string | undefined => textOf({ texts: { price, quantity: "1" } });
  expect(limit("106")).toBe("The price is 6.0 % above the market's.");
  expect([limit("104"), limit("60")]).toEqual([undefined, undefined]);
  expect(limit("10.40")).toBe("The price is 89.6 % below the market's.");
  expect(textOf({ side: "sell", type: "stop", texts: { trigger: "80", quantity: "1" } })).toBeUndefined();
  expect(textOf({ side: "sell", texts: { price: "90", quantity: "1" } })).toMatch(/10\.0 % below/);
});

test("a market order is doubtful when its average price in the book is far from the best one", () => {
  const buy = (quantity: string): string | undefined => textOf({ type: "market", texts: { quantity } });
  expect([buy("5"), buy("10")]).toEqual([undefined, "The price is 20.0 % above the market's."]);
});
