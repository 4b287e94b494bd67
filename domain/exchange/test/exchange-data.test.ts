import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { CancelReason, IfCancelFails, OrderStatus } from "../exchange-messages.ts";
import { ExchangeScenario, MARKET, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";

function funded(market: object = {}): ExchangeScenario {
  const exchange = new ExchangeScenario(market);
  exchange.scenario.activate(2);
  return exchange.withFunds(100_000);
}

describe("an answer to an order", () => {
  const fills = [
    { tradeId: 1, priceTicks: 100, quantityLots: 2, quoteAmount: 200, feeAmount: 2 },
    { tradeId: 2, priceTicks: 101, quantityLots: 3, quoteAmount: 303, feeAmount: 4 },
  ];

  function offered(): ExchangeScenario {
    const exchange = funded({ takerFeePpm: 10_000 });
    exchange.sell(bob, 2, 100);
    exchange.sell(carol, 5, 101);
    return exchange;
  }

  test("lists its immediate trades, with the fees", () => {
    const exchange = offered();
    exchange.buy(alice, 5, 101, { clientOrderId: 7 }).replies("OrderPlaced", { feeAmount: 6, fills });
  });

  test("lists the same trades when the command is repeated, as long as they are remembered", () => {
    const exchange = offered();
    const first = exchange.buy(alice, 9, 101, { clientOrderId: 7 });
    expect(first.reply!["fills"]).toHaveLength(2);
    exchange.sell(bob, 1, 101);
    exchange.sell(bob, 1, 102);
    exchange.buy(alice, 1, 102);
    expect(exchange.buy(alice, 9, 101, { clientOrderId: 7 }).reply).toEqual(first.reply);
    exchange.byOperator("BustTrade", { marketId: MARKET, tradeId: 1 });
    exchange.buy(alice, 9, 101, { clientOrderId: 7 }).replies("OrderPlaced", { executedLots: 7, fills: [] });
  });

  test("lists them for amended and replaced orders, too", () => {
    const exchange = offered();
    const orderId = orderIdOf(exchange.buy(alice, 5, 90));
    const amended = { orderId, priceTicks: 101, quantityLots: 5 };
    exchange.by(alice, "AmendOrder", amended).replies("AmendConfirmed", { fills });

    const other = offered();
    const cancelOrderId = orderIdOf(other.buy(alice, 5, 90));
    const order = {
      marketId: MARKET,
      side: 0,
      type: 0,
      timeInForce: 0,
      selfTradePrevention: 0,
      postOnly: false,
    };
    const replacement = { ...order, priceTicks: 101, quantityLots: 5, cancelOrderId };
    other
      .by(alice, "ReplaceOrder", { ...replacement, ifCancelFails: IfCancelFails.Stop })
      .replies("OrderReplaced", { status: OrderStatus.Filled, fills });
  });

  test("lists a thousand trades, and the number of the others", () => {
    const exchange = funded({ openOrdersMax: 10_000 });
    for (let n = 0; n < 1_003; n++) exchange.sell(bob, 1, 10);
    const { reply } = exchange.buy(alice, 1_003, 10);
    expect(reply).toMatchObject({ executedLots: 1_003, furtherFillCount: 3 });
    expect(reply!["fills"]).toHaveLength(1_000);
  });
});

test("a market can publish its single orders, from which a reader can rebuild the book", () => {
  const exchange = funded({ showsOrders: true });
  const copy = new Map<number, { priceTicks: number; quantityLots: number }>();
  const steps = [
    () => exchange.buy(alice, 5, 100),
    () => exchange.buy(bob, 6, 100),
    () => exchange.buy(bob, 9, 99, { visibleLots: 2 }),
    () => exchange.sell(carol, 7, 100),
    () => exchange.sell(carol, 4, 100),
    () => exchange.sell(carol, 3, 99),
    () => exchange.by(bob, "CancelAllOrders"),
    () => exchange.sell(alice, 3, 101),
    () => exchange.by(alice, "AmendOrder", { orderId: [...copy.keys()][0], quantityLots: 2 }),
  ];
  for (const step of steps) {
    for (const event of step().all("BookOrderChanged")) {
      const { orderId, priceTicks, quantityLots } = event as unknown as Record<string, number>;
      copy.delete(orderId!);
      if (quantityLots! > 0) copy.set(orderId!, { priceTicks: priceTicks!, quantityLots: quantityLots! });
    }
    const { orders } = exchange.ask(alice, "BookOrders", { marketId: MARKET }).reply as unknown as {
      orders: { orderId: number; priceTicks: number; quantityLots: number }[];
    };
    const book = orders.map(({ orderId, priceTicks, quantityLots }) => [
      orderId,
      { priceTicks, quantityLots },
    ]);
    expect([...copy].toSorted(([a], [b]) => a - b)).toEqual(
      book.toSorted(([a], [b]) => (a as number) - (b as number)),
    );
  }
  expect(copy.size).toBe(1);
});

test("the checksum of a book is the CRC-32 of its best levels", () => {
  const exchange = funded();
  const checksum = (): unknown => exchange.ask(alice, "Book", { marketId: MARKET }).reply!["checksum"];
  expect(checksum()).toBe(0);
  exchange.buy(alice, 5, 100);
  exchange.buy(alice, 6, 99);
  exchange.sell(bob, 7, 101);
  expect(checksum()).toBe(crc32("100:5:101:7:99:6"));
  for (let n = 3; n < 4_095; n++) {
    const changed = n % 2 === 1 ? exchange.sell(carol, 1, 150) : exchange.by(carol, "CancelAllOrders");
    changed.publishesNo("BookChecked");
  }
  const expected = { sequence: 4_096, checksum: crc32("100:5:101:7:99:6:150:1") };
  exchange.sell(carol, 1, 150).publishes("BookChecked", expected);
});

test("the end of a command publishes each level that a rule has changed and left unpublished", () => {
  const exchange = new ExchangeScenario().withFunds(10_000);
  for (const price of [98, 99]) exchange.buy(alice, 1, price);
  const { trading } = exchange.exchange;
  const [market, published] = [trading.markets.find(MARKET)!, [] as number[]];
  const context = { version: 1, now: 1, events: new MessageBuffer() } as unknown as Context;
  const levelMoved = market.levelMoved.bind(market);
  market.levelMoved = (side, price) => {
    published.push(price);
    levelMoved(side, price);
  };
  for (const order of trading.orders.openOf(alice.accountId)) {
    trading.lifecycle.cancel(order, market, CancelReason.Operator, context);
  }
  trading.finish(market, context);
  expect([published, market.sequence, market.topBidQuantity]).toEqual([[99, 98], 4, 0]);
});
