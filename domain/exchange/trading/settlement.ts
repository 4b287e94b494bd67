import { AMOUNT_MAX, type Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { Liquidity, RejectionCode, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import { heldRatePpm, payerOf, ratePpmOf } from "../orders/fee-rates.ts";
import { chargeOrder, worstFee } from "../orders/fees.ts";
import type { Order } from "../orders/order.ts";

/** A trade between two orders. Amounts are minor units of the quote asset; a negative fee is a rebate. */
export interface Match {
  readonly maker: Order;
  readonly taker: Order;
  readonly price: number;
  readonly quantity: number;
  readonly notional: number;
  readonly makerFee: number;
  readonly takerFee: number;
}

/**
 * Holds, pays and releases the money and lots of orders. A buy holds quote money for price, quantity and the
 * worst case of the fee; a sell holds the lots that it offers. `order.held` is the rest of its hold, so
 * the held balance of an account is the sum over its open orders (and the holds of other services).
 *
 * Fee tiers depend on the context. A caller that passes none gets the usual rates.
 */
export class Settlement {
  constructor(
    private readonly accounts: Accounts,
    private readonly terms: AccountTerms,
  ) {}

  /** Pays a trade: lots to the buyer, their price to the seller, both fees to the fee account. */
  settle(
    maker: Order,
    taker: Order,
    price: number,
    quantity: number,
    market: Market,
    context: Context | undefined,
  ): Match {
    const { rules } = market;
    const notional = market.notionalOf(price, quantity);
    const makerFee = this.charge(maker, Liquidity.Maker, quantity, notional, market, context);
    const takerFee = this.charge(taker, Liquidity.Taker, quantity, notional, market, context);

    const takerBuys = taker.side === Side.Buy;
    const buyer = takerBuys ? taker : maker;
    const seller = takerBuys ? maker : taker;
    const sellerFee = takerBuys ? makerFee : takerFee;
    this.pay(seller, buyer.accountId, rules.baseAssetId, quantity * rules.lotSize);
    this.pay(buyer, seller.accountId, rules.quoteAssetId, notional - sellerFee);
    if (makerFee + takerFee > 0) this.pay(buyer, rules.feeAccountId, rules.quoteAssetId, makerFee + takerFee);
    return { maker, taker, price, quantity, notional, makerFee, takerFee };
  }

  /** Returns the amount that an order must hold; a result above AMOUNT_MAX is out of range. */
  needOf(
    accountId: number,
    market: Market,
    side: number,
    notional: number,
    quantity: number,
    context: Context | undefined,
  ): number {
    if (side !== Side.Buy) return quantity * market.rules.lotSize;
    if (notional > AMOUNT_MAX) return notional;
    return notional + worstFee(notional, heldRatePpm(this.terms, accountId, market, context));
  }

  /** Returns the amount that an open order must hold for some of its lots at a price. */
  needFor(order: Order, market: Market, lots: number, price: number, context: Context | undefined): number {
    return this.needOf(order.accountId, market, order.side, market.notionalOf(price, lots), lots, context);
  }

  /** Returns the free balance from which an order would pay. */
  freeFor({ accountId, side }: Pick<Order, "accountId" | "side">, market: Market): number {
    return this.accounts.freeOf(accountId, market.assetPaidBy(side));
  }

  /** Raises the hold of an order, or of a request that is about to become one, to an amount. */
  cover(order: Holder, market: Market, need: number): Rejection | undefined {
    if (need > AMOUNT_MAX) return new Rejection(RejectionCode.AmountOutOfRange);
    if (need <= order.held) return undefined;
    const code = this.accounts.hold(order.accountId, market.assetPaidBy(order.side), need - order.held);
    if (code !== 0) return new Rejection(code, this.freeFor(order, market));
    order.held = need;
    return undefined;
  }

  /** Raises it as far as the account's free balance goes. */
  coverPartly(order: Order, market: Market, need: number): void {
    const rejection = this.cover(order, market, Math.min(need, order.held + this.freeFor(order, market)));
    invariant(rejection === undefined);
  }

  /** Releases the hold of an order beyond an amount. */
  keep(order: Holder, market: Market, need: number): void {
    const excess = order.held - need;
    if (excess <= 0) return; // A fee that was rounded up has used a unit of the rest's hold.
    const code = this.accounts.release(order.accountId, market.assetPaidBy(order.side), excess);
    invariant(code === 0);
    order.held = need;
  }

  /** Releases the part of an open order's hold that the rest does not need. */
  trim(order: Order, market: Market, context: Context | undefined): void {
    this.keep(order, market, this.needFor(order, market, order.openLots, order.price, context));
  }

  /** Releases the whole hold of an order. */
  release(order: Holder, market: Market): void {
    this.keep(order, market, 0);
  }

  private charge(
    order: Order,
    liquidity: Liquidity,
    lots: number,
    notional: number,
    market: Market,
    context: Context | undefined,
  ): number {
    const payer = payerOf(this.terms, order.accountId, liquidity, market);
    const ratePpm = ratePpmOf(payer, { order, orderLots: order.quantity, lots, notional }, context);
    const isCovered = ratePpm <= payer.usualPpm || holdsFeeAt(ratePpm, order, market);
    return chargeOrder(order, notional, isCovered ? ratePpm : payer.usualPpm);
  }

  private pay(from: Order, toAccountId: number, assetId: number, amount: number): void {
    const code = this.accounts.settle(from.accountId, toAccountId, assetId, amount);
    invariant(code === 0);
    from.held -= amount;
  }
}

/** False for a bid that has rested since before a higher rate took effect, and so holds too little for its open lots. */
function holdsFeeAt(ratePpm: number, order: Order, market: Market): boolean {
  if (order.side !== Side.Buy) return true;
  const { fee, feeResidual, placedAt } = order;
  const notional = market.notionalOf(order.price, order.openLots);
  return order.held >= notional + chargeOrder({ fee, feeResidual, placedAt }, notional, ratePpm);
}

type Holder = Pick<Order, "accountId" | "side" | "held">;
