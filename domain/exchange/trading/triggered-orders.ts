import type { Context } from "../../contract/context.ts";
import {
  CancelReason,
  encoders,
  MarketPhase,
  OrderStatus,
  OrderType,
  TimeInForce,
} from "../exchange-messages.ts";
import { InnerContext } from "../commands/inner-context.ts";
import { limitPriceOf } from "../extensions/hook-subjects.ts";
import { withoutFee } from "./conditional-rules.ts";
import { BracketLegs } from "./bracket-legs.ts";
import { PHASED_TRIGGERS, STANDING_PRICE } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { BUY } from "../markets/order-book.ts";
import {
  isPostOnly,
  selfTradePreventionOf,
  timeInForceOf,
  typeOf,
  withStatus,
} from "../orders/order-flags.ts";
import { isResting } from "./order-rules.ts";
import type { Trading } from "./trading.ts";

/**
 * Admits triggered orders one after the other, when the command that triggered them has finished its own
 * order.
 */
export class TriggeredOrders {
  private readonly trading: Trading;
  private readonly legs: BracketLegs;
  private readonly triggersGoOn = new encoders.TriggersGoOn();

  constructor(trading: Trading) {
    this.trading = trading;
    this.legs = new BracketLegs(trading);
  }

  /**
   * Admits the oldest order first. Its trades may trigger others, which come after the present ones. The
   * output of a command is bounded, so if many orders are triggered, the rest follows in a step of its own
   * before the next command.
   */
  run(market: Market, context: Context): void {
    const { limits, matching } = this.trading;
    this.settleLinks(market, context);
    for (let count = 0; ; count++) {
      lookAtBook(market);
      const next = nextOf(market, context);
      if (next === undefined) return;
      if (count === limits.triggeredMax || 2 * matching.matchesCount > limits.matchesMax) {
        this.triggersGoOn.schedule(context, context.now, market.id);
        return;
      }
      this.letIn(next, market, context);
      this.settleLinks(market, context);
    }
  }

  /**
   * Cancels orders whose alternative has traded, lets orders that waited for another one wait for their own
   * trigger, and adjusts bracket legs to the bought quantity.
   */
  private settleLinks(market: Market, context: Context): void {
    const { pool } = this.trading.orders;
    const triggers = market.triggers!;
    const { changed, ended, released, unprotected } = triggers;
    while (triggers.hasLinks) {
      for (const [slot, lots] of changed) {
        changed.delete(slot);
        this.legs.follow(slot, lots, market, context);
      }
      for (const bracket of unprotected) {
        unprotected.delete(bracket);
        this.legs.protectAgain(bracket, market, context);
      }
      for (let slot = ended.shift(); slot !== undefined; slot = ended.shift()) {
        if (pool.market(slot) === 0) continue; // The order was closed for another reason.
        this.trading.cancel(slot, market, CancelReason.Linked, context);
      }
      for (const slot of released.splice(0)) {
        if (pool.market(slot) === 0) continue;
        triggers.release(slot, market);
        if (context.version >= STANDING_PRICE) pool.terms.set(slot, "waitsFrom", market.tradeId);
      }
    }
  }

  private letIn(slot: number, market: Market, context: Context): void {
    const { events, execution, matching, orders, rules } = this.trading;
    const { pool } = orders;
    matching.withdraw(slot, market, context);
    if (pool.terms.trigger(slot) > 0) {
      if (pool.terms.isBracketLeg(slot)) market.triggers!.endEntry(slot); // Otherwise the order would meet the entry in the book.
      market.triggers!.part(slot);
      this.settleLinks(market, context); // The alternative releases its hold.
    }
    let status: OrderStatus = pool.executed(slot) > 0 ? OrderStatus.PartlyFilled : OrderStatus.Open;
    pool.setFlags(slot, withStatus(pool.flags(slot), status));
    events.triggered(slot, context);
    status = OrderStatus.Cancelled;
    const isOwned = !pool.terms.isBracketLeg(slot) || this.sellsWhatIsOwned(slot, market);
    if (
      isOwned &&
      this.isAllowed(slot, market, context) &&
      this.holdsEnough(slot, market) &&
      this.passesHooks(slot, market, context)
    ) {
      status = execution.run(slot, market, rules.limit, context);
    } else {
      events.cancelled(slot, CancelReason.Refused, context);
      pool.setRemaining(slot, 0);
    }
    if (status === OrderStatus.Waiting) {
      market.triggers!.goByTrades(slot, market.lastPrice);
      this.legs.waitAgain(slot, market, context);
    }
    if (status === OrderStatus.Filled || status === OrderStatus.Cancelled) {
      matching.close(slot, market, status, context);
    }
  }

