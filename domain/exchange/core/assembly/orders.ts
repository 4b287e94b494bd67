// Orders and their lists.
import {
  accountAt,
  detailsOf,
  nextSequence,
  orderAt,
  places,
  pool,
  slotOf,
  turn,
  UNCOPIED_ORDERS,
} from "./memory";
import { saveOrder } from "./exchange";
import { PlaceOrder, Side, TimeInForce } from "./core-messages";
import { Details, Order } from "./order-records";

/** Stands in the flags for this market id and all higher ones, which are in the details. */
const HIGH_MARKET = 1_023;

/** Must be called before a command changes more of an existing slot than its links; see `SlotCopier`. */
export function beforeChange(slot: i32): void {
  if (slot < load<i32>(UNCOPIED_ORDERS)) saveOrder(slot);
}

export function isBuy(order: Order): bool {
  return order.side == Side.Buy;
}

/** True if the rest of an order enters the book; false if it is cancelled. */
export function isRestingKind(order: Order): bool {
  return order.timeInForce == TimeInForce.GoodTillCancelled;
}

/** Writes the flags and the market of a new order. */
export function setFlags(order: Order, message: PlaceOrder): void {
  const market = min(message.marketId, HIGH_MARKET);
  order.bits = 0;
  order.side = message.side;
  order.type = message.type;
  order.timeInForce = message.timeInForce;
  order.selfTradePrevention = message.selfTradePrevention;
  order.postOnly = message.postOnly != 0;
  order.lowMarket = market;
  if (market == HIGH_MARKET) detailsOf(order).highMarket = message.marketId;
}

export function hasHighMarket(order: Order): bool {
  return order.lowMarket == HIGH_MARKET;
}

export function marketOf(order: Order): i32 {
  return hasHighMarket(order) ? detailsOf(order).highMarket : order.lowMarket;
}

/** Order id: the generation, and 24 bits for the slot. */
export function idOf(order: Order): i64 {
  return ((<i64>order.generation) << 24) | slotOf(order);
}

/** Returns the slot in an order id. */
export function slotIn(orderId: i64): i32 {
  return <i32>orderId & 0xff_ffff;
}

/** Begins the details of an order, which until then follow from its other fields. */
export function addDetails(order: Order, details: Details): void {
  if (order.isDetailed) return;
  order.isDetailed = true;
  details.executed = 0;
  details.feeResidual = 0;
  details.firstPrice = order.price;
  details.firstQuantity = order.quantity;
  details.firstExecuted = 0;
  details.firstRemaining = order.quantity;
  details.fee = 0;
  details.notional = 0;
  details.firstNotional = 0;
  details.expiresAt = 0;
}

/** Copies the details, without the extras that follow them. */
export function copyDetails(from: Details, to: Details): void {
  for (let at = 0; at < <i32>offsetof<Details>("askedHash"); at += 8) {
    store<i64>(changetype<usize>(to) + at, load<i64>(changetype<usize>(from) + at));
  }
}

/** Puts an order that begins to rest behind the open ones of its account. */
export function openOrder(order: Order): void {
  const account = accountAt(order.account);
  const slot = slotOf(order);
  const last = account.last;
  order.sequence = nextSequence();
  order.accountPrevious = last;
  order.accountNext = 0;
  if (last == 0) account.first = slot;
  else orderAt(last).accountNext = slot;
  account.last = slot;
  account.count++;
}

/** Removes an order from the open ones of its account. */
export function unlinkOrder(order: Order): void {
  const account = accountAt(order.account);
  const next = order.accountNext;
  const previous = order.accountPrevious;
  if (previous == 0) account.first = next;
  else orderAt(previous).accountNext = next;
  if (next == 0) account.last = previous;
  else orderAt(next).accountPrevious = previous;
  account.count--;
}

/** True if there is room for one more order. */
export function hasSlot(): bool {
  const counters = pool();
  const free = counters.freeCount;
  return counters.unused - 1 - free < turn().ordersMax && (free > 0 || counters.unused < counters.slots);
}

/** Returns the slot that `takeSlot` would take. */
export function nextSlot(): i32 {
  const counters = pool();
  return counters.freeCount == 0 ? counters.unused : load<i32>(places.free + ((counters.freeCount - 1) << 2));
}

/** Takes the slot that was freed last, with its next generation, or one that was never used. There must be one. */
export function takeSlot(): Order {
  const counters = pool();
  if (counters.freeCount == 0) {
    const unused = orderAt(counters.unused++);
    unused.generation = counters.firstGeneration;
    return unused;
  }
  counters.freeCount--;
  const slot = load<i32>(places.free + (counters.freeCount << 2));
  beforeChange(slot);
  const order = orderAt(slot);
  order.generation = max(order.generation + 1, counters.firstGeneration);
  return order;
}

/** Frees the slot of a closed order, unless its generations are used up. */
export function giveSlot(order: Order): void {
  order.bits = 0;
  const counters = pool();
  if (order.generation >= counters.generationEnd) return;
  store<i32>(places.free + (counters.freeCount << 2), slotOf(order));
  counters.freeCount++;
}
