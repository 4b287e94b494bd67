import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import { Random } from "@lockstep/test-kit/drawing/random";
import { isCoreTested } from "@lockstep/trading/testing/tested-core";
import { beforeEach, expect, test, vi } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import type { Contract, FieldDefinition, IntegerKind } from "../../contract/contract.ts";
import { integerKinds, integerRange } from "../../contract/values/integer-kinds.ts";
import { CoreMemory } from "../core/core-memory.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { exchangeLimits } from "../exchange-limits.ts";
import { OrderType, SelfTradePrevention, Side, TimeInForce, Trigger } from "../exchange-messages.ts";
import { Exchange } from "../exchange-service.ts";
import { alice, bob, carol, ExchangeScenario, MARKET, OPERATOR, type Trader } from "./exchange-scenario.ts";
import { recordState, SteppedCopy } from "../../contract/test/state-record.ts";
import { hostedExchange } from "./compiled-exchange.ts";
import { countCoverage, withCoverage } from "./core-coverage.ts";

beforeEach(({ skip }) => skip(!isCoreTested));

/** A larger number finds more: `CORE_REQUESTS=300000 CORE_SEED=2`. */
const seed = Number(process.env["CORE_SEED"] ?? 1);
const requestCount = Number(process.env["CORE_REQUESTS"] ?? 1_000);
const requestsPerExchange = 500;
const largest = Number.MAX_SAFE_INTEGER;
const { enums }: Contract = exchangeContract;

/** Draws a price at the end of a page of the book, or at the beginning of the next one. */
const priceNear = (random: Random): number => random.between(1_019, 1_029);

const requests = new AnyRequest<ExchangeScenario>(exchangeContract, [
  [/accountId/i, (_, random) => random.pick([1, 2, 2, 3, 3, 4, 9])],
  [/marketId/, (_, random) => random.pick([1, 1, 1, 1, 2, 0])],
  [/clientOrderId/i, (_, random) => random.below(60)],
  [/orderId/i, anyOrder],
  [/ticks$/i, (_, random) => random.pick([priceNear(random), priceNear(random), 0, 1, largest])],
  [/lots$/i, (_, random) => random.pick([random.below(9), random.below(9), 1_000_000, largest])],
  [/Ppm$/, (_, random) => random.pick([0, 250, 500_000, largest])],
  [/(At)?Us$/, ({ scenario: { now } }, random) => random.pick([0, 1, now + random.below(9_000), largest])],
  [/amount|notional|size$/i, (_, random) => random.pick([0, 1, 500, 1_000_000, largest])],
]);

/** Draws the id of an order, usually of an open one. */
function anyOrder({ exchange }: ExchangeScenario, random: Random): number {
  const { orders } = exchange.trading;
  const first = orders.firstOpenOf(random.between(2, 4));
  return first === 0 || random.chance(0.1) ? random.below(99) : orders.pool.idOf(first);
}

/** Most clients count up their ids. */
let lastClientOrderId = 9;

/** Draws the next id, or an earlier one, which an order of the account may have had. */
function anyNewId(random: Random): number {
  return ++lastClientOrderId - (random.chance(0.25) ? random.below(10) : 0);
}

/** Draws one of the two ids of an order, and perhaps its market. */
function anyReference(host: ExchangeScenario, random: Random): object {
  const market = random.chance(0.4) ? { marketId: random.pick([MARKET, MARKET, MARKET, 0, 2]) } : {};
  return random.chance(0.5)
    ? { orderId: anyOrder(host, random), ...market }
    : { clientOrderId: lastClientOrderId - random.below(9), ...market };
}

/** Draws an amendment that moves an order, or changes its quantity. */
function anyAmendment(host: ExchangeScenario, random: Random): object {
  const price = random.chance(0.6) ? { priceTicks: priceNear(random) } : {};
  return { ...anyReference(host, random), ...price, quantityLots: random.pick([1, 2, 5, 9, 12]) };
}

function anyMarketOrder(random: Random): object {
  const terms = { type: OrderType.Market, priceTicks: undefined, timeInForce: TimeInForce.ImmediateOrCancel };
  return { ...anyPlainOrder(random), ...terms, postOnly: false };
}

