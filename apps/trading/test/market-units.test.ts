import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import type { Contract, Fields } from "@lockstep/domain/contract/contract";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";
import { CandleInterval, exchangeHistoryCodecs } from "@lockstep/domain/exchange/exchange-history-messages";
import {
  exchangeCodecs,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { positionsContract } from "@lockstep/domain/exchange/positions/positions-contract";
import { positionsCodecs, WorthInterval } from "@lockstep/domain/exchange/positions/positions-messages";
import { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import { application } from "../application.ts";

const scenario = testKit({
  ...application,
  protocols: [
    protocol(accountsContract, accountsCodecs),
    protocol(exchangeContract, exchangeCodecs),
    protocol(exchangeHistoryContract, exchangeHistoryCodecs),
    protocol(positionsContract, positionsCodecs),
  ],
});
type Play = ScenarioOf<typeof scenario>;
const inVersion3 = (body: (play: Play) => undefined): void => scenario(body, { version: 3 });

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const [marketId, SHARE, MONEY, seller, buyer] = [1, 1, 2, 2, 3];
const rules = {
  symbol: "SHARE-MONEY",
  baseAssetId: SHARE,
  quoteAssetId: MONEY,
  feeAccountId: 1,
  lotSize: 10,
  tickSize: 10,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000,
  minimumNotional: 0,
  maximumNotional: 1e9,
  openOrdersMax: 100,
  makerFeePpm: 0,
  takerFeePpm: 0,
};

function openMarket({ given }: Play): void {
  for (const code of ["SHARE", "MONEY"]) given(operator, "CreateAsset", { code, decimals: 0 });
  for (const accountId of [1, seller, buyer]) {
    given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
    for (const assetId of [SHARE, MONEY]) given(operator, "Deposit", { accountId, assetId, amount: 1e9 });
  }
  given(operator, "CreateMarket", rules);
}

function place(
  { given }: Play,
  accountId: number,
  side: Side,
  quantityLots: number,
  priceTicks: number,
): number {
  const terms = { type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled, postOnly: false };
  const order = { ...terms, accountId, marketId, side, quantityLots, priceTicks };
  return given(operator, "PlaceOrder", { ...order, selfTradePrevention: SelfTradePrevention.CancelOldest })
    .orderId;
}

function trade(play: Play, quantityLots: number, priceTicks: number): number {
  place(play, seller, Side.Sell, quantityLots, priceTicks);
  return place(play, buyer, Side.Buy, quantityLots, priceTicks);
}

/** Lists the fields of a message that count ticks or lots, those of its groups too. */
function countedFields(fields: Fields): [name: string, unit: string][] {
  return Object.entries(fields).flatMap(([name, field]): [string, string][] => {
    if (field.kind === "group") return countedFields(field.fields);
    return field.unit === "ticks" || field.unit === "lots" ? [[name, field.unit]] : [];
  });
}

/** Lists the values of such fields in a reply, in the order in which it has them. */
function countedValues(reply: object, units: ReadonlyMap<string, string>): [string, string, number][] {
  return Object.entries(reply).flatMap(([name, value]: [string, unknown]): [string, string, number][] => {
    if (Array.isArray(value)) return value.flatMap((entry: object) => countedValues(entry, units));
    return units.has(name) && typeof value === "number" ? [[name, units.get(name)!, value]] : [];
  });
}

const contracts: readonly Contract[] = [
  exchangeContract,
  exchangeHistoryContract,
  positionsContract,
  statementContract,
];

test("every field in ticks or lots says so at the end of its name, by which the history recounts it", () => {
  const messages = contracts.flatMap(({ commands, queries, replies, events }) =>
    [commands, queries, replies, events].flatMap((kind) => Object.values(kind)),
  );
  const fields = messages.flatMap((message) => countedFields(message.fields));
  expect(fields.length).toBeGreaterThan(200);
  expect(fields.filter(([name, unit]) => !name.toLowerCase().endsWith(unit))).toEqual([]);
});

test("only the creation of a market and of an asset sets units; the one other command that names them cannot change them", () => {
  const commands = [exchangeContract, accountsContract].flatMap((each: Contract) =>
    Object.entries(each.commands),
  );
  const naming = commands.filter(([, { fields }]) =>
    ["tickSize", "lotSize", "decimals"].some((name) => name in fields),
  );
  expect(naming.map(([name]) => name)).toEqual(["CreateMarket", "ChangeMarket", "CreateAsset"]);
  return scenario((play) => {
    openMarket(play);
    for (const units of [{ tickSize: 50 }, { lotSize: 5 }]) {
      play.when(operator, "ChangeMarket", { marketId, ...units }).expectRejection("UnitsAreFixed");
    }
  });
});

test("a delisted market keeps its units, also if it never traded, and its symbol gets a market with a new id", () =>
  scenario((play) => {
    openMarket(play);
    play.given(operator, "DelistMarket", { marketId });
    expect(play.given(operator, "CreateMarket", { ...rules, tickSize: 50 }).marketId).toBe(marketId + 1);
    expect(play.answer(operator, "FormerMarkets", {}).markets).toMatchObject([{ marketId, tickSize: 10 }]);
  }));

describe.each([
  { change: { tickSize: 50 }, ticks: 1 / 5, lots: 1 },
  { change: { tickSize: 1 }, ticks: 10, lots: 1 },
  { change: { lotSize: 20 }, ticks: 2, lots: 1 / 2 },
  { change: { lotSize: 1, tickSize: 2 }, ticks: 1 / 2, lots: 10 },
])("after a log of version 3 has changed a market by $change", ({ change, ...factors }) => {
  const position = (play: Play): object => play.answer(operator, "Positions", { accountId: buyer }).positions;

  // @before exchange 9
  test("every price and quantity that the history answers is worth what it was", () =>
    inVersion3((play) => {
      openMarket(play);
      place(play, buyer, Side.Sell, 2, 1_000); // The next order of the same account cancels it.
      const orderId = trade(play, 6, 1_000);
      trade(play, 4, 1_100);
      const queries = {
        Trades: { marketId },
        Fills: { accountId: buyer },
        ClosedOrders: { accountId: buyer },
        PlacedOrders: { accountId: buyer, marketId },
        Candles: { marketId, interval: CandleInterval.Day },
        Tickers: {},
        OrderTerms: { accountId: buyer, orderId },
        PreventedTrades: { accountId: buyer, marketId },
      };
      const counted = [exchangeHistoryContract, positionsContract, statementContract].flatMap(
        (contract: Contract) =>
          Object.entries(contract.queries).flatMap(([name, { reply }]) => {
            const fields = countedFields(contract.replies[reply as string]!.fields);
            return fields.length === 0 ? [] : [{ name: name as "Tickers", units: new Map(fields) }];
          }),
      );
      expect(counted.map(({ name }) => name).sort()).toEqual(Object.keys(queries).sort());
      const answers = (): [string, string, number][][] =>
        counted.map(({ name, units }) => countedValues(play.answer(operator, name, queries[name]), units));
      const worth = (): number =>
        play.answer(operator, "Worth", { accountId: buyer, assetId: MONEY, interval: WorthInterval.Day })
          .values[0]!.amount;
      const before = { answers: answers(), position: position(play), worth: worth() };
      expect(before.answers.filter((values) => values.length === 0)).toEqual([]);

      play.given(operator, "ChangeMarket", { marketId, ...change });
      const recounted = before.answers.map((values) =>
        values.map(([name, unit, value]) => [
          name,
          unit,
          Math.round(value * factors[unit as "ticks" | "lots"]),
        ]),
      );
      expect({ answers: answers(), position: position(play), worth: worth() }).toEqual({
        ...before,
        answers: recounted,
      });
    }));

  // @before exchange 9
  test("a candle joins the trades of both units, and a bust returns to the earlier price", () =>
    inVersion3((play) => {
      const { ticks, lots } = factors;
      const candle = (): object =>
        play.answer(operator, "Candles", { marketId, interval: CandleInterval.Day }).candles[0]!;
      openMarket(play);
      trade(play, 6, 1_000);
      const before = position(play);
      play.given(operator, "ChangeMarket", { marketId, ...change });
      trade(play, 2 * lots, 1_200 * ticks);
      expect(candle()).toMatchObject({
        lowTicks: 1_000 * ticks,
        highTicks: 1_200 * ticks,
        volumeLots: 8 * lots,
      });
      play.given(operator, "BustTrade", { marketId, tradeId: 2 });
      expect(candle()).toMatchObject({ closeTicks: 1_000 * ticks, volumeLots: 6 * lots });
      expect(play.answer(operator, "Tickers", {}).tickers).toMatchObject([{ lastTicks: 1_000 * ticks }]);
      expect(position(play)).toEqual(before);
    }));
});

// @before exchange 9
test("a trade that the present units cannot count has the nearest price, and its exact terms beside it", () =>
  inVersion3((play) => {
    openMarket(play);
    trade(play, 3, 1_001);
    play.given(operator, "ChangeMarket", { marketId, tickSize: 50 });
    const exact = { tradedTickSize: 10, tradedLotSize: 10, tradedTickCount: 1_001, tradedLotCount: 3 };
    expect(play.answer(operator, "Trades", { marketId }).trades).toMatchObject([
      { priceTicks: 200, ...exact },
    ]);
  }));
