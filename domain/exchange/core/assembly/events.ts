// Replies and events of the exchange, as order-events.ts, market-data.ts and order-answers.ts write them.
import { hasPageAt, levelAt, NO_BID, NO_OFFER, quantityAt } from "./book";
import { checksumOf, publishNewerAccepted } from "./exchange";
import { notionalOf } from "./fees";
import { detailsOf, firstFeeOf, incoming, slotOf, tradeAt, tradeCounters, turn } from "./memory";
import { copyText, lengthOf, NAME_BYTES, nameBytesOf, NOTE_BYTES, writeName } from "./names";
import { addDetails, copyDetails, idOf, marketOf } from "./orders";
import { Order } from "./order-records";
import { Market } from "./records";
import {
  AmendConfirmed,
  BookChecked,
  BookLevelChanged,
  CancelConfirmed,
  OrderAccepted,
  OrderAcceptedLater,
  OrderAmended,
  OrderAmendedLater,
  OrderCancelled,
  OrderCancelledLater,
  OrderFilled,
  OrderFilledLater,
  OrderNamed,
  OrderNoted,
  OrderPlaced,
  OrderPlacedLater,
  OrderStatus,
  PlaceOrderLater,
  TopOfBookChanged,
  TradeExecuted,
} from "./core-messages";
import { RELEASE_7, STATED_ORDERS, WHOLE_REPLIES } from "./versions";

const LISTED_FILLS_MAX = 1_000;
/** Mask of the changes that are followed by a checksum of the book: each 4,096th. */
const CHECK_MASK: i64 = 4_095;

/** Writes the fields that the events of an order have in common. */
function identify<Event>(event: Event, order: Order): void {
  event.accountId = order.account;
  event.marketId = marketOf(order);
  event.orderId = idOf(order);
  if (order.clientOrderId != 0) event.clientOrderId = <i64>order.clientOrderId;
}

// A message's later form begins with the fields of its first one, so these functions return it as that.

function beginAccepted(order: Order, nameBytes: i32): OrderAccepted {
  if (nameBytes == 0) return OrderAccepted.publish();
  const event = OrderAcceptedLater.publish(nameBytes);
  writeName(event.lastText(), order, nameBytes);
  return changetype<OrderAccepted>(event);
}

function beginAmended(order: Order): OrderAmended {
  const nameBytes = nameBytesOf(order);
  if (nameBytes == 0) return OrderAmended.publish();
  const event = OrderAmendedLater.publish(nameBytes);
  writeName(event.lastText(), order, nameBytes);
  return changetype<OrderAmended>(event);
}

function beginFilled(order: Order, executed: i32): OrderFilled {
  if (turn().version < STATED_ORDERS) return OrderFilled.publish();
  const nameBytes = nameBytesOf(order);
  const event = OrderFilledLater.publish(nameBytes);
  event.executedLots = executed;
  if (nameBytes != 0) writeName(event.lastText(), order, nameBytes);
  return changetype<OrderFilled>(event);
}

function beginCancelled(order: Order, executed: i32): OrderCancelled {
  if (turn().version < STATED_ORDERS) return OrderCancelled.publish();
  const nameBytes = nameBytesOf(order);
  const event = OrderCancelledLater.publish(nameBytes);
  event.executedLots = executed;
  if (nameBytes != 0) writeName(event.lastText(), order, nameBytes);
  return changetype<OrderCancelled>(event);
}

function beginPlaced(order: Order, fillsCount: i32): OrderPlaced {
  const nameBytes = nameBytesOf(order);
  if (nameBytes == 0) return OrderPlaced.reply(fillsCount);
  const message = OrderPlacedLater.reply(fillsCount, nameBytes);
  writeName(message.lastText(fillsCount), order, nameBytes);
  return changetype<OrderPlaced>(message);
}

/** Publishes the client's name and note for the order that is accepted next, if the message has them. */
export function publishNames(order: Order, message: PlaceOrderLater): void {
  if (message.hasClientOrderName && order.clientOrderId != 0) {
    const named = OrderNamed.publish();
    named.accountId = order.account;
    named.clientOrderId = <i64>order.clientOrderId;
    copyText(named.nameAt, message.clientOrderNameAt, lengthOf(message.clientOrderNameAt, NAME_BYTES));
  }
  if (!message.hasClientOrderNote) return;
  const noted = OrderNoted.publish();
  identify(noted, order);
  copyText(noted.noteAt, message.clientOrderNoteAt, lengthOf(message.clientOrderNoteAt, NOTE_BYTES));
}

export function publishAccepted(order: Order): void {
  const nameBytes = nameBytesOf(order);
  if (nameBytes != 0 && turn().version > RELEASE_7) return publishNewerAccepted(slotOf(order));
  const event = beginAccepted(order, nameBytes);
  identify(event, order);
  if (order.price != 0) event.priceTicks = order.price;
  event.quantityLots = order.quantity;
  event.side = order.side;
  event.type = order.type;
  event.timeInForce = order.timeInForce;
  event.selfTradePrevention = order.selfTradePrevention;
  event.postOnly = <i32>order.postOnly;
}

export function publishAmended(order: Order, keptPriority: bool): void {
  const event = beginAmended(order);
  identify(event, order);
  event.priceTicks = order.price;
  event.quantityLots = order.quantity;
  event.remainingLots = order.remaining;
  event.keptPriority = keptPriority ? 1 : 0;
}

export function publishFilled(
  order: Order,
  market: Market,
  liquidity: i32,
  price: i32,
  quantity: i32,
  notional: f64,
  fee: f64,
  executed: i32,
): void {
  const event = beginFilled(order, executed);
  identify(event, order);
  event.tradeId = <i64>market.tradeId;
  event.quoteAmount = <i64>notional;
  event.feeAmount = <i64>fee;
  event.priceTicks = price;
  event.quantityLots = quantity;
  event.remainingLots = order.remaining;
  event.side = order.side;
  event.liquidity = liquidity;
  event.timeUs = <i64>turn().now;
}