function anyText(random: Random, lengthMax: number): string {
  const length = random.chance(0.3) ? lengthMax : random.between(1, lengthMax);
  return String.fromCharCode(...Array.from({ length }, () => random.between(0x20, 0x7e)));
}

/** Draws the fields that FIX and the Binance API add to a plain order. */
function anyNames(random: Random): object {
  return {
    ...(random.chance(0.9) ? { clientOrderId: anyNewId(random) } : {}),
    ...(random.chance(0.7) ? { clientOrderName: anyText(random, 36) } : {}),
    ...(random.chance(0.3) ? { clientOrderNote: anyText(random, 64) } : {}),
    ...(random.chance(0.5) ? { reusesClientOrderId: true } : {}),
  };
}

/** Draws terms of an order beside which the core must go on: an iceberg, or a stop near the book or far from it. */
function anyCondition(random: Random): object {
  const distance = random.pick([0, 3, 300]);
  return random.pick([
    { visibleLots: 1, quantityLots: 3, timeInForce: TimeInForce.GoodTillCancelled },
    { trigger: Trigger.Stop, side: Side.Buy, triggerPriceTicks: 1_026 + distance, postOnly: false },
    { trigger: Trigger.Stop, side: Side.Sell, triggerPriceTicks: 1_022 - distance, postOnly: false },
  ]);
}

/** Rules of markets and terms of accounts under which the core executes orders. */
const variants: Readonly<Record<string, { version?: number; market?: object; terms?: readonly object[] }>> = {
  "common rules": {},
  "the events of version 5": { version: 5 },
  "accounts with their own fees": {
    terms: [{ makerFeePpm: 0, takerFeePpm: 90_000 }, { makerFeePpm: 7_000 }],
  },
  "a group of accounts": { terms: [{ groupId: 2 ** 31 }, { groupId: 2 ** 31 }] },
  "published balances": { terms: [{ tellsBalances: true }] },
  "a limit of positions": { market: { maximumPositionLots: 1_000_030 } },
  "a limit of unfilled orders": { market: { unfilledOrdersMax: 6 } },
  "volatility auctions": { market: { priceBandPpm: 4_000, interruptionUs: 500 } },
};

/** Draws a command; most are of the kinds that the core executes. */
function anyCommand(host: ExchangeScenario, accountId: number, random: Random): [string, object] {
  const dice = random.below(100);
  if (dice < 4) return ["PlaceOrder", { accountId, ...anyPlainOrder(random), ...anyCondition(random) }];
  if (dice < 16) return ["PlaceOrder", { accountId, ...anyPlainOrder(random), ...anyNames(random) }];
  if (dice < 50) return ["PlaceOrder", { accountId, ...anyPlainOrder(random) }];
  if (dice < 58) return ["PlaceOrder", { accountId, ...anyMarketOrder(random) }];
  if (dice < 70) return ["CancelOrder", { accountId, ...anyReference(host, random) }];
  if (dice < 90) return ["AmendOrder", { accountId, ...anyAmendment(host, random) }];
  const name = random.pick(Object.keys(exchangeContract.commands));
  return [name, requests.of(host, name, random)];
}

/** Draws a limit order with the values that most orders have. */
function anyPlainOrder(random: Random): object {
  const { CancelNewest, CancelOldest, None } = SelfTradePrevention;
  const { GoodTillCancelled, ImmediateOrCancel } = TimeInForce;
  return {
    marketId: MARKET,
    side: random.pick([Side.Buy, Side.Sell]),
    type: OrderType.Limit,
    priceTicks: priceNear(random),
    quantityLots: random.pick([1, 2, 5, 9]),
    timeInForce: random.pick([GoodTillCancelled, GoodTillCancelled, ImmediateOrCancel]),
    selfTradePrevention: random.pick([None, CancelNewest, CancelNewest, CancelOldest]),
    postOnly: random.chance(0.1),
    ...(random.chance(0.3) ? { clientOrderId: anyNewId(random) } : {}),
  };
}

/** Opens an exchange without a core, and one with it. */
const openedBoth = (funds: number, version?: number): ExchangeScenario[] => [
  opened(funds, false, undefined, version),
  opened(funds, true, undefined, version),
];

