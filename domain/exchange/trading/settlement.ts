import { AMOUNT_MAX, type Accounts } from "../../accounts/accounts.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import { chargeFee, worstFee } from "../orders/fees.ts";
import type { Market } from "../markets/market.ts";
import { BUY } from "../markets/order-book.ts";
import type { OrderPool } from "../orders/order-pool.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const buy: number = BUY;
const amountMax: number = AMOUNT_MAX;

// Indices in `lastFill`.
export const MAKER_FEE = 1;
export const TAKER_FEE = 2;

/**
 * Holds, pays and releases the money and lots of orders. A buy holds quote money for price, quantity and the
 * worst case of the fee; a sell holds the lots that it offers. `HELD` of an order is the rest of its hold, so
 * the held balance of an account is the sum over its open orders (and the holds of other services). Hot path.
 */
export class Settlement {
  private readonly accounts: Accounts;
  private readonly pool: OrderPool;
  private readonly terms: AccountTerms;
  /** Notional, maker's fee and taker's fee of the last fill, in minor units of the quote asset. */
  readonly lastFill: Float64Array = new Float64Array(3);

  constructor(accounts: Accounts, pool: OrderPool, terms: AccountTerms) {
    this.terms = terms;
    this.accounts = accounts;
    this.pool = pool;
  }

  /** Returns the amount that an order must hold; a result above AMOUNT_MAX is out of range. */
  needOf(accountId: number, market: Market, side: number, notional: number, quantity: number): number {
    const { rules } = market;
    if (side !== buy) return quantity * rules.lotSize;
    if (notional > amountMax) return notional;
    let ratePpm = rules.makerFeePpm > rules.takerFeePpm ? rules.makerFeePpm : rules.takerFeePpm;
    if (this.terms.hasFees) ratePpm = this.terms.highestFeePpm(accountId, rules);
    return notional + worstFee(notional, ratePpm);
  }

  /** Returns the amount that an open order must hold for some of its lots; one at market counts at its trigger price. */
  needFor(slot: number, market: Market, lots: number): number {
    const { pool } = this;
    const notional = market.notionalOf(pool.price(slot) || pool.terms.triggerPrice(slot), lots);
    return this.needOf(pool.account(slot), market, pool.side(slot), notional, lots);
  }

  /** @returns 0, or the rejection code of the accounts */
  hold(slot: number, market: Market, amount: number): number {
    const code = this.accounts.hold(this.pool.account(slot), this.assetOf(slot, market), amount);
    if (code === 0) this.pool.setHeld(slot, this.pool.held(slot) + amount);
    return code;
  }

  /** Releases the part of an open order's hold that the rest does not need. */
  trim(slot: number, market: Market): void {
    const pool = this.pool;
    const quantity = pool.openLots(slot);
    const notional = market.notionalOf(pool.price(slot), quantity);
    const need = this.needOf(pool.account(slot), market, pool.side(slot), notional, quantity);
    this.keep(slot, market, need);
  }

  /** Releases the whole hold of an order. */
  release(slot: number, market: Market): void {
    this.keep(slot, market, 0);
  }

  /**
   * Pays a match: lots to the buyer, their price to the seller, both fees to the fee account. The amounts
   * stay in `lastFill`.
   */
  fill(market: Market, maker: number, taker: number, price: number, quantity: number): void {
    const { accounts, pool, lastFill, terms } = this;
    const { rules } = market;
    const makerBuys = pool.side(maker) === buy;
    const buyer = makerBuys ? maker : taker;
    const seller = makerBuys ? taker : maker;
    const buyerAccount = pool.account(buyer);
    const sellerAccount = pool.account(seller);
    const notional = market.notionalOf(price, quantity);
    const makerFeePpm = terms.hasFees ? terms.makerFeePpm(pool.account(maker), rules) : rules.makerFeePpm;
    const takerFeePpm = terms.hasFees ? terms.takerFeePpm(pool.account(taker), rules) : rules.takerFeePpm;
    const makerFee = chargeFee(pool, maker, notional, makerFeePpm);
    const takerFee = chargeFee(pool, taker, notional, takerFeePpm);
    const buyerFee = makerBuys ? makerFee : takerFee;
    const fees = makerFee + takerFee;
    const lots = quantity * rules.lotSize;
    const proceeds = notional - (fees - buyerFee);

    let code = accounts.settle(sellerAccount, buyerAccount, rules.baseAssetId, lots);
    invariant(code === 0);
    code = accounts.settle(buyerAccount, sellerAccount, rules.quoteAssetId, proceeds);
    invariant(code === 0);
    if (fees > 0) {
      code = accounts.settle(buyerAccount, rules.feeAccountId, rules.quoteAssetId, fees);
      invariant(code === 0);
    }
    pool.setHeld(buyer, pool.held(buyer) - (notional + buyerFee));
    pool.setHeld(seller, pool.held(seller) - lots);
    lastFill[0] = notional;
    lastFill[1] = makerFee;
    lastFill[2] = takerFee;
  }

  /** Releases the hold of an order beyond an amount. */
  keep(slot: number, market: Market, need: number): void {
    const { pool } = this;
    const excess = pool.held(slot) - need;
    if (excess <= 0) return; // A fee that was rounded up has used a unit of the rest's hold.
    const code = this.accounts.release(pool.account(slot), this.assetOf(slot, market), excess);
    invariant(code === 0);
    pool.setHeld(slot, need);
  }

  /** Returns the asset that an order pays with. */
  assetOf(slot: number, market: Market): number {
    return this.pool.side(slot) === buy ? market.rules.quoteAssetId : market.rules.baseAssetId;
  }
}
