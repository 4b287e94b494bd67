import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import {
  CancelReason,
  IfCancelFails,
  OrderType,
  Side,
  TimeInForce,
  Trigger,
} from "@lockstep/domain/exchange/exchange-messages";
import { bool, defineExtension, table, u32 } from "@lockstep/host/extension";
import { describe, expect, test } from "vitest";
import { trading } from "../../feature.ts";
import {
  ALICE,
  BOB,
  buy,
  FUNDS,
  inExchange,
  MONEY,
  operator,
  type Scenario,
  sell,
  trade,
} from "./extended-exchange.ts";

/** Publishes each order that it sees, and counts the open lots. While it is strict, it rejects or throws. */
const watch = defineExtension(trading, {
  name: "watch",
  doc: "For tests.",
  module: import.meta.url,
  state: {
    isStrict: bool("rejects"),
    throws: bool("throws"),
    seen: table(u32("the account"), { count: u32("calls") }),
  },
  commands: {
    Tighten: {
      fields: { throws: bool("true to throw") },
      handle: ({ throws }, { state }) => void Object.assign(state, { isStrict: true, throws }),
    },
  },
  events: { Seen: { fields: { quantityLots: u32("open lots"), isTrigger: bool("true for a trigger") } } },
  rejections: { Watched: "the watch says no" },
  beforeOrder({ accountId, quantityLots, cause }, { state, publish, reject }) {
    (state.seen.get(accountId) ?? state.seen.set(accountId, {})).count++;
    publish("Seen", { quantityLots, isTrigger: cause === "trigger" });
    if (!state.isStrict || accountId !== ALICE) return;
    if (state.throws) throw new Error("as asked");
    return reject("Watched", 7);
  },
});

const STOP = { trigger: Trigger.Stop, triggerPriceTicks: 110 };
const algo = { accountId: ALICE, marketId: 1, side: Side.Buy, quantityLots: 6, partCount: 2, priceTicks: 90 };
const quote = {
  accountId: ALICE,
  marketId: 1,
  bidPriceTicks: 91,
  bidQuantityLots: 3,
  offerPriceTicks: 120,
  offerQuantityLots: 4,
};
const mine = (clientOrderId: number): object => ({ accountId: ALICE, clientOrderId });

/** Requests with which an order of Alice enters or grows, by command, with the lots that the hook sees. */
const WAYS: Record<string, Record<string, [fields: object, lots: number[]]>> = {
  PlaceOrder: {
    "a plain order": [buy(ALICE, 3, 90), [3]],
    "a market order": [
      buy(ALICE, 3, 0, {
        type: OrderType.Market,
        priceTicks: undefined,
        timeInForce: TimeInForce.ImmediateOrCancel,
      }),
      [3],
    ],
    "an iceberg": [buy(ALICE, 3, 90, { visibleLots: 1 }), [3]],
    "a stop": [buy(ALICE, 3, 111, STOP), [3]],
  },
  AmendOrder: {
    "more lots": [{ ...mine(1), quantityLots: 9 }, [9]],
    "another price": [{ ...mine(1), quantityLots: 5, priceTicks: 95 }, [5]],
    "more lots of a stop": [{ ...mine(2), quantityLots: 9 }, [9]],
    "another trigger": [{ ...mine(2), quantityLots: 5, triggerPriceTicks: 105 }, [5]],
  },
  ReplaceOrder: {
    "a replace": [buy(ALICE, 3, 90, { cancelClientOrderId: 1, ifCancelFails: IfCancelFails.Stop }), [3]],
  },
  PlaceQuote: { "a quote": [quote, [3, 4]] },
  PlaceBracket: {
    "a bracket": [buy(ALICE, 3, 90, { takeProfitPriceTicks: 130, stopPriceTicks: 80 }), [3, 3, 3]],
  },
  PlaceTwap: { "a TWAP": [{ ...algo, durationUs: 2_000_000 }, [3]] },
  PlaceLadder: { "a ladder": [{ ...algo, toPriceTicks: 80 }, [3, 3]] },
};

/** Commands and timers by which no order enters or grows, except by triggering one. */
const HARMLESS =
  `CreateMarket CancelOrder CancelAllOrders ScheduleTradingHours CancelTradingHours ClearTradingHours HaltMarket
  ResumeMarket SetMarketPhase ChangeMarket CancelMarketOrders CancelAllAfter CancelOnDisconnect ConnectionLost BustTrade
  SetAccountTerms HaltAccount DelistMarket CancelWorkedOrder OrdersEnd TriggersGoOn ConnectionOver AuctionShows MarketTurns
  OrderExpires TrailsShow`.split(/\s+/);