/** Pretends to have so many markets that the core reads ahead, which it does before it checks a command. */
function readingAhead(hosts: readonly ExchangeScenario[]): readonly ExchangeScenario[] {
  for (const { exchange } of hosts) vi.spyOn(exchange.trading.markets, "count", "get").mockReturnValue(40);
  return hosts;
}

function opened(
  funds: number,
  isCompiled: boolean,
  memory?: CoreMemory,
  version: number = exchangeContract.version,
): ExchangeScenario {
  const market = { makerFeePpm: 100, takerFeePpm: 250, priceBandPpm: 500_000, referencePriceTicks: 1_024 };
  const exchange = new ExchangeScenario(market, undefined, isCompiled, memory);
  exchange.scenario.replace(withCoverage(hostedExchange(exchange.exchange)));
  exchange.withFunds(funds);
  exchange.scenario.activate(version);
  return exchange;
}

test.each(Object.entries(variants))(
  "with %s, the exchange answers, publishes and remembers the same with its core and without it",
  (_, { market, terms = [], version }) => {
    const random = new Random(seed);
    let hosts: readonly ExchangeScenario[] = [];
    /** Kinds of the commands that the core has executed, and the kind of the present one. */
    const executed = new Set<string>();
    let kind = "";
    for (let nth = 0; nth < requestCount; nth++) {
      if (nth % requestsPerExchange === 0) {
        hosts = openedBoth(nth === 0 ? 1_000_000 : random.pick([1_000_000, 1_000_000_000, 2 ** 51]), version);
        for (const host of hosts) {
          host.byOperator("ChangeMarket", { marketId: MARKET, ...market }).replies("MarketChanged");
          terms.forEach((agreed, at) => {
            host
              .byOperator("SetAccountTerms", { accountId: alice.accountId + at, ...agreed })
              .replies("AccountTermsState");
          });
        }
        if ((nth / requestsPerExchange) % 2 === 1) readingAhead(hosts);
        const core = hosts[1]!.exchange.compiled!;
        const run = core.run.bind(core);
        vi.spyOn(core, "run").mockImplementation((...commands) => {
          const { tradeId } = hosts[1]!.exchange.trading.markets.find(MARKET) ?? {};
          const end = run(...commands);
          if (end > 0) executed.add(kind);
          if (tradeId !== hosts[1]!.exchange.trading.markets.find(MARKET)?.tradeId) executed.add("trade");
          return end;
        });
      }
      const trader = random.pick([alice, bob, carol]);
      const [name, fields] = anyCommand(hosts[0]!, trader.accountId, random);
      kind = "type" in fields && fields.type === OrderType.Market ? "market order" : name;
      if ("clientOrderName" in fields) kind = "named order";
      if (/^(Cancel|Amend)Order$/.test(name) && "marketId" in fields) kind = `${name} in a market`;
      const principalId = random.chance(0.1) ? OPERATOR : trader.principalId;
      const pause = random.chance(0.1) ? random.pick([1_000, 60_000_000]) : 0;
      for (const { scenario } of hosts) scenario.at(scenario.now + pause);
      expectSameOutcome(hosts, name, fields, principalId);
      if (nth % 100 === 99) expectSameState(hosts, `after request ${nth}`); // A state is large.
    }
    const guarded =
      (version ?? market) === undefined ? ["AmendOrder in a market", "CancelOrder in a market"] : [];
    const kinds = ["AmendOrder", "CancelOrder", "PlaceOrder", "market order", "named order", "trade"];
    expect([...executed]).toEqual(expect.arrayContaining([...kinds, ...guarded]));
  },
);

test.each([
  ["the core", true],
  ["the classes", false],
])(
  "a gradual copy has the orders and balances of its first moment, whatever %s changed meanwhile",
  (_, isCompiled) => {
    const random = new Random(seed);
    const host = opened(1_000_000_000, isCompiled);
    for (let round = 0; round < 90; round++) {
      const [copy, ledgerCopy] = [new SteppedCopy(host.exchange), new SteppedCopy(host.ledger)];
      // Only the first change of a record counts, so short rounds try more kinds of commands.
      for (let nth = 0; nth < (round % 3 === 0 ? 30 : 3); nth++) {
        const { accountId, principalId } = random.pick([alice, bob, carol]);
        host.scenario.at(host.scenario.now + 60_000_000); // New closed orders replace old ones.
        host.scenario.as(principalId, Role.Trader).when(...anyCommand(host, accountId, random));
        if (round % 2 === 0) for (const each of [copy, ledgerCopy]) each.step(300);
      }
      for (const each of [copy, ledgerCopy]) each.step(Infinity);
      expect(ledgerCopy.recordIn(new Ledger()), `round ${round}`).toEqual(ledgerCopy.expected);
      expect(copy.recordIn(new Exchange(new Ledger())), `round ${round}`).toEqual(copy.expected);
    }
  },
);

