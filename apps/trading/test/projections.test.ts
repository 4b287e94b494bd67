import { History, LAST_STEP } from "@lockstep/cluster/history/history";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import {
  accountsCodecs,
  BalanceReason,
  encoders as accountsEncoders,
} from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";
import {
  CandleInterval,
  exchangeHistoryCodecs,
  type Message,
} from "@lockstep/domain/exchange/exchange-history-messages";
import {
  encoders as exchangeEncoders,
  exchangeCodecs,
  Liquidity,
  OrderStatus,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
} from "@lockstep/domain/exchange/exchange-messages";
import { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";
import {
  decoders,
  encoders,
  statementCodecs,
  StatementReason,
} from "@lockstep/domain/accounts/statement/statement-messages";
import { historyOf } from "@lockstep/host/application";
import { Random } from "@lockstep/test-kit/drawing/random";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { expect, test } from "vitest";
import { application } from "../application.ts";

const scenario = testKit({
  ...application,
  protocols: [
    protocol(accountsContract, accountsCodecs),
    protocol(exchangeContract, exchangeCodecs),
    protocol(exchangeHistoryContract, exchangeHistoryCodecs),
    protocol(statementContract, statementCodecs),
  ],
});
type ExchangeScenario = ScenarioOf<typeof scenario>;

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const alice = { name: "alice", principalId: 11, roles: Role.Trader, accountId: 2 };
const bob = { name: "bob", principalId: 12, roles: Role.Trader, accountId: 3 };
const [marketId, SHARE, MONEY] = [1, 1, 2];

const marketRules = {
  symbol: "SHARE-MONEY",
  baseAssetId: SHARE,
  quoteAssetId: MONEY,
  feeAccountId: 1,
  lotSize: 10,
  tickSize: 1,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000,
  minimumNotional: 0,
  maximumNotional: 1e9,
  openOrdersMax: 100,
  makerFeePpm: 10_000,
  takerFeePpm: 20_000,
};

/** A market with fees, which go to account 1. */
function market({ given }: ExchangeScenario): void {
  for (const code of ["SHARE", "MONEY"]) given(operator, "CreateAsset", { code, decimals: 0 });
  given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
  for (const { principalId, accountId } of [alice, bob]) {
    given(operator, "OpenAccount", { ownerPrincipalId: principalId });
    for (const assetId of [SHARE, MONEY]) given(operator, "Deposit", { accountId, assetId, amount: 1e9 });
  }
  given(operator, "CreateMarket", marketRules);
}

function order(trader: typeof alice, side: Side, quantityLots: number, priceTicks: number) {
  const { accountId } = trader;
  const terms = { type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled, postOnly: false };
  const selfTradePrevention = SelfTradePrevention.CancelOldest;
  return { ...terms, accountId, marketId, side, quantityLots, priceTicks, selfTradePrevention };
}

test("an order that traded is told with its fills, and the money adds up", () =>
  scenario((play) => {
    const { given, when, ask } = play;
    market(play);
    const { orderId } = given(alice, "PlaceOrder", order(alice, Side.Sell, 5, 100));
    when(bob, "PlaceOrder", order(bob, Side.Buy, 3, 100)).expect("OrderPlaced", { feeAmount: 6 });
    given(alice, "CancelOrder", { accountId: alice.accountId, orderId });
    ask(alice, "Trades", { marketId }).expect("TradeList", {
      trades: [{ priceTicks: 100, quantityLots: 3 }],
    });
    const closed = { orderId, status: OrderStatus.Cancelled, quantityLots: 5, executedLots: 3, feeAmount: 3 };
    ask(alice, "ClosedOrders", { accountId: alice.accountId }).expect("ClosedOrderList", {
      orders: [closed],
    });
    ask(alice, "Statement", { accountId: alice.accountId, assetId: MONEY }).expect("StatementPage", {
      changes: [
        { change: 297, feeAmount: 3, balance: 1e9 + 297 },
        { change: 1e9, balance: 1e9 },
      ],
    });
    ask(operator, "Statement", { accountId: 1, assetId: MONEY }).expect("StatementPage", {
      changes: [
        { change: 6, balance: 9 },
        { change: 3, balance: 3 },
      ],
    });
  }));

test("the lists of past orders have the price at which a stop began to follow, and the side that triggers it", () =>
  scenario((play) => {
    const { given, ask } = play;
    market(play);
    given(bob, "PlaceOrder", order(bob, Side.Buy, 1, 100));
    const stop = {
      trigger: Trigger.Stop,
      trailingTicks: 5,
      trailsFromPriceTicks: 120,
      triggerSide: Side.Buy,
    };
    const { accountId } = alice;
    const { orderId } = given(alice, "PlaceOrder", { ...order(alice, Side.Sell, 1, 90), ...stop });
    ask(alice, "PlacedOrders", { accountId, marketId }).expect("PlacedOrderList", {
      orders: [{ orderId, trailsFromPriceTicks: 120, triggerSide: Side.Buy }],
    });
    given(alice, "CancelOrder", { accountId, orderId });
    ask(alice, "ClosedOrders", { accountId }).expect("ClosedOrderList", { orders: [{ orderId, ...stop }] });
  }));

test("an account that trades with itself pays the fees, also when it has all that there can be", () =>
  scenario((play) => {
    const { given, ask } = play;
    market(play);
    const { accountId } = alice;
    const most = Number.MAX_SAFE_INTEGER;
    given(operator, "Withdraw", { accountId: bob.accountId, assetId: MONEY, amount: 1e9 });
    given(operator, "Deposit", { accountId, assetId: MONEY, amount: most - 1e9 });
    const selfTradePrevention = SelfTradePrevention.None;
    given(alice, "PlaceOrder", { ...order(alice, Side.Sell, 3, 100), selfTradePrevention });
    given(alice, "PlaceOrder", { ...order(alice, Side.Buy, 3, 100), selfTradePrevention });
    ask(alice, "Statement", { accountId, assetId: MONEY }).expect("StatementPage", {
      changes: [
        { change: -306, feeAmount: 6, balance: most - 9 },
        { change: 297, feeAmount: 3 },
        { change: most - 1e9, balance: most },
        { change: 1e9, balance: 1e9 },
      ],
    });
  }));

test("a trade that was taken back is in no candle and no ticker any more, and its row says so", () =>
  scenario(
    (play) => {
      const { given, when, at, after, ask, answer } = play;
      market(play);
      at(Date.parse("2026-03-28T12:00Z") * 1_000);
      // Two trades in one second, two more in its minute, and one in the next.
      for (const [priceTicks, wait] of [
        [100, "0s"],
        [107, "1s"],
        [95, "1s"],
        [101, "1m"],
        [104, "1s"],
      ] as const) {
        given(alice, "PlaceOrder", order(alice, Side.Sell, 2, priceTicks));
        given(bob, "PlaceOrder", order(bob, Side.Buy, 2, priceTicks));
        after(wait);
      }
      const prices = (interval: CandleInterval): number[][] =>
        answer(alice, "Candles", { marketId, interval }).candles.map(
          ({ openTicks, highTicks, lowTicks, closeTicks, volumeLots, tradeCount }) => {
            return [openTicks, highTicks, lowTicks, closeTicks, volumeLots, tradeCount];
          },
        );
      const { Second, Minute, Day } = CandleInterval;
      expect(prices(Day)).toEqual([[100, 107, 95, 104, 10, 5]]);
      const bust = (tradeId: number): void => {
        when(operator, "BustTrade", { marketId, tradeId }).expect("TradeBustConfirmed", { tradeId });
      };
      bust(2);
      expect(prices(Second).at(-1)).toEqual([100, 100, 100, 100, 2, 1]);
      expect(prices(Minute)).toEqual([
        [104, 104, 104, 104, 2, 1],
        [100, 101, 95, 101, 6, 3],
      ]);
      expect(prices(Day)).toEqual([[100, 104, 95, 104, 8, 4]]);
      bust(5);
      expect(prices(Minute)).toEqual([[100, 101, 95, 101, 6, 3]]);
      bust(1);
      const left = { lastTicks: 101, openTicks: 95, highTicks: 101, lowTicks: 95, volumeLots: 4 };
      ask(alice, "Tickers", { marketId }).expect("TickerList", { tickers: [{ ...left, quoteAmount: 392 }] });
      for (const rows of [
        answer(alice, "Trades", { marketId }).trades,
        answer(bob, "Fills", { accountId: bob.accountId }).fills,
      ]) {
        const busted = rows.filter(({ bustedAtUs }) => bustedAtUs !== undefined);
        expect(busted.map(({ tradeId }) => tradeId)).toEqual([5, 2, 1]);
      }
    },
    { variants: ["twice"] },
  ));

test("the statement tells a trade that was taken back as that, with the fee that came back", () =>
  scenario((play) => {
    const { given, ask } = play;
    market(play);
    given(alice, "PlaceOrder", order(alice, Side.Sell, 5, 100));
    given(bob, "PlaceOrder", order(bob, Side.Buy, 5, 100));
    given(operator, "BustTrade", { marketId, tradeId: 1 });
    const [reason, before] = [StatementReason.TradeBusted, StatementReason.Trade];
    ask(bob, "Statement", { accountId: bob.accountId, assetId: MONEY }).expect("StatementPage", {
      changes: [
        { reason, change: 510, feeAmount: -10, balance: 1e9 },
        { reason: before, change: -510, feeAmount: 10, balance: 1e9 - 510 },
        { reason: StatementReason.Deposit },
      ],
    });
    ask(alice, "Statement", { accountId: alice.accountId, assetId: SHARE }).expect("StatementPage", {
      changes: [
        { reason, change: 50, balance: 1e9 },
        { reason: before, change: -50 },
        { reason: StatementReason.Deposit },
      ],
    });
  }));

// @before exchange 9
test("the statement counts trades in the market's current lots, and fees for its current fee account", () =>
  scenario(
    (play) => {
      const { given, ask } = play;
      market(play);
      const { accountId } = bob;
      given(operator, "ChangeMarket", {
        marketId,
        ...marketRules,
        lotSize: 100,
        feeAccountId: alice.accountId,
      });
      given(alice, "PlaceOrder", order(alice, Side.Sell, 5, 100));
      given(bob, "PlaceOrder", order(bob, Side.Buy, 5, 100));
      ask(bob, "Statement", { accountId, assetId: SHARE }).expect("StatementPage", {
        changes: [{ change: 500, balance: 1e9 + 500 }, { change: 1e9 }],
      });
      ask(alice, "Statement", { accountId: alice.accountId, assetId: MONEY }).expect("StatementPage", {
        changes: [{ reason: StatementReason.FeeIncome, change: 10 }, { change: 500 }, { change: 1e9 }],
      });
    },
    { version: 3 },
  ));

test("a market that is gone is listed with what its trades are counted in, also when its symbol is used again", () =>
  scenario((play) => {
    const { given, ask, answer } = play;
    market(play);
    expect(answer(alice, "FormerMarkets", {}).markets).toEqual([]);
    given(alice, "PlaceOrder", order(alice, Side.Sell, 5, 100));
    given(bob, "PlaceOrder", order(bob, Side.Buy, 5, 100));
    given(operator, "DelistMarket", { marketId });
    const gone = {
      marketId,
      symbol: "SHARE-MONEY",
      baseAssetId: SHARE,
      quoteAssetId: MONEY,
      lotSize: 10,
      tickSize: 1,
    };
    ask(alice, "FormerMarkets", {}).expect("FormerMarketList", { markets: [gone] });
    given(operator, "CreateMarket", { ...marketRules, lotSize: 1 }); // The symbol is used again.
    ask(alice, "FormerMarkets", {}).expect("FormerMarketList", { markets: [gone] });
  }));

test("trades and fills are read from a trade on, the oldest first", () =>
  scenario(
    (play) => {
      const { given, ask, answer } = play;
      market(play);
      const { accountId } = alice;
      for (const priceTicks of [100, 101, 102, 103]) {
        given(alice, "PlaceOrder", order(alice, Side.Sell, 2, priceTicks));
      }
      given(bob, "PlaceOrder", order(bob, Side.Buy, 5, 102)); // Three trades of one command.
      given(bob, "PlaceOrder", order(bob, Side.Buy, 2, 103));
      const idsFrom = (fromTradeId: number, cursor = {}): readonly number[] =>
        answer(alice, "Trades", { marketId, fromTradeId, pageSize: 3, ...cursor }).trades.map(
          ({ tradeId }) => tradeId,
        );
      expect([0, 1, 2, 3, 5, 6].map((id) => idsFrom(id))).toEqual([
        [1, 2, 3],
        [1, 2, 3],
        [2, 3, 4],
        [3, 4, 5],
        [5],
        [],
      ]);
      const { cursor, fills } = answer(alice, "Fills", { accountId, marketId, fromTradeId: 2, pageSize: 2 });
      expect(fills.map(({ tradeId }) => tradeId)).toEqual([2, 3]);
      const next = { accountId, marketId, fromTradeId: 2, cursor: cursor! };
      ask(alice, "Fills", next).expect("FillList", { fills: [{ tradeId: 4 }, { tradeId: 5 }] });
      ask(alice, "Fills", { accountId, fromTradeId: 2 }).expectRejection("UnknownMarket", 0);
    },
    { variants: ["twice"] },
  ));

test("an account's orders are read by the time when they were placed, as they are now", () =>
  scenario(
    (play) => {
      const { given, after, answer } = play;
      market(play);
      const { accountId } = alice;
      const place = (side: Side, quantityLots: number, priceTicks: number): number =>
        given(alice, "PlaceOrder", order(alice, side, quantityLots, priceTicks)).orderId;
      const patient = place(Side.Sell, 5, 100);
      after("1s");
      const cancelled = place(Side.Buy, 1, 50);
      given(bob, "PlaceOrder", order(bob, Side.Buy, 3, 100));
      given(alice, "CancelOrder", { accountId, orderId: cancelled });
      after("1s");
      const filled = place(Side.Sell, 1, 90);
      given(bob, "PlaceOrder", order(bob, Side.Buy, 1, 90));
      const read = (page: object): readonly (readonly number[])[] =>
        answer(alice, "PlacedOrders", { accountId, marketId, ...page }).orders.map(
          ({ orderId, status, executedLots }) => [orderId, status, executedLots],
        );
      const { PartlyFilled, Cancelled, Filled } = OrderStatus;
      const all = [
        [patient, PartlyFilled, 3],
        [cancelled, Cancelled, 0],
        [filled, Filled, 1],
      ];
      expect(read({ fromUs: 0 })).toEqual(all);
      expect(read({})).toEqual(all.toReversed());
      const { cursor, orders } = answer(alice, "PlacedOrders", {
        accountId,
        marketId,
        fromUs: 1,
        pageSize: 1,
      });
      expect(read({ fromUs: 1, cursor })).toEqual(all.slice(1));
      expect(read({ fromUs: orders[0]!.placedAtUs + 1, pageSize: 1 })).toEqual([all[1]]);
    },
    { variants: ["twice"] },
  ));

test("an order's terms are read as they were, and so are prevented trades with it", () =>
  scenario(
    (play) => {
      const { given, ask } = play;
      market(play);
      const { accountId } = alice;
      const { orderId } = given(alice, "PlaceOrder", order(alice, Side.Sell, 5, 100));
      given(alice, "PlaceOrder", order(alice, Side.Sell, 7, 101));
      given(alice, "AmendOrder", { accountId, orderId, quantityLots: 4 });
      given(alice, "AmendOrder", { accountId, orderId, quantityLots: 4, priceTicks: 99 });
      ask(alice, "OrderTerms", { accountId, orderId }).expect("OrderTermsList", {
        terms: [
          { isAmendment: true, priceTicks: 99, quantityLots: 4 },
          { isAmendment: true, priceTicks: 100, quantityLots: 4 },
          { isAmendment: false, priceTicks: 100, quantityLots: 5 },
        ],
      });
      const taker = given(alice, "PlaceOrder", order(alice, Side.Buy, 2, 99)).orderId;
      const prevented = { orderId: taker, restingOrderId: orderId, priceTicks: 99, quantityLots: 2 };
      for (const query of [{}, { orderId }, { orderId: taker }]) {
        const read = ask(alice, "PreventedTrades", { accountId, marketId, ...query });
        read.expect("PreventedTradeList", { trades: [prevented] });
      }
    },
    { variants: ["twice"] },
  ));

test("the history has an order's name, and the quantity that self-trade prevention has left of it", () =>
  scenario((play) => {
    const { given, ask } = play;
    market(play);
    const { accountId } = alice;
    const ids = { clientOrderId: 5, clientOrderName: "my-offer" };
    const { orderId } = given(alice, "PlaceOrder", { ...order(alice, Side.Sell, 10, 100), ...ids });
    const selfTradePrevention = SelfTradePrevention.Decrement;
    given(alice, "PlaceOrder", { ...order(alice, Side.Buy, 4, 100), selfTradePrevention });
    given(bob, "PlaceOrder", order(bob, Side.Buy, 6, 100));
    const filled = { ...ids, status: OrderStatus.Filled, quantityLots: 6, executedLots: 6 };
    ask(alice, "ClosedOrders", { accountId, orderId }).expect("ClosedOrderList", { orders: [filled] });
    ask(alice, "PlacedOrders", { accountId, marketId }).expect("PlacedOrderList", { orders: [{}, filled] });
    ask(alice, "Fills", { accountId }).expect("FillList", { fills: [ids] });
  }));

test("a market that never was is refused by name", () =>
  scenario((play) => {
    market(play);
    const { ask } = play;
    ask(alice, "Trades", { marketId }).expect("TradeList", { trades: [] });
    ask(alice, "Trades", { marketId: 9 }).expectRejection("UnknownMarket", 9);
    ask(alice, "Candles", { marketId: 9, interval: CandleInterval.Day }).expectRejection("UnknownMarket", 9);
    ask(alice, "Tickers", { marketId: 9 }).expectRejection("UnknownMarket", 9);
    ask(alice, "Fills", { accountId: alice.accountId, marketId: 9 }).expectRejection("UnknownMarket", 9);
    ask(alice, "ClosedOrders", { accountId: alice.accountId, marketId: 9 }).expectRejection(
      "UnknownMarket",
      9,
    );
  }));

test("a history that lacks its beginning tells no balance before it knows one", () => {
  const history = new History(new MemoryHistoryStore(), historyOf(application), (error) => {
    throw error;
  });
  history.beginAfter(10, 1_000_000);
  const stamp = new RecordStamp();
  const events = new OutputBuffer(stamp);
  stamp.at(11);
  const terms = { baseAssetId: SHARE, quoteAssetId: MONEY, feeAccountId: 1, lotSize: 10 };
  new exchangeEncoders.MarketAdded().claim(events).set({ marketId, symbol: "SHARE-MONEY", ...terms });
  const sell = (): void => {
    new exchangeEncoders.OrderFilled().claim(events).set({
      accountId: 2,
      marketId,
      orderId: 5,
      tradeId: 7,
      quoteAmount: 100,
      feeAmount: 0,
      priceTicks: 100,
      quantityLots: 1,
      remainingLots: 0,
      side: Side.Sell,
      liquidity: Liquidity.Maker,
      timeUs: 2_000_000,
    });
  };
  sell();
  const deposit = { reason: BalanceReason.Deposit, amount: 5, free: 95, held: 0 };
  new accountsEncoders.BalanceChanged().claim(events).set({ accountId: 2, assetId: SHARE, ...deposit });
  sell();
  const records = events.bytes.slice(0, events.end);
  history.take({
    after: history.cursor,
    records,
    times: [11, 2_000_000],
    through: { position: 11, step: LAST_STEP },
  });
  history.commit();
  const query = new MessageBuffer();
  new encoders.Statement().claim(query).set({ accountId: 2, assetId: SHARE });
  const reply = history.query(query.message(), 1, Role.Operator, 0);
  const page = new decoders.StatementPage().wrap(new DataView(reply.buffer, reply.byteOffset), 0).toObject();
  expect(page).toMatchObject({ completeSinceUs: 1_000_000 });
  expect(page.changes.map(({ balance }) => balance)).toEqual([85, 95, undefined]);
});

test.each([
  ["2026-03-28T12:00Z", [16, 23, 11]],
  ["2026-10-24T12:00Z", [15, 25, 10]],
])("days begin as the clocks of a place show them: after %s come %j trades, one an hour", (noon, trades) =>
  scenario((play) => {
    const { given, at, after, ask, answer } = play;
    market(play);
    at(Date.parse(noon) * 1_000);
    for (let hour = 0; hour < 50; hour++) {
      given(alice, "PlaceOrder", order(alice, Side.Sell, 1, 100 + hour));
      given(bob, "PlaceOrder", order(bob, Side.Buy, 1, 100 + hour));
      after("1h");
    }
    const day = { marketId, interval: CandleInterval.Day, timeZone: "Europe/Berlin" };
    const { candles } = answer(alice, "Candles", day);
    expect(candles.map(({ tradeCount }) => tradeCount)).toEqual(trades);
    expect((candles[0].beginsUs - candles[1].beginsUs) / 3_600_000_000).toBe(trades[1]);
    ask(alice, "Candles", { ...day, timeZone: "Europe" }).expectRejection("BadTimeZone");
  }),
);

test("rows are what a naive recomputation from all events comes to", () =>
  scenario(
    (play) => {
      const { when, ask, answer, after } = play;
      market(play);
      const random = new Random(7);
      const trades: { tradeId: number; timeUs: number; priceTicks: number; quantityLots: number }[] = [];
      const busted = new Set<number>();
      const open = new Map<number, { accountId: number; executed: number }>();
      const closed: { accountId: number; orderId: number; executedLots: number }[] = [];
      for (let count = 0; count < 150; count++) {
        if (random.below(4) === 0) after(`${1 + random.below(50)}s`);
        if (random.below(12) === 0 && trades.length > 0) {
          const { tradeId } = trades[random.below(trades.length)];
          if (!busted.has(tradeId)) when(operator, "BustTrade", { marketId, tradeId });
          busted.add(tradeId);
        }
        const trader = random.below(2) === 0 ? alice : bob;
        const old = [...open].find(([, { accountId }]) => accountId === trader.accountId);
        const outcome =
          random.below(5) === 0 && old !== undefined
            ? when(trader, "CancelOrder", { accountId: trader.accountId, orderId: old[0] })
            : when(
                trader,
                "PlaceOrder",
                order(trader, random.below(2) as Side, 1 + random.below(9), 95 + random.below(10)),
              );
        trades.push(...outcome.all("TradeExecuted"));
        for (const { orderId, accountId } of outcome.all("OrderAccepted")) {
          open.set(orderId, { accountId, executed: 0 });
        }
        for (const event of outcome.events) {
          const known = open.get(event["orderId"] as number);
          if (event.template === "OrderFilled") known!.executed += event["quantityLots"] as number;
          const isClosed = event.template === "OrderCancelled" || event["remainingLots"] === 0;
          if (!isClosed || known === undefined || event.template === "SelfTradePrevented") continue;
          open.delete(event["orderId"] as number);
          closed.push({
            accountId: known.accountId,
            orderId: event["orderId"] as number,
            executedLots: known.executed,
          });
        }
      }
      expect(trades.length).toBeGreaterThan(30);
      const told = answer(alice, "Trades", { marketId, pageSize: 1_000 }).trades;
      expect(told.map(({ tradeId, timeUs }) => [tradeId, timeUs])).toEqual(
        trades.map(({ tradeId, timeUs }) => [tradeId, timeUs]).toReversed(),
      );
      for (const { accountId } of [alice, bob]) {
        const orders: { orderId: number; executedLots: number }[] = [];
        for (let cursor: string | undefined = ""; cursor !== undefined;) {
          const page: Message<"ClosedOrderList"> = answer(operator, "ClosedOrders", {
            accountId,
            pageSize: 7,
            ...(cursor === "" ? {} : { cursor }),
          });
          orders.push(...page.orders.map(({ orderId, executedLots }) => ({ orderId, executedLots })));
          cursor = page.cursor;
        }
        const expected = closed.filter((each) => each.accountId === accountId).toReversed();
        expect(orders).toEqual(expected.map(({ orderId, executedLots }) => ({ orderId, executedLots })));
      }
      for (const accountId of [1, 2, 3]) {
        const { balances } = answer(operator, "Balances", { accountId });
        for (const { assetId, free, held } of balances) {
          ask(operator, "Statement", { accountId, assetId, pageSize: 1 }).expect("StatementPage", {
            changes: [{ balance: free + held }],
          });
        }
      }
      for (const [interval, lengthUs] of [
        [CandleInterval.Minute, 60e6],
        [CandleInterval.FiveMinutes, 300e6],
        [CandleInterval.Hour, 3_600e6],
      ] as const) {
        const naive = new Map<number, number[]>();
        for (const { timeUs, priceTicks } of trades.filter(({ tradeId }) => !busted.has(tradeId))) {
          const beginsUs = timeUs - (timeUs % lengthUs);
          naive.set(beginsUs, [...(naive.get(beginsUs) ?? []), priceTicks]);
        }
        const { candles } = answer(operator, "Candles", { marketId, interval, pageSize: 1_000 });
        expect(
          candles.map(({ beginsUs, openTicks, highTicks, lowTicks, closeTicks, tradeCount }) => [
            beginsUs,
            openTicks,
            highTicks,
            lowTicks,
            closeTicks,
            tradeCount,
          ]),
        ).toEqual(
          [...naive]
            .toReversed()
            .map(([beginsUs, prices]) => [
              beginsUs,
              prices[0],
              Math.max(...prices),
              Math.min(...prices),
              prices.at(-1),
              prices.length,
            ]),
        );
      }
    },
    { variants: ["twice"] },
  ));