/** Publishes a cancellation. Call it while the order still has its open quantity. */
export function publishCancelled(order: Order, reason: i32, executed: i32): void {
  order.accountPrevious = reason + 1;
  const event = beginCancelled(order, executed);
  identify(event, order);
  event.cancelledLots = order.remaining;
  event.reason = reason;
}

export function publishTrade(market: Market, marketId: i32, price: i32, quantity: i32, takerSide: i32): void {
  const event = TradeExecuted.publish();
  event.marketId = marketId;
  event.priceTicks = price;
  event.tradeId = <i64>market.tradeId;
  event.timeUs = <i64>turn().now;
  event.quantityLots = quantity;
  event.takerSide = takerSide;
}

/** Publishes the total of a level whose orders have changed, as the next book change. */
export function publishLevel(market: Market, marketId: i32, side: i32, price: i32): void {
  const sequence = market.sequence + 1;
  market.sequence = sequence;
  if (side == 0 ? price >= market.topBid : price <= market.topOffer) market.topTouched = 1;
  const event = BookLevelChanged.publish();
  event.marketId = marketId;
  event.priceTicks = price;
  event.sequence = <i64>sequence;
  event.side = side;
  if (hasPageAt(market, price)) {
    const level = levelAt(market, price);
    event.quantityLots = <i64>level.quantity;
    event.orderCount = level.count;
  }
  if ((<i64>sequence & CHECK_MASK) == 0) publishChecksum(marketId, sequence);
}

function publishChecksum(marketId: i32, sequence: f64): void {
  const event = BookChecked.publish();
  event.marketId = marketId;
  event.sequence = <i64>sequence;
  event.checksum = checksumOf(marketId);
}

/** Publishes best bid and best offer after a command, if they have changed. */
export function publishTop(market: Market, marketId: i32): void {
  if (market.topTouched == 0) return;
  market.topTouched = 0;
  const bid = market.bestBid;
  const offer = market.bestOffer;
  const bidQuantity = bid == NO_BID ? 0 : quantityAt(market, bid);
  const offerQuantity = offer == NO_OFFER ? 0 : quantityAt(market, offer);
  if (
    bid == market.topBid &&
    offer == market.topOffer &&
    bidQuantity == market.topBidQuantity &&
    offerQuantity == market.topOfferQuantity
  ) {
    return;
  }
  market.topBid = bid;
  market.topOffer = offer;
  market.topBidQuantity = bidQuantity;
  market.topOfferQuantity = offerQuantity;
  const event = TopOfBookChanged.publish();
  event.marketId = marketId;
  event.sequence = <i64>market.sequence;
  event.bidPriceTicks = bid;
  event.offerPriceTicks = offer == NO_OFFER ? 0 : offer;
  event.bidQuantityLots = <i64>bidQuantity;
  event.offerQuantityLots = <i64>offerQuantity;
}

/** Replies that an order was placed, with its trades, and remembers the reply for a repeated command. */
export function replyPlaced(order: Order, market: Market, status: i32): void {
  const details = incoming();
  order.firstStatus = status;
  if (order.isDetailed || order.remaining != order.quantity) {
    addDetails(order, details);
    details.firstExecuted = details.executed;
    details.firstRemaining = order.remaining;
    details.firstNotional = details.notional;
    if (order.remaining > 0 && order.clientOrderId != 0) {
      store<f64>(firstFeeOf(order), turn().version >= WHOLE_REPLIES ? details.fee + 1 : 0);
    }
    if (status < OrderStatus.Filled || order.clientOrderId != 0) copyDetails(details, detailsOf(order));
  }
  const counters = tradeCounters();
  const count = counters.ofOrder;
  const listed = min(count, LISTED_FILLS_MAX);
  const message = beginPlaced(order, listed);
  message.orderId = idOf(order);
  if (order.clientOrderId != 0) message.clientOrderId = <i64>order.clientOrderId;
  message.remainingLots = order.remaining;
  message.status = status;
  if (status == OrderStatus.Cancelled) message.reason = order.accountPrevious - 1;
  if (!order.isDetailed) return;
  message.quoteAmount = <i64>details.notional;
  message.executedLots = details.executed;
  message.feeAmount = <i64>details.fee;
  message.furtherFillCount = count - listed;
  let place = counters.next - count;
  if (place < 0) place += counters.max;
  for (let n = 0; n < listed; n++) {
    const trade = tradeAt(place);
    const fill = message.fillsAt(n);
    fill.tradeId = <i64>trade.id;
    fill.priceTicks = trade.price;
    fill.quantityLots = trade.quantity;
    fill.quoteAmount = <i64>notionalOf(market, trade.price, trade.quantity);
    fill.feeAmount = <i64>trade.takerFee;
    if (++place == counters.max) place = 0;
  }
}

export function replyCancelled(order: Order): void {
  const message = CancelConfirmed.reply();
  message.orderId = idOf(order);
  message.cancelledLots = order.remaining;
  message.executedLots = order.isDetailed ? detailsOf(order).executed : 0;
}

/** Replies that an order was amended without a trade. */
export function replyAmended(order: Order, keptPriority: bool): void {
  const message = AmendConfirmed.reply(0);
  message.orderId = idOf(order);
  message.priceTicks = order.price;
  message.quantityLots = order.quantity;
  message.executedLots = order.isDetailed ? detailsOf(order).executed : 0;
  message.remainingLots = order.remaining;
  message.status = order.status;
  message.keptPriority = keptPriority ? 1 : 0;
}
