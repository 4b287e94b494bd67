import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isCoreTested } from "@lockstep/trading/testing/tested-core";
import { expect, test } from "vitest";
import { floatsOf } from "../../contract/memory.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { TimeInForce } from "../exchange-messages.ts";
import type { CoreMemory } from "../core/core-memory.ts";
import { alice, bob, ExchangeScenario, MARKET, orderIdOf } from "./exchange-scenario.ts";

const assembly = ["records.ts", "order-records.ts"]
  .map((name) => readFileSync(join(import.meta.dirname, "../core/assembly", name), "utf8"))
  .join("");
type Fields = Readonly<Record<string, number>>;

/** Offsets of the fields of each record, in bytes, as AssemblyScript lays them out. */
const layouts = new Map<
  string,
  readonly { readonly name: string; readonly at: number; readonly size: number }[]
>(
  [...assembly.matchAll(/export class (\w+) \{(.*?)\n\}/gs)].map(([, record, body]) => {
    let end = 0;
    const fields = [...body!.matchAll(/^  (\w+): (i32|f64);/gm)].map(([, name, type]) => {
      const size = type === "f64" ? 8 : 4;
      const at = Math.ceil(end / size) * size;
      end = at + size;
      return { name: name!, at, size };
    });
    return [record!, fields];
  }),
);

/** Reads a record of an array as the core does. */
function recordIn(memory: CoreMemory, record: string, array: string, index: number, bytes: number): Fields {
  return recordAt(memory, record, addressOf(memory, array) + index * bytes);
}

function recordAt(memory: CoreMemory, record: string, begin: number): Fields {
  const words = new Int32Array(memory.memory.buffer);
  const fields = layouts.get(record)!;
  const floats = floatsOf(words);
  return Object.fromEntries(
    fields.map(({ name, at, size }) => [
      name,
      size === 8 ? floats[(begin + at) >> 3]! : words[(begin + at) >> 2]!,
    ]),
  );
}

