import { MarketPhase, SelfTradePrevention, Side } from "../../exchange-messages.ts";
import type { MarketRules } from "../../markets/market-rules.ts";
import { checkForkAmendment, checkForkOrder } from "../oracle-fork.ts";
import { type NaiveMarket, bandOf, tradeBandOf } from "./naive-market.ts";
import { NaiveMatching } from "./naive-matching.ts";
import { type NaiveOrder, crosses } from "./naive-order.ts";
import { PRICE_MAX, checkNotional, notionalOf } from "./naive-rules.ts";
import { Refusal } from "./refusal.ts";

export interface NaiveSize {
  limit: number;
  lots: number;
  cost: bigint;
  /** True if the amount to spend has bounded the lots. */
  isSpent: boolean;
}

/** Checks an order against the book, the band and the bounds of its account. */
export class NaiveSizing extends NaiveMatching {
  /**
   * Measures what a market order would trade: as much as the book has inside the band, and as the money pays
   * for.
   */
  protected sweep(
    order: NaiveOrder,
    market: NaiveMarket,
    wanted: number,
    spend: bigint | undefined,
  ): NaiveSize {
    const [low, high] = tradeBandOf(market);
    const size = { limit: order.side === Side.Buy ? -Infinity : Infinity, lots: 0, cost: 0n, isSpent: false };
    for (const other of this.resting(market.id, order.side === Side.Buy ? Side.Sell : Side.Buy)) {
      if (order.side === Side.Buy ? other.price > high : other.price < low) break;
      if (size.lots === wanted) break;
      const isSkipped = order.prevention === SelfTradePrevention.CancelOldest;
      if (isSkipped && this.areTogether(other, order)) continue;
      let some = Math.min(wanted - size.lots, other.remaining);
      if (spend !== undefined) {
        const affordable = (spend - size.cost) / notionalOf(market.rules, other.price, 1);
        if (affordable < some) {
          some = Number(affordable);
          size.isSpent = true;
        }
      }
      if (some > 0) size.limit = other.price;
      size.lots += some;
      size.cost += notionalOf(market.rules, other.price, some);
      if (size.isSpent) break;
    }
    return size;
  }

  protected sizeMarketOrder(order: NaiveOrder, market: NaiveMarket, spend: bigint | undefined): NaiveSize {
    const size = this.sweep(order, market, order.remaining, spend);
    if (size.lots === 0) return size;
    // The smallest notional applies to the whole order; lots that the book does not have count at the worst
    // price.
    const rest = notionalOf(market.rules, size.limit, order.remaining - size.lots);
    if (!order.isBracketLeg) checkNotional(market.rules, size.cost + rest, size.cost);
    return size;
  }

  /** Sizes a market order for an auction, which is a limit order at the end of the price band. */
  protected sizeForAuction(order: NaiveOrder, market: NaiveMarket): NaiveSize {
    const [low, high] = tradeBandOf(market);
    const limit = order.side === Side.Buy ? high : low;
    const cost = notionalOf(market.rules, limit, order.quantity);
    const expected = notionalOf(market.rules, market.lastPrice || market.middle || limit, order.quantity);
    checkNotional(market.rules, expected, order.side === Side.Buy ? cost : expected);
    this.checkOneMore(market, order);
    this.checkResting(market, order, limit);
    return { limit, lots: order.quantity, cost, isSpent: false };
  }

  /**
   * Moves the band to the last price after trades have been away from its middle for a while, as far as the
   * book has followed.
   */
  protected followTrades(market: NaiveMarket): void {
    if (market.movesAt === 0 || this.now < market.movesAt) return;
    const bid = this.shown(market.id, Side.Buy)[0]?.price ?? 0;
    const offer = this.shown(market.id, Side.Sell)[0]?.price ?? Infinity;
    market.middle = Math.max(bid, Math.min(offer, market.lastPrice));
    market.movesAt = 0;
  }

  protected checkPrice(market: NaiveMarket, price: number): void {
    if (price < 1 || price > PRICE_MAX) throw new Refusal("BadPrice", price);
    const [low, high] = bandOf(market);
    if (price < low) throw new Refusal("OutsidePriceBand", low);
    if (price > high) throw new Refusal("OutsidePriceBand", high);
  }

