import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MarketPhase, SelfTradePrevention, Side, TimeInForce, Trigger } from "../exchange-messages.ts";
import type { Bracket } from "../orders/brackets.ts";
import { CoverageCount } from "./coverage-count.ts";
import { ExchangeScenario, MARKET, alice, bob, carol } from "./exchange-scenario.ts";
import { Draw } from "./oracle-commands.ts";
import type { Outcome } from "../../contract/test/scenario.ts";

/** Alice's brackets in a market with random commands and restarts. She does not end their protection herself. */
class CoverRun extends ExchangeScenario {
  /** Brackets by the ids of their entries. */
  private readonly brackets: number[] = [];
  /** Executed lots by order, without those of busted trades. */
  private readonly executed = new Map<number, number>();
  /** Ids of trades with orders of brackets. */
  private readonly trades: number[] = [];

  constructor(private readonly coverage: CoverageCount) {
    super();
    this.scenario.activate(3);
    this.withFunds(1_000_000);
    this.note(this.sell(bob, 1, 100));
    this.note(this.buy(carol, 1, 100));
  }

  step(seed: number): void {
    const draw = new Draw(seed);
    if (seed % 4 === 0) this.restart();
    this.note(this.scenario.at(this.scenario.now + draw.below(20)));
    const dice = draw.below(100);
    if (dice < 20) this.placeBracket(draw);
    else if (dice < 70) this.trade(draw);
    else if (dice < 85) this.changeEntry(draw);
    else if (dice < 90) this.setPhase(draw);
    else this.bust(draw);
    for (const entryId of this.brackets) this.check(entryId);
    expect(this.exchange.violations()).toEqual([]);
  }

  private placeBracket(draw: Draw): void {
    const side = draw.of([Side.Buy, Side.Buy, Side.Sell]);
    const [profit, stop] = side === Side.Buy ? [3, -3] : [-3, 3];
    const price = 97 + draw.below(7);
    const timeInForce = draw.of([
      TimeInForce.GoodTillCancelled,
      TimeInForce.GoodTillCancelled,
      TimeInForce.GoodTillDate,
      TimeInForce.ImmediateOrCancel,
    ]);
    const isDated = timeInForce === TimeInForce.GoodTillDate;
    const placed = this.by(alice, "PlaceBracket", {
      marketId: MARKET,
      side,
      type: 0,
      timeInForce,
      selfTradePrevention: draw.of(Object.values(SelfTradePrevention)),
      postOnly: false,
      priceTicks: price,
      quantityLots: 1 + draw.below(9),
      takeProfitPriceTicks: price + profit,
      stopPriceTicks: price + stop,
      stopTriggerSide: { 99: Side.Buy, 102: Side.Sell }[price],
      ...(isDated ? { expiresAtUs: this.scenario.now + 1 + draw.below(200) } : {}),
      ...(draw.once(4) && timeInForce !== TimeInForce.ImmediateOrCancel
        ? { visibleLots: 1 + draw.below(3) }
        : {}),
      ...(draw.once(6) ? { trigger: Trigger.Stop, triggerPriceTicks: price } : {}),
    });
    const { orderId, takeProfitOrderId } = placed.reply!;
    if (takeProfitOrderId !== undefined) {
      this.brackets.push(orderId as number);
      this.coverage.add("bracket", "placed");
    }
    this.note(placed);
  }

  /** Places an order of a random trader. Alice trades, too, and matches her own orders. */
  private trade(draw: Draw): void {
    const trader = draw.of([alice, bob, bob, carol, carol]);
    const price = 94 + draw.below(13);
    const more = {
      timeInForce: draw.of([TimeInForce.GoodTillCancelled, TimeInForce.ImmediateOrCancel]),
      selfTradePrevention: draw.of(Object.values(SelfTradePrevention)),
    };
    const lots = 1 + draw.below(12);
    this.note(draw.once(2) ? this.buy(trader, lots, price, more) : this.sell(trader, lots, price, more));
  }

  private changeEntry(draw: Draw): void {
    if (this.brackets.length === 0) return;
    const orderId = draw.of(this.brackets);
    if (draw.once(3)) return this.note(this.by(alice, "CancelOrder", { orderId }));
    const priceTicks = 97 + draw.below(7);
    this.note(this.by(alice, "AmendOrder", { orderId, quantityLots: 1 + draw.below(12), priceTicks }));
  }

  private setPhase(draw: Draw): void {
    const { Auction, Halted, LimitOnly, PostOnly, PreOpen } = MarketPhase;
    const phase = draw.of([Auction, Halted, LimitOnly, PostOnly, PreOpen]);
    const isOver = !draw.once(3);
    this.note(
      isOver
        ? this.byOperator("ResumeMarket", { marketId: MARKET })
        : this.byOperator("SetMarketPhase", { marketId: MARKET, phase }),
    );
  }

  private bust(draw: Draw): void {
    if (this.trades.length === 0) return;
    const tradeId = draw.of(this.trades);
    this.note(this.byOperator("BustTrade", { marketId: MARKET, tradeId }));
  }

  private note({ events }: Outcome): void {
    for (const event of events) {
      const isFill = event.template === "OrderFilled";
      if (!isFill && event.template !== "FillBusted") continue;
      const orderId = event["orderId"] as number;
      const lots = event["quantityLots"] as number;
      this.executed.set(orderId, this.executedOf(orderId) + (isFill ? lots : -lots));
      const bracket = this.bracketOf(orderId);
      if (bracket === undefined) continue;
      const [entryId] = bracket.orderIds;
      if (isFill) this.trades.push(event["tradeId"] as number);
      else this.coverage.add("bracket", entryId === orderId ? "purchase taken back" : "sale taken back");
    }
  }

  private executedOf(orderId: number): number {
    return this.executed.get(orderId) ?? 0;
  }

  private bracketOf(orderId: number): Bracket | undefined {
    return this.exchange.trading.orders.pool.brackets.of(orderId);
  }

  private check(entryId: number): void {
    const [, ...covers] = this.bracketOf(entryId)!.orderIds;
    const left = covers.reduce((lots, id) => lots - this.executedOf(id), this.executedOf(entryId));
    const [profit, stop] = covers.slice(-2).map((id) => this.openOf(id)) as [number, number];
    expect([entryId, stop]).toEqual([entryId, Math.max(0, left)]);
    expect(profit).toBeLessThanOrEqual(stop); // One of Alice's orders may have cancelled the take-profit order.
    if (covers.length > 2 && left > 0) this.coverage.add("bracket", "protected anew");
    if (left > 0) this.coverage.add("bracket", profit > 0 ? "protected by both" : "protected by the stop");
  }

  /** Returns the lots that an order protects now. */
  private openOf(orderId: number): number {
    const order = this.exchange.trading.orders.pool.byId(orderId);
    return order === undefined || order.parent !== undefined ? 0 : order.openLots;
  }
}

test("a bracket always protects the quantity that its entry has bought, less the quantity sold", async () => {
  const coverage = new CoverageCount();
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 1, maxLength: 80, size: "max" }), (seeds) => {
      const run = new CoverRun(coverage);
      for (const seed of seeds) run.step(seed);
    }),
    { numRuns: 50, seed: 20_120_621 },
  );
  const ways = ["placed", "protected by both", "protected by the stop", "protected anew"];
  const busts = ["purchase taken back", "sale taken back"];
  expect(coverage.fewerThan(20, { bracket: [...ways, ...busts] })).toEqual([]);
});
