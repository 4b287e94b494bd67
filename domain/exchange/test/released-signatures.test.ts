import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { violations } from "../exchange-invariants.ts";
import { decoders, OrderStatus, RejectionCode, Side, Trigger } from "../exchange-messages.ts";
import { orderFlags, statusOf, withStatus } from "../legacy/order-flags.ts";
import { chargeFee, OrderPool, writeConditions } from "../deprecated/orders.ts";
import { OrderAnswers } from "../deprecated/output.ts";
import { Exchange, Matching, OrderExecution } from "../deprecated/trading.ts";
import { triggersOf } from "../deprecated/triggers.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";
import { alice, bob, ExchangeScenario, MARKET, MONEY, orderIdOf } from "./exchange-scenario.ts";

/** A scenario on the `Exchange` of the old import path. */
function released(): { scenario: ExchangeScenario; trading: Exchange["trading"] } {
  const prepared = new ExchangeScenario().withFunds(10_000);
  const ledger = loadState(new Ledger(), recordState(prepared.ledger));
  const exchange = loadState(new Exchange(ledger), recordState(prepared.exchange));
  const scenario = new ExchangeScenario({}, { ledger, exchange });
  scenario.scenario.activate(3);
  return { scenario, trading: exchange.trading };
}

test("a released program still changes an order by its slot", () => {
  const pool = new OrderPool();
  pool.place(3, 1, 1, orderFlags(Side.Sell, 0, 0, 0, true), 100, 10, 0, 0);
  pool.restoreDetails(3, { executed: 4, fee: 7, notional: 400 });
  pool.setFlags(3, withStatus(pool.flags(3), OrderStatus.PartlyFilled));
  pool.addExecuted(3, 1, 100);
  expect(chargeFee(pool, 3, 100, 20_000)).toBe(2);
  const { executed, fee, notional, postOnly, side, status } = pool.orderIn(3)!;
  expect([executed, fee, notional, postOnly, side, status]).toEqual([
    5,
    9,
    500,
    true,
    Side.Sell,
    OrderStatus.PartlyFilled,
  ]);
});

test("it reads the slot, flags and terms of a stop order", () => {
  const { scenario, trading } = released();
  const stop = { trigger: Trigger.Stop, triggerPriceTicks: 110 };
  const slot = trading.orders.find(alice.accountId, orderIdOf(scenario.buyAtMarket(alice, 2, stop)));
  const { pool } = trading.orders;
  const conditions = {};
  writeConditions(conditions, pool, slot);
  expect(conditions).toEqual(stop);
  expect([statusOf(pool.flags(slot)), pool.terms.triggerPrice(slot), pool.terms.protects(slot)]).toEqual([
    OrderStatus.Waiting,
    110,
    true,
  ]);
  expect(triggersOf(trading.markets.find(MARKET)!, pool).any).toBe(slot);
});

test("it checks, matches and answers an order with parts that it has assembled", () => {
  const { scenario, trading } = released();
  scenario.sell(bob, 4, 100);
  const { data, events, orders, rules, settlement, terms, trades } = trading;
  const [market, replies, rejections] = [trading.markets.find(MARKET)!, new MessageBuffer(), [] as number[]];
  const reject = (code: number): void => void rejections.push(code);
  const context = { version: 3, now: 1, replies, events: new MessageBuffer(), reject } as unknown as Context;
  expect([rules.allowQuantity(0, market, context), rules.allowLimitOrder(101, 6, market, context)]).toEqual([
    false,
    true,
  ]);
  expect([rejections, rules.notional]).toEqual([[RejectionCode.BadQuantity], 606]);

  const matching = new Matching(orders, settlement, events, data, terms, trades, 10);
  const execution = new OrderExecution(orders.pool, matching, settlement, events, () => undefined);
  const slot = orders.pool.take();
  orders.pool.place(slot, alice.accountId, MARKET, Side.Buy, 101, 6, 0, 0);
  settlement.hold(slot, market, rules.notional);
  new OrderAnswers(orders.pool, trades).first(
    slot,
    execution.run(slot, market, rules.limit, context),
    market,
    context,
  );
  expect(new decoders.OrderPlaced().wrap(replies.view, 0).toObject()).toMatchObject({
    remainingLots: 2,
    fills: [{ priceTicks: 100, quantityLots: 4 }],
  });
  expect([scenario.balance(alice, MONEY).held, violations(trading)]).toEqual([202, []]);
});
