import type { Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { mayAdd } from "../../contract/values/shares.ts";
import { type ExchangeLimits, FIRST_MARKETS } from "../exchange-limits.ts";
import {
  MarketPhase,
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "../exchange-messages.ts";
import { PAGES_OF_ACCOUNTS, SHARES } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { PRICE_TICKS_MAX } from "../markets/price-ladder.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import { isResting, type Order } from "../orders/order.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import type { Orders } from "../orders/orders.ts";
import { type Sweep, sweepBook } from "./market-sweep.ts";

/** How far an order may trade, and for what it holds money or lots. */
export interface OrderCost {
  /** Worst price in ticks. */
  readonly limit: number;
  readonly lots: number;
  /** Of those lots, in minor units of the quote asset. */
  readonly notional: number;
}

/** A request or an open order. A bracket leg closes a position of any size, so the bounds of the notional do not apply to it. */
type Applicant = Pick<Order, "accountId" | "side"> &
  Partial<Pick<Order, "isBracketLeg" | "postOnly" | "selfTradePrevention">> &
  Pick<OrderRequest, "isForecast">;

/** Rules of a market, the same for new, amended and triggered orders. No check changes or keeps anything. */
export class OrderRules {
  constructor(
    private readonly orders: Orders,
    private readonly limits: ExchangeLimits,
    private readonly accounts: Accounts,
    readonly terms: AccountTerms,
    private readonly markets: { readonly count: number } = { count: 0 },
  ) {}

  /**
   * Checks a new order that enters the market at once.
   * @param quantity lots of the order; computed for an order by amount
   */
  costOf(request: OrderRequest, quantity: number, market: Market, context: Context): OrderCost | Rejection {
    return (
      checkQuantity(quantity, market) ??
      checkTimeInForce(request, context) ??
      (request.type === OrderType.Market
        ? this.costOfMarketOrder(request, quantity, market, context)
        : this.costOfLimitOrder(request, quantity, market, context))
    );
  }

  private costOfLimitOrder(
    request: OrderRequest,
    quantity: number,
    market: Market,
    context: Context,
  ): OrderCost | Rejection {
    const { accountId, priceTicks: price = 0, timeInForce } = request;
    const result = checkLimitOrder(price, quantity, market) ?? costAt(price, quantity, market);
    if (result instanceof Rejection || !isResting(timeInForce)) return result;
    return (
      this.checkOpenOrders(accountId, timeInForce, market) ??
      this.checkResting(request, price, market, context) ??
      result
    );
  }

  protected costOfMarketOrder(
    request: OrderRequest,
    quantity: number,
    market: Market,
    context: Context,
  ): OrderCost | Rejection {
    const { priceTicks, timeInForce } = request;
    if (isResting(timeInForce)) return new Rejection(RejectionCode.BadTimeInForce, timeInForce);
    if (priceTicks !== undefined) return new Rejection(RejectionCode.BadPrice, priceTicks);
    if (market.book.isCalled) return this.costInAuction(request, quantity, market, context);
    return this.costAtMarket(request, quantity, Infinity, market);
  }

  /** Checks a market order against the book. @param spend largest notional, in minor units of the quote asset */
  costAtMarket(order: Applicant, quantity: number, spend: number, market: Market): Sweep | Rejection {
    const sweep = this.sweep(order, quantity, spend, market);
    if (sweep.lots === 0 || order.isBracketLeg) return sweep; // Without lots, the order will be cancelled.
    const whole = sweep.notional + market.notionalOf(sweep.limit, quantity - sweep.lots);
    return checkNotional(whole, sweep.notional, market) ?? sweep;
  }

  /** Checks a market order for an auction: a limit order at the end of the price band. Without a band, no balance covers a buy. */
  costInAuction(
    order: Applicant,
    quantity: number,
    market: Market,
    context: Pick<Context, "version">,
  ): OrderCost | Rejection {
    const { accountId, side } = order;
    const cost = costAt(market.worstTradeFor(side), quantity, market);
    const expected = market.notionalOf(market.lastPrice || market.bandMiddle || cost.limit, quantity);
    const most = side === Side.Buy ? cost.notional : expected;
    return (
      (order.isBracketLeg ? undefined : checkNotional(expected, most, market)) ??
      this.checkOpenOrders(accountId, TimeInForce.GoodTillCancelled, market) ??
      this.checkResting(order, cost.limit, market, context) ??
      cost
    );
  }

  /** Measures what a market order would take from the book inside the price band. */
  sweep(
    { accountId, isForecast, selfTradePrevention, side }: Applicant,
    lots: number,
    spend: number,
    market: Market,
  ): Sweep {
    const { orders, terms } = this;
    const cancelsOwn =
      selfTradePrevention === SelfTradePrevention.CancelOldest &&
      (terms.hasGroups || orders.openCountOf(accountId) > 0);
    const isSkipped = cancelsOwn
      ? (maker: Order) => terms.areTogether(maker.accountId, accountId)
      : undefined;
    return sweepBook(market, side, {
      lots,
      price: market.worstTradeFor(side),
      spend,
      isSkipped,
      onlyShown: isForecast,
    });
  }

  /** Checks that the caller may act for an account. */
  checkCaller(accountId: number, { principalId, roles }: Context): Rejection | undefined {
    const code = this.accounts.authorize(accountId, principalId, roles);
    return code === 0 ? undefined : new Rejection(code, accountId);
  }

  checkSuspension(accountId: number): Rejection | undefined {
    if (!this.accounts.isSuspended(accountId)) return undefined;
    return new Rejection(RejectionCode.AccountSuspended, accountId);
  }

  /** Checks that an account may have more open orders. */
  checkOpenOrders(
    accountId: number,
    timeInForce: TimeInForce,
    market: Market,
    added: number = 1,
  ): Rejection | undefined {
    const { openOrdersMax } = market.rules;
    if (this.orders.openCountOf(accountId) + added > openOrdersMax) {
      return new Rejection(RejectionCode.TooManyOpenOrders, openOrdersMax);
    }
    return timeInForce === TimeInForce.GoodTillDate ? this.checkTimerRoom() : undefined;
  }

  /** Checks that an account may bid for more lots, in a market with a position limit. */
  checkPosition({ accountId, side }: Applicant, addedLots: number, market: Market): Rejection | undefined {
    const { baseAssetId, lotSize, maximumPositionLots } = market.rules;
    if (maximumPositionLots === 0 || side !== Side.Buy || addedLots <= 0) return undefined;
    const { accounts, orders } = this;
    const owned = accounts.freeOf(accountId, baseAssetId) + accounts.heldOf(accountId, baseAssetId);
    let position = Math.floor(owned / lotSize) + addedLots;
    for (const order of orders.openOf(accountId)) {
      if (order.marketId === market.id && order.side === Side.Buy) position += order.openLots;
    }
    if (position <= maximumPositionLots) return undefined;
    return new Rejection(RejectionCode.PositionTooLarge, maximumPositionLots);
  }

  /** Checks that an account may place one more order now, in a market that limits orders without a trade. */
  checkOrderRate(accountId: number, { rules }: Market, context: Context): Rejection | undefined {
    const fullUntilUs = this.orders.unfilled.fullUntilUs(accountId, rules, context.now);
    return fullUntilUs === 0 ? undefined : new Rejection(RejectionCode.TooManyUnfilledOrders, fullUntilUs);
  }

  /** Checks that the exchange could remember an order with a client order id until its retries are over. */
  checkRetryRoom({ accountId, clientOrderId, exits }: OrderRequest): Rejection | undefined {
    const { traded } = this.orders;
    if (traded.hasRoomFor(accountId)) return undefined;
    const anyId = clientOrderId ?? exits?.ids.takeProfit.clientOrderId ?? exits?.ids.stop.clientOrderId;
    return anyId === undefined
      ? undefined
      : new Rejection(RejectionCode.TooManyTradedOrders, traded.nextFreeingUs);
  }

  /** Checks that an account may add to the orders that every trade, or every change of the best prices, visits. */
  checkVisitedOrders(accountId: number, { triggers }: Market, context: Context): Rejection | undefined {
    const { trailingOrdersMax } = this.limits;
    const count = triggers?.visitedCount ?? 0;
    const hasRoom =
      context.version >= SHARES
        ? mayAdd(count, trailingOrdersMax, () => triggers?.visitedCountOf(accountId) ?? 0)
        : count < trailingOrdersMax;
    return hasRoom ? undefined : new Rejection(RejectionCode.BookFull, trailingOrdersMax);
  }

  /** Checks that the exchange has room for one more order that expires. */
  checkTimerRoom(): Rejection | undefined {
    return this.hasRoomForTimer() ? undefined : new Rejection(RejectionCode.BookFull, 0);
  }

  /** See `ExchangeLimits.datedOrdersMax`. */
  hasRoomForTimer(): boolean {
    return (
      this.orders.datedCount + Math.max(0, this.markets.count - FIRST_MARKETS) < this.limits.datedOrdersMax
    );
  }

  /** Checks an order that may rest: it needs a page of prices, and nothing to trade with if it is post-only. */
  checkResting(
    { accountId, isForecast, postOnly, side }: Applicant,
    price: number,
    { book, phase }: Market,
    context: Pick<Context, "version">,
  ): Rejection | undefined {
    if (postOnly || phase === MarketPhase.PostOnly) {
      const maker = (isForecast ? book.shown : book).nextMaker(side, price);
      if (maker !== undefined) return new Rejection(RejectionCode.PostOnlyWouldTrade, maker.price);
    }
    if (book.hasPageAt(price)) return undefined;
    if (!book.hasRoomAt(price)) return new Rejection(RejectionCode.BookFull, 0);
    const { pagesOfAccountMax } = this.limits;
    if (context.version < PAGES_OF_ACCOUNTS || this.orders.pagesOf(accountId) < pagesOfAccountMax) {
      return undefined;
    }
    return new Rejection(RejectionCode.BookFull, pagesOfAccountMax);
  }
}

export function costAt(price: number, lots: number, market: Market): OrderCost {
  return { limit: price, lots, notional: market.notionalOf(price, lots) };
}

export function isPrice(ticks: number): boolean {
  return ticks > 0 && ticks <= PRICE_TICKS_MAX;
}

export function checkQuantity(quantity: number, { rules }: Market): Rejection | undefined {
  const { minimumQuantityLots, maximumQuantityLots } = rules;
  if (quantity < minimumQuantityLots) return new Rejection(RejectionCode.BadQuantity, minimumQuantityLots);
  if (quantity > maximumQuantityLots) return new Rejection(RejectionCode.BadQuantity, maximumQuantityLots);
  return undefined;
}

export function checkLimitOrder(price: number, quantity: number, market: Market): Rejection | undefined {
  const notional = market.notionalOf(price, quantity);
  return checkPrice(price, market) ?? checkNotional(notional, notional, market);
}

export function checkPrice(price: number, { lowestPrice, highestPrice }: Market): Rejection | undefined {
  if (!isPrice(price)) return new Rejection(RejectionCode.BadPrice, price);
  if (price < lowestPrice) return new Rejection(RejectionCode.OutsidePriceBand, lowestPrice);
  if (price > highestPrice) return new Rejection(RejectionCode.OutsidePriceBand, highestPrice);
  return undefined;
}

/**
 * @param least amount that is compared with the market's minimum
 * @param most amount that is compared with its maximum
 */
export function checkNotional(least: number, most: number, { rules }: Market): Rejection | undefined {
  if (least < rules.minimumNotional) return new Rejection(RejectionCode.BadNotional, rules.minimumNotional);
  if (most > rules.maximumNotional) return new Rejection(RejectionCode.BadNotional, rules.maximumNotional);
  return undefined;
}

/** Checks that time in force, expiry and post-only fit together. */
export function checkTimeInForce(
  { expiresAtUs, postOnly, timeInForce }: OrderRequest,
  context: Context,
): Rejection | undefined {
  if (postOnly && !isResting(timeInForce)) return new Rejection(RejectionCode.BadTimeInForce, timeInForce);
  if (expiresAtUs === undefined && timeInForce !== TimeInForce.GoodTillDate) return undefined;
  return checkExpiry(timeInForce, expiresAtUs ?? 0, context);
}

export function checkExpiry(
  timeInForce: TimeInForce,
  expiresAtUs: number,
  { now }: Context,
): Rejection | undefined {
  const isValid = timeInForce === TimeInForce.GoodTillDate && expiresAtUs > now;
  return isValid ? undefined : new Rejection(RejectionCode.BadExpiry, now);
}