  /** Checks that the account may have one more open order. */
  protected checkOneMore(market: NaiveMarket, order: NaiveOrder): void {
    const open = this.orders.filter((one) => one.open && one.accountId === order.accountId).length;
    if (!order.open && open >= market.rules.openOrdersMax) {
      throw new Refusal("TooManyOpenOrders", market.rules.openOrdersMax);
    }
    const dated = this.orders.filter((one) => one.open && one.expiresAt !== 0).length;
    if (!order.open && order.expiresAt !== 0 && dated >= this.limits.datedOrdersMax) {
      throw new Refusal("BookFull");
    }
  }

  /** Checks the lots that an account owns and bids for, in a market that bounds them. */
  protected checkPosition(order: NaiveOrder, market: NaiveMarket, lots: number): void {
    const { baseAssetId, lotSize, maximumPositionLots } = market.rules;
    if (maximumPositionLots === 0 || order.side === Side.Sell || lots <= 0) return;
    const account = this.accounts[order.accountId]!;
    const bids = this.orders.filter(
      (one) =>
        one.open && one.side === Side.Buy && one.marketId === market.id && one.accountId === order.accountId,
    );
    const owned = Math.floor((account.free[baseAssetId]! + account.held[baseAssetId]!) / lotSize);
    const all = bids.reduce((sum, one) => sum + one.remaining, owned + lots);
    if (all > maximumPositionLots) throw new Refusal("PositionTooLarge", maximumPositionLots);
  }

  protected checkNewSize(order: NaiveOrder, market: NaiveMarket): void {
    this.checkPosition(order, market, order.quantity);
    const refusal = checkForkOrder(order, market, {
      version: this.version,
      now: this.now,
      local: this.local,
    });
    if (refusal !== undefined) throw refusal;
  }

  protected checkAmendedSize(order: NaiveOrder, market: NaiveMarket, lots: number): void {
    this.checkPosition(order, market, lots - order.quantity);
    const refusal = checkForkAmendment(order, lots, market, {
      version: this.version,
      now: this.now,
      local: this.local,
    });
    if (refusal !== undefined) throw refusal;
  }

  /** Checks the number of orders without a trade that the account has placed in the current span of time. */
  protected checkFlow(accountId: number, { unfilledOrdersMax }: MarketRules): void {
    const spanUs = this.limits.unfilledUs;
    const endsAtUs = (Math.floor(this.now / spanUs) + 1) * spanUs;
    const count = this.unfilledUntilUs === endsAtUs ? (this.unfilled.get(accountId) ?? 0) : 0;
    if (unfilledOrdersMax > 0 && count >= unfilledOrdersMax) {
      throw new Refusal("TooManyUnfilledOrders", endsAtUs);
    }
  }

  protected countUnfilled({ accountId }: NaiveOrder, { unfilledOrdersMax }: MarketRules): void {
    if (unfilledOrdersMax === 0) return;
    const spanUs = this.limits.unfilledUs;
    const endsAtUs = (Math.floor(this.now / spanUs) + 1) * spanUs;
    if (this.unfilledUntilUs !== endsAtUs) this.unfilled.clear();
    this.unfilledUntilUs = endsAtUs;
    this.unfilled.set(accountId, (this.unfilled.get(accountId) ?? 0) + 1);
  }

  /** Checks an order that may rest: a new, an amended or a triggered one. */
  protected checkResting(market: NaiveMarket, order: NaiveOrder, price: number): void {
    const best = this.resting(market.id, order.side === Side.Buy ? Side.Sell : Side.Buy)[0];
    const mayNotTrade = order.postOnly || market.phase === MarketPhase.PostOnly;
    if (mayNotTrade && best !== undefined && crosses(order.side, price, best.price)) {
      throw new Refusal("PostOnlyWouldTrade", best.price);
    }
    const inMarket = this.orders.filter((one) => one.open && !one.waiting && one.marketId === market.id);
    const pages = new Set(inMarket.map((one) => one.price >>> 10));
    if (pages.has(price >>> 10)) return;
    if (pages.size >= this.limits.pagesMax) throw new Refusal("BookFull");
    const own = this.orders.filter((one) => one.holdsPage && one.accountId === order.accountId).length;
    if (own >= this.limits.pagesOfAccountMax) throw new Refusal("BookFull", this.limits.pagesOfAccountMax);
  }
}
