import * as fc from "fast-check";
import { expect, test } from "vitest";
import { OrderType, SelfTradePrevention, TimeInForce } from "../exchange-messages.ts";
import { CoverageCount } from "./coverage-count.ts";
import { OracleRun } from "./exchange-oracle.ts";
import { drawBusyCommand, drawCommand, drawCrowded } from "./oracle-commands.ts";

const coverage = new CoverageCount();

// Each run compares the forecasts; these have books in which an order meets more others.
test.each([
  { where: "in many markets", draw: drawCommand, matchesMax: 2 },
  { where: "in a busy market", draw: drawBusyCommand, matchesMax: 4 },
  { where: "among own orders", draw: drawCrowded, matchesMax: 12 },
])("check-order tells the reply that the order then gets, $where", async ({ draw, matchesMax }) => {
  const commands = fc.array(fc.nat(), { minLength: 1, maxLength: 400, size: "max" });
  const property = fc.property(commands, (seeds) => {
    const run = new OracleRun(coverage, 4, { matchesMax });
    for (const seed of seeds) run.step(seed, draw);
  });
  await fc.assert(property, { numRuns: 13, seed: 20_261_226 });
});

test("the checked orders cover all kinds", () => {
  const kinds = {
    type: Object.keys(OrderType),
    "time in force": Object.keys(TimeInForce),
    prevented: Object.keys(SelfTradePrevention).filter((mode) => mode !== "None"),
    order: ["iceberg", "by amount", "alternative", "behind another", "asked again", "post-only", "traded"],
    rejection: ["OutsidePriceBand", "InsufficientFunds", "NotInThisPhase", "BadLink", "ClientOrderIdTaken"],
    "cancel reason": ["FillOrKill", "NoLiquidity", "MatchLimit", "SelfTrade"],
  };
  expect(coverage.fewerThan(10, kinds)).toEqual([]);
});
