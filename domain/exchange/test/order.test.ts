import { readdirSync, readFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { join } from "node:path";
import { inspect } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { exchangeContract } from "../exchange-contract.ts";
import { Trigger } from "../exchange-messages.ts";
import type { Order } from "../orders/order.ts";
import { alice, bob, ExchangeScenario, MARKET, orderIdOf } from "./exchange-scenario.ts";

function opened(): { exchange: ExchangeScenario; find: (orderId: number) => Order } {
  const exchange = new ExchangeScenario().withFunds(100_000);
  exchange.scenario.activate(exchangeContract.version);
  return { exchange, find: (orderId) => exchange.exchange.trading.orders.pool.byId(orderId)! };
}

test("a debugger shows an order's side, lots, price, status and terms", async () => {
  const { exchange, find } = opened();
  const order = find(orderIdOf(exchange.sell(alice, 10, 1_010, { visibleLots: 5 })));
  exchange.buy(bob, 4, 1_010);
  const session = new Session();
  session.connect();
  vi.stubGlobal("inspectedOrder", order);
  onTestFinished(() => {
    session.disconnect();
    vi.unstubAllGlobals();
  });
  const { result } = await session.post("Runtime.evaluate", {
    expression: "inspectedOrder",
    generatePreview: true,
  });
  const previewed = result.preview!.properties.map(({ value }) => value);
  expect(previewed).toContain("Order 16777217: Sell 6 of 10 at 1010, PartlyFilled");
  expect(inspect(order)).toMatch(/side: 'Sell',.*price: 1010,.*visibleLots: 5,\s+hiddenLots: 5/s);
  exchange.buy(bob, 6, 1_010);
  expect(String(order)).toBe("Order 16777217: closed");
});

test("JSON and the console show an order's or a market's own fields, and not the pool", () => {
  const { exchange, find } = opened();
  const { markets, orders } = exchange.exchange.trading;
  const closedId = orderIdOf(exchange.buy(alice, 1, 90, { clientOrderId: 7 }));
  exchange.by(alice, "CancelOrder", { orderId: closedId });
  const order = find(orderIdOf(exchange.sell(alice, 10, 1_010)));
  const stop = { trigger: Trigger.Stop, triggerPriceTicks: 80, insteadOfOrderId: order.id };
  exchange.sellAtMarket(alice, 10, stop);
  const market = markets.find(MARKET)!;
  const shown: [view: unknown, fields: object][] = [
    [order, { id: order.id, side: "Sell", price: 1_010, partner: String(order.partner) }],
    [orders.byId(alice.accountId, closedId), { id: closedId, clientOrderId: 7, status: "Cancelled" }],
    [market, { id: MARKET, phase: "Open", rules: { symbol: "SHARE-MONEY" }, openOrdersCount: 2 }],
    [market.book, { ordersCount: 1, bestOffer: 1_010 }],
  ];
  for (const [view, fields] of shown) {
    expect(JSON.parse(JSON.stringify(view))).toMatchObject(fields);
    for (const text of [JSON.stringify(view), inspect(view, { depth: null })]) {
      expect(text).not.toMatch(/Int32Array|storage|pool/);
      expect(text.length).toBeLessThan(1_500);
    }
  }
});

test("an order has none of the terms of the one whose memory it reuses", () => {
  const { exchange, find } = opened();
  const stop = find(
    orderIdOf(exchange.buy(alice, 10, 100, { trigger: Trigger.Stop, triggerPriceTicks: 99, visibleLots: 5 })),
  );
  exchange.by(alice, "CancelOrder", { orderId: stop.id });
  const plain = find(orderIdOf(exchange.buy(alice, 10, 100)));
  expect([plain.slot, plain.trigger, plain.visibleLots]).toEqual([stop.slot, undefined, 0]);
  plain.isParent = true;
  expect([plain.trigger, plain.visibleLots]).toEqual([undefined, 0]);
});

test("no rule uses an order's slot", () => {
  const files = ["algo-orders", "commands", "extensions", "trading"].flatMap((folder) => {
    const path = join(import.meta.dirname, "..", folder);
    return readdirSync(path).map((name) => join(path, name));
  });
  expect(files.filter((file) => /\.slot\b|\(slot\b/.test(readFileSync(file, "utf8")))).toEqual([]);
});
