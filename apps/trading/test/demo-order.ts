/**
 * Creates an order of the developer in BTC-USD, where the demo's house offers from 65,010 and bids from 64,990 ticks.
 */
export function order(fields: object): Record<string, unknown> {
  return {
    accountId: 1,
    marketId: 2,
    side: "buy",
    type: "limit",
    timeInForce: "goodTillCancelled",
    selfTradePrevention: "cancelNewest",
    postOnly: false,
    priceTicks: 65_010,
    quantityLots: 3,
    ...fields,
  };
}
