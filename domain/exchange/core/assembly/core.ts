// Plain limit orders and cancellations: what nearly all commands are. The classes of the exchange do the same for
// every order, by the same rules and with the same bytes.
import { fetchLevel, isNearOthers, removeFromBook } from "./book";
import { isNewId, noteId, slotOfId } from "./client-order-ids";
import { CancelOrder, CancelReason, OrderStatus, OrderType, PlaceOrder } from "./core-messages";
import { SelfTradePrevention, Side, TimeInForce } from "./core-messages";
import { publishAccepted, publishCancelled, publishLevel, publishTop, replyCancelled } from "./events";
import { AMOUNT_MAX, needOf, notionalOf } from "./fees";
import { close, forgetOpen, meetsOwn, trade } from "./matching";
import {
  accountAt,
  balanceOf,
  hasHadOrders,
  isMarket,
  isSuspended,
  marketAt,
  orderAt,
  ownerOf,
  places,
  pool,
  setPlacedAt,
  turn,
} from "./memory";
import { flagsOf, hasSlot, hasTerms, idOf, marketOf, slotIn, takeSlot } from "./orders";
import { Command, Market } from "./records";

const HEADER_BYTES = 8;
/** Bit of `Role.Operator`. */
const OPERATOR = 4;

/**
 * Executes commands that follow each other, until one needs TypeScript.
 *
 * @returns the number of executed commands
 */
export function run(count: i32): i32 {
  let executed = 0;
  while (executed < count && hasRoom()) {
    const command = changetype<Command>(turn().command);
    if (executed + 1 < count) fetchFor(changetype<Command>(turn().command + ((<i32>command.length) << 3)));
    turn().position++;
    turn().step = 0;
    if (!execute(command)) {
      turn().position--;
      break;
    }
    turn().records += turn().step;
    turn().command += (<i32>command.length) << 3;
    executed++;
  }
  return executed;
}

/**
 * Begins to fetch the order or the price level of the next command from memory, while the processor executes this one:
 * at 100,000 live orders, a command takes a tenth less time.
 */
function fetchFor(command: Command): void {
  const message = changetype<usize>(command) + HEADER_BYTES;
  if (PlaceOrder.isAt(message, command.roles)) {
    const order = changetype<PlaceOrder>(message);
    if (!isMarket(order.marketId)) return;
    const market = marketAt(order.marketId);
    if (market.isPlain != 0 && order.priceTicks > 0 && isNearOthers(market, order.priceTicks))
      fetchLevel(market, order.priceTicks);
  } else if (CancelOrder.isAt(message, command.roles)) {
    const slot = slotIn(changetype<CancelOrder>(message).orderId);
    if (slot < pool().slots) turn().fetched = orderAt(slot).price;
  }
}

/** True if there is room for the output of any command. */
function hasRoom(): bool {
  if (places.isFull != 0) return false;
  return <u32>turn().replies <= <u32>turn().repliesMax && <u32>turn().events <= <u32>turn().eventsMax;
}

/** @returns false if nothing was done: TypeScript then executes the command, or says why it cannot be executed */
function execute(command: Command): bool {
  const message = changetype<usize>(command) + HEADER_BYTES;
  if (command.flags != 0) return false;
  const roles = command.roles;
  if (PlaceOrder.isAt(message, roles)) return place(changetype<PlaceOrder>(message), command);
  if (CancelOrder.isAt(message, roles)) return cancel(changetype<CancelOrder>(message), command);
  return false;
}

