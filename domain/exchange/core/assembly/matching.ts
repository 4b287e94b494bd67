// Execution of an order, as `OrderExecution` and `Matching` in TypeScript do it for every order.
import { forgetId } from "./client-order-ids";
import { remember } from "./closed-orders";
import { above, addToBook, below, hasPageAt, levelAt, NO_BID, NO_OFFER, removeFromBook } from "./book";
import {
  publishCancelled,
  publishFilled,
  publishLevel,
  publishTop,
  publishTrade,
  replyPlaced,
} from "./events";
import {
  afterClose,
  afterTrade,
  countFirstTrade,
  forgetExpiry,
  holdPage,
  leavePage,
  openPage,
  publishBalances,
  rememberClosed,
  triggersAt,
} from "./exchange";
import { chargeFee, feeOf, isRoundedUp, needOf, notionalOf } from "./fees";
import { AFTER_CLOSE, AFTER_TRADE, isHooked } from "./hooks";
import { CancelReason, Liquidity, OrderStatus } from "./core-messages";
import {
  detailsOf,
  incoming,
  marketSlotOf,
  orderAt,
  places,
  slotOf,
  tradeAt,
  tradeCounters,
  turn,
} from "./memory";
import {
  addDetails,
  beforeChange,
  copyDetails,
  giveSlot,
  idOf,
  isBuy,
  isRestingKind,
  openOrder,
  unlinkOrder,
} from "./orders";
import { areNamesInReach } from "./names";
import { Details, Order } from "./order-records";
import { Market } from "./records";
import { isPlainOrder } from "./rules";
import { keep, settle } from "./settlement";
import { areTogether, makerFeePpm, takerFeePpm } from "./terms";

/** Trades an order whose amount is held, replies, and lets the rest enter the book or cancels it. */
export function trade(order: Order, market: Market, marketId: i32, limit: i32): void {
  tradeCounters().ofOrder = 0;
  const isWhole = match(order, market, marketId, limit);
  let status: i32 = OrderStatus.Filled;
  if (order.remaining > 0) {
    if (isWhole && isRestingKind(order)) {
      rest(order, market, marketId);
      status = order.status;
    } else {
      const reason = isWhole ? CancelReason.ImmediateOrCancel : CancelReason.MatchLimit;
      publishCancelled(order, reason, order.isDetailed ? incoming().executed : 0);
      order.remaining = 0;
      status = OrderStatus.Cancelled;
    }
  }
  replyPlaced(order, market, status);
  if (status >= OrderStatus.Filled) {
    if (isHooked(AFTER_CLOSE) && order.isDetailed) copyDetails(incoming(), detailsOf(order));
    close(order, market, status);
  }
  if (turn().tellsBalances != 0 && tradeCounters().ofOrder > 0) publishBalances(marketId);
  publishTop(market, marketId);
}

/**
 * True if the trades of an order would change nothing but the two orders, their accounts and the last price.
 *
 * @param prevented account to which the self-trade prevention applies, with its group; 0 for none
 */
export function meetsPlainOnly(
  prevented: i32,
  market: Market,
  marketId: i32,
  side: i32,
  limit: i32,
  quantity: i32,
): bool {
  const mayMeetTerms =
    market.icebergs != 0 || market.hasTriggers != 0 || turn().hasCustomOrders != 0 || !areNamesInReach();
  if (prevented == 0 && !mayMeetTerms) return true;
  let left = quantity;
  let price = side == 0 ? market.bestOffer : market.bestBid;
  while (left > 0 && (side == 0 ? price <= limit : price >= limit)) {
    if (market.hasTriggers != 0 && triggersAt(marketId, price)) return false;
    for (let slot = levelAt(market, price).first; slot != 0 && left > 0; slot = orderAt(slot).next) {
      if (areTogether(orderAt(slot).account, prevented)) return false;
      if (mayMeetTerms && !isPlainOrder(orderAt(slot))) return false;
      left -= orderAt(slot).remaining;
    }
    price = side == 0 ? above(market, marketId, price) : below(market, marketId, price);
  }
  return true;
}

/** Trades an order with the other side. @returns false if it met as many orders as one command may */
function match(taker: Order, market: Market, marketId: i32, limit: i32): bool {
  const side = taker.side;
  let touched = 0; // Price of the changed level that is not yet published.
  let matches = 0;
  let isWhole = true;
  while (taker.remaining > 0) {
    const price = side == 0 ? market.bestOffer : market.bestBid;
    if (side == 0 ? price > limit || price == NO_OFFER : price < limit || price == NO_BID) break;
    if (matches++ == turn().matchesMax) {
      isWhole = false;
      break;
    }
    if (price != touched) {
      if (touched != 0) publishLevel(market, marketId, 1 - side, touched);
      touched = price;
    }
    const maker = levelAt(market, price).first;
    beforeChange(maker);
    exchange(taker, orderAt(maker), market, marketId, price);
  }
  if (touched != 0) publishLevel(market, marketId, 1 - side, touched);
  return isWhole;
}