  /**
   * Reduces a bracket leg to the lots that the account still owns, because another order may have sold some.
   * @returns false if there are none
   */
  private sellsWhatIsOwned(slot: number, { rules }: Market): boolean {
    const { accounts, orders } = this.trading;
    const { pool } = orders;
    if (pool.side(slot) === BUY) return true;
    const owned = pool.held(slot) + accounts.freeOf(pool.account(slot), rules.baseAssetId);
    const lots = Math.min(pool.remaining(slot), Math.floor(owned / rules.lotSize));
    const bracket = pool.brackets.of(pool.idOf(slot));
    if (bracket !== undefined && pool.terms.partner(slot) === 0) bracket.sold += pool.remaining(slot) - lots;
    if (lots === 0) return false;
    pool.setQuantity(slot, pool.executed(slot) + lots);
    pool.setRemaining(slot, lots);
    return true;
  }

  /** Checks the rules that apply to a new order. */
  private isAllowed(slot: number, market: Market, { version }: Context): boolean {
    const { accounts, orders, rules } = this.trading;
    const { pool } = orders;
    const flags = pool.flags(slot);
    const accountId = pool.account(slot);
    const side = pool.side(slot);
    const quantity = pool.remaining(slot);
    const refusals = { version, reject: () => undefined, isBracketLeg: pool.terms.isBracketLeg(slot) };
    if (accounts.isSuspended(accountId)) return false;
    if (!rules.allowPosition(accountId, side, quantity, market, refusals)) return false;
    if (typeOf(flags) === OrderType.Limit) {
      const price = pool.price(slot);
      return (
        rules.allowLimitOrder(price, quantity, market, refusals) &&
        (!isResting(timeInForceOf(flags) as TimeInForce) ||
          rules.allowRest(accountId, side, price, isPostOnly(flags), market, refusals))
      );
    }
    if (market.book.isCalled) {
      if (!rules.allowInAuction(accountId, side, quantity, market, refusals)) return false;
      pool.setPrice(slot, rules.limit);
      return true;
    }
    const money = pool.held(slot) + accounts.freeOf(accountId, market.rules.quoteAssetId);
    const spend =
      side === BUY ? withoutFee(money, this.trading.terms.highestFeePpm(accountId, market.rules)) : Infinity;
    const skipped = rules.skippedBy(accountId, selfTradePreventionOf(flags));
    if (!rules.allowMarketOrder(side, quantity, skipped, spend, market, refusals)) return false;
    if (rules.lots < quantity && rules.isSpent) {
      // The order buys as much as its account's money pays for.
      if (rules.lots === 0 || timeInForceOf(flags) === TimeInForce.FillOrKill) return false;
      pool.setQuantity(slot, rules.lots);
      pool.setRemaining(slot, rules.lots);
    }
    return true;
  }

  /** Asks the extensions. The command that has triggered the order is another trader's, and goes on. */
  private passesHooks(slot: number, market: Market, context: Context): boolean {
    const { hooks, orders, rules } = this.trading;
    if (!hooks.beforeOrder.isUsed) return true;
    const { pool } = orders;
    const terms = {
      priceTicks: limitPriceOf(pool, slot),
      quantityLots: pool.openLots(slot),
      notional: rules.notional,
    };
    const accountId = pool.account(slot);
    const inner = new InnerContext().begin(context, this.trading.accounts.ownerOf(accountId));
    if (hooks.allowOpen("trigger", slot, terms, market, inner)) return true;
    this.trading.events.extended.rejected(slot, inner.rejection, hooks.beforeOrder.refusal!, context);
    return false;
  }

  /** Holds the additional amount that the order needs. @returns false if the account has too little */
  private holdsEnough(slot: number, market: Market): boolean {
    const { orders, rules, settlement } = this.trading;
    const { pool } = orders;
    const more =
      settlement.needOf(pool.account(slot), market, pool.side(slot), rules.notional, rules.lots) -
      pool.held(slot);
    return more <= 0 || settlement.hold(slot, market, more) === 0;
  }
}

/** Lets the best prices trigger orders. Prices of a market that does not trade continuously trigger nothing. */
function lookAtBook(market: Market): void {
  if (market.phase !== MarketPhase.Open || !market.triggers!.watchesBook) return;
  market.triggers!.onBook(market);
}

/**
 * Returns the slot of the order that enters the market next: in the closing auction the orders for it, and
 * triggered orders in a phase that accepts them.
 */
function nextOf({ phase, triggers }: Market, { version }: Context): number | undefined {
  const { closing, due } = triggers!;
  if (phase === MarketPhase.ClosingAuction && closing.length > 0) return closing[0];
  return phase === MarketPhase.Open || version >= PHASED_TRIGGERS ? due.firstIn(phase) : undefined;
}
