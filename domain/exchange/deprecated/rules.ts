import type { Context } from "../../contract/context.ts";
import type { Decoder, Side, TimeInForce } from "../exchange-messages.ts";
import { SelfTradePrevention } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { QUANTITY_LOTS_MAX } from "../markets/market-rules.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import type { Order } from "../orders/order.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { checkTerms } from "../orders/requested-terms.ts";
import type { Rejection } from "../../contract/rejection.ts";
import * as conditional from "../trading/conditional-rules.ts";
import { sweepBook } from "../trading/market-sweep.ts";
import * as present from "../trading/order-rules.ts";
import { checkOpen, checkPhase } from "../trading/phase-rules.ts";
import { requestIn } from "./orders.ts";
import { extend, passes, type Refusals, releasedClass } from "./wrapping.ts";

type Placed = Decoder<"PlaceOrder">;

export class MarketSweep {
  limit = 0;
  lots = 0;
  cost = 0;
  isSpent = false;

  constructor(
    _pool: OrderPool | undefined,
    private readonly terms: AccountTerms,
  ) {}

  measure(market: Market, side: number, lots: number, price: number, accountId: number, spend: number): void {
    const isSkipped = (maker: Order): boolean => this.terms.areTogether(maker.accountId, accountId);
    const sweep = sweepBook(market, side as Side, { lots, price, spend, isSkipped });
    Object.assign(this, sweep, { cost: sweep.notional });
  }
}

export function wrapRules(rules: present.OrderRules) {
  const { CancelOldest } = SelfTradePrevention;
  const keep = (cost: present.OrderCost | Rejection, refusals: Refusals): boolean => {
    if (!passes(cost, refusals)) return false;
    Object.assign(rules, cost);
    return true;
  };
  const applicant = (accountId: number, side: number, { isBracketLeg = false }: Refusals) => ({
    accountId,
    side: side as Side,
    isBracketLeg,
  });
  return extend(rules, {
    limit: 0,
    lots: 0,
    notional: 0,
    isSpent: false as boolean,
    take: (limit: number, lots: number, notional: number): void =>
      void Object.assign(rules, { limit, lots, notional }),
    skippedBy: (accountId: number, prevention: number): number =>
      prevention === CancelOldest ? accountId : 0,
    sweepFor(side: number, amount: number, skipped: number, market: Market): MarketSweep {
      const sweep = new MarketSweep(undefined, rules.terms);
      sweep.measure(market, side, QUANTITY_LOTS_MAX, market.worstTradeFor(side as Side), skipped, amount);
      return sweep;
    },
    allow: (message: Placed, lots: number, market: Market, to: Context): boolean =>
      keep(rules.costOf(requestIn(message), lots, market, to), to),
    allowQuantity: (lots: number, market: Market, to: Refusals): boolean =>
      passes(present.checkQuantity(lots, market), to),
    allowLimitOrder(price: number, lots: number, market: Market, to: Refusals): boolean {
      const rejection = to.isBracketLeg
        ? present.checkPrice(price, market)
        : present.checkLimitOrder(price, lots, market);
      return keep(rejection ?? present.costAt(price, lots, market), to);
    },
    allowOneMore: (accountId: number, timeInForce: TimeInForce, market: Market, to: Refusals): boolean =>
      passes(rules.checkOpenOrders(accountId, timeInForce, market), to),
    allowPosition: (accountId: number, side: number, lots: number, market: Market, to: Refusals): boolean =>
      passes(rules.checkPosition(applicant(accountId, side, to), lots, market), to),
    allowFlow: (accountId: number, market: Market, to: Context): boolean =>
      passes(rules.checkOrderRate(accountId, market, to), to),
    allowVisited: (accountId: number, market: Market, to: Context): boolean =>
      passes(rules.checkVisitedOrders(accountId, market, to), to),
    allowDated: (to: Refusals): boolean => passes(rules.checkTimerRoom(), to),
    allowMarketOrder(
      side: number,
      lots: number,
      skipped: number,
      spend: number,
      market: Market,
      to: Refusals,
    ): boolean {
      const order = { ...applicant(skipped, side, to), selfTradePrevention: CancelOldest };
      return keep(rules.costAtMarket(order, lots, spend, market), to);
    },
    allowInAuction: (accountId: number, side: number, lots: number, market: Market, to: Refusals): boolean =>
      keep(rules.costInAuction(applicant(accountId, side, to), lots, market, to), to),
    allowRest: (
      id: number,
      side: number,
      price: number,
      postOnly: boolean,
      market: Market,
      to: Refusals,
    ): boolean => passes(rules.checkResting({ ...applicant(id, side, to), postOnly }, price, market, to), to),
  });
}

export const OrderRules = releasedClass(
  present.OrderRules,
  (...given: ConstructorParameters<typeof present.OrderRules>) => given,
  wrapRules,
);
export type OrderRules = InstanceType<typeof OrderRules>;

/** Each method returns -1 for a rejection. */
export class ConditionalRules {
  constructor(private readonly rules: present.OrderRules) {}

  lotsOf(message: Placed, market: Market, context: Context): number {
    const request = requestIn(message);
    const lots = conditional.quantityOf(this.rules, request, market, context);
    return passes(lots, context) && passes(checkTerms(request, request.priceTicks ?? 0, lots), context)
      ? lots
      : -1;
  }

  endOf(message: Placed, market: Market, context: Context): number {
    const end = conditional.validUntilOf(this.rules, requestIn(message), market, context);
    return passes(end, context) ? end : -1;
  }

  triggerPriceOf(message: Placed, market: Market, context: Context): number {
    const request = requestIn(message);
    const price = conditional.triggerPriceOf(request, market);
    if (!passes(price, context)) return -1;
    const cost =
      checkTerms(request, request.priceTicks ?? 0, request.quantityLots) ??
      conditional.costOfWaiting(this.rules, request, price, market, context);
    if (!passes(cost, context)) return -1;
    Object.assign(this.rules, cost);
    return price;
  }
}

export const laterTriggerPriceOf = (message: Placed): number =>
  conditional.childTriggerOf(requestIn(message)) ?? -1;
export const waitsIn = (market: Market, message: Placed): boolean =>
  conditional.willWait(requestIn(message), market);
export const allowChanges = (market: Market, to: Refusals): boolean => passes(checkOpen(market), to);
export const allowInPhase = (message: Placed, market: Market, to: Refusals): boolean =>
  passes(checkPhase(requestIn(message), market), to);
export const allowTime = (message: Placed, to: Context): boolean =>
  passes(present.checkTimeInForce(requestIn(message), to), to);
export const allowNotional = (least: number, most: number, market: Market, to: Refusals): boolean =>
  to.isBracketLeg === true || passes(present.checkNotional(least, most, market), to);

export function refuse(refusals: Refusals, code: number, value?: number): false {
  refusals.reject(code, value);
  return false;
}
