// Rules under which the core executes a command. TypeScript executes or rejects a command that breaks one.
import { hasCustomFields, hasDueOrders } from "./exchange";
import { notionalOf } from "./fees";
import { FEE, isHooked } from "./hooks";
import { hasHadOrders, isSuspended, ownerOf, slotOf, turn } from "./memory";
import { hasEmptyTerms } from "./names";
import { Order } from "./order-records";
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

/** True if the market trades continuously, and a command has nothing to do beyond its own order. */
export function isPlainMarket(market: Market, marketId: i32): bool {
  return market.isPlain != 0 && (market.hasTriggers == 0 || !hasDueOrders(marketId));
}

export function isPlainOrder(order: Order): bool {
  if (turn().hasCustomOrders != 0 && hasCustomFields(slotOf(order))) return false;
  return !order.hasTerms || hasEmptyTerms(order);
}

/** True if the price band need not move before an order is checked. */
export function isBandResting(market: Market): bool {
  return turn().now < market.bandMovesAt;
}

/** True if a trade neither sets the price band nor has a fee that an extension decides. */
export function tradesPlainly(market: Market): bool {
  const isBandSet = market.bandMiddle != 0 || market.hasBand == 0;
  return isBandSet && !isHooked(FEE);
}

/** True if all trades of an order with this limit are inside the price band, so that they begin no auction. */
export function staysInBand(market: Market, isBuy: bool, limit: i32): bool {
  if (isBuy) return market.bestOffer >= market.lowestTrade && limit <= market.highestTrade;
  return market.bestBid <= market.highestTrade && limit >= market.lowestTrade;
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
