import { Side } from "@lockstep/domain/exchange/exchange-messages";
import { addTrade, noPosition } from "@lockstep/domain/exchange/positions/position";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { resultOf, type StandingFill } from "./plain-position.ts";
import {
  alice,
  bob,
  lotSize,
  market,
  marketId,
  MONEY,
  operator,
  order,
  scenario,
  SHARE,
  traders,
} from "./share-market.ts";

test("a position tells the average entry price, the profit so far, and the profit at the last price", () =>
  scenario((play) => {
    const { given, ask } = play;
    market(play);
    const { accountId } = bob;
    const trade = (side: Side, lots: number, ticks: number): void => {
      given(alice, "PlaceOrder", order(alice.accountId, (1 - side) as Side, lots, ticks));
      given(bob, "PlaceOrder", order(accountId, side, lots, ticks));
    };
    trade(Side.Buy, 3, 100);
    trade(Side.Buy, 1, 140);
    trade(Side.Sell, 2, 150);
    const position = { marketId, quantity: 20, entryAmount: 440, realisedAmount: 160, feeAmount: 30 };
    ask(bob, "Positions", { accountId }).expect("PositionList", {
      positions: [{ ...position, marketAmount: 600, unrealisedAmount: 160 }],
    });
    ask(alice, "Positions", { accountId: alice.accountId }).expect("PositionList", {
      positions: [{ quantity: -20, entryAmount: 440, realisedAmount: -160, unrealisedAmount: -160 }],
    });
    // A deposit is no trade, and a busted trade never was one.
    given(operator, "Deposit", { accountId, assetId: 1, amount: 50 });
    given(operator, "BustTrade", { marketId, tradeId: 3 });
    ask(bob, "Positions", { accountId }).expect("PositionList", {
      positions: [{ quantity: 40, entryAmount: 880, marketAmount: 1_120, realisedAmount: 0, feeAmount: 18 }],
    });
  }));

test("positions are what a recomputation from the fills comes to, also after busted trades", () =>
  scenario(
    (play) => {
      const { when, answer } = play;
      market(play);
      const random = new Random(11);
      const tradeIds: number[] = [];
      for (let count = 0; count < 250; count++) {
        if (random.below(8) === 0 && tradeIds.length > 0) {
          const [tradeId] = tradeIds.splice(random.below(tradeIds.length), 1);
          when(operator, "BustTrade", { marketId, tradeId });
        }
        const { accountId, ...trader } = traders[random.below(2)];
        const terms = order(accountId, random.below(2) as Side, 1 + random.below(9), 95 + random.below(10));
        const placed = when(trader, "PlaceOrder", terms);
        tradeIds.push(...placed.all("TradeExecuted").map(({ tradeId }) => tradeId));
        if (count % 50 !== 49) continue;
        for (const each of traders) {
          const { fills } = answer(each, "Fills", { accountId: each.accountId, pageSize: 1_000 });
          const position = { ...noPosition };
          for (const { side, quantityLots, quoteAmount, feeAmount, bustedAtUs } of fills.toReversed()) {
            const quantity = (side === Side.Buy ? quantityLots : -quantityLots) * lotSize;
            if (bustedAtUs === undefined) addTrade(position, { quantity, quoteAmount, feeAmount });
          }
          const { positions } = answer(each, "Positions", { accountId: each.accountId });
          expect(positions).toMatchObject([position]);
        }
      }
      expect(tradeIds.length).toBeGreaterThan(60);
    },
    { variants: ["twice"] },
  ));

test("profit and loss of 1,000 accounts are what their standing trades come to", () =>
  scenario(
    (play) => {
      const { answer, given, when } = play;
      market(play);
      const random = new Random(3);
      const accounts = Array.from({ length: 1_000 }, () => {
        const { accountId } = given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
        for (const assetId of [SHARE, MONEY]) given(operator, "Deposit", { accountId, assetId, amount: 1e6 });
        return accountId;
      });
      const trades = new Map<number, (StandingFill & { readonly accountId: number })[]>();
      for (let count = 0; count < 2_000; count++) {
        const terms = order(
          random.pick(accounts),
          random.below(2) as Side,
          1 + random.below(9),
          95 + random.below(9),
        );
        for (const { tradeId, ...fill } of when(operator, "PlaceOrder", terms).all("OrderFilled")) {
          trades.set(tradeId, [...(trades.get(tradeId) ?? []), fill]);
        }
        if (count % 20 !== 19) continue;
        const tradeId = random.pick([...trades.keys()]);
        const { reply } = when(operator, "BustTrade", { marketId, tradeId });
        if (reply?.template !== "Rejected") trades.delete(tradeId);
      }
      const fills = [...trades.values()].flat();
      for (const accountId of accounts) {
        const own = fills.filter((fill) => fill.accountId === accountId);
        const { positions } = answer(operator, "Positions", { accountId });
        expect(positions[0] ?? noPosition).toMatchObject(resultOf(own));
      }
    },
    { variants: [] },
  ));
