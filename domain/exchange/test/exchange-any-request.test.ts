import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { violations } from "../exchange-invariants.ts";
import { alice, bob, ExchangeScenario, OPERATOR } from "./exchange-scenario.ts";

/** A larger number finds more: `ANY_REQUESTS=300000 ANY_SEED=2`. */
const seed = Number(process.env["ANY_SEED"] ?? 1);
const requestCount = Number(process.env["ANY_REQUESTS"] ?? 2_000);
const requestsPerExchange = 500;
const largest = Number.MAX_SAFE_INTEGER;
const minute = 60_000_000;

const requests = new AnyRequest<ExchangeScenario>(exchangeContract, [
  [/accountId/i, (_, random) => random.pick([1, 2, 2, 3, 3, 4, 9])],
  [/marketId/, (_, random) => random.pick([1, 1, 1, 1, 2, 0])],
  [/assetId/i, (_, random) => random.between(0, 3)],
  [/clientOrderId/i, (_, random) => random.below(60)],
  [/orderId/i, anyOrder],
  [/tradeId/, (_, random) => random.below(40)],
  [/symbol/, (_, random) => random.pick(["A-B", "SHARE-MONEY", ""])],
  [/ticks$/i, (_, random) => random.pick([random.between(95, 105), random.between(95, 105), 0, 1, largest])],
  [/lots$/i, (_, random) => random.pick([random.below(9), random.below(9), 1_000_000, largest])],
  [/Ppm$/, (_, random) => random.pick([0, 250, 500_000, 1_000_000, largest])],
  [
    /(At)?Us$/,
    ({ scenario: { now } }, random) => random.pick([0, 1, now + random.below(minute), minute, largest]),
  ],
  [/amount|notional|size$/i, (_, random) => random.pick([0, 1, 500, 1_000_000, largest])],
  [/Max$/, (_, random) => random.pick([0, 1, 100, largest])],
]);

/** Draws the id of an order, usually of an open one. */
function anyOrder({ exchange }: ExchangeScenario, random: Random): number {
  const { orders } = exchange.trading;
  const first = orders.firstOpenOf(random.between(2, 4));
  return first === 0 || random.chance(0.2) ? random.below(99) : orders.pool.idOf(first);
}

function opened(random: Random): ExchangeScenario {
  const exchange = new ExchangeScenario({
    makerFeePpm: 100,
    takerFeePpm: 250,
    priceBandPpm: 500_000,
    referencePriceTicks: 100,
  });
  exchange.withFunds(random.pick([1_000_000, 1_000_000, 2 ** 51]));
  exchange.scenario.activate(random.pick([2, 3]));
  return exchange;
}

test("the exchange answers every command, and its books stay consistent", () => {
  const random = new Random(seed);
  const rare = ["DelistMarket", "HaltMarket", "HaltAccount", "ClearTradingHours", "SetMarketPhase"];
  const often = ["PlaceOrder", "PlaceOrder", "PlaceOrder", "AmendOrder", "ReplaceOrder", "PlaceBracket"];
  const names = Object.keys(exchangeContract.commands).filter((name) => !rare.includes(name));
  const all = [...names, ...Object.keys(exchangeContract.queries), ...often, ...often, ...often];
  let host = opened(random);
  let answers = 0;
  for (let nth = 0; nth < requestCount; nth++) {
    if (nth % requestsPerExchange === 0) host = opened(random);
    const { scenario, ledger, exchange } = host;
    if (random.chance(0.05)) scenario.at(scenario.now + random.pick([1_000, 1_000_000, minute]));
    const name = random.chance(0.01) ? random.pick(rare) : random.pick(all);
    const fields = requests.of(host, name, random);
    const { principalId } = random.pick([alice, bob, { principalId: OPERATOR }]);
    scenario.as(principalId, principalId === OPERATOR ? Role.Operator : Role.Trader);
    try {
      const outcome =
        name in exchangeContract.queries ? scenario.ask(name, fields) : scenario.when(name, fields);
      if (outcome.reply !== undefined) answers++;
      const wrong = nth % 10 === 0 ? [...violations(exchange.trading), ...ledger.violations()] : [];
      if (wrong.length > 0) throw new Error(wrong.join("; "));
    } catch (error) {
      throw new Error(`${nth}: ${name} ${JSON.stringify(fields)} by ${principalId}`, { cause: error });
    }
  }
  expect(answers).toBe(requestCount);
});