// To reach a rule of your own, copy this test. The core declines an account's first orders, and fill-or-kill.
test("fills of every size cost the same with the core as without it", () => {
  const hosts = openedBoth(2 ** 51);
  const { GoodTillCancelled, FillOrKill } = TimeInForce;
  const order = { ...anyPlainOrder(new Random(seed)), clientOrderId: undefined, postOnly: false };
  const place = ({ accountId, principalId }: Trader, terms: object): void =>
    expectSameOutcome(hosts, "PlaceOrder", { ...order, accountId, ...terms }, principalId);
  for (let quantityLots = 1; quantityLots <= 1_000_000; quantityLots *= 10) {
    for (const timeInForce of [GoodTillCancelled, FillOrKill]) {
      place(alice, { side: Side.Sell, quantityLots, timeInForce: GoodTillCancelled });
      place(bob, { side: Side.Buy, quantityLots, timeInForce });
      place(alice, { side: Side.Buy, quantityLots, timeInForce: GoodTillCancelled });
      place(bob, { side: Side.Sell, quantityLots, timeInForce });
    }
  }
  expectSameState(hosts);
});

test("the command after one that has triggered too many stops admits the rest, with the core as without it", () => {
  const hosts = openedBoth(1_000_000_000);
  const order = { marketId: MARKET, type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled };
  const place = ({ accountId, principalId }: Trader, terms: object): void => {
    const others = {
      accountId,
      selfTradePrevention: SelfTradePrevention.None,
      postOnly: false,
      quantityLots: 1,
    };
    expectSameOutcome(hosts, "PlaceOrder", { ...order, ...others, ...terms }, principalId);
  };
  for (const host of hosts) host.byOperator("ChangeMarket", { marketId: MARKET, openOrdersMax: 10_000 });
  place(alice, { side: Side.Sell, priceTicks: 1_030 });
  for (let nth = 0; nth <= exchangeLimits.triggeredMax; nth++) {
    place(bob, { side: Side.Buy, priceTicks: 1_020, trigger: Trigger.Stop, triggerPriceTicks: 1_030 });
  }
  place(carol, { side: Side.Buy, priceTicks: 1_030 });
  expect(hosts[1]!.exchange.trading.markets.find(MARKET)!.triggers!.due.count).toBe(1);
  place(carol, { side: Side.Buy, priceTicks: 1_020 });
  expectSameState(hosts);
});

test("the core changes nothing of what commands do with the least and largest values of each field", () => {
  const random = new Random(seed);
  let hosts: readonly ExchangeScenario[] = [];
  for (const [name, { fields: definitions }] of Object.entries(exchangeContract.commands)) {
    const isOfCore = ["PlaceOrder", "CancelOrder", "AmendOrder"].includes(name);
    if (hosts.length === 0) hosts = readingAhead(openedBoth(2 ** 51));
    const { accountId, principalId } = alice;
    for (const priceTicks of [1_020, 1_030]) {
      const side = priceTicks < 1_025 ? Side.Buy : Side.Sell;
      const order = { accountId, ...anyPlainOrder(random), priceTicks, side };
      expectSameOutcome(hosts, "PlaceOrder", order, principalId);
    }
    for (const [field, definition] of Object.entries(definitions)) {
      for (const value of boundariesOf(definition)) {
        for (const usual of usualFieldsOf(name, hosts[0]!, random)) {
          expectSameOutcome(hosts, name, { ...usual, [field]: value }, isOfCore ? principalId : OPERATOR);
        }
      }
    }
    if (isOfCore) expectSameState(hosts, `after ${name}`);
    if (/Account|Delist|Halt|Market|Phase/.test(name)) hosts = []; // It may have ended the trading.
  }
});

