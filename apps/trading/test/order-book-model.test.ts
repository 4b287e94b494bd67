import { type AnyModel, checkHistory } from "@lockstep/test-kit/checkers/history-check";
import { checkLinearizability } from "@lockstep/test-kit/checkers/linearizability/linearizability";
import type { Operation, Reply } from "@lockstep/test-kit/checkers/operation";
import type { RecordedOperation } from "@lockstep/test-kit/checkers/recorded-operation";
import { draws } from "../../framework/testing/test/checkers/drawn-histories.ts";
import {
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import {
  ExchangeScenario,
  MARKET,
  alice,
  bob,
  plainMarket,
} from "../../../domain/exchange/test/exchange-scenario.ts";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type BookInput, type BookOutput, orderBookModel } from "../testing/models/order-book-model.ts";
import { type Drawn, record } from "../../framework/testing/test/checkers/recorded-draws.ts";

/** Compares the model of an order book with the real exchange: a mistake on either side appears in a history. */
const TICK_SIZE = 3;
const MARKETS = 2;
const bounds = { stepsMax: 200_000 };
const book = orderBookModel(TICK_SIZE);

const bookChoice = fc.record({
  kind: fc.constantFrom("place", "place", "place", "place", "cancel", "amend", "cancelAll", "top", "book"),
  marketId: fc.integer({ min: MARKET, max: MARKETS }),
  trader: fc.constantFrom(alice, bob),
  side: fc.constantFrom(Side.Buy, Side.Sell),
  type: fc.constantFrom(OrderType.Limit, OrderType.Limit, OrderType.Limit, OrderType.Market),
  timeInForce: fc.constantFrom(
    TimeInForce.GoodTillCancelled,
    TimeInForce.GoodTillCancelled,
    TimeInForce.ImmediateOrCancel,
    TimeInForce.FillOrKill,
  ),
  selfTradePrevention: fc.constantFrom(...Object.values(SelfTradePrevention)),
  postOnly: fc.constantFrom(true, false, false),
  priceTicks: fc.integer({ min: 98, max: 102 }),
  keepsPrice: fc.boolean(),
  quantityLots: fc.integer({ min: 1, max: 6 }),
  ago: fc.nat(8),
});
type BookChoice = typeof bookChoice extends fc.Arbitrary<infer Choice> ? Choice : never;

test("what the exchange answers is linearizable in the model of the order book", async () => {
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(draws(bookChoice, { lengthMax: 60, spread: 2 }), (drawn) => {
      const operations = recordBook(drawn);
      for (const { reply } of operations) kinds.add(reply?.output.kind ?? "unknown");
      const { verdict, partitions } = checkLinearizability(book, operations, bounds);
      expect([verdict, partitions <= MARKETS]).toEqual(["linearizable", true]);
    }),
    { numRuns: 25, seed: 4 },
  );
  expect([...kinds].sort()).toEqual([
    "amended",
    "book",
    "cancelled",
    "cancelledAll",
    "not open",
    "placed",
    "refused",
    "top",
    "unknown",
    "would trade",
  ]);
});

test("one lot too many in one reply of the exchange is found when everything is known", async () => {
  await fc.assert(
    fc.property(draws(bookChoice, { lengthMax: 40, spread: 0 }), fc.nat(), (drawn, at) => {
      const operations = recordBook(drawn.map((one) => ({ ...one, fate: "known" as const })));
      const placed = operations.flatMap(({ reply }, i) => (reply?.output.kind === "placed" ? [i] : []));
      fc.pre(placed.length > 0);
      const victim = placed[at % placed.length]!;
      const { reply, ...one } = operations[victim]!;
      const { output } = reply as Reply<BookOutput & { kind: "placed" }>;
      const told = { ...output, executedLots: output.executedLots + 1 };
      operations[victim] = { ...one, reply: { ...reply!, output: told } };
      const { verdict, counterexample } = checkLinearizability(book, operations, bounds);
      expect(verdict).toBe("not linearizable");
      expect(counterexample?.operation).toBe(operations[victim]);
    }),
    { numRuns: 25, seed: 4 },
  );
});

