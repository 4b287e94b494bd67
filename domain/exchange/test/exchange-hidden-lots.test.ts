import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { exchangeContract } from "../exchange-contract.ts";
import { OrderType, SelfTradePrevention, Side, TimeInForce } from "../exchange-messages.ts";
import { alice, bob, carol, ExchangeScenario, MARKET } from "./exchange-scenario.ts";

/** Opens two markets whose books show the same orders. Only in the second one, most of Alice's hide more lots. */
function lookAlikes(random: Random, version: number): ExchangeScenario[] {
  const rules = {
    takerFeePpm: 2_000,
    minimumNotional: 150,
    maximumNotional: random.pick([9_000, 1_000_000]),
  };
  const both = [new ExchangeScenario(rules), new ExchangeScenario(rules)];
  for (const exchange of both) {
    exchange.scenario.activate(version);
    exchange.withFunds(1_000_000, alice, bob).withFunds(3_000, carol);
  }
  for (let nth = 0; nth < 8; nth++) {
    const [trader, shown] = [random.pick([alice, alice, bob]), random.between(2, 6)];
    const priceTicks = random.pick([95, 97, 99, 101, 103, 105]);
    const hidden = trader === alice ? random.pick([0, 1, 20, 70]) : 0;
    const place = priceTicks < 100 ? "buy" : "sell";
    both[0]![place](trader, shown, priceTicks).replies("OrderPlaced");
    both[1]![place](trader, shown + hidden, priceTicks, { visibleLots: shown }).replies("OrderPlaced");
  }
  return both;
}

function anyOrder(random: Random): object {
  const { FillOrKill, GoodTillCancelled, ImmediateOrCancel } = TimeInForce;
  const [quantityLots, priceTicks] = [random.between(1, 85), random.between(94, 106)];
  const immediate = { timeInForce: random.pick([FillOrKill, ImmediateOrCancel]), postOnly: false };
  return {
    marketId: MARKET,
    side: random.pick([Side.Buy, Side.Sell]),
    selfTradePrevention: random.pick(Object.values(SelfTradePrevention)),
    ...random.pick([
      {
        type: OrderType.Limit,
        timeInForce: GoodTillCancelled,
        postOnly: random.chance(0.5),
        quantityLots,
        priceTicks,
      },
      { type: OrderType.Limit, ...immediate, quantityLots, priceTicks },
      { type: OrderType.Market, ...immediate, quantityLots },
      { type: OrderType.Market, ...immediate, quantityLots: 0, quoteAmount: random.below(12_000) },
    ]),
  };
}

test.each([2, exchangeContract.version])(
  "in version %i, check-order answers the same for two books that look the same",
  (version) => {
    const random = new Random(version);
    const answers = new Set<unknown>();
    for (let round = 0; round < 8; round++) {
      const [plain, hiding] = lookAlikes(random, version);
      expect([hiding!.bids, hiding!.offers]).toEqual([plain!.bids, plain!.offers]);
      for (let nth = 0; nth < 60; nth++) {
        const [trader, order] = [random.pick([bob, carol]), anyOrder(random)];
        const reply = plain!.ask(trader, "CheckOrder", order).reply!;
        expect(hiding!.ask(trader, "CheckOrder", order).reply, JSON.stringify(order)).toEqual(reply);
        answers.add(reply["rejection"] ?? reply.template);
      }
    }
    const wanted = ["OrderChecked", "InsufficientFunds", "BadNotional", "PostOnlyWouldTrade"];
    expect([...answers]).toEqual(expect.arrayContaining(wanted));
  },
);
