import * as fc from "fast-check";
import { expect, test } from "vitest";
import { exchangeContract } from "../exchange-contract.ts";
import { builtInRejections } from "../../contract/contract.ts";
import { CancelReason, OrderType, SelfTradePrevention, TimeInForce, Validity } from "../exchange-messages.ts";
import { fork } from "../fork/fork.ts";
import { CoverageCount } from "./coverage-count.ts";
import { OracleRun } from "./exchange-oracle.ts";
import { drawBusyCommand, drawCommand, drawSweeps } from "./oracle-commands.ts";

const coverage = new CoverageCount();

/**
 * Compares the whole service with the naive exchange: after each command of a random sequence, all
 * answers must agree (see `OracleRun`), and all invariants must hold. A failing sequence shrinks by commands.
 */
test.each([
  { version: 7, where: "in many markets", numRuns: 40, draw: drawCommand },
  { version: 7, where: "in a busy one", numRuns: 15, draw: drawBusyCommand },
  { version: 7, where: "in sweeps", numRuns: 10, draw: drawSweeps },
  { version: 5, where: "in many markets", numRuns: 30, draw: drawCommand },
  { version: 3, where: "in many markets", numRuns: 10, draw: drawCommand },
  { version: 4, where: "in a busy one", numRuns: 10, draw: drawBusyCommand },
  { version: 2, where: "in many markets", numRuns: 10, draw: drawCommand },
])(
  "version $version of the exchange does what the naive one does $where, command by command",
  async ({ draw, numRuns, version }) => {
    await fc.assert(
      fc.property(fc.array(fc.nat(), { minLength: 1, maxLength: 450, size: "max" }), (seeds) => {
        // A fork's fields and rejections change what the commands reach, so its runs do not count towards the quotas.
        const isForked = fork.contract.version > 0 && version === exchangeContract.version;
        for (const mayFork of isForked ? [false, true] : [false]) {
          const run = new OracleRun(mayFork ? new CoverageCount() : coverage, version, {}, 1, mayFork);
          for (const seed of seeds) run.step(seed, draw);
          run.finish();
        }
      }),
      {
        numRuns,
        seed: 20_120_621,
        plugins: [fc.interruptAfterTimeLimit(500_000, { failOnInterrupt: true })],
      },
    );
  },
);

test("the random commands cover all features", () => {
  console.log(coverage.toString());

  const ofOperators = [
    "CancelMarketOrders",
    "ChangeMarket",
    "ClearTradingHours",
    "HaltAccount",
    "HaltMarket",
    "ResumeMarket",
    "SetMarketPhase",
    "BustTrade",
    "DelistMarket",
    "SetAccountTerms",
    "CancelTradingHours",
    "ScheduleTradingHours",
  ];
  // The naive exchange does not have them: they consist of timers, and only scenarios test them.
  const notDrawn = [
    "CancelAllAfter",
    "CancelOnDisconnect",
    "ConnectionLost",
    "TooManyTradedOrders", // Its table has no bound.
    "CustomerFeeAccount", // It has no customers.
    "UndeclaredCustomField", // It has no extensions either.
  ];
  const reasonsNotDrawn = ["Refused", "NotRenewed", "Disconnected"];
  const byCluster: string[] = Object.keys(builtInRejections).filter((name) => name !== "Forbidden");
  const ofHours = Object.keys(exchangeContract.rejections).filter((name) => name.includes("TradingHours"));
  const ofPhases = ["NotInThisPhase", "BadPhase", "NoSuchPart", "UnknownTrade"];
  const ofTerms = [
    "OrderInOtherMarket",
    "UnitsAreFixed",
    "PositionTooLarge",
    "FeesWouldRise",
    "BadFee",
    "TooManyUnfilledOrders",
    "TooManyWorkedOrders",
  ];
  const seldom = [...byCluster, ...ofHours, "MarketHasOrders", "OtherOrderStatus", ...ofPhases, ...ofTerms]; // Trading hours: one market alone has them.
  const rejections = Object.keys(exchangeContract.rejections).filter(
    (name) => ![...seldom, ...notDrawn, "BadTimeout", "CannotBust"].includes(name),
  );
  const tried = {
    command: Object.keys(exchangeContract.commands).filter(
      (name) => !ofOperators.includes(name) && !notDrawn.includes(name),
    ),
    rejection: rejections,
    type: Object.keys(OrderType),
    "time in force": Object.keys(TimeInForce),
    "self-trade prevention": Object.keys(SelfTradePrevention),
    order: [
      "post-only",
      "asked again",
      "amended in place",
      "amended away",
      "expired",
      "triggered",
      "trigger moved",
      "trailing",
      "iceberg",
      "by amount",
      "alternative",
      "behind another",
    ],
  };
  const came = {
    "cancel reason": Object.keys(CancelReason).filter((reason) => !reasonsNotDrawn.includes(reason)),
    prevented: Object.keys(SelfTradePrevention).filter((mode) => mode !== "None"),
  };
  expect(coverage.fewerThan(25, tried)).toEqual([]);
  expect(coverage.fewerThan(2, { rejection: seldom.slice(byCluster.length), command: ofOperators })).toEqual(
    [],
  );
  expect(coverage.fewerThan(8, { "algo order": ["traded", "busted", "of a disabled principal"] })).toEqual(
    [],
  );
  expect(coverage.fewerThan(8, came)).toEqual([]);
  const ofAuctions = {
    auction: ["traded"],
    phase: ["PreOpen", "OpeningAuction", "ClosingAuction", "Auction"],
    "valid for": Object.keys(Validity),
  };
  expect(coverage.fewerThan(4, ofAuctions)).toEqual([]);
  const ofEvents = {
    resized: ["SelfTrade", "Amended", "Linked"],
    retry: ["ReplaceOrder", "failed replacement", "PlaceBracket"],
  };
  expect(coverage.fewerThan(4, ofEvents)).toEqual([]);
  expect(coverage.of("cancel reason", "Refused")).toBeGreaterThan(1);
  expect(coverage.of("order", "traded") / coverage.of("order", "accepted")).toBeGreaterThanOrEqual(0.11);
});