test("every command and timer of the contract is tried below, or is known to add no order", () => {
  const all = [...Object.keys(exchangeContract.commands), ...Object.keys(exchangeContract.timers)];
  expect(all.toSorted()).toEqual([...Object.keys(WAYS), "PartDue", ...HARMLESS].toSorted());
});

/** Alice has a bid, a stop and a quote; the last price is 100. */
function withOrders(body: (scenario: Scenario) => void, survivesExceptions = false): void {
  const begin = (scenario: Scenario): void => {
    trade(scenario, 1, 100);
    scenario.given(operator, "PlaceOrder", sell(BOB, 50, 110));
    scenario.given(operator, "PlaceOrder", buy(ALICE, 5, 90, { clientOrderId: 1 }));
    scenario.given(operator, "PlaceOrder", buy(ALICE, 5, 111, { clientOrderId: 2, ...STOP }));
    scenario.given(operator, "PlaceQuote", quote);
    body(scenario);
  };
  inExchange(watch, begin, { survivesExceptions, variants: "none" });
}

const ways = Object.entries(WAYS).flatMap(([command, each]) =>
  Object.entries(each).map(([way, [fields, lots]]) => ({ command, way, fields, lots })),
);

describe.each(ways)("$way", ({ command, fields, lots }) => {
  test("passes the hook once", () =>
    withOrders(({ when }) => {
      const seen = when(operator, command, fields).all("Seen") as unknown as {
        quantityLots: number;
        isTrigger: boolean;
      }[];
      expect(seen.filter(({ isTrigger }) => !isTrigger).map(({ quantityLots }) => quantityLots)).toEqual(
        lots,
      );
    }));

  test.each([
    [false, "Watched"],
    [true, "WatchFailed"],
  ])("changes nothing when the hook rejects it (throws: %s)", (throws, rejection) =>
    withOrders((scenario) => {
      scenario.given(operator, "Tighten", { throws });
      const before = scenario.state;
      scenario.when(operator, command, fields).expectRejection(rejection);
      expect(scenario.state).toBe(before);
    }, true),
  );
});

test("an order that only shrinks or is cancelled needs no permission", () =>
  withOrders(({ given }) => {
    given(operator, "Tighten", { throws: false });
    for (const id of [1, 2]) {
      given(operator, "AmendOrder", { ...mine(id), quantityLots: 2 });
      given(operator, "CancelOrder", mine(id));
    }
    expect(
      given(operator, "PlaceQuote", { ...quote, bidQuantityLots: 0, offerQuantityLots: 0 }),
    ).toBeDefined();
  }));

test("a rejected trigger cancels the stop with the reason, and the trade that triggered it stands", () =>
  withOrders(({ given, when }) => {
    given(operator, "Tighten", { throws: false });
    when(operator, "PlaceOrder", buy(BOB, 1, 110))
      .expect("OrderPlaced", { executedLots: 1 })
      .expect("OrderRejected", { clientOrderId: 2, code: "WATCHED", value: 7 })
      .expect("OrderCancelled", { clientOrderId: 2, reason: CancelReason.Refused });
  }));

test("a later child of a TWAP is asked, too", () =>
  withOrders(({ given, after }) => {
    given(operator, "PlaceTwap", { ...algo, durationUs: 2_000_000 });
    given(operator, "Tighten", { throws: false });
    const rejection =
      watch.extends!.contract.schemaId * 100 + watch.extends!.contract.rejections["Watched"]!.code;
    after("1s").expect("WorkedOrderChanged", { rejection }).expectNo("OrderAccepted");
  }));

test("check-order gives the hook's answer, and changes nothing", () =>
  withOrders((scenario) => {
    const before = scenario.state;
    scenario.ask(operator, "CheckOrder", buy(ALICE, 3, 90)).expect("OrderChecked");
    expect(scenario.state).toBe(before);
    scenario.given(operator, "Tighten", { throws: false });
    scenario.ask(operator, "CheckOrder", buy(ALICE, 3, 90)).expectRejection("Watched", 7);
  }));

test("the hook does not see an order that the exchange rejects, or one that is sent again", () =>
  withOrders((scenario) => {
    scenario.given(operator, "Withdraw", { accountId: ALICE, assetId: MONEY, amount: FUNDS - 10_000 });
    const before = scenario.state;
    scenario.when(operator, "PlaceOrder", buy(ALICE, 1_000, 90)).expectRejection("InsufficientFunds");
    scenario.when(operator, "PlaceOrder", buy(ALICE, 5, 90, { clientOrderId: 1 })).expectNo();
    expect(scenario.state).toBe(before);
  }));
