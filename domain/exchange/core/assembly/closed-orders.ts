// Copies of closed orders that had a client order id, as `ClosedOrders` and `Orders` keep them.
import { saveClosedOrder } from "./exchange";
import {
  closedCounters,
  detailsOf,
  firstFeeOf,
  nextSequence,
  placedAt,
  places,
  slotOf,
  turn,
  UNCOPIED_CLOSED_ORDERS,
} from "./memory";
import { mayRememberRequest, rememberRequest } from "./names";
import { copyDetails, hasHighMarket } from "./orders";
import { ClosedOrder, Details, Order } from "./order-records";
import { ClosedRing } from "./records";

/** The lowest bit of each 16. */
const EACH_HASH: i64 = 0x1_0001_0001_0001;

function recordAt(number: i32): ClosedOrder {
  return changetype<ClosedOrder>(places.closedOrders + (number << 6));
}

function ringOf(account: i32): ClosedRing {
  return changetype<ClosedRing>(places.closedRings + (account << 4));
}

/** False if no remembered order of the account has this id; true if one has it, or had it until it was replaced. */
export function mayRemember(account: i32, clientOrderId: i64): bool {
  if (<u32>account >= <u32>closedCounters().accountsEnd) return false;
  const ring = ringOf(account);
  const hashes = <i64>hashOf(clientOrderId) * EACH_HASH;
  let zeros: i64 = 0;
  for (let number = ring.first; number < ring.first + ring.size; number += 4) {
    // A word has four hashes. The highest bit of one of them is set in the result if one of `differences` is 0.
    const differences = load<i64>(places.closedHashes + (number << 1)) ^ hashes;
    zeros |= (differences - EACH_HASH) & ~differences;
  }
  if ((zeros & (EACH_HASH << 15)) == 0) return false;
  for (let number = ring.first; number < ring.first + ring.size; number++) {
    const isAlike = load<u16>(places.closedHashes + (number << 1)) == <u16>hashes;
    if (isAlike && <i64>recordAt(number).clientOrderId == clientOrderId) return true;
  }
  return false;
}

/** Reads the records that `remember` will check and write. */
export function readRing(account: i32): i32 {
  if (<u32>account >= <u32>closedCounters().accountsEnd) return 0;
  const ring = ringOf(account);
  const number = nextNumberOf(ring);
  const hash = <i32>load<u16>(places.closedHashes + (number << 1));
  return recordAt(ring.first + ring.oldest).price ^ recordAt(number).price ^ hash;
}

/** Reads the record that `remember` will write for an order with details. */
export function readRingDetails(account: i32): i32 {
  if (<u32>account >= <u32>closedCounters().accountsEnd) return 0;
  return load<i32>(places.closedDetails + (nextNumberOf(ringOf(account)) << 6));
}

function nextNumberOf(ring: ClosedRing): i32 {
  return ring.first + ((ring.oldest + ring.count) & (ring.size - 1));
}

/** Remembers an order that closes. @returns false, with nothing done, if it has terms, or needs more memory */
export function remember(order: Order): bool {
  if (<u32>order.account >= <u32>closedCounters().accountsEnd) return false;
  const ring = ringOf(order.account);
  if (order.hasTerms && !mayRememberRequest(order, ring.first + ring.size)) return false;
  const last = ring.size - 1;
  if (!mayRememberMore(ring)) ring.oldest = (ring.oldest + 1) & last;
  else if (ring.count > last) return false;
  else {
    ring.count++;
    closedCounters().count++;
  }
  const number = ring.first + ((ring.oldest + ring.count - 1) & last);
  if (number < load<i32>(UNCOPIED_CLOSED_ORDERS)) saveClosedOrder(number);
  store<u16>(places.closedHashes + (number << 1), hashOf(<i64>order.clientOrderId));
  copyOrder(order, recordAt(number));
  const details = changetype<Details>(places.closedDetails + (number << 6));
  if (order.isDetailed) {
    copyDetails(detailsOf(order), details);
    if (details.firstExecuted > 0 && details.firstRemaining > 0) {
      store<f64>(places.closedFirstFees + (number << 3), load<f64>(firstFeeOf(order)));
    }
  }
  if (order.hasTerms) {
    details.askedHash = 0; // Its terms are empty.
    rememberRequest(order, number);
  }
  if (hasHighMarket(order)) details.highMarket = detailsOf(order).highMarket;
  return true;
}

/** True if the account's oldest order is remembered too. */
function mayRememberMore(ring: ClosedRing): bool {
  if (ring.count < turn().closedOrdersMax) return true;
  if (closedCounters().count >= turn().rememberedMax || ring.count >= turn().rememberedOfAccountMax) {
    return false;
  }
  return turn().now - recordAt(ring.first + ring.oldest).closedAt < turn().rememberedUs;
}

function copyOrder(order: Order, copy: ClosedOrder): void {
  copy.openedAt = placedAt(order);
  copy.price = order.price;
  copy.account = order.account;
  copy.bits = order.bits;
  copy.generation = order.generation;
  copy.quantity = order.quantity;
  copy.openSlot = slotOf(order);
  copy.closeReason = order.accountPrevious;
  copy.clientOrderId = order.clientOrderId;
  copy.closedAt = turn().now;
  copy.sequence = nextSequence();
}

/** Hashes a client order id to 16 bits. */
function hashOf(clientOrderId: i64): u16 {
  const high = <i32>(clientOrderId >> 32) * <i32>0xc2b2ae35;
  return <u16>(((<i32>clientOrderId ^ high) * <i32>0x9e3779b1) >>> 16);
}
