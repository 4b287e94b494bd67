import fc from "fast-check";
import { expect, test } from "vitest";
import { exchangeContract } from "../exchange-contract.ts";
import { OrderType, SelfTradePrevention, Side, TimeInForce } from "../exchange-messages.ts";
import { opposite } from "../orders/order.ts";
import { CoverageCount } from "./coverage-count.ts";
import { OracleRun } from "./exchange-oracle.ts";
import { drawBusyCommand, drawCommand, ownerOf } from "./oracle-commands.ts";
import { Role } from "../../contract/context.ts";
import type { Message } from "../../contract/test/scenario.ts";

const coverage = new CoverageCount();
const checkedFields = Object.keys(exchangeContract.queries.CheckOrder.fields);

/** Draws orders for a deep book of two accounts, in which own orders and large orders meet all the time. */
const drawCrowded: typeof drawCommand = (draw, naive, now) => {
  if (naive.markets[0]!.rules.openOrdersMax < 50) return drawBusyCommand(draw, naive, now);
  const accountId = draw.of([2, 3]);
  const side = draw.of([Side.Buy, Side.Sell]);
  const selfTradePrevention = draw.of(Object.values(SelfTradePrevention));
  const timeInForce = draw.of([TimeInForce.ImmediateOrCancel, TimeInForce.FillOrKill]);
  const resting = {
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    priceTicks: side === Side.Buy ? 99 - draw.below(2) : 100 + draw.below(2),
    quantityLots: 1 + draw.below(9),
    ...(draw.once(8) && { visibleLots: 1 + draw.below(3) }),
  };
  const taking = draw.of([
    { type: OrderType.Market, timeInForce, quantityLots: 1 + draw.below(25) },
    { type: OrderType.Market, timeInForce, quantityLots: 0, quoteAmount: draw.below(12_000) },
    { type: OrderType.Limit, timeInForce, quantityLots: 1 + draw.below(25), priceTicks: 98 + draw.below(4) },
  ]);
  const fields = { accountId, marketId: 1, side, selfTradePrevention, postOnly: false };
  const terms = draw.once(3) ? taking : resting;
  return {
    name: "PlaceOrder",
    fields: { ...fields, ...terms },
    principalId: ownerOf(accountId),
    roles: Role.Trader,
  };
};

function resultOf({ template, rejection, value, executedLots, quoteAmount, feeAmount }: Message): object {
  return template === "Rejected" ? { rejection, value } : { executedLots, quoteAmount, feeAmount };
}

// The run also compares the exchange with the naive one, which gets no queries: so a check changes no state.
test.each([
  { where: "in many markets", draw: drawCommand, matchesMax: 2 },
  { where: "in a busy market", draw: drawBusyCommand, matchesMax: 4 },
  { where: "among own orders", draw: drawCrowded, matchesMax: 12 },
])(
  "check-order tells the reply that the order then gets, $where",
  { timeout: 60_000 },
  ({ draw, matchesMax }) => {
    const commands = fc.array(fc.nat(), { minLength: 1, maxLength: 400, size: "max" });
    const property = fc.property(commands, (seeds) => {
      const run = new OracleRun(coverage, 4, seeds.length % 2 === 0, {
        matchesMax,
      });
      const held: [told: unknown, real: unknown][] = [];
      run.send = (scenario, name, fields) => {
        if (name !== "PlaceOrder") return scenario.when(name, fields);
        const order = Object.fromEntries(
          Object.entries(fields).filter(([field]) => checkedFields.includes(field)),
        );
        const told = scenario.ask("CheckOrder", order).reply!;
        const meetsHidden = run.hidesLots(fields["marketId"] as number, opposite(fields["side"] as Side));
        const outcome = scenario.when(name, fields);
        if (meetsHidden) return outcome; // A check sees only what the book shows.
        const reply = outcome.reply!;
        if (fields["afterOrderId"] === 0) return outcome; // In a check, it stands for an order that is to come.
        expect(resultOf(told), JSON.stringify(fields)).toEqual(resultOf(reply));
        const isUntouched =
          reply["remainingLots"] !== 0 &&
          outcome.all("OrderAccepted").length === 1 &&
          outcome.all("OrderFilled").length === 0;
        if (
          isUntouched &&
          outcome.all("SelfTradePrevented").length + outcome.all("OrderTriggered").length === 0
        ) {
          const state = scenario.ask("Order", {
            accountId: fields["accountId"],
            orderId: reply["orderId"],
          }).reply!;
          held.push([told["heldAmount"], state["heldAmount"]]);
        }
        return outcome;
      };
      for (const seed of seeds) run.step(seed, draw);
      expect(held.filter(([told, real]) => told !== real)).toEqual([]);
    });
    fc.assert(property, { numRuns: 13, seed: 20_261_226 });
  },
);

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