test("the order book's model replays a log of the exchange to the same replies", async () => {
  await fc.assert(
    fc.property(draws(bookChoice, { lengthMax: 60, spread: 2 }), (drawn) => {
      let position = 0;
      const operations = recordBook(drawn).map(({ reply, ...one }, i): RecordedOperation => {
        const isQuery = one.input.kind === "top" || one.input.kind === "book";
        const isLogged = drawn[i]!.fate !== "unknown and never";
        if (!isQuery && isLogged) position++;
        const object = `market ${one.input.marketId}`;
        const kind = isQuery ? "query" : "command";
        const answer = reply ?? {};
        return { ...one, ...answer, object, id: `${i}`, kind, ...(isLogged ? { position } : {}) };
      });
      const history = { isLogKnown: true, operations };
      const report = checkHistory(
        history,
        () => book as AnyModel,
        () => bounds,
      );
      expect([report.violations, report.verdict]).toEqual([[], "linearizable"]);
    }),
    { numRuns: 15, seed: 4 },
  );
});

/** Applies the choices to the real exchange, and records them as clients with the drawn delays see them. */
function recordBook(drawn: Drawn<BookChoice>): Operation<BookInput, BookOutput>[] {
  const exchange = new ExchangeScenario({ tickSize: TICK_SIZE, openOrdersMax: 1_000 });
  exchange.byOperator("CreateMarket", { ...plainMarket, symbol: "OTHER", tickSize: TICK_SIZE });
  exchange.withFunds(1_000_000_000, alice, bob);
  return record(drawn, (choice, moment) => {
    const input = bookInput(choice, moment);
    return { input, perform: () => performBook(exchange, choice.trader, input) };
  });
}

function bookInput({ kind, marketId, trader, ago, ...choice }: BookChoice, moment: number): BookInput {
  if (kind === "top" || kind === "book") return { kind, marketId };
  const { accountId } = trader;
  if (kind === "cancelAll") return { kind, marketId, accountId };
  // Ids are even or odd by market, so that a cancel with a guessed id never hits an order of another market.
  const clientOrderId = (kind === "place" ? moment : Math.max(0, moment - ago)) * MARKETS + marketId;
  if (kind === "cancel") return { kind, marketId, cancel: { accountId, clientOrderId } };
  const { keepsPrice, priceTicks, quantityLots, type, ...rules } = choice;
  if (kind === "amend") {
    const price = keepsPrice ? {} : { priceTicks };
    return { kind, marketId, amend: { accountId, clientOrderId, quantityLots, ...price } };
  }
  const price = type === OrderType.Market ? {} : { priceTicks };
  const order = { accountId, marketId, quantityLots, clientOrderId, type, ...rules, ...price };
  return { kind: "place", marketId, order };
}

function performBook(exchange: ExchangeScenario, trader: typeof alice, input: BookInput): BookOutput {
  const { marketId } = input;
  if (input.kind === "top" || input.kind === "book") {
    const { reply } = exchange.scenario.ask(input.kind === "top" ? "TopOfBook" : "Book", { marketId });
    return { ...reply, kind: input.kind } as never;
  }
  const { reply } = performOnBook(exchange, trader, input);
  if (reply!.template !== "Rejected") return { ...reply, kind: DONE[input.kind] } as never;
  const code = reply!["code"] as number;
  if (code === RejectionCode.PostOnlyWouldTrade) return { kind: "would trade" };
  return {
    kind: code === RejectionCode.OrderClosed || code === RejectionCode.UnknownOrder ? "not open" : "refused",
  };
}

const DONE = { place: "placed", cancel: "cancelled", amend: "amended", cancelAll: "cancelledAll" } as const;

function performOnBook(exchange: ExchangeScenario, trader: typeof alice, input: BookInput) {
  switch (input.kind) {
    case "place":
      return exchange.by(trader, "PlaceOrder", input.order);
    case "cancel":
      return exchange.by(trader, "CancelOrder", input.cancel);
    case "amend":
      return exchange.by(trader, "AmendOrder", input.amend);
    default:
      return exchange.by(trader, "CancelAllOrders", {
        accountId: trader.accountId,
        marketId: input.marketId,
      });
  }
}
