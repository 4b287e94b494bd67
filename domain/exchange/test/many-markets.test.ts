import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { type ExchangeLimits, exchangeLimits } from "../exchange-limits.ts";
import { TimeInForce } from "../exchange-messages.ts";
import { partitionedExchange } from "../exchange-partition.ts";
import { Exchange } from "../exchange-service.ts";
import { MANY_MARKETS } from "../exchange-versions.ts";
import {
  alice,
  bob,
  ExchangeScenario,
  MARKET,
  MONEY,
  orderIdOf,
  plainMarket,
  SHARES,
} from "./exchange-scenario.ts";

function create(host: ExchangeScenario, symbol: string, baseAssetId: number = SHARES): number {
  const { reply } = host
    .byOperator("CreateMarket", { ...plainMarket, symbol, baseAssetId })
    .replies("MarketCreated");
  return reply!["marketId"] as number;
}

function opened(): ExchangeScenario {
  const host = new ExchangeScenario().withFunds(1_000_000);
  host.scenario.activate(MANY_MARKETS);
  return host;
}

function emptyWith(limits: Partial<ExchangeLimits>): ExchangeScenario {
  const ledger = new Ledger();
  for (const code of ["SHARE", "MONEY"]) ledger.createAsset({ code, decimals: 0 });
  for (const owner of [1, alice.principalId]) ledger.openAccount(owner);
  const exchange = new Exchange(ledger, { ...exchangeLimits, ...limits });
  return new ExchangeScenario({}, { ledger, exchange }).withFunds(1_000, alice);
}

test.each([1_022, 1_023, 1_024, 70_000, 2 ** 31 - 1])(
  "open and closed orders know market %i, also after a snapshot",
  (marketId) => {
    const host = opened();
    host.exchange.trading.markets.reserve(marketId);
    expect(create(host, "HIGH")).toBe(marketId);
    for (const clientOrderId of [1, 2, 3]) host.sell(alice, 5, 100, { marketId, clientOrderId });
    for (const clientOrderId of [1, 2]) host.by(alice, "CancelOrder", { clientOrderId });
    const orderId = orderIdOf(host.buy(bob, 8, 100, { marketId }).publishes("TradeExecuted", { marketId }));
    host.restart();
    for (const clientOrderId of [1, 2, 3]) {
      host.ask(alice, "Order", { clientOrderId }).replies("OrderState", { marketId });
    }
    host.by(bob, "CancelOrder", { orderId }).publishes("TopOfBookChanged", { marketId, bidPriceTicks: 0 });
    expect(host.exchange.violations()).toEqual([]);
  },
);

test("a new market skips the slots in use, and an order for a delisted one never reaches the next in its slot", () => {
  const host = opened();
  host.byOperator("DelistMarket", { marketId: create(host, "OLD") });
  host.exchange.trading.markets.reserve(65_536);
  expect(create(host, "NEW")).toBe(65_538);
  host.sell(alice, 5, 100, { marketId: 65_538 });
  host.sell(alice, 5, 100, { marketId: 2 }).isRejected("UnknownMarket", 2);
});

test("assets and markets that come and go take no further memory", () => {
  const host = opened();
  const cycle = (): void => {
    const assetId = host.ledger.createAsset({ code: "YES", decimals: 0 });
    const marketId = create(host, "YES-MONEY", assetId);
    host.ledger.transfer(0, alice.accountId, assetId, 2);
    for (const price of [40, 90]) host.sell(alice, 1, price, { marketId });
    host.buy(bob, 1, 40, { marketId });
    host.byOperator("DelistMarket", { marketId });
    for (const { accountId } of [alice, bob]) host.ledger.transfer(accountId, 0, assetId, 1);
    host.byOperator("RetireAsset", { assetId }).replies("AssetRetired");
  };
  const { book } = host.exchange.trading.markets.find(MARKET)!;
  const lengthsAfter = (cycles: number): number[] => {
    for (let left = cycles; left > 0; left--) cycle();
    const { bits, ints } = book["pages"];
    return [bits.length, ints.length, host.ledger["balances"].amounts.length];
  };
  expect(lengthsAfter(80)).toEqual(lengthsAfter(270));
  expect([...host.ledger.violations(), ...host.exchange.violations()]).toEqual([]);
});

test("both assets of a market stay until it is delisted", () => {
  const host = new ExchangeScenario();
  host.scenario.activate(MANY_MARKETS);
  for (const assetId of [SHARES, MONEY]) {
    host.byOperator("RetireAsset", { assetId }).isRejected("AssetInUse", assetId);
  }
  host.byOperator("DelistMarket", { marketId: MARKET });
  host.byOperator("RetireAsset", { assetId: SHARES }).replies("AssetRetired");
  host.byOperator("CreateMarket", plainMarket).isRejected("UnknownAsset", SHARES);
});

test("a delisted market makes room for another one from version 5 on", () => {
  const host = emptyWith({ marketsMax: 1 });
  host.scenario.activate(4);
  host.byOperator("DelistMarket", { marketId: create(host, "ONE") });
  // @before exchange 5
  host.byOperator("CreateMarket", plainMarket).isRejected("TooManyMarkets", 1);
  host.scenario.activate(MANY_MARKETS);
  expect(create(host, "TWO")).toBe(2);
  host.byOperator("CreateMarket", plainMarket).isRejected("TooManyMarkets", 1);
});

test("markets beyond the first 1,000 share the room for timers with orders that expire", () => {
  const host = emptyWith({ datedOrdersMax: 1 });
  host.scenario.activate(MANY_MARKETS);
  for (let id = 1; id <= 1_001; id++) create(host, `M${id}`);
  host.byOperator("CreateMarket", plainMarket).isRejected("TooManyMarkets", 1_001);
  host
    .buy(alice, 1, 1, { timeInForce: TimeInForce.GoodTillDate, expiresAtUs: host.scenario.now + 9 })
    .isRejected("BookFull");
});

test("a partition continues in its next range of market ids, and lists them in pages", () => {
  const host = emptyWith({});
  host.scenario.activate(MANY_MARKETS);
  partitionedExchange(host.exchange).numberAs(2);
  host.exchange.trading.markets.reserve(200);
  expect(["A", "B", "C"].map((symbol) => create(host, symbol))).toEqual([200, 1_101, 1_102]);
  expect(host.scenario.ask("Markets", { afterId: 200, pageSize: 1 }).reply!["markets"]).toMatchObject([
    { symbol: "B" },
  ]);
});