/** Draws fields with which the core would execute a command; any fields for a command that it does not have. */
function usualFieldsOf(name: string, host: ExchangeScenario, random: Random): object[] {
  const { accountId } = alice;
  const any = requests.of(host, name, random);
  if (name === "PlaceOrder") {
    const orders = [anyPlainOrder(random), anyMarketOrder(random)].map((order) => ({ accountId, ...order }));
    return [{ ...any, ...orders[0] }, ...orders];
  }
  if (name !== "AmendOrder") return [any];
  const { orders } = host.exchange.trading;
  return [any, { accountId, orderId: orders.pool.idOf(orders.firstOpenOf(accountId)), quantityLots: 5 }];
}

test("the core places orders whose ids come in any order, and leaves repeated ids to the classes", () => {
  const hosts = openedBoth(1_000_000);
  const run = vi.spyOn(hosts[1]!.exchange.compiled!, "run");
  const { accountId, principalId } = alice;
  const isOfCore = (clientOrderId: number, timeInForce: TimeInForce): boolean => {
    const terms = { side: Side.Buy, priceTicks: 1_020, postOnly: false, clientOrderId, timeInForce };
    expectSameOutcome(
      hosts,
      "PlaceOrder",
      { accountId, ...anyPlainOrder(new Random(1)), ...terms },
      principalId,
    );
    return run.mock.results.at(-1)!.value > 0;
  };
  const { GoodTillCancelled: rests, ImmediateOrCancel: closes } = TimeInForce;
  for (const id of [900, 800]) isOfCore(id, rests); // The classes make the account's index.
  expect([isOfCore(500, rests), isOfCore(400, closes), isOfCore(700, rests)]).toEqual([true, true, true]);
  expect([500, 400, 900, 0].map((id) => isOfCore(id, rests))).toEqual([false, false, false, false]);
  expectSameState(hosts);
});

test("the core refuses an operator's order for each account that does not exist", () => {
  const hosts = openedBoth(1_000_000);
  const order = anyPlainOrder(new Random(seed));
  for (let accountId = 0; accountId < 1_100; accountId++) {
    expectSameOutcome(hosts, "PlaceOrder", { ...order, accountId }, OPERATOR);
  }
  expectSameState(hosts);
});

test("the core executes orders whose records lie above 2 GiB, where an i32 is negative", () => {
  const memory = new CoreMemory(2 ** 31 + 2 ** 29);
  memory.ints(2 ** 29);
  const hosts = [opened(1_000_000, false), opened(1_000_000, true, memory)];
  const random = new Random(seed);
  for (let nth = 0; nth < 100; nth++) {
    const { accountId, principalId } = random.pick([alice, bob, carol]);
    expectSameOutcome(hosts, ...anyCommand(hosts[0]!, accountId, random), principalId);
  }
  expect(hosts.map(({ exchange }) => exchange.compiled?.memory.hasRoom)).toEqual([undefined, true]);
  expectSameState(hosts);
});

/** Places a limit order of ten lots at 1,024 ticks in both exchanges. */
function placeInBoth(
  hosts: readonly ExchangeScenario[],
  { accountId, principalId }: Trader,
  terms: object,
): void {
  const order = { marketId: MARKET, type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled };
  const fields = { ...order, selfTradePrevention: SelfTradePrevention.None, postOnly: false, accountId };
  expectSameOutcome(
    hosts,
    "PlaceOrder",
    { ...fields, priceTicks: 1_024, quantityLots: 10, ...terms },
    principalId,
  );
}

const named = (side: Side, id: number): object => ({
  side,
  clientOrderId: id,
  clientOrderName: `order-${id}`,
});

test("the core places, fills and remembers named orders without the classes", () => {
  const hosts = openedBoth(1_000_000_000);
  placeInBoth(hosts, carol, { side: Side.Sell, priceTicks: 1_025 }); // It keeps the page of prices open.
  const trade = (id: number): void => {
    placeInBoth(hosts, alice, named(Side.Sell, id));
    placeInBoth(hosts, bob, named(Side.Buy, id));
  };
  for (let id = 1; id <= 5; id++) trade(id); // The classes take the memory.
  const { orders } = hosts[1]!.exchange.trading;
  const calls = [
    vi.spyOn(orders, "create"),
    vi.spyOn(orders, "close"),
    vi.spyOn(orders.pool.requests, "name"),
  ];
  for (let id = 6; id <= 20; id++) trade(id);
  for (const call of calls) expect(call).not.toHaveBeenCalled();
  expectSameState(hosts);
});

