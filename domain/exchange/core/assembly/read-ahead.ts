// Reads the records that the next commands need, before the core executes them. The processor then waits for many cache
// misses at once, instead of for one after the other. It looks only a few hundred instructions ahead, so each pass is a
// short loop that follows one pointer for all commands. No command is checked yet, so every id may be wrong.
import { isNearOthers, levelAt, readLevel } from "./book";
import { homeCellOf, likelySlotOfId } from "./client-order-ids";
import { readRing, readRingDetails } from "./closed-orders";
import { CancelOrder, CancelOrderLater, PlaceOrder, Side } from "./core-messages";
import {
  accountAt,
  detailsOf,
  hasHadOrders,
  homeBalanceOf,
  isMarket,
  marketAt,
  orderAt,
  placedAt,
  pool,
  READ_AHEAD,
  tradeAt,
  tradeCounters,
  turn,
} from "./memory";
import { isBuy, marketOf, slotIn } from "./orders";
import { Order } from "./order-records";
import { Command, Market } from "./records";

/** Three lists of so many words fit at `READ_AHEAD`. A command has at most one entry in each. */
const COMMANDS_MAX = 32;
/** A guess: too many only read early what later takers need. */
const TRADES_PER_TAKER = 4;
/** Messages that place an order. */
const PLACING: usize = READ_AHEAD;
/** Messages that cancel one. */
const CANCELLING: usize = PLACING + 4 * COMMANDS_MAX;
/** Resting orders that will be cancelled or traded. */
const LEAVING: usize = CANCELLING + 4 * COMMANDS_MAX;

/**
 * Reads ahead for the current command and those behind it with the same flags, whose headers are as long. Without a count it
 * may take the header of the next run for a command, which only wastes reads.
 *
 * @param first address of the current command's message
 * @param count commands that are left in the run
 */
export function readAhead(first: usize, count: i32 = COMMANDS_MAX): void {
  let at = turn().command;
  const flags = changetype<Command>(at).flags;
  const headerBytes = first - <usize>at;
  let placingEnd = PLACING;
  let cancellingEnd = CANCELLING;
  for (let left = min(count, COMMANDS_MAX); left > 0 && <u32>at < <u32>turn().batchEnd; left--) {
    const command = changetype<Command>(at);
    if (command.flags != flags) break;
    const message = <usize>at + headerBytes;
    if (PlaceOrder.isAt(message, command.roles) || PlaceOrder.isLongerAt(message, command.roles)) {
      const place = changetype<PlaceOrder>(message);
      if (isMarket(place.marketId) && hasHadOrders(place.accountId)) placingEnd = append(placingEnd, message);
    } else if (CancelOrder.isAt(message, command.roles) || CancelOrderLater.isAt(message, command.roles)) {
      const cancel = changetype<CancelOrder>(message);
      if (hasHadOrders(cancel.accountId)) cancellingEnd = append(cancellingEnd, message);
    }
    at += (<i32>command.length) << 3;
  }
  turn().readUntil = at;
  turn().fetched = readInPasses(placingEnd, cancellingEnd); // The compiler would drop a read whose result is not used.
}

/** @returns the new end of the list */
function append<Entry>(end: usize, entry: Entry): usize {
  store<Entry>(end, entry);
  return end + 4;
}

