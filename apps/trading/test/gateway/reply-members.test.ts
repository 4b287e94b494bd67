import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { MARKET_RULES } from "../../testing/busy-market.ts";
import { type ExchangeInMemory, startExchangeInMemory } from "../exchange-in-memory.ts";
import { type Ask, askOver, TRANSPORTS } from "./orders-over-json.ts";

const IN_DECIMALS = { market: "BTC-USD", price: "60000", quantity: "0.01" };
const IN_TICKS = { marketId: 1, priceTicks: 60_000, quantityLots: 1 };

let exchange: ExchangeInMemory;
let ask: Ask;
afterEach(() => exchange.gateway.close());

describe.each(TRANSPORTS)("over %s", (transport) => {
  beforeEach(async () => {
    exchange = await startExchangeInMemory(7);
    ask = await askOver(transport, exchange);
  });

  test.each([IN_DECIMALS, IN_TICKS])(
    "a rejected replacement of %j has a code and a sentence",
    async (terms) => {
      await ask("place-order", { ...IN_TICKS, accountId: 3, side: "sell" });
      const bid = { accountId: 2, side: "buy", postOnly: true };
      const { orderId } = await ask("place-order", { ...bid, ...IN_TICKS, priceTicks: 59_000 });
      const replaced = await ask("replace-order", {
        ...bid,
        ...terms,
        cancelOrderId: orderId,
        ifCancelFails: "stop",
      });
      const detail = expect.stringContaining("would trade immediately at 60000");
      expect(replaced).toMatchObject({
        placedRejection: 109,
        placedProblem: { code: "POST_ONLY_WOULD_TRADE", detail },
      });
    },
  );

  test("only the rejected side of a quote has a problem", async () => {
    const sides = { bidPrice: "60000", bidQuantity: "100", offerPrice: "61000", offerQuantity: "1" };
    const quoted = await ask("place-quote", { accountId: 2, market: "BTC-USD", ...sides });
    expect(quoted).toMatchObject({ bidProblem: { code: "INSUFFICIENT_FUNDS" }, offerRejection: 0 });
    expect(quoted).not.toHaveProperty("offerProblem");
  });

  test("a market names the steps of its prices and quantities", async () => {
    const steps = { priceStep: "1.00", quantityStep: "0.01" };
    expect(await ask("market", { market: "BTC-USD" })).toMatchObject(steps);
    const terms = { baseAssetId: 2, quoteAssetId: 1, feeAccountId: 1, lotSize: 10_000_000, tickSize: 1 };
    await ask("create-market", { ...MARKET_RULES, ...terms, symbol: "NEW" });
    const { markets } = await ask("markets", { decimals: true });
    expect(markets).toMatchObject([steps, { priceStep: "0.10", quantityStep: "0.1" }]);
  });

  test("decimals: false gives a reply in the contract's numbers, whatever the request's form", async () => {
    const plain = await ask("market", { marketId: 1 });
    expect(await ask("market", { marketId: 1, decimals: false })).toEqual(plain);
    expect(await ask("market", { market: "BTC-USD", decimals: false })).toEqual(plain);
    expect(await ask("market", { marketId: 1, decimals: "no" })).toMatchObject({ expected: "true or false" });
  });

  test.each(["1+2", "1,500", "1k"])("the quantity %j is refused", async (quantity) => {
    const refused = await ask("place-order", { ...IN_DECIMALS, accountId: 2, side: "buy", quantity });
    expect(refused).toMatchObject({
      field: "quantity",
      detail: expect.stringMatching(/is not an amount|can be 1.500 or 1500/),
    });
  });
});

test.each([
  ["bid", { side: "buy", price: "60000" }],
  ["offer", { side: "sell", price: "61000" }],
])("the problem of a quote's %s is the one that such an order gets", async (side, terms) => {
  exchange = await startExchangeInMemory(7);
  ask = await askOver("HTTP", exchange);
  const own = { accountId: 2, market: "BTC-USD" };
  const sides = { bidPrice: "60000", bidQuantity: "100", offerPrice: "61000", offerQuantity: "100" };
  const quoted = await ask("place-quote", { ...own, ...sides });
  expect(quoted[`${side}Problem`]).toEqual(await ask("place-order", { ...own, ...terms, quantity: "100" }));
});
