import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { CancelReason, RejectionCode, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { Bracket } from "../orders/brackets.ts";
import type { Order } from "../orders/order.ts";
import { placeLegs } from "./leg-placement.ts";
import type { Trading } from "./trading.ts";

/** Adjusts the legs of a bracket to the trades of its entry: together they always offer the bought lots less the sold ones. */
export class BracketLegs {
  constructor(private readonly trading: Trading) {}

  /**
   * Protects lots whose bracket legs are closed: a busted trade has returned lots that they had sold, or the
   * entry has bought again after all its trades were busted.
   */
  protectAgain(bracket: Bracket, market: Market, context: Context): void {
    const { limits, orders } = this.trading;
    const lots = bracket.bought - bracket.sold;
    const hasLegs = market.triggers!.links.legsOf(bracket).length > 0;
    if (lots <= 0 || hasLegs || orders.pool.used + 2 > limits.ordersMax) return;
    placeLegs(this.trading, bracket, lots, undefined, market, context);
  }

  /** @param change lots that were bought; negative if the other leg has sold them */
  resize(leg: Order, change: number, market: Market, context: Context): void {
    const triggers = market.triggers!;
    const isPending = leg.parent !== undefined;
    const lots = (isPending ? 0 : leg.openLots) + change;
    if (lots <= 0) {
      if (isPending) return;
      triggers.links.detachLeg(leg);
      return this.trading.cancel(leg, market, CancelReason.Linked, context);
    }
    if (!leg.isWaiting) {
      if (change === 0) return;
      if (change < 0) return this.reduce(leg, -change, market, context);
      this.requeue(leg, market, context);
    }
    this.trading.lifecycle.resize(leg, lots, { keptPriority: false }, context);
    if (isPending) {
      triggers.release(leg, market);
      leg.waitsFrom = market.tradeId;
    }
    this.holdIfAlone(leg, market, context);
  }

  /** Reduces a triggered leg to the lots that the account still owns, because another order may have sold some. */
  fitToBalance(order: Order, market: Market, context: Context): Rejection | undefined {
    if (!order.isBracketLeg || order.side === Side.Buy) return undefined;
    const owned = order.held + this.trading.settlement.freeFor(order, market);
    const lots = Math.min(order.remaining, Math.floor(owned / market.rules.lotSize));
    const { bracket } = order;
    if (bracket !== undefined && order.partner === undefined) bracket.sold += order.remaining - lots;
    if (lots === 0) return new Rejection(RejectionCode.InsufficientFunds, owned);
    this.trading.lifecycle.resize(order, lots, { keptPriority: true, reason: CancelReason.Refused }, context);
    return undefined;
  }

  /** Lets a leg that is in no book wait for its turn, or for the next trade that triggers it. */
  waitAgain(leg: Order, market: Market, context: Context): void {
    this.trading.lifecycle.wait(leg, market, context);
    this.holdIfAlone(leg, market, context);
  }

  /** Reduces a resting leg, which keeps its priority. */
  private reduce(leg: Order, lots: number, market: Market, context: Context): void {
    const { data, lifecycle } = this.trading;
    lifecycle.reduce(leg, lots, { keptPriority: true }, market, context);
    data.orderReduced(leg, market, context);
    data.publishLevels(market, context);
  }

  /** Takes a leg that grows out of the book, so that it enters again with its new lots. */
  private requeue(leg: Order, market: Market, context: Context): void {
    this.trading.lifecycle.withdrawToRequeue(leg, market, context);
    leg.isDue = true;
    this.waitAgain(leg, market, context);
  }

  /** Holds the lots of a leg that waits alone, so that no other order sells them. Of two legs, the one in the book holds them. */
  private holdIfAlone(leg: Order, market: Market, context: Context): void {
    const { settlement } = this.trading;
    if (leg.partner !== undefined || leg.isDue) return;
    const need = settlement.needFor(leg, market, leg.openLots, leg.costPrice, context);
    if (need > leg.held) settlement.coverPartly(leg, market, need);
    else settlement.keep(leg, market, need);
  }
}