function readInPasses(placingEnd: usize, cancellingEnd: usize): i32 {
  let words = 0;
  let leavingEnd = LEAVING;
  for (let at = CANCELLING; at < cancellingEnd; at += 4) {
    leavingEnd = append(leavingEnd, orderNamedBy(load<CancelOrder>(at)));
  }
  const makers = leavingEnd;
  for (let at = PLACING; at < placingEnd; at += 4) words ^= readAccount(load<PlaceOrder>(at));
  for (let at = PLACING; at < placingEnd; at += 4) {
    const message = load<PlaceOrder>(at);
    words ^= readBalance(message.accountId, marketAt(message.marketId), message.side == Side.Buy);
  }
  for (let at = PLACING; at < placingEnd; at += 4) {
    const message = load<PlaceOrder>(at);
    const market = marketAt(message.marketId);
    if (hasLevel(market, message.priceTicks)) words ^= readLevel(market, message.priceTicks);
  }
  for (let at = PLACING; at < placingEnd; at += 4) {
    const message = load<PlaceOrder>(at);
    const market = marketAt(message.marketId);
    const price = message.priceTicks;
    const isBuyOrder = message.side == Side.Buy;
    const best = select(market.bestOffer, market.bestBid, isBuyOrder);
    if (select(price < best, price > best, isBuyOrder)) {
      if (hasLevel(market, price)) words ^= orderAt(levelAt(market, price).last).next;
    } else if (hasLevel(market, best)) {
      leavingEnd = append(leavingEnd, orderAt(levelAt(market, best).first));
      words ^= readBalance(message.accountId, market, !isBuyOrder);
      if (message.hasClientOrderId) words ^= readRing(message.accountId) ^ readRingDetails(message.accountId);
    }
  }
  for (let at = LEAVING; at < leavingEnd; at += 4) {
    words ^= load<Order>(at).next ^ <i32>(placedAt(load<Order>(at)) > 0);
  }
  for (let at = LEAVING; at < leavingEnd; at += 4) words ^= readAround(load<Order>(at));
  for (let at = LEAVING; at < leavingEnd; at += 4) {
    if (load<Order>(at).clientOrderId != 0) words ^= readRing(load<Order>(at).account);
  }
  for (let at = makers; at < leavingEnd; at += 4) words ^= readForFill(load<Order>(at));
  return words ^ readNextTrades(TRADES_PER_TAKER * (<i32>(leavingEnd - makers) >> 2));
}

/** Reads what a trade needs of a maker, beyond what a cancellation does. */
function readForFill(maker: Order): i32 {
  if (marketOf(maker) == 0) return 0;
  const account = maker.account;
  let words = detailsOf(maker).executed ^ readBalance(account, marketAt(marketOf(maker)), !isBuy(maker));
  if (maker.clientOrderId == 0) return words;
  if (accountAt(account).indexed != 0) words ^= homeCellOf(account, <i64>maker.clientOrderId).slot;
  return words ^ readRingDetails(account);
}

/** Reads the oldest of the recent trades, which new ones replace. */
function readNextTrades(count: i32): i32 {
  const end = min(tradeCounters().next + count, tradeCounters().max);
  let words = 0;
  for (let place = tradeCounters().next; place < end; place++) words ^= tradeAt(place).market;
  return words;
}

/** @returns the order that a cancellation probably means, or any other */
function orderNamedBy(message: CancelOrder): Order {
  const account = message.accountId;
  const isIndexed = message.hasClientOrderId && accountAt(account).indexed != 0;
  const slot = isIndexed ? likelySlotOfId(account, message.clientOrderId) : slotIn(message.orderId);
  return orderAt(select(slot, 0, slot < pool().slots));
}

/** Reads the account's last order, and the cell of the new client order id. */
function readAccount(message: PlaceOrder): i32 {
  const account = accountAt(message.accountId);
  const word = orderAt(account.last).next;
  return account.indexed == 0 ? word : word ^ homeCellOf(message.accountId, message.clientOrderId).slot;
}

/** Reads an order's neighbours, level and balance. */
function readAround(order: Order): i32 {
  if (marketOf(order) == 0 || order.hasTerms) return 0;
  const market = marketAt(marketOf(order));
  if (!hasLevel(market, order.price)) return 0;
  let words = readLevel(market, order.price) ^ readBalance(order.account, market, isBuy(order));
  words ^= orderAt(order.next).next ^ orderAt(order.previous).next;
  words ^= orderAt(order.accountNext).next ^ orderAt(order.accountPrevious).next;
  if (order.isDetailed) words ^= detailsOf(order).executed;
  return words;
}

function hasLevel(market: Market, price: i32): bool {
  return market.isPlain != 0 && price > 0 && isNearOthers(market, price);
}

/** Reads both ends of the cell, which may lie in two cache lines. A search would wait for them. */
function readBalance(account: i32, market: Market, isBuyOrder: bool): i32 {
  const balance = homeBalanceOf(account, select(market.quoteAsset, market.baseAsset, isBuyOrder));
  return balance.asset ^ <i32>(balance.free > 0);
}
