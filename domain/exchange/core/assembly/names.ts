// The client's name for an order, as `RequestStorage` keeps it. An order with a name has terms, as `TermStorage` keeps them, and
// the core handles it only while those are empty. Either array may end before a slot, or lie outside the core's memory.
import { PlaceOrderLater } from "./core-messages";
import { closedRequestsColumn, places, requestsColumn, slotOf, termsColumn, turn } from "./memory";
import { Order } from "./order-records";
import { NAMED_ORDERS, RELEASE_7 } from "./versions";

const REQUEST_BYTES = 48;
const NAME: usize = 12;
export const NAME_BYTES = 36;
export const NOTE_BYTES = 64;

/** True if the later fields of a `PlaceOrder` only name the order. Those that a newer release or a fork adds may do more. */
export function onlyNames(message: PlaceOrderLater, roles: i32): bool {
  const at = changetype<usize>(message);
  if (PlaceOrderLater.isLongerAt(at, roles) || load<u16>(at, 6) > <u16>RELEASE_7) return false;
  if (message.hasTrigger || message.hasTriggerPriceTicks || message.hasTriggerSide) return false;
  if (message.hasTrailingTicks || message.hasTrailsFromPriceTicks) return false;
  if (message.hasVisibleLots || message.hasValidFor || message.hasQuoteAmount) return false;
  return !message.hasInsteadOfOrderId && !message.hasAfterOrderId && message.customFieldsLength == 0;
}

/** True if the core can store the terms and the name of such a message in a slot. The classes make the arrays longer. */
export function hasRoomForNames(message: PlaceOrderLater, slot: i32): bool {
  return reaches(slot) && (slot < requestsColumn().slots || !keepsName(message));
}

/** Gives a new order the empty terms that such a message leaves, and its name. */
export function storeNames(order: Order, message: PlaceOrderLater): void {
  const slot = slotOf(order);
  order.hasTerms = true;
  clear(termsAt(slot), termsColumn().words << 2);
  if (slot >= requestsColumn().slots) return;
  clear(requestAt(slot), REQUEST_BYTES);
  if (!keepsName(message)) return;
  const name = message.clientOrderNameAt;
  copyText(requestAt(slot) + NAME, name, lengthOf(name, NAME_BYTES));
}

/** True if the order's terms have no trigger, link, hidden lots or part of the day, and the core can read its name. */
export function hasEmptyTerms(order: Order): bool {
  const slot = slotOf(order);
  if (!reaches(slot)) return false;
  let all = 0;
  for (let word = 1; word < termsColumn().words; word++) all |= load<i32>(termsAt(slot) + (word << 2));
  return all == 0;
}

/** Returns the bytes of an order's name; 0 if it has none, as all have before version 7. */
export function nameBytesOf(order: Order): i32 {
  if (!order.hasTerms || slotOf(order) >= requestsColumn().slots) return 0;
  return lengthOf(requestAt(slotOf(order)) + NAME, NAME_BYTES);
}

export function writeName(to: usize, order: Order, bytes: i32): void {
  copyText(to, requestAt(slotOf(order)) + NAME, bytes);
}

/** False if only the classes can write the events of orders with terms. */
export function areNamesInReach(): bool {
  return requestsColumn().slots >= 0;
}

/** True if the order has no retry hash, and `rememberRequest` can write any record below `end`. */
export function mayRememberRequest(order: Order, end: i32): bool {
  return (
    slotOf(order) < requestsColumn().slots && end <= closedRequestsColumn().slots && hasEmptyTerms(order)
  );
}

export function rememberRequest(order: Order, record: i32): void {
  const from = requestAt(slotOf(order));
  const to: usize = places.closedRequests + record * REQUEST_BYTES;
  for (let at = 0; at < REQUEST_BYTES; at += 8) store<i64>(to + at, load<i64>(from + at));
}

/** Counts the bytes before the first zero. @param bytesMax a multiple of 4 */
export function lengthOf(text: usize, bytesMax: i32): i32 {
  for (let at = 0; at < bytesMax; at += 4) {
    const word = load<i32>(text + at);
    const zeros = (word - 0x0101_0101) & ~word & (0x0101_0101 << 7); // Its lowest bit is in the first zero byte.
    if (zeros != 0) return at + (ctz(zeros) >> 3);
  }
  return bytesMax;
}

/** Copies whole words, so it may write up to three zeros behind the text. Nothing may follow there. */
export function copyText(to: usize, from: usize, bytes: i32): void {
  const whole = bytes & ~3;
  for (let at = 0; at < whole; at += 4) store<i32>(to + at, load<i32>(from + at));
  if (whole < bytes) store<i32>(to + whole, load<i32>(from + whole) & ((1 << ((bytes & 3) << 3)) - 1));
}

function keepsName(message: PlaceOrderLater): bool {
  return message.hasClientOrderName && message.hasClientOrderId && turn().version >= NAMED_ORDERS;
}

function reaches(slot: i32): bool {
  return slot < termsColumn().slots && areNamesInReach();
}

function termsAt(slot: i32): usize {
  return places.orderTerms + ((slot * termsColumn().words) << 2);
}

function requestAt(slot: i32): usize {
  return places.requests + slot * REQUEST_BYTES;
}

/** @param bytes a multiple of 8 */
function clear(address: usize, bytes: i32): void {
  for (let at = 0; at < bytes; at += 8) store<i64>(address + at, 0);
}
