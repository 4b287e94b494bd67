// Index of open orders by client order id, as `ClientOrderIds` explains it.
import { mayRemember } from "./closed-orders";
import { accountAt, idCounters, orderAt, places, slotOf } from "./memory";
import { Order } from "./order-records";
import { IdCell } from "./records";

function cellAt(number: i32): IdCell {
  return changetype<IdCell>(places.clientOrderIds + (number << 3));
}

/** True if no open or remembered order of the account has the id, and the index has room for one more. */
export function isNewId(accountId: i32, clientOrderId: i64): bool {
  const account = accountAt(accountId);
  const isHighest = <f64>clientOrderId > account.highestClientOrderId;
  if (account.indexed == 0) return isHighest;
  if (2 * idCounters().count >= idCounters().mask || clientOrderId == 0) return false;
  return isHighest || (slotOfId(accountId, clientOrderId) == 0 && !mayRemember(accountId, clientOrderId));
}

/** Notes the client order id of a new order. */
export function noteId(order: Order): void {
  const account = accountAt(order.account);
  account.highestClientOrderId = max(account.highestClientOrderId, order.clientOrderId);
  if (account.indexed == 0) return;
  const mask = idCounters().mask;
  const hash = hashOf(order.account, <i64>order.clientOrderId);
  let number = hash & mask;
  while (cellAt(number).slot != 0) number = (number + 1) & mask;
  cellAt(number).hash = hash;
  cellAt(number).slot = slotOf(order);
  idCounters().count++;
}

/** @returns the slot of an account's open order; 0 if there is none, or if the account has no index yet */
export function slotOfId(accountId: i32, clientOrderId: i64): i32 {
  if (accountAt(accountId).indexed == 0) return 0;
  const mask = idCounters().mask;
  const hash = hashOf(accountId, clientOrderId);
  let cell = cellAt(hash & mask);
  for (let number = hash & mask; cell.slot != 0; cell = cellAt(number)) {
    const order = orderAt(cell.slot);
    if (cell.hash == hash && <i64>order.clientOrderId == clientOrderId && order.account == accountId) break;
    number = (number + 1) & mask;
  }
  return cell.slot;
}

/** Returns the cell at which the search for an id begins. */
export function homeCellOf(accountId: i32, clientOrderId: i64): IdCell {
  return cellAt(hashOf(accountId, clientOrderId) & idCounters().mask);
}

/** Guesses the slot of an open order from two cells, without a branch that would wait for them. */
export function likelySlotOfId(accountId: i32, clientOrderId: i64): i32 {
  const hash = hashOf(accountId, clientOrderId);
  const home = cellAt(hash & idCounters().mask);
  return cellAt((hash + <i32>(home.hash != hash)) & idCounters().mask).slot;
}

/** Removes an order that closes. */
export function forgetId(order: Order): void {
  if (accountAt(order.account).indexed == 0) return;
  const mask = idCounters().mask;
  const slot = slotOf(order);
  let hole = hashOf(order.account, <i64>order.clientOrderId) & mask;
  while (cellAt(hole).slot != slot) hole = (hole + 1) & mask;
  idCounters().count--;
  // Later cells that a look-up would not find across the hole move up.
  for (let number = (hole + 1) & mask; cellAt(number).slot != 0; number = (number + 1) & mask) {
    const home = cellAt(number).hash & mask;
    if (((number - home) & mask) < ((number - hole) & mask)) continue;
    cellAt(hole).hash = cellAt(number).hash;
    cellAt(hole).slot = cellAt(number).slot;
    hole = number;
  }
  cellAt(hole).slot = 0;
}

function hashOf(accountId: i32, clientOrderId: i64): i32 {
  let hash = (<i32>clientOrderId * <i32>0x9e3779b1) ^ (accountId * <i32>0x85ebca6b);
  hash ^= <i32>(clientOrderId >> 32) * <i32>0xc2b2ae35;
  hash ^= hash >>> 15;
  hash *= <i32>0x2c1b3c6d;
  return hash ^ (hash >>> 13);
}
