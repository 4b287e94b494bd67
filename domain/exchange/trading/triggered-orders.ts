import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { InnerContext } from "../commands/inner-context.ts";
import {
  CancelReason,
  encoders,
  MarketPhase,
  OrderStatus,
  OrderType,
  RejectionCode,
  Side,
  TimeInForce,
} from "../exchange-messages.ts";
import { PACED_TRIGGERS, PHASED_TRIGGERS, STANDING_PRICE } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { observeTrades } from "../markets/trigger-prices.ts";
import { heldRatePpm } from "../orders/fee-rates.ts";
import { withoutFee } from "../orders/fees.ts";
import { isResting, type Order } from "../orders/order.ts";
import { BracketLegs } from "./bracket-legs.ts";
import { checkLimitOrder, checkPrice, costAt, type OrderCost } from "./order-rules.ts";
import type { Trading } from "./trading.ts";

/** Trailing orders that a trade visits in the time of one match. */
const VISITS_PER_MATCH = 50;

/** Admits triggered orders one after the other, when the command that triggered them has finished its own order. */
export class TriggeredOrders {
  private readonly legs: BracketLegs;
  private readonly triggersGoOn = new encoders.TriggersGoOn();

  constructor(private readonly trading: Trading) {
    this.legs = new BracketLegs(trading);
  }

  /**
   * Admits the oldest order first. Its trades may trigger others, which come after the present ones. The
   * output of a command is bounded, and so is the work of a batch, whose commands have the same time. A timer
   * admits the rest, from the next batch on.
   *
   * @param isTimer true without an order of the command's own, which leaves room for more output
   */
  run(market: Market, context: Context, isTimer: boolean): void {
    const { limits, matching } = this.trading;
    const isPaced = context.version >= PACED_TRIGGERS;
    const countMax = isTimer && isPaced ? Infinity : limits.triggeredMax;
    this.settleLinks(market, context);
    for (let count = 0; ; count++) {
      // The best prices trigger nothing unless the market trades continuously.
      if (market.phase === MarketPhase.Open) market.triggers!.onBook(market);
      const next = nextOf(market, context);
      if (next === undefined) return;
      const { matchesCount } = matching;
      const work = market.triggeredAtUs === context.now ? market.triggeredWork : 0;
      const isCommandFull = count === countMax || 2 * matchesCount > limits.matchesMax;
      if (isCommandFull || work >= limits.triggeredWorkMax) {
        this.triggersGoOn.schedule(context, context.now + 1, market.id);
        return;
      }
      this.enter(next, market, context);
      this.settleLinks(market, context);
      if (!isPaced) continue;
      const weight = 1 + Math.floor(market.triggers!.visitedCount / VISITS_PER_MATCH);
      market.triggeredAtUs = context.now;
      market.triggeredWork = work + weight * (1 + matching.matchesCount - matchesCount);
    }
  }

  /** Carries out what `LinkedOrders` has queued. An order may have been closed for another reason meanwhile. */
  private settleLinks(market: Market, context: Context): void {
    const triggers = market.triggers!;
    const { toCancel, toProtect, toRelease, toResize } = triggers.links;
    while (triggers.links.hasWork) {
      for (const [leg, change] of toResize) {
        toResize.delete(leg);
        if (!leg.isClosed) this.legs.resize(leg, change, market, context);
      }
      for (const bracket of toProtect) {
        toProtect.delete(bracket);
        this.legs.protectAgain(bracket, market, context);
      }
      for (let order = toCancel.shift(); order !== undefined; order = toCancel.shift()) {
        if (!order.isClosed) this.trading.cancel(order, market, CancelReason.Linked, context);
      }
      for (const order of toRelease.splice(0)) {
        if (order.isClosed) continue;
        triggers.release(order, market);
        if (context.version >= STANDING_PRICE) order.waitsFrom = market.tradeId;
      }
    }
  }

