// Changes of open orders, as `Amendments` and `Cancellations` in TypeScript make them.
// A function returns false if it has changed nothing.
import { fetchLevel, isNearOthers, levelAt, removeFromBook } from "./book";
import { slotOfId } from "./client-order-ids";
import {
  AmendOrder,
  AmendOrderLater,
  CancelOrder,
  CancelOrderLater,
  CancelReason,
  OrderStatus,
} from "./core-messages";
import {
  publishAmended,
  publishCancelled,
  publishLevel,
  publishTop,
  replyAmended,
  replyCancelled,
} from "./events";
import { beforeAmendment, mayGrow } from "./exchange";
import { AMOUNT_MAX, needOf } from "./fees";
import { BEFORE_ORDER, isHooked } from "./hooks";
import { close, detailsAdded, forgetOpen, rest } from "./matching";
import { detailsOf, marketAt, orderAt, ownerOf, pool, slotOf, tradeCounters, turn } from "./memory";
import { beforeChange, idOf, isBuy, isRestingKind, marketOf, slotIn } from "./orders";
import { Order } from "./order-records";
import { Command, Market } from "./records";
import { allowsLimitOrder, isBandResting, isPlainMarket, isPlainOrder, mayTrade, meetsOthers } from "./rules";
import { hold, keep, release } from "./settlement";
import { CHANGED_TRIGGERS, GUARDED_MARKETS } from "./versions";

/** The bytes of an absent `marketId`. */
export const ANY_MARKET = -1;

/** Takes the longer form of a cancel, if its only later field is the market. */
export function cancelInMarket(message: CancelOrderLater, command: Command): bool {
  if (turn().version < GUARDED_MARKETS || message.hasOnlyWhen) return false;
  return cancel(changetype<CancelOrder>(message), command, message.marketId);
}

/** Does the same for an amendment. */
export function amendInMarket(message: AmendOrderLater, command: Command): bool {
  if (turn().version < GUARDED_MARKETS || message.hasExpiresAtUs) return false;
  if (message.hasTriggerPriceTicks || message.hasTrailingTicks || message.hasTrailsFromPriceTicks) {
    return false;
  }
  return amend(changetype<AmendOrder>(message), command, message.marketId);
}

export function cancel(message: CancelOrder, command: Command, expectedMarketId: i32): bool {
  const slot = findPlain(message, command, expectedMarketId);
  if (slot == 0) return false;
  beforeChange(slot);
  const order = orderAt(slot);
  const marketId = marketOf(order);
  const market = marketAt(marketId);
  const price = order.price;
  const side = order.side;
  const isOwner = ownerOf(order.account) == command.principal;
  fetchLevel(market, price);
  replyCancelled(order);
  removeFromBook(order, market);
  forgetOpen(order);
  publishCancelled(
    order,
    isOwner ? CancelReason.Requested : CancelReason.Operator,
    order.isDetailed ? detailsOf(order).executed : 0,
  );
  close(order, market, OrderStatus.Cancelled);
  publishLevel(market, marketId, side, price);
  publishTop(market, marketId);
  return true;
}

/** Amends an order that is good till cancelled, and stays in the book without a trade. */
export function amend(message: AmendOrder, command: Command, expectedMarketId: i32): bool {
  const slot = turn().version >= CHANGED_TRIGGERS ? findPlain(message, command, expectedMarketId) : 0;
  if (slot == 0) return false;
  beforeChange(slot);
  const order = orderAt(slot);
  const marketId = marketOf(order);
  const market = marketAt(marketId);
  const price = message.hasPriceTicks ? message.priceTicks : order.price;
  const quantity = message.quantityLots;
  const remaining = quantity - (order.isDetailed ? detailsOf(order).executed : 0);
  if (!isBandResting(market) || !isRestingKind(order)) return false;
  if (!allowsLimitOrder(market, price, quantity) || remaining <= 0) return false;
  if (price == order.price && quantity <= order.quantity) reduce(order, market, quantity);
  else if (!replace(order, market, price, quantity, remaining)) return false;
  publishTop(market, marketId);
  return true;
}

/** Lowers the quantity of an order, which keeps its priority. */
function reduce(order: Order, market: Market, quantity: i32): void {
  const less = order.quantity - quantity;
  if (less > 0) {
    detailsAdded(order);
    order.quantity = quantity;
    order.remaining -= less;
    levelAt(market, order.price).quantity -= less;
    keep(order, market, needOf(order.account, market, isBuy(order), order.price, order.remaining));
  }
  publishAmended(order, true);
  replyAmended(order, true);
  if (less > 0) publishLevel(market, marketOf(order), order.side, order.price);
}

/** Gives an order another price or a larger quantity, behind all other orders of that price. */
function replace(order: Order, market: Market, price: i32, quantity: i32, remaining: i32): bool {
  if (meetsOthers(market, isBuy(order), price) || !isNearOthers(market, price)) return false;
  if (market.hasLimits != 0 && !mayGrow(slotOf(order), quantity - order.quantity)) return false;
  const need = needOf(order.account, market, isBuy(order), price, remaining);
  const more = max(0, need - order.held);
  if (need > AMOUNT_MAX || !hold(order.account, market, isBuy(order), more)) return false;
  if (isHooked(BEFORE_ORDER) && !beforeAmendment(slotOf(order), price, remaining)) {
    release(order.account, market, isBuy(order), more);
    return true; // The rejection is its answer.
  }
  order.held += more;
  removeFromBook(order, market);
  forgetOpen(order);
  publishLevel(market, marketOf(order), order.side, order.price);
  detailsAdded(order);
  order.price = price;
  order.quantity = quantity;
  order.remaining = remaining;
  publishAmended(order, false);
  tradeCounters().ofOrder = 0;
  rest(order, market, marketOf(order));
  replyAmended(order, false);
  return true;
}

/** Finds the open order that a message names, if order and market are plain ones. @returns its slot; 0 for none */
function findPlain<Reference>(message: Reference, command: Command, expectedMarketId: i32): i32 {
  const account = message.accountId;
  const isById = message.hasOrderId;
  if (isById == message.hasClientOrderId || !mayTrade(command, account)) return 0;
  const slot = isById ? slotIn(message.orderId) : slotOfId(account, message.clientOrderId);
  if (slot >= pool().slots) return 0;
  const order = orderAt(slot);
  if (marketOf(order) == 0 || order.account != account || (isById && idOf(order) != message.orderId)) {
    return 0;
  }
  if (expectedMarketId != ANY_MARKET && expectedMarketId != marketOf(order)) return 0;
  return isPlainMarket(marketAt(marketOf(order)), marketOf(order)) && isPlainOrder(order) ? slot : 0;
}
