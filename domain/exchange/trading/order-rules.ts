import type { Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { mayAdd } from "../../contract/values/shares.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import { type ExchangeLimits, FIRST_MARKETS } from "../exchange-limits.ts";
import {
  type Decoder,
  MarketPhase,
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  TimeInForce,
} from "../exchange-messages.ts";
import { allowMarketOrder1 } from "../legacy/old-orders.ts";
import type { Market } from "../markets/market.ts";
import { QUANTITY_LOTS_MAX } from "../markets/market-rules.ts";
import { MarketSweep } from "./market-sweep.ts";
import { BUY } from "../markets/order-book.ts";
import type { Orders } from "../orders/orders.ts";
import { PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import { PAGES_OF_ACCOUNTS, SHARES, SWEEPING_MARKET_ORDERS } from "../exchange-versions.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const priceMax: number = PRICE_TICKS_MAX;
const quantityMax: number = QUANTITY_LOTS_MAX;
const buy: number = BUY;
const marketType: number = OrderType.Market;
const { GoodTillCancelled, GoodTillDate } = TimeInForce;
const { CancelOldest } = SelfTradePrevention;
const { PostOnly } = MarketPhase;

/** Receiver of rejections: the caller, or code that decides about an order that the exchange already has. */
export type Refusals = Pick<Context, "reject" | "version"> & {
  /**
   * True for an order that ends a position. The position may have any size, so the market's bounds of the
   * notional do not apply.
   */
  readonly isBracketLeg?: boolean;
};

/**
 * Rules of a market for an order, the same for new, amended and triggered ones. The fields keep the results
 * for an order that is allowed. Hot path.
 */
export class OrderRules {
  /** Worst price at which the order may trade, in ticks. */
  limit = 0;
  /** Lots for which the order holds money or lots. */
  lots = 0;
  /**
   * Notional of the lots. It is in an array, because a field with a large number would be an object on the
   * heap.
   */
  private readonly amounts = new Float64Array(1);
  private readonly orders: Orders;
  private readonly limits: ExchangeLimits;
  private readonly sweep: MarketSweep;
  private readonly accounts: Accounts;
  readonly terms: AccountTerms;

  constructor(
    orders: Orders,
    limits: ExchangeLimits,
    accounts: Accounts,
    terms: AccountTerms,
    private readonly markets: { readonly count: number } = { count: 0 },
  ) {
    this.orders = orders;
    this.limits = limits;
    this.accounts = accounts;
    this.terms = terms;
    this.sweep = new MarketSweep(orders.pool, terms);
  }

  /** Notional of the lots in minor units of the quote asset. */
  get notional(): number {
    return this.amounts[0];
  }

  /** True if the last checked market order would have traded more with more money. */
  get isSpent(): boolean {
    return this.sweep.isSpent;
  }

  /** Notes the results for an order whose hold is known. */
  take(limit: number, lots: number, notional: number): void {
    this.limit = limit;
    this.lots = lots;
    this.amounts[0] = notional;
  }

  /** Returns the account whose resting orders an order cancels instead of trading with them; 0 for none. */
  skippedBy(accountId: number, prevention: number): number {
    if (prevention !== CancelOldest) return 0;
    return this.terms.hasGroups || this.orders.openCountOf(accountId) > 0 ? accountId : 0;
  }

  /** Measures the lots of the book that an amount buys, or that have to be sold for it. */
  sweepFor(side: number, amount: number, skipped: number, market: Market): MarketSweep {
    const bound = side === buy ? market.highestTrade : market.lowestTrade;
    this.sweep.measure(market, side, quantityMax, bound, skipped, amount);
    return this.sweep;
  }

  /**
   * Checks everything about a new order except its account's money.
   * @param quantity lots of the order, which may differ from those of the message
   * @returns false if the order is rejected
   */
  allow(message: Decoder<"PlaceOrder">, quantity: number, market: Market, context: Context): boolean {
    const { accountId, side, timeInForce } = message;
    if (!this.allowQuantity(quantity, market, context)) return false;
    if (!allowTime(message, context)) return false;
    const rests = isResting(timeInForce);
    if (message.type === marketType) {
      if (rests) return refuse(context, RejectionCode.BadTimeInForce, timeInForce);
      if (message.hasPriceTicks) return refuse(context, RejectionCode.BadPrice, message.priceTicks);
      if (context.version < SWEEPING_MARKET_ORDERS) {
        return allowMarketOrder1(this, side, quantity, market, context);
      }
      if (market.book.isCalled) return this.allowInAuction(accountId, side, quantity, market, context);
      const skipped = this.skippedBy(accountId, message.selfTradePrevention);
      return this.allowMarketOrder(side, quantity, skipped, Infinity, market, context);
    }
    if (!message.hasPriceTicks) return refuse(context, RejectionCode.BadPrice, 0);
    const price = message.priceTicks;
    if (!this.allowLimitOrder(price, quantity, market, context)) return false;
    if (!rests) return true;
    if (!this.allowOneMore(accountId, timeInForce, market, context)) return false;
    return this.allowRest(accountId, side, price, message.postOnly, market, context);
  }

  allowQuantity(quantity: number, market: Market, refusals: Refusals): boolean {
    const { minimumQuantityLots, maximumQuantityLots } = market.rules;
    if (quantity < minimumQuantityLots) {
      return refuse(refusals, RejectionCode.BadQuantity, minimumQuantityLots);
    }
    if (quantity > maximumQuantityLots) {
      return refuse(refusals, RejectionCode.BadQuantity, maximumQuantityLots);
    }
    return true;
  }

  allowLimitOrder(price: number, quantity: number, market: Market, refusals: Refusals): boolean {
    if (price < 1 || price > priceMax) return refuse(refusals, RejectionCode.BadPrice, price);
    const { lowestPrice, highestPrice } = market;
    if (price < lowestPrice) return refuse(refusals, RejectionCode.OutsidePriceBand, lowestPrice);
    if (price > highestPrice) return refuse(refusals, RejectionCode.OutsidePriceBand, highestPrice);
    const notional = market.notionalOf(price, quantity);
    this.limit = price;
    this.lots = quantity;
    this.amounts[0] = notional;
    return allowNotional(notional, notional, market, refusals);
  }

  /** True if the account may have one more open order. */
  allowOneMore(accountId: number, timeInForce: TimeInForce, market: Market, refusals: Refusals): boolean {
    const { openOrdersMax } = market.rules;
    if (this.orders.openCountOf(accountId) >= openOrdersMax) {
      return refuse(refusals, RejectionCode.TooManyOpenOrders, openOrdersMax);
    }
    return timeInForce !== GoodTillDate || this.allowDated(refusals);
  }

  /** True if an account may bid for these lots in a market that bounds positions. */
  allowPosition(accountId: number, side: number, lots: number, market: Market, refusals: Refusals): boolean {
    const { baseAssetId, lotSize, maximumPositionLots } = market.rules;
    if (maximumPositionLots === 0 || side !== buy || lots <= 0) return true;
    const { accounts, orders } = this;
    const { pool } = orders;
    const owned = accounts.freeOf(accountId, baseAssetId) + accounts.heldOf(accountId, baseAssetId);
    let position = Math.floor(owned / lotSize) + lots;
    for (let slot = orders.firstOpenOf(accountId); slot !== 0; slot = pool.accountNext(slot)) {
      if (pool.market(slot) === market.id && pool.side(slot) === buy) position += pool.openLots(slot);
    }
    if (position <= maximumPositionLots) return true;
    return refuse(refusals, RejectionCode.PositionTooLarge, maximumPositionLots);
  }

  /** True if an account may place one more order now, in a market that bounds orders without a trade. */
  allowFlow(accountId: number, { rules }: Market, context: Context): boolean {
    const fullUntilUs = this.orders.unfilled.fullUntilUs(accountId, rules, context.now);
    if (fullUntilUs === 0) return true;
    return refuse(context, RejectionCode.TooManyUnfilledOrders, fullUntilUs);
  }

  /** True if the account may add to the orders that every trade, or every change of the best prices, visits. */
  allowVisited(accountId: number, { triggers }: Market, context: Context): boolean {
    const { trailingOrdersMax } = this.limits;
    const count = triggers?.visitedCount ?? 0;
    const hasRoom =
      context.version >= SHARES
        ? mayAdd(count, trailingOrdersMax, () => triggers?.visitedCountOf(accountId) ?? 0)
        : count < trailingOrdersMax;
    return hasRoom || refuse(context, RejectionCode.BookFull, trailingOrdersMax);
  }

  /** True if the exchange has room for one more order that expires. */
  allowDated(refusals: Refusals): boolean {
    return this.hasRoomForTimer() || refuse(refusals, RejectionCode.BookFull, 0);
  }

  /** See `ExchangeLimits.datedOrdersMax`. */
  hasRoomForTimer(): boolean {
    return (
      this.orders.datedCount + Math.max(0, this.markets.count - FIRST_MARKETS) < this.limits.datedOrdersMax
    );
  }

  /**
   * Checks a market order, which is a limit order at the worst price that the book now needs for its
   * quantity.
   * @param skipped account whose resting orders are cancelled instead of traded with; 0 for none
   * @param spend largest amount that the order may cost or bring, in minor units of the quote asset
   */
  allowMarketOrder(
    side: number,
    quantity: number,
    skipped: number,
    spend: number,
    market: Market,
    refusals: Refusals,
  ): boolean {
    const { sweep } = this;
    const bound = side === buy ? market.highestTrade : market.lowestTrade;
    sweep.measure(market, side, quantity, bound, skipped, spend);
    this.limit = sweep.limit;
    this.lots = sweep.lots;
    this.amounts[0] = sweep.cost;
    if (sweep.lots === 0) return true; // The order will be cancelled, because it has nothing to trade with.
    const whole = sweep.cost + market.notionalOf(sweep.limit, quantity - sweep.lots);
    return allowNotional(whole, sweep.cost, market, refusals);
  }

  /**
   * Checks a market order for an auction, which is a limit order at the end of the price band. Without a
   * band, no balance covers a buy.
   */
  allowInAuction(
    accountId: number,
    side: number,
    quantity: number,
    market: Market,
    refusals: Refusals,
  ): boolean {
    const price = side === buy ? market.highestTrade : market.lowestTrade;
    const notional = market.notionalOf(price, quantity);
    const expected = market.notionalOf(market.lastPrice || market.bandMiddle || price, quantity);
    this.take(price, quantity, notional);
    return (
      allowNotional(expected, side === buy ? notional : expected, market, refusals) &&
      this.allowOneMore(accountId, GoodTillCancelled, market, refusals) &&
      this.allowRest(accountId, side, price, false, market, refusals)
    );
  }

  /**
   * Checks an order that may rest: it needs a page of prices, and nothing to trade with if it is post-only.
   */
  allowRest(
    accountId: number,
    side: number,
    price: number,
    postOnly: boolean,
    market: Market,
    context: Refusals,
  ): boolean {
    const { book } = market;
    const { bestBid, bestOffer } = book;
    const mayNotTrade = postOnly || (!market.isPlain && market.phase === PostOnly);
    if (mayNotTrade && (side === buy ? price >= bestOffer : price <= bestBid)) {
      return refuse(context, RejectionCode.PostOnlyWouldTrade, side === buy ? bestOffer : bestBid);
    }
    if (book.hasPageAt(price)) return true;
    if (!book.hasRoomAt(price)) return refuse(context, RejectionCode.BookFull, 0);
    if (context.version < PAGES_OF_ACCOUNTS) return true;
    if (this.orders.pagesOf(accountId) < this.limits.pagesOfAccountMax) return true;
    return refuse(context, RejectionCode.BookFull, this.limits.pagesOfAccountMax);
  }
}

/** True if time in force, expiry and post-only fit together. */
export function allowTime(message: Decoder<"PlaceOrder">, context: Context): boolean {
  const { timeInForce } = message;
  if (message.postOnly && !isResting(timeInForce)) {
    return refuse(context, RejectionCode.BadTimeInForce, timeInForce);
  }
  const isWrong = message.hasExpiresAtUs
    ? timeInForce !== GoodTillDate || message.expiresAtUs <= context.now
    : timeInForce === GoodTillDate;
  return isWrong ? refuse(context, RejectionCode.BadExpiry, context.now) : true;
}

export function isResting(timeInForce: TimeInForce): boolean {
  return timeInForce === GoodTillCancelled || timeInForce === GoodTillDate;
}

/**
 * @param least amount that is compared with the market's minimum;
 * @param most amount that is compared with its maximum
 */
export function allowNotional(least: number, most: number, market: Market, refusals: Refusals): boolean {
  const { minimumNotional, maximumNotional } = market.rules;
  if (least >= minimumNotional && most <= maximumNotional) return true;
  if (refusals.isBracketLeg === true) return true;
  const bound = least < minimumNotional ? minimumNotional : maximumNotional;
  return refuse(refusals, RejectionCode.BadNotional, bound);
}

export function refuse(refusals: Refusals, code: number, value?: number): false {
  refusals.reject(code, value);
  return false;
}
