import { Side } from "@lockstep/domain/exchange/exchange-messages";
import { WorthInterval } from "@lockstep/domain/exchange/positions/positions-messages";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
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

const HOUR_US = 3_600_000_000;

test("an account's worth is what it had at each midnight, at the prices of then, and what it has now", () =>
  scenario((play) => {
    const { given, at, ask } = play;
    const { accountId } = bob;
    const noon = (day: number): number => Date.parse(`2026-03-0${day}T12:00Z`) * 1_000;
    at(noon(1));
    market(play);
    const trade = (ticks: number): void => {
      given(alice, "PlaceOrder", order(alice.accountId, Side.Sell, 1, ticks));
      given(bob, "PlaceOrder", order(accountId, Side.Buy, 1, ticks));
    };
    trade(100);
    at(noon(3));
    given(operator, "Withdraw", { accountId, assetId: SHARE, amount: 1e9 });
    trade(300);
    const first = 1e9 + 1e9 * 20 - 4; // A share costs twice the ticks by its tick size, a tenth of that by its lot size.
    const fields = { accountId, assetId: MONEY, interval: WorthInterval.Day };
    ask(bob, "Worth", fields).expect("WorthList", {
      isWhole: true,
      values: [
        { timeUs: noon(3), amount: 1e9 - 200 - 4 - 600 - 12 + 1_200 },
        { timeUs: noon(3) - 12 * HOUR_US, amount: first },
        { timeUs: noon(2) - 12 * HOUR_US, amount: first },
      ],
    });
    given(operator, "BustTrade", { marketId, tradeId: 2 });
    ask(bob, "Worth", { ...fields, pageSize: 1 }).expect("WorthList", {
      values: [{ amount: 1e9 - 200 - 4 + 200 }],
    });
    ask(bob, "Worth", { ...fields, assetId: 3 }).expectRejection("AssetNotTraded");
  }));

test("an answer that ends early, because the account has many assets, says from when on it is complete", () =>
  scenario((play) => {
    const { given, at, answer } = play;
    const { accountId } = bob;
    const beganUs = Date.parse("2026-03-01T12:00Z") * 1_000;
    at(beganUs);
    market(play);
    for (let nth = 0; nth < 30; nth++) {
      const { assetId } = given(operator, "CreateAsset", { code: `A${nth}`, decimals: 0 });
      given(operator, "Deposit", { accountId, assetId, amount: 1 });
    }
    given(alice, "PlaceOrder", order(alice.accountId, Side.Sell, 1, 100));
    given(bob, "PlaceOrder", order(accountId, Side.Buy, 1, 100));
    at(beganUs + 2_000 * HOUR_US);
    const fields = { accountId, assetId: MONEY, interval: WorthInterval.Hour };
    const { values, completeSinceUs } = answer(bob, "Worth", { ...fields, pageSize: 1_000 });
    expect(values.length).toBeLessThan(1_000);
    expect(completeSinceUs).toBe(values.at(-1)!.timeUs);
    expect(answer(bob, "Worth", { ...fields, pageSize: 100 }).completeSinceUs).toBeUndefined();
  }));

test("the worth is what the statement and the trades come to, also after deposits and busted trades", () =>
  scenario(
    (play) => {
      const { after, answer, given, when } = play;
      market(play);
      const random = new Random(5);
      const tradeIds: number[] = [];
      for (let count = 0; count < 150; count++) {
        after(`${random.below(40)}m`);
        const { accountId, ...trader } = traders[random.below(2)];
        if (random.below(8) === 0 && tradeIds.length > 0) {
          const [tradeId] = tradeIds.splice(random.below(tradeIds.length), 1);
          when(operator, "BustTrade", { marketId, tradeId });
        }
        if (random.below(8) === 0) {
          const assetId = 1 + random.below(2);
          given(operator, "Deposit", { accountId, assetId, amount: 1 + random.below(1e6) });
        }
        const terms = order(accountId, random.below(2) as Side, 1 + random.below(9), 95 + random.below(10));
        const placed = when(trader, "PlaceOrder", terms);
        tradeIds.push(...placed.all("TradeExecuted").map(({ tradeId }) => tradeId));
      }
      const { trades } = answer(alice, "Trades", { marketId, pageSize: 1_000 });
      for (const { accountId, ...trader } of traders) {
        const [shares, money] = [SHARE, MONEY].map((assetId) => {
          const { changes } = answer(trader, "Statement", { accountId, assetId, pageSize: 1_000 });
          return (timeUs: number): number =>
            changes.filter((each) => each.timeUs < timeUs).reduce((sum, { change }) => sum + change, 0);
        });
        const fields = { accountId, assetId: MONEY, interval: WorthInterval.Hour, pageSize: 1_000 };
        const [, ...past] = answer(trader, "Worth", fields).values;
        expect(past.length).toBeGreaterThan(30);
        for (const { timeUs, amount } of past) {
          const last = trades.find((trade) => trade.timeUs < timeUs && trade.bustedAtUs === undefined);
          const price = ((last?.priceTicks ?? 0) * 2) / lotSize;
          expect(amount).toBe(money(timeUs) + Math.floor(shares(timeUs) * price));
        }
      }
    },
    { variants: ["twice"] },
  ));
