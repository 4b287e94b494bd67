// Rules under which the core executes a command. TypeScript executes or rejects a command that breaks one.
import { notionalOf } from "./fees";
import { hasHadOrders, isSuspended, ownerOf, turn } from "./memory";
import { Command, Market } from "./records";

/** Bit of `Role.Operator`. */
const OPERATOR = 4;

/** True if the account's owner or an operator sent the command, and the account is not suspended. */
export function mayTrade(command: Command, account: i32): bool {
  if (!hasHadOrders(account)) return false;
  const owner = ownerOf(account);
  const mayAct = owner == command.principal || (command.roles & OPERATOR) != 0;
  return owner != 0 && mayAct && !isSuspended(account);
}

/** True if the market trades continuously, with common fees and a price band that need not move. */
export function hasPlainRules(market: Market): bool {
  return market.isPlain != 0 && turn().hasFees == 0 && turn().now < market.bandMovesAt;
}

/** True if each trade only changes the two orders, their accounts and the last price. */
export function tradesPlainly(market: Market): bool {
  const isBandSet = market.bandMiddle != 0 || market.hasBand == 0;
  return market.icebergs == 0 && market.hasTriggers == 0 && isBandSet && turn().tellsBalances == 0;
}

/** True if an order with this limit would trade at once. */
export function meetsOthers(market: Market, isBuy: bool, limit: i32): bool {
  return isBuy ? limit >= market.bestOffer : limit <= market.bestBid;
}

/** True if price and quantity of a limit order are within the bounds of the market. */
export function allowsLimitOrder(market: Market, price: i32, quantity: i32): bool {
  if (price < max(1, market.lowestPrice) || price > market.highestPrice) return false;
  return allowsQuantity(market, quantity) && allowsNotional(market, notionalOf(market, price, quantity));
}

export function allowsQuantity(market: Market, quantity: i32): bool {
  return quantity >= market.minimumQuantity && quantity <= market.maximumQuantity;
}

export function allowsNotional(market: Market, notional: f64): bool {
  return notional >= market.minimumNotional && notional <= market.maximumNotional;
}
