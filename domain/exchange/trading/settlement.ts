import { AMOUNT_MAX, type Accounts } from "../../accounts/accounts.ts";
import { Rejection } from "../../contract/rejection.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { RejectionCode, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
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
 */
export class Settlement {
  constructor(
    private readonly accounts: Accounts,
    private readonly terms: AccountTerms,
  ) {}

  /** Pays a trade: lots to the buyer, their price to the seller, both fees to the fee account. */
  settle(maker: Order, taker: Order, price: number, quantity: number, market: Market): Match {
    const { rules } = market;
    const notional = market.notionalOf(price, quantity);
    const makerFeePpm = this.terms.makerFeePpm(maker.accountId, rules);
    const takerFeePpm = this.terms.takerFeePpm(taker.accountId, rules);
    const makerFee = chargeOrder(maker, notional, makerFeePpm);
    const takerFee = chargeOrder(taker, notional, takerFeePpm);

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
  needOf(accountId: number, { rules }: Market, side: number, notional: number, quantity: number): number {
    if (side !== Side.Buy) return quantity * rules.lotSize;
    if (notional > AMOUNT_MAX) return notional;
    return notional + worstFee(notional, this.terms.highestFeePpm(accountId, rules));
  }

  /** Returns the amount that an open order must hold for some of its lots; one at market counts at its trigger price. */
  needFor(
    order: Order,
    market: Market,
    lots: number,
    price: number = order.price || order.triggerPriceTicks,
  ): number {
    return this.needOf(order.accountId, market, order.side, market.notionalOf(price, lots), lots);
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
  trim(order: Order, market: Market): void {
    this.keep(order, market, this.needFor(order, market, order.openLots, order.price));
  }

  /** Releases the whole hold of an order. */
  release(order: Holder, market: Market): void {
    this.keep(order, market, 0);
  }

  private pay(from: Order, toAccountId: number, assetId: number, amount: number): void {
    const code = this.accounts.settle(from.accountId, toAccountId, assetId, amount);
    invariant(code === 0);
    from.held -= amount;
  }
}

type Holder = Pick<Order, "accountId" | "side" | "held">;
