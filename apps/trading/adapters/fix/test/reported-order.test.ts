import { Market, type MarketTerms } from "@lockstep/trading/client";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { FixMessage } from "../codec/message.ts";
import { MessageWriter } from "../codec/message-writer.ts";
import {
  averagePrice,
  orderInReport,
  writeOrder,
  type ReportedOrder,
  reportedOrder,
} from "../orders/reported-order.ts";

const asset = (code: string, decimals: number): Market["base"] => ({ assetId: 1, code, decimals });
const terms = { marketId: 1, symbol: "BTC-USD", lotSize: 1_000_000, tickSize: 1 } as MarketTerms;
const market = new Market(terms, asset("BTC", 8), asset("USD", 2));
const order = (orderId: string, executedLots = 1, quoteAmount = 7): ReportedOrder =>
  reportedOrder(
    {
      orderId,
      quantityLots: 9,
      remainingLots: 3,
      priceTicks: 5,
      executedLots,
      quoteAmount,
      status: "cancelled",
    },
    market,
    `client-${orderId}`,
    "list",
  );

test.each([
  [300, 30_000, "100"],
  [300, 10_000, "33.33333333"],
  [300, 20_000, "66.66666667"],
  [200, 101, "0.505"],
  [30_000_000, 1, "0.000000033333333"],
  [1, 2 ** 40, "1099511627776"],
  [0, 0, "0"],
])("%i lots of 0.01 for %i cents have the average price %s", (lots, cents, text) => {
  expect(averagePrice(order("1", lots, cents))).toBe(text);
});

test("an order's price is read back from its report in any market, also if no decimal is its tick", async () => {
  const size = fc.oneof(fc.integer({ min: 1, max: 30 }), fc.constantFrom(100, 1_000, 100_000));
  const ticks = fc.integer({ min: 0, max: 2 ** 31 - 1 });
  await fc.assert(
    fc.property(size, size, fc.nat(12), fc.nat(12), ticks, (lotSize, tickSize, base, quote, priceTicks) => {
      const odd = new Market({ ...terms, lotSize, tickSize }, asset("A", base), asset("B", quote));
      const writer = new MessageWriter();
      writeOrder(writer, { ...order("1"), market: odd, priceTicks }, "id", false);
      expect(orderInReport(FixMessage.parse(writer.text()), odd).priceTicks).toBe(priceTicks);
    }),
    { seed: 1, numRuns: 500 },
  );
});
