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
import { PlaceOrder } from "./core-messages";
import { Details, Order } from "./records";

// Flags of an order; see order-flags.ts.
const STATUS_SHIFT = 11;
const FIRST_STATUS_SHIFT = 14;
const HOLDS_PAGE = 1 << 17;
const HAS_TERMS = 1 << 19;
const DETAILED = 1 << 21;
const MARKET_SHIFT = 22;
/** Stands in the flags for this market id and all higher ones, which are in the details. */
const HIGH_MARKET = 1_023;

/** Must be called before a command changes more of an existing slot than its links; see `SlotCopier`. */
export function beforeChange(slot: i32): void {
  if (slot < load<i32>(UNCOPIED_ORDERS)) saveOrder(slot);
}

export function isBuy(order: Order): bool {
  return (order.flags & 1) == 0;
}

/** True if the rest of an order with these flags enters the book; false if it is cancelled. */
export function isRestingKind(flags: i32): bool {
  return ((flags >> 4) & 7) == 0;
}

/** Writes the flags and the market of a new order. */
export function setFlags(order: Order, message: PlaceOrder): void {
  const kind = message.side | (message.type << 1) | (message.timeInForce << 4);
  const market = min(message.marketId, HIGH_MARKET);
  order.flags =
    kind | (message.selfTradePrevention << 7) | (message.postOnly << 10) | (market << MARKET_SHIFT);
  if (market == HIGH_MARKET) detailsOf(order).market = message.marketId;
}

/** True if the order is a stop, an iceberg or linked, or has other later terms. */
export function hasTerms(order: Order): bool {
  return (order.flags & HAS_TERMS) != 0;
}

export function hasHighMarket(order: Order): bool {
  return order.flags >>> MARKET_SHIFT == HIGH_MARKET;
}

export function marketOf(order: Order): i32 {
  return hasHighMarket(order) ? detailsOf(order).market : order.flags >>> MARKET_SHIFT;
}

export function statusOf(order: Order): i32 {
  return (order.flags >> STATUS_SHIFT) & 7;
}

export function setStatus(order: Order, status: i32): void {
  order.flags = (order.flags & ~(7 << STATUS_SHIFT)) | (status << STATUS_SHIFT);
}

export function setFirstStatus(order: Order, status: i32): void {
  order.flags = (order.flags & ~(7 << FIRST_STATUS_SHIFT)) | (status << FIRST_STATUS_SHIFT);
}

/** True if the order's account is charged for its page of prices. */
export function holdsPage(order: Order): bool {
  return (order.flags & HOLDS_PAGE) != 0;
}

/** Order id: the generation, and 24 bits for the slot. */
export function idOf(order: Order): i64 {
  return ((<i64>order.generation) << 24) | slotOf(order);
}

/** Returns the slot in an order id. */
export function slotIn(orderId: i64): i32 {
  return <i32>orderId & 0xff_ffff;
}

/** True if the order was executed or amended since it was placed. */
export function isDetailed(order: Order): bool {
  return (order.flags & DETAILED) != 0;
}

/** Begins the details of an order, which until then follow from its other fields. */
export function addDetails(order: Order, details: Details): void {
  if (isDetailed(order)) return;
  order.flags |= DETAILED;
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

/** Copies all details but the market. */
export function copyDetails(from: Details, to: Details): void {
  for (let at = 0; at < 56; at += 8) {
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
  order.flags = 0;
  const counters = pool();
  if (order.generation >= counters.generationEnd) return;
  store<i32>(places.free + (counters.freeCount << 2), slotOf(order));
  counters.freeCount++;
}