test("a triggered stop that the core has filled is still recognised by its retry", () => {
  const hosts = openedBoth(1_000_000_000);
  const stop = { ...named(Side.Sell, 9), priceTicks: 1_030, trigger: Trigger.Stop, triggerPriceTicks: 1_020 };
  for (const [id, priceTicks] of [1_024, 1_020].entries()) {
    placeInBoth(hosts, alice, { ...named(Side.Sell, id + 1), priceTicks });
    placeInBoth(hosts, bob, { ...named(Side.Buy, id + 1), priceTicks });
    if (id === 0) placeInBoth(hosts, alice, stop);
  }
  placeInBoth(hosts, bob, { side: Side.Buy, priceTicks: 1_030 });
  expect(hosts[1]!.exchange.trading.orders.openCountOf(alice.accountId)).toBe(0);
  placeInBoth(hosts, alice, stop);
  expectSameState(hosts);
});

test("events have their names after those have outgrown the core's memory, and the core goes on", () => {
  const hosts = openedBoth(1_000_000_000);
  placeInBoth(hosts, bob, { side: Side.Buy, priceTicks: 1_000 });
  placeInBoth(hosts, alice, named(Side.Sell, 1));
  const { pool } = hosts[1]!.exchange.trading.orders;
  pool.requests.setName(2 ** 20, "far");
  placeInBoth(hosts, alice, named(Side.Sell, 2));
  placeInBoth(hosts, bob, { side: Side.Buy, quantityLots: 15 });
  expectSameOutcome(
    hosts,
    "CancelOrder",
    { accountId: alice.accountId, clientOrderId: 2 },
    alice.principalId,
  );
  const create = vi.spyOn(hosts[1]!.exchange.trading.orders, "create");
  placeInBoth(hosts, bob, { side: Side.Buy, priceTicks: 1_000 });
  expect(create).not.toHaveBeenCalled();
  expectSameState(hosts);
});

test("a broken invariant of the core throws", () => {
  const host = opened(1_000_000, true);
  host.sell(alice, 5, 1_024);
  const { orders } = host.exchange.trading;
  const slot = orders.firstOpenOf(alice.accountId);
  orders.pool.setHeld(slot, 6);
  expect(() => host.by(alice, "CancelOrder", { orderId: orders.pool.idOf(slot) })).toThrow("unreachable");
});

/** Lists the ends of a field's range, and those of the signed words in which the core keeps it. */
function boundariesOf(definition: FieldDefinition): unknown[] {
  const { kind, optional = false } = definition;
  if (kind === "bool") return [false, true];
  if (kind === "enum") return Object.values(enums[definition.of]!.values);
  if (!(kind in integerKinds)) return [];
  const [min, max] = integerRange(kind as IntegerKind, optional).map(Number);
  const inside = [min!, 1, 2 ** 31 - 1, 2 ** 31, Math.min(max!, largest)].filter((value) => value <= max!);
  return optional ? [undefined, ...inside] : inside;
}

function expectSameOutcome(
  hosts: readonly ExchangeScenario[],
  name: string,
  fields: object,
  principalId: number,
): void {
  const role = principalId === OPERATOR ? Role.Operator : Role.Trader;
  countCoverage(() => {
    const [outcome, compiled] = hosts.map(({ scenario }) =>
      scenario.as(principalId, role).when(name, fields),
    );
    expect(compiled, `${name} ${JSON.stringify(fields)} by ${principalId}`).toEqual(outcome);
  });
}

function expectSameState([plain, compiled]: readonly ExchangeScenario[], when?: string): void {
  expect(stateOf(compiled!), when).toEqual(stateOf(plain!));
}

const stateOf = ({ exchange, ledger }: ExchangeScenario): unknown => [
  recordState(exchange),
  recordState(ledger),
];
