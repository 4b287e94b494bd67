// Payments and holds, as `Settlement` in TypeScript makes them.
import { giveRow, saveBalances } from "./exchange";
import { AMOUNT_MAX } from "./fees";
import { balanceOf, UNCOPIED_BALANCES } from "./memory";
import { isBuy } from "./orders";
import { Order } from "./order-records";
import { Market } from "./records";

/** True while a snapshot has yet to copy balances, which must then be saved before they change; see `SlotCopier`. */
function isCopying(): bool {
  return load<i32>(UNCOPIED_BALANCES) != 0;
}

/** Pays a match: lots to the buyer, their price to the seller, both fees to the fee account. */
export function settle(
  buyer: Order,
  seller: Order,
  market: Market,
  quantity: i32,
  notional: f64,
  buyerFee: f64,
  sellerFee: f64,
): void {
  if (isCopying()) {
    saveBalances(buyer.account, market.id);
    saveBalances(seller.account, market.id);
    saveBalances(market.feeAccount, market.id);
  }
  const lots = quantity * market.lotSize;
  pay(seller.account, buyer.account, market.baseAsset, lots);
  pay(buyer.account, seller.account, market.quoteAsset, notional - sellerFee);
  if (buyerFee + sellerFee > 0) {
    pay(buyer.account, market.feeAccount, market.quoteAsset, buyerFee + sellerFee);
  }
  buyer.held -= notional + buyerFee;
  seller.held -= lots;
}

/** Pays from the held balance of an account to the free balance of another one. */
function pay(from: i32, to: i32, asset: i32, amount: f64): void {
  const payer = balanceOf(from, asset);
  if (payer.held < amount) unreachable(); // A bug: the process ends, and a replay finds it.
  payer.held -= amount;
  let payee = balanceOf(to, asset);
  if (payee.asset == 0 && amount > 0) {
    giveRow(to, asset);
    payee = balanceOf(to, asset);
  }
  payee.free += amount;
}

/** Holds an amount of the asset that an order pays with. @returns false if the account has less */
export function hold(account: i32, market: Market, isBuyOrder: bool, amount: f64): bool {
  if (isCopying()) saveBalances(account, market.id);
  const balance = balanceOf(account, select(market.quoteAsset, market.baseAsset, isBuyOrder));
  if (amount > AMOUNT_MAX || balance.free < amount) return false;
  balance.free -= amount;
  balance.held += amount;
  return true;
}

export function release(account: i32, market: Market, isBuyOrder: bool, amount: f64): void {
  if (isCopying()) saveBalances(account, market.id);
  const balance = balanceOf(account, select(market.quoteAsset, market.baseAsset, isBuyOrder));
  if (balance.held < amount) unreachable();
  balance.held -= amount;
  balance.free += amount;
}

/** Releases the hold of an order beyond an amount. */
export function keep(order: Order, market: Market, need: f64): void {
  const excess = order.held - need;
  if (excess <= 0) return;
  release(order.account, market, isBuy(order), excess);
  order.held = need;
}
