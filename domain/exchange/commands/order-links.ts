import type { Context } from "../../contract/context.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { type Decoder, OrderStatus, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { EXACT_BRACKET_LEGS } from "../exchange-versions.ts";
import { hasTerms, statusOf, withTerms } from "../orders/order-flags.ts";
import type { Trading } from "../trading/trading.ts";
import { triggersOf } from "../markets/triggers.ts";

/** Links a new order to others: to its alternative, or to an order that must be filled first. */
export class OrderLinks {
  /** Slots of the orders that the new one names; 0 for none. */
  private partner = 0;
  private parent = 0;
  /** Executed lots of a closed order that the new one was to wait for; else 0. */
  bought = 0;
  /** Amount that the alternative held before it gave way. */
  private given = 0;

  constructor(private readonly trading: Trading) {}

  get isBound(): boolean {
    return this.partner !== 0 || this.parent !== 0 || this.bought > 0;
  }

  /** Finds the orders that a message names. @returns false if the message is rejected */
  find(message: Decoder<"PlaceOrder">, market: Market, waits: boolean, context: Context): boolean {
    this.partner = 0;
    this.parent = 0;
    this.bought = 0;
    const { closed, pool } = this.trading.orders;
    const isOwn = (slot: number): boolean =>
      slot !== 0 && pool.account(slot) === message.accountId && pool.market(slot) === market.id;
    if (message.hasInsteadOfOrderId) {
      const slot = pool.find(message.insteadOfOrderId);
      const isFree = isOwn(slot) && (!hasTerms(pool.flags(slot)) || pool.terms.partner(slot) === 0);
      // If both alternatives were in the book, one incoming order could trade with both.
      if (!isFree || (!waits && !this.isWaiting(slot))) return refuse(message.insteadOfOrderId, context);
      this.partner = slot;
    }
    if (message.hasAfterOrderId) {
      const slot = pool.find(message.afterOrderId);
      const record = -this.trading.orders.find(message.accountId, message.afterOrderId);
      if (
        record > 0 &&
        context.version >= EXACT_BRACKET_LEGS &&
        closed.records.market(record) === market.id
      ) {
        this.bought = closed.records.executed(record);
        return this.bought > 0 || refuse(message.afterOrderId, context);
      }
      if (!isOwn(slot) || slot === this.partner) return refuse(message.afterOrderId, context);
      this.parent = slot;
    }
    return true;
  }

  /**
   * Releases the amount of the waiting alternative, because the one in the book holds money or lots for both.
   */
  giveWay(market: Market): void {
    if (this.partner === 0) return;
    const { accounts, orders } = this.trading;
    const { pool } = orders;
    this.given = pool.held(this.partner);
    const code = accounts.release(pool.account(this.partner), this.assetOf(market), this.given);
    invariant(code === 0);
    pool.setHeld(this.partner, 0);
  }

  /** Returns the amount that `giveWay` would release to an order of this side. */
  heldByAlternative(side: number): number {
    const { pool } = this.trading.orders;
    return this.partner !== 0 && pool.side(this.partner) === side ? pool.held(this.partner) : 0;
  }

  /** Restores the hold of the alternative, because the new order was rejected. */
  takeBack(market: Market): void {
    if (this.partner === 0) return;
    const code = this.trading.settlement.hold(this.partner, market, this.given);
    invariant(code === 0);
  }

  bind(slot: number, market: Market): void {
    const { partner, parent } = this;
    const { pool } = this.trading.orders;
    if (partner === 0 && parent === 0) return;
    triggersOf(market, pool);
    if (partner !== 0) {
      this.giveTerms(partner);
      pool.terms.set(partner, "partner", slot);
      pool.terms.set(slot, "partner", partner);
    }
    if (parent !== 0) {
      this.giveTerms(parent);
      pool.terms.set(parent, "isParent", 1);
      pool.terms.set(slot, "parent", parent);
    }
  }

  private giveTerms(slot: number): void {
    const { pool } = this.trading.orders;
    if (hasTerms(pool.flags(slot))) return;
    pool.terms.begin(slot);
    pool.setFlags(slot, withTerms(pool.flags(slot)));
  }

  private isWaiting(slot: number): boolean {
    return statusOf(this.trading.orders.pool.flags(slot)) === OrderStatus.Waiting;
  }

  private assetOf({ rules }: Market): number {
    return this.trading.orders.pool.side(this.partner) === 0 ? rules.quoteAssetId : rules.baseAssetId;
  }
}

function refuse(orderId: number, context: Context): false {
  context.reject(RejectionCode.BadLink, orderId);
  return false;
}