/** Places a plain limit order. It trades, and the rest enters the book or is cancelled. */
function place(message: PlaceOrder, command: Command): bool {
  const marketId = message.marketId;
  const account = message.accountId;
  if (!isMarket(marketId) || !hasHadOrders(account) || !mayTrade(command, account)) return false;
  const market = marketAt(marketId);
  const isBuyOrder = message.side == Side.Buy;
  const isImmediate = message.timeInForce == TimeInForce.ImmediateOrCancel;
  const price = message.priceTicks; // An absent price is below all bounds.
  const quantity = message.quantityLots;
  if (market.isPlain == 0 || turn().hasFees != 0 || turn().now >= market.bandMovesAt) return false;
  if (message.type != OrderType.Limit || message.hasExpiresAtUs) return false;
  if (!isImmediate && message.timeInForce != TimeInForce.GoodTillCancelled) return false;
  const meetsOthers = isBuyOrder ? price >= market.bestOffer : price <= market.bestBid;
  if (meetsOthers && !tradesPlainly(market)) return false;
  if (message.postOnly != 0 && (meetsOthers || isImmediate)) return false;
  if (!hasSlot() || !isWithinRules(market, price, quantity)) return false;
  if (!isImmediate && !mayRest(account, market, price)) return false;
  if (meetsOthers && message.selfTradePrevention != SelfTradePrevention.None) {
    if (turn().hasGroups != 0) return false;
    if (meetsOwn(account, market, marketId, message.side, price, quantity)) return false;
  }
  const need = needOf(market, isBuyOrder, price, quantity);
  const balance = balanceOf(account, isBuyOrder ? market.quoteAsset : market.baseAsset);
  if (need > AMOUNT_MAX || balance.free < need) return false;
  const clientOrderId = message.hasClientOrderId ? message.clientOrderId : 0;
  if (message.hasClientOrderId && !isNewId(account, clientOrderId)) return false;
  if (!isImmediate) fetchLevel(market, price);
  balance.free -= need;
  balance.held += need;
  const order = takeSlot();
  order.price = price;
  order.remaining = quantity;
  order.account = account;
  order.flags = flagsOf(message);
  order.quantity = quantity;
  order.clientOrderId = <f64>clientOrderId;
  order.held = need;
  setPlacedAt(order, turn().now);
  if (clientOrderId != 0) noteId(order);
  publishAccepted(order);
  trade(order, market, marketId);
  return true;
}

/** True if the account's owner or an operator sent the command, and the account is not suspended. */
function mayTrade(command: Command, account: i32): bool {
  const owner = ownerOf(account);
  return (
    owner != 0 && (owner == command.principal || (command.roles & OPERATOR) != 0) && !isSuspended(account)
  );
}

/** True if each trade only changes the two orders, their accounts and the last price. */
function tradesPlainly(market: Market): bool {
  const isBandSet = market.bandMiddle != 0 || market.hasBand == 0;
  return market.icebergs == 0 && market.hasTriggers == 0 && isBandSet && turn().tellsBalances == 0;
}

/** True if price and quantity are within the bounds of the market. */
function isWithinRules(market: Market, price: i32, quantity: i32): bool {
  if (price < max(1, market.lowestPrice) || price > market.highestPrice) return false;
  if (quantity < market.minimumQuantity || quantity > market.maximumQuantity) return false;
  const notional = notionalOf(market, price, quantity);
  return notional >= market.minimumNotional && notional <= market.maximumNotional;
}

/** True if the account may have one more open order, and other orders have opened the page of its price. */
function mayRest(account: i32, market: Market, price: i32): bool {
  return accountAt(account).count < market.openOrdersMax && isNearOthers(market, price);
}

/** Cancels a plain order. */
function cancel(message: CancelOrder, command: Command): bool {
  const account = message.accountId;
  const isById = message.hasOrderId;
  if (isById == message.hasClientOrderId || !hasHadOrders(account)) return false;
  const slot = isById ? slotIn(message.orderId) : slotOfId(account, message.clientOrderId);
  if (slot >= pool().slots) return false;
  const order = orderAt(slot);
  const marketId = marketOf(order);
  const market = marketAt(marketId);
  if (marketId == 0 || order.account != account || (isById && idOf(order) != message.orderId)) return false;
  if (!mayTrade(command, account) || market.isPlain == 0 || hasTerms(order)) return false;
  const price = order.price;
  const side = order.flags & 1;
  fetchLevel(market, price);
  replyCancelled(order);
  removeFromBook(order, market);
  forgetOpen(order);
  publishCancelled(
    order,
    ownerOf(account) == command.principal ? CancelReason.Requested : CancelReason.Operator,
  );
  close(order, market, OrderStatus.Cancelled);
  publishLevel(market, marketId, side, price);
  publishTop(market, marketId);
  return true;
}
