// New orders, as `OrderEntry` in TypeScript places them. A function returns false if it has changed nothing.
import { above, below, fetchLevel, isNearOthers, NO_BID, NO_OFFER, quantityAt } from "./book";
import { isNewId, noteId } from "./client-order-ids";
import {
  OrderType,
  PlaceOrder,
  PlaceOrderLater,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "./core-messages";
import { publishAccepted, publishNames } from "./events";
import { beforeOrder, countPlaced, mayPlace } from "./exchange";
import { needFor, notionalOf } from "./fees";
import { BEFORE_ORDER, isHooked } from "./hooks";
import { meetsPlainOnly, trade } from "./matching";
import { accountAt, isMarket, marketAt, setPlacedAt, turn } from "./memory";
import { storeNames } from "./names";
import { hasSlot, setFlags, takeSlot } from "./orders";
import { Command, Market } from "./records";
import {
  allowsLimitOrder,
  allowsNotional,
  allowsQuantity,
  isBandResting,
  isPlainMarket,
  mayTrade,
  meetsOthers,
  staysInBand,
  tradesPlainly,
} from "./rules";
import { hold, release } from "./settlement";

const ANY_ROLE = 255;

export function place(message: PlaceOrder, command: Command): bool {
  if (!isMarket(message.marketId) || !mayTrade(command, message.accountId)) return false;
  const market = marketAt(message.marketId);
  if (!isPlainMarket(market, message.marketId) || !isBandResting(market)) return false;
  if (message.hasExpiresAtUs || turn().needsCustomFields != 0 || !hasSlot()) return false;
  if (message.type == OrderType.Limit) return placeLimitOrder(message, market);
  return message.type == OrderType.Market && placeMarketOrder(message, market);
}

/** Places a limit order. It trades, and the rest enters the book or is cancelled. */
function placeLimitOrder(message: PlaceOrder, market: Market): bool {
  const isBuy = message.side == Side.Buy;
  const isImmediate = message.timeInForce == TimeInForce.ImmediateOrCancel;
  const price = message.priceTicks; // An absent price is below all bounds.
  const quantity = message.quantityLots;
  if (!isImmediate && message.timeInForce != TimeInForce.GoodTillCancelled) return false;
  if (!allowsLimitOrder(market, price, quantity)) return false;
  const trades = meetsOthers(market, isBuy, price);
  if (trades && !mayTake(message, market, price)) return false;
  if (message.postOnly != 0 && (trades || isImmediate)) return false;
  if (!isImmediate) {
    if (accountAt(message.accountId).count >= market.openOrdersMax || !isNearOthers(market, price)) {
      return false;
    }
    fetchLevel(market, price);
  }
  return enter(message, market, price, price, notionalOf(market, price, quantity));
}

/** Places a market order that the book fills inside the price band: a limit order at the worst price that it needs. */
function placeMarketOrder(message: PlaceOrder, market: Market): bool {
  const isBuy = message.side == Side.Buy;
  const quantity = message.quantityLots;
  if (message.timeInForce != TimeInForce.ImmediateOrCancel || message.postOnly != 0) return false;
  if (message.hasPriceTicks || !allowsQuantity(market, quantity)) return false;
  let price = isBuy ? market.bestOffer : market.bestBid;
  let left = quantity;
  let cost: f64 = 0;
  while (true) {
    if (price == NO_BID || price == NO_OFFER) return false;
    if (isBuy ? price > market.highestTrade : price < market.lowestTrade) return false;
    const lots = <i32>min(<f64>left, quantityAt(market, price));
    cost += notionalOf(market, price, lots);
    left -= lots;
    if (left == 0) break;
    price = isBuy ? above(market, message.marketId, price) : below(market, message.marketId, price);
  }
  if (!allowsNotional(market, cost) || !mayTake(message, market, price)) return false;
  return enter(message, market, 0, price, cost);
}

/** True if the order's trades up to a limit are plain ones, to which no self-trade prevention applies. */
function mayTake(message: PlaceOrder, market: Market, limit: i32): bool {
  if (!tradesPlainly(market)) return false;
  if (market.hasLimits != 0 && !staysInBand(market, message.side == Side.Buy, limit)) return false;
  const prevented = message.selfTradePrevention == SelfTradePrevention.None ? 0 : message.accountId;
  return meetsPlainOnly(prevented, market, message.marketId, message.side, limit, message.quantityLots);
}

/**
 * Holds the amount that an order needs, asks the extensions, accepts the order and trades it.
 *
 * @param price 0 for a market order
 * @param limit worst price at which the order trades
 */
function enter(message: PlaceOrder, market: Market, price: i32, limit: i32, notional: f64): bool {
  const account = message.accountId;
  const marketId = message.marketId;
  const quantity = message.quantityLots;
  const isBuy = message.side == Side.Buy;
  const clientOrderId = message.hasClientOrderId ? message.clientOrderId : 0;
  if (message.hasClientOrderId && !isNewId(account, clientOrderId)) return false;
  if (market.hasLimits != 0 && !mayPlace(account, marketId, message.side, quantity)) return false;
  const need = needFor(account, market, isBuy, notional, quantity);
  if (!hold(account, market, isBuy, need)) return false;
  if (isHooked(BEFORE_ORDER) && !beforeOrder(account, marketId, message.side, price, quantity, notional)) {
    release(account, market, isBuy, need);
    return true; // The rejection is its answer.
  }
  if (market.hasLimits != 0) countPlaced(account, marketId);
  const order = takeSlot();
  order.price = price;
  order.remaining = quantity;
  order.account = account;
  setFlags(order, message);
  order.quantity = quantity;
  order.clientOrderId = <f64>clientOrderId;
  order.held = need;
  setPlacedAt(order, turn().now);
  if (clientOrderId != 0) noteId(order);
  if (!PlaceOrder.isAt(changetype<usize>(message), ANY_ROLE)) {
    storeNames(order, changetype<PlaceOrderLater>(message));
    publishNames(order, changetype<PlaceOrderLater>(message));
  }
  publishAccepted(order);
  trade(order, market, marketId, limit);
  return true;
}
