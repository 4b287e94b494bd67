import type { Context } from "../../contract/context.ts";
import type { Bracket } from "../orders/brackets.ts";
import { LegPlacement } from "./leg-placement.ts";
import { CancelReason, OrderStatus } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { OrderEntry } from "../commands/order-entry.ts";
import { statusOf, withStatus } from "../orders/order-flags.ts";
import type { Trading } from "./trading.ts";

/**
 * Adjusts the bracket legs of an entry (see `OrderTerms.isBracketLeg`) to its trades: together they always offer
 * the bought lots less the sold ones. Cold.
 */
export class BracketLegs {
  private readonly trading: Trading;
  private readonly placing: LegPlacement;

  constructor(trading: Trading) {
    this.trading = trading;
    this.placing = new LegPlacement(trading, new OrderEntry(trading));
  }

  /**
   * Protects lots whose bracket legs are closed: a busted trade has returned lots that they had sold, or the
   * entry has bought again after all its trades were busted.
   */
  protectAgain(bracket: Bracket, market: Market, context: Context): void {
    const { limits, orders } = this.trading;
    const lots = bracket.bought - bracket.sold;
    const hasOrders = market.triggers!.legsOf(bracket).length > 0;
    if (lots <= 0 || hasOrders || orders.pool.used + 2 > limits.ordersMax) return;
    this.placing.place(bracket, lots, undefined, market, context);
  }

  /** @param change lots that were bought; negative if the other bracket leg has sold them */
  follow(slot: number, change: number, market: Market, context: Context): void {
    const { pool } = this.trading.orders;
    if (pool.market(slot) === 0) return; // The order was closed in the meantime.
    const triggers = market.triggers!;
    const isPending = pool.terms.parent(slot) !== 0;
    const lots = (isPending ? 0 : pool.openLots(slot)) + change;
    if (lots <= 0) {
      if (isPending) return;
      triggers.leave(slot);
      return this.trading.cancel(slot, market, CancelReason.Linked, context);
    }
    const isWaiting = statusOf(pool.flags(slot)) === OrderStatus.Waiting;
    const isOther = lots !== pool.openLots(slot);
    if (!isWaiting && change === 0) return;
    if (!isWaiting && change < 0) return this.reduce(slot, -change, market, context);
    if (!isWaiting && change > 0) this.takeOut(slot, market, context);
    pool.setQuantity(slot, pool.executed(slot) + lots);
    pool.setRemaining(slot, lots);
    if (isPending) {
      triggers.release(slot, market);
      pool.terms.set(slot, "waitsFrom", market.tradeId);
    }
    if (isOther) this.trading.events.amended(slot, false, context);
    if (statusOf(pool.flags(slot)) === OrderStatus.Waiting) this.setAside(slot, market);
  }

  /** Reduces an order of the book, which keeps its place. */
  private reduce(slot: number, lots: number, market: Market, context: Context): void {
    const { data, events, orders, settlement } = this.trading;
    const { pool } = orders;
    market.book.reduce(slot, lots);
    pool.setQuantity(slot, pool.quantity(slot) - lots);
    settlement.trim(slot, market);
    events.amended(slot, true, context);
    data.orderChanged(market, pool, slot, pool.remaining(slot), false, context);
    data.levelChanged(market, pool.side(slot), pool.price(slot), context);
  }

  /** Takes an order out of the book that gets more lots, so that it enters again with them. */
  private takeOut(slot: number, market: Market, context: Context): void {
    const { data, matching, orders } = this.trading;
    const { pool } = orders;
    matching.withdraw(slot, market, context);
    data.levelChanged(market, pool.side(slot), pool.price(slot), context);
    pool.terms.set(slot, "isDue", 1);
    this.waitAgain(slot, market, context);
  }

  /** Lets an order that is in no book wait for its turn, or for the next trade that triggers it. */
  waitAgain(slot: number, market: Market, context: Context): void {
    const { events, matching, orders } = this.trading;
    const { pool } = orders;
    pool.setFlags(slot, withStatus(pool.flags(slot), OrderStatus.Waiting));
    matching.open(slot, context);
    market.triggers!.add(slot);
    events.waits(slot, context);
    this.setAside(slot, market);
  }

  /**
   * Holds the lots of a bracket leg that waits alone, so that no other order sells them. Of two bracket legs,
   * the one in the book holds the lots.
   */
  private setAside(slot: number, market: Market): void {
    const { accounts, orders, settlement } = this.trading;
    const { pool } = orders;
    const { terms } = pool;
    if (terms.partner(slot) !== 0 || terms.isDue(slot)) return;
    const need = settlement.needFor(slot, market, pool.openLots(slot));
    const free = accounts.freeOf(pool.account(slot), settlement.assetOf(slot, market));
    if (need > pool.held(slot)) settlement.hold(slot, market, Math.min(need - pool.held(slot), free));
    else settlement.keep(slot, market, need);
  }
}