  private enter(order: Order, market: Market, context: Context): void {
    const { events, execution, lifecycle } = this.trading;
    const { links } = market.triggers!;
    lifecycle.withdraw(order, market, context);
    if (order.trigger !== undefined) {
      if (order.isBracketLeg) links.cancelEntry(order); // Otherwise the order would meet the entry in the book.
      links.cancelPartner(order);
      this.settleLinks(market, context); // The partner releases its hold.
    }
    order.status = order.executed > 0 ? OrderStatus.PartlyFilled : OrderStatus.Open;
    events.triggered(order, market, context);

    const cost = this.admit(order, market, context);
    if (cost instanceof Rejection) {
      // No client awaits an answer: the command is another trader's, and goes on.
      lifecycle.markCancelled(order, CancelReason.Refused, context);
      return lifecycle.close(order, market, OrderStatus.Cancelled, context);
    }
    const { status } = execution.execute(order, market, cost.limit, context);
    if (status !== OrderStatus.Waiting) return lifecycle.closeIfDone(order, market, status, context);
    observeTrades(order, market.lastPrice);
    this.legs.waitAgain(order, market, context);
  }

  /** Applies the rules for a new order, fits the order to its account's balance, and holds its amount. */
  private admit(order: Order, market: Market, context: Context): OrderCost | Rejection {
    const { rules, settlement } = this.trading;
    const cost =
      this.legs.fitToBalance(order, market, context) ??
      rules.checkSuspension(order.accountId) ??
      rules.checkPosition(order, order.remaining, market) ??
      (order.type === OrderType.Limit
        ? this.costAtLimit(order, market, context)
        : this.fitToMarket(order, market, context));
    if (cost instanceof Rejection) return cost;
    const need = settlement.needOf(order.accountId, market, order.side, cost.notional, cost.lots, context);
    return settlement.cover(order, market, need) ?? this.askExtensions(order, cost, market, context) ?? cost;
  }

  private costAtLimit(order: Order, market: Market, context: Context): OrderCost | Rejection {
    const { price, remaining, timeInForce } = order;
    return (
      (order.isBracketLeg ? checkPrice(price, market) : checkLimitOrder(price, remaining, market)) ??
      (isResting(timeInForce) ? this.trading.rules.checkResting(order, price, market, context) : undefined) ??
      costAt(price, remaining, market)
    );
  }

  /** Gives a market order its price in an auction. Otherwise a buy takes as much as its account's money pays for. */
  private fitToMarket(order: Order, market: Market, context: Context): OrderCost | Rejection {
    const { lifecycle, rules, settlement, terms } = this.trading;
    if (market.book.isCalled) {
      const cost = rules.costInAuction(order, order.remaining, market, context);
      if (!(cost instanceof Rejection)) order.price = cost.limit;
      return cost;
    }
    const money = order.held + settlement.freeFor(order, market);
    const ratePpm = heldRatePpm(terms, order.accountId, market, context);
    const spend = order.side === Side.Buy ? withoutFee(money, ratePpm) : Infinity;
    const sweep = rules.costAtMarket(order, order.remaining, spend, market);
    if (sweep instanceof Rejection || !sweep.isSpent) return sweep;
    if (sweep.lots === 0 || order.timeInForce === TimeInForce.FillOrKill) {
      return new Rejection(RejectionCode.InsufficientFunds, money);
    }
    lifecycle.resize(order, sweep.lots, { keptPriority: true, reason: CancelReason.Refused }, context);
    return sweep;
  }

  private askExtensions(
    order: Order,
    { notional }: OrderCost,
    market: Market,
    context: Context,
  ): Rejection | undefined {
    const { accounts, events, hooks } = this.trading;
    if (!hooks.beforeOrder.isUsed) return undefined;
    const terms = { priceTicks: order.limitPrice, quantityLots: order.openLots, notional };
    const asOwner = new InnerContext().begin(context, accounts.ownerOf(order.accountId));
    const rejection = hooks.checkOpen("trigger", order, terms, market, asOwner);
    if (rejection !== undefined) events.rejected(order, rejection, context);
    return rejection;
  }
}

/** Returns the order that enters next: in the closing auction the orders for it, and triggered orders in a phase that accepts them. */
function nextOf({ phase, triggers }: Market, { version }: Context): Order | undefined {
  const { forClosing } = triggers!;
  if (phase === MarketPhase.ClosingAuction && forClosing.size > 0) return forClosing.first;
  return phase === MarketPhase.Open || version >= PHASED_TRIGGERS ? triggers!.nextDue(phase) : undefined;
}