test("each record of the core has the fields of the classes of the exchange, at the same places", ({
  skip,
}) => {
  skip(!isCoreTested);
  const rules = { makerFeePpm: 100, takerFeePpm: 250, priceBandPpm: 500_000, referencePriceTicks: 1_000 };
  const amounts = {
    lotSize: 3,
    tickSize: 5,
    minimumNotional: 7,
    maximumNotional: 2 ** 40,
    openOrdersMax: 90,
  };
  const scenario = new ExchangeScenario({ ...rules, ...amounts, minimumQuantityLots: 2 }, undefined, true);
  scenario.withFunds(1_000_000_000);
  scenario.scenario.activate(exchangeContract.version);
  const { ledger, exchange } = scenario;
  const { trading } = exchange;
  const memory = ledger.memory as CoreMemory;
  const { orders, trades } = trading;
  const { pool } = orders;
  const terms = { timeInForce: TimeInForce.GoodTillCancelled };
  const ids = [21, 22, 23].map((clientOrderId) =>
    orderIdOf(scenario.sell(alice, 10, 1_010, { ...terms, clientOrderId })),
  );
  scenario.buy(bob, 14, 1_010, terms);
  scenario.buy(bob, 6, 990, terms);
  const slot = pool.find(ids[1]!);

  expect(recordIn(memory, "Order", "orders", slot, 64)).toEqual({
    next: pool.next(slot),
    previous: pool.previous(slot),
    price: 1_010,
    remaining: 6,
    account: alice.accountId,
    bits: (pool.flags(slot) | (1 << 21) | (MARKET << 22)) >> 0,
    generation: pool.generation(slot),
    quantity: 10,
    accountNext: pool.find(ids[2]!),
    accountPrevious: 0,
    clientOrderId: 22,
    held: 6 * 3,
    sequence: pool.sequence(slot),
  });
  expect(recordIn(memory, "Details", "details", slot, 64)).toEqual({
    executed: 4,
    feeResidual: pool.feeResidual(slot),
    firstPrice: 1_010,
    firstQuantity: 10,
    firstExecuted: 0,
    firstRemaining: 10,
    fee: pool.fee(slot),
    notional: 4 * 1_010 * 5,
    firstNotional: 0,
    expiresAt: 0,
    askedHash: 0,
    highMarket: 0,
  });
  const market = trading.markets.find(MARKET)!;
  const { book } = market;
  const addresses = new Int32Array(memory.memory.buffer, addressOf(memory, "markets"), MARKET + 1);
  const row = recordAt(memory, "Market", addresses[MARKET]!);
  expect(row).toEqual({
    ...row, // Words of the core and the directory have no other reader.
    id: MARKET,
    bestBid: 990,
    bestOffer: 1_010,
    ordersCount: book.ordersCount,
    topBid: 990,
    topOffer: 1_010,
    topTouched: 0,
    lastPrice: 1_010,
    bandMiddle: 1_000,
    makerFeePpm: 100,
    takerFeePpm: 250,
    baseAsset: market.rules.baseAssetId,
    quoteAsset: market.rules.quoteAssetId,
    feeAccount: market.rules.feeAccountId,
    hasBand: 500_000,
    lowestPrice: market.lowestPrice,
    highestPrice: market.highestPrice,
    minimumQuantity: 2,
    maximumQuantity: 1_000_000,
    openOrdersMax: 90,
    isPlain: 1,
    sequence: market.sequence,
    tradeId: 2,
    topBidQuantity: 6,
    topOfferQuantity: 16,
    bandMovesAt: market.bandMovesAt,
    lotSize: 3,
    tickSize: 5,
    minimumNotional: 7,
    maximumNotional: 2 ** 40,
    hasLimits: 0,
    lowestTrade: market.lowestTrade,
    highestTrade: market.highestTrade,
  });
  trading.terms.set(bob.accountId, { groupId: 7, makerFeePpm: 0, takerFeePpm: 30, tellsBalances: true });
  expect(recordIn(memory, "Terms", "terms", bob.accountId, 16)).toEqual({
    group: 7,
    makerFeePpm: 1,
    takerFeePpm: 31,
    tellsBalances: 1,
  });
  const level = book.ladder.find(1_010);
  expect(recordIn(memory, "Level", "levels", level, 32)).toEqual({
    first: slot,
    last: pool.find(ids[2]!),
    count: 2,
    unused: 0,
    quantity: 16,
  });
  expect(recordIn(memory, "Account", "accounts", alice.accountId, 32)).toEqual({
    first: slot,
    last: pool.find(ids[2]!),
    count: 2,
    indexed: 0,
    highestClientOrderId: 23,
  });
  const { closed } = orders;
  const [record = 0] = closed.of(alice.accountId);
  expect(recordIn(memory, "ClosedRing", "closedRings", alice.accountId, 16)).toEqual({
    first: record,
    size: 4,
    oldest: 0,
    count: 1,
  });
  const { records } = closed;
  const copy = recordIn(memory, "ClosedOrder", "closedOrders", record, 64);
  expect(copy).toEqual({
    openedAt: records.placedAt(record),
    price: 1_010,
    remaining: copy["remaining"],
    account: alice.accountId,
    bits: (records.flags(record) | (1 << 21) | (MARKET << 22)) >> 0,
    generation: records.generation(record),
    quantity: 10,
    openSlot: records.idSlot(record),
    closeReason: records.closeReason(record),
    clientOrderId: 21,
    closedAt: records.closedAt(record),
    sequence: records.sequence(record),
  });
  const assetId = market.rules.baseAssetId;
  const cells = Array.from({ length: 256 }, (_, cell) => recordIn(memory, "Balance", "balances", cell, 24));
  expect(cells).toContainEqual({
    account: alice.accountId,
    asset: assetId,
    free: ledger.freeOf(alice.accountId, assetId),
    held: ledger.heldOf(alice.accountId, assetId),
  });
  const [trade] = trades.standingOf(MARKET);
  expect(recordIn(memory, "Trade", "trades", 0, 64)).toMatchObject({
    market: MARKET,
    price: trade!.priceTicks,
    quantity: 10,
    makerAccount: alice.accountId,
    takerAccount: bob.accountId,
    id: 1,
    makerOrder: ids[0],
  });
});

function addressOf({ memory }: CoreMemory, array: string): number {
  return new Int32Array(memory.buffer)[layouts.get("Places")!.find(({ name }) => name === array)!.at >> 2]!;
}