function exchange(taker: Order, maker: Order, market: Market, marketId: i32, price: i32): void {
  const quantity = min(taker.remaining, maker.remaining);
  const notional = notionalOf(market, price, quantity);
  const isFilled = quantity == maker.remaining;
  // The exchange forgets most orders after one trade. Writing their details would only be a cache miss.
  const isForgotten = isFilled && !maker.isDetailed && maker.clientOrderId == 0 && !isHooked(AFTER_CLOSE);
  const makerRate = makerFeePpm(maker.account, market);
  const makerFee = isForgotten
    ? feeOf(notional, makerRate, isRoundedUp(maker))
    : chargeFee(detailsAdded(maker), notional, makerRate, isRoundedUp(maker));
  addDetails(taker, incoming());
  const takerFee = chargeFee(incoming(), notional, takerFeePpm(taker.account, market), true);
  if (isBuy(taker)) settle(taker, maker, market, quantity, notional, takerFee, makerFee);
  else settle(maker, taker, market, quantity, notional, makerFee, takerFee);
  if (isFilled) removeFromBook(maker, market);
  else levelAt(market, price).quantity -= quantity;
  if (isForgotten) maker.remaining = 0;
  else addExecuted(maker, detailsAdded(maker), quantity, notional);
  addExecuted(taker, incoming(), quantity, notional);
  if (market.hasLimits != 0) {
    if (isForgotten || detailsOf(maker).executed == quantity) countFirstTrade(maker.account, marketId);
    if (incoming().executed == quantity) countFirstTrade(taker.account, marketId);
  }
  market.tradeId += 1;
  market.lastPrice = price;
  if (market.hasBand != 0 && price != market.bandMiddle && market.bandMovesAt == Infinity) {
    market.bandMovesAt = turn().now + turn().bandRestsUs;
  }
  publishTrade(market, marketId, price, quantity, taker.side);
  const makerExecuted = isForgotten ? quantity : detailsOf(maker).executed;
  publishFilled(maker, market, Liquidity.Maker, price, quantity, notional, makerFee, makerExecuted);
  publishFilled(taker, market, Liquidity.Taker, price, quantity, notional, takerFee, incoming().executed);
  noteTrade(taker, maker, market, marketId, price, quantity, makerFee, takerFee);
  if (isHooked(AFTER_TRADE)) afterTrade(slotOf(maker), slotOf(taker), price, quantity, makerFee, takerFee);
  if (!isFilled) return;
  forgetOpen(maker);
  close(maker, market, OrderStatus.Filled);
}

/** Returns the details of an order, which it gets if it has none. */
export function detailsAdded(order: Order): Details {
  addDetails(order, detailsOf(order));
  return detailsOf(order);
}

function addExecuted(order: Order, details: Details, quantity: i32, notional: f64): void {
  details.executed += quantity;
  details.notional += notional;
  order.remaining -= quantity;
  order.status = OrderStatus.PartlyFilled;
}

/** Notes a trade for the reply, and for operators. */
function noteTrade(
  taker: Order,
  maker: Order,
  market: Market,
  marketId: i32,
  price: i32,
  quantity: i32,
  makerFee: f64,
  takerFee: f64,
): void {
  const counters = tradeCounters();
  if (counters.next == counters.max) {
    counters.next = 0;
    counters.isFull = 1;
  }
  const trade = tradeAt(counters.next);
  if (counters.isFull != 0) store<i32>(places.olderPrices + (marketSlotOf(trade.market) << 2), trade.price);
  counters.next++;
  counters.ofOrder++;
  trade.market = marketId;
  trade.price = price;
  trade.quantity = quantity;
  trade.makerAccount = maker.account;
  trade.takerAccount = taker.account;
  trade.takerSide = taker.side;
  trade.id = market.tradeId;
  trade.makerFee = makerFee;
  trade.takerFee = takerFee;
  trade.makerOrder = <f64>idOf(maker);
  trade.takerOrder = <f64>idOf(taker);
}

/** Puts the rest of an order into the book, and releases what it need not hold after its trades. */
export function rest(order: Order, market: Market, marketId: i32): void {
  if (order.isDetailed) {
    keep(order, market, needOf(order.account, market, isBuy(order), order.price, order.remaining));
  }
  const isFirst = !hasPageAt(market, order.price); // Its own trades may have emptied the page.
  if (isFirst) openPage(marketId, order.price);
  addToBook(order, market);
  if (isFirst) holdPage(slotOf(order));
  openOrder(order);
  publishLevel(market, marketId, order.side, order.price);
}

/** Removes an order that is in no book from the open ones. */
export function forgetOpen(order: Order): void {
  unlinkOrder(order);
  if (order.holdsPage) leavePage(slotOf(order));
  if (order.isDetailed && detailsOf(order).expiresAt != 0) forgetExpiry(slotOf(order));
}

/** Closes an order that is in no book, and releases its hold. */
export function close(order: Order, market: Market, status: i32): void {
  order.remaining = 0;
  if (status != OrderStatus.Cancelled) order.accountPrevious = 0;
  order.status = status;
  keep(order, market, 0);
  if (isHooked(AFTER_CLOSE)) afterClose(slotOf(order), status);
  if (order.clientOrderId != 0) {
    if (!remember(order)) return rememberClosed(slotOf(order));
    forgetId(order);
  }
  giveSlot(order);
}
