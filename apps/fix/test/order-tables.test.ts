import { Market, type MarketTerms } from "@lockstep/trading/client";
import fc from "fast-check";
import { expect, test } from "vitest";
import { FixMessage } from "../codec/message.ts";
import { MessageWriter } from "../codec/message-writer.ts";
import { ClosedOrders } from "../orders/closed-orders.ts";
import { OrderMap } from "../orders/order-map.ts";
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

test("the table of open orders does what a Map does, and lists them in the same order", () => {
  const orderId = fc.oneof(
    fc.nat(40).map(String),
    fc.integer({ min: 1, max: 9 }).map((number) => `W${number}`),
    fc.nat(20).map((generation) => String(generation * 2 ** 30 + 1)),
    fc.nat(5).map((distance) => String(Number.MAX_SAFE_INTEGER - distance)),
  );
  fc.assert(
    fc.property(fc.array(fc.tuple(orderId, fc.boolean()), { maxLength: 400, size: "max" }), (steps) => {
      const [table, map] = [new OrderMap<object>(), new Map<string, object>()];
      for (const [nth, [id, isSet]] of steps.entries()) {
        expect(table.get(id)).toEqual(map.get(id));
        for (const each of [table, map]) {
          if (isSet) each.set(id, { nth });
          else each.delete(id);
        }
      }
      expect(table.values()).toEqual([...map.values()]);
    }),
    { seed: 1, numRuns: 50 },
  );
});

test("a client's text that only resembles an OrderID finds no order", () => {
  const [open, closed] = [new OrderMap<object>(), new ClosedOrders()];
  for (const id of ["7", "W7"]) {
    open.set(id, {});
    closed.add(order(id));
  }
  const texts = ["", "07", "7.0", " 7", "-7", "W", "W07", "NONE", String(2n ** 62n + 7n), "9".repeat(100)];
  expect(texts.filter((text) => open.get(text) ?? closed.get(text))).toEqual([]);
});

test("the last 4,000 closed orders are known, each with its last state", () => {
  const closed = new ClosedOrders();
  for (let number = 1; number <= 5_000; number++) closed.add(order(String(number)));
  closed.add(order("4999", 2));
  expect(["1001", "1002", "4999"].map((id) => closed.get(id))).toEqual([
    undefined,
    order("1002"),
    order("4999", 2),
  ]);
});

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

test("an order's price is read back from its report in any market, also if no decimal is its tick", () => {
  const size = fc.oneof(fc.integer({ min: 1, max: 30 }), fc.constantFrom(100, 1_000, 100_000));
  const ticks = fc.integer({ min: 0, max: 2 ** 31 - 1 });
  fc.assert(
    fc.property(size, size, fc.nat(12), fc.nat(12), ticks, (lotSize, tickSize, base, quote, priceTicks) => {
      const odd = new Market({ ...terms, lotSize, tickSize }, asset("A", base), asset("B", quote));
      const writer = new MessageWriter();
      writeOrder(writer, { ...order("1"), market: odd, priceTicks }, "id", false);
      expect(orderInReport(FixMessage.parse(writer.text()), odd).priceTicks).toBe(priceTicks);
    }),
    { seed: 1, numRuns: 500 },
  );
});
