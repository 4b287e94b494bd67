// Finds records in the memory that TypeScript has laid out.
import { Details, Order } from "./order-records";
import {
  Account,
  Balance,
  ClosedCounters,
  Column,
  Command,
  IdCounters,
  Market,
  Places,
  PoolCounters,
  Trade,
  TradeCounters,
  Turn,
} from "./records";

export const places: Places = changetype<Places>(0);

// Addresses of records that never move; see core-memory.ts.
const TURN: usize = 256;
const INCOMING: usize = 384;
const POOL: usize = 448;
const TRADE_COUNTERS: usize = 480;
const SEQUENCE: usize = 496;
const LEDGER: usize = 504;
const CLIENT_ORDER_ID_COUNTERS: usize = 512;
const CLOSED_COUNTERS: usize = 520;
const TERMS_COLUMN: usize = 536;
const REQUESTS_COLUMN: usize = 544;
const CLOSED_REQUESTS_COLUMN: usize = 552;
/** Upper bounds of the slots that a snapshot has yet to copy; see `SlotCopier`. */
export const UNCOPIED_ORDERS: usize = 528;
export const UNCOPIED_CLOSED_ORDERS: usize = 532;
export const UNCOPIED_BALANCES: usize = 508;
/** Scratch space of read-ahead.ts, up to the first array at 1,024. */
export const READ_AHEAD: usize = 640;

export function turn(): Turn {
  return changetype<Turn>(TURN);
}

const COMMAND_HEADER_BYTES = 8;

/** Returns the address of a command's message. */
export function messageOf(command: Command): usize {
  return changetype<usize>(command) + COMMAND_HEADER_BYTES;
}

export function orderAt(slot: i32): Order {
  return changetype<Order>(places.orders + (slot << 6));
}

export function slotOf(order: Order): i32 {
  return <i32>((changetype<usize>(order) - <usize>places.orders) >>> 6);
}

export function detailsOf(order: Order): Details {
  return changetype<Details>(places.details + (slotOf(order) << 6));
}

/**
 * Details of the incoming order. Most are forgotten with the reply, so that they need no memory beside the order,
 * which would be a cache miss.
 */
export function incoming(): Details {
  return changetype<Details>(INCOMING);
}

/** Cluster time of the placement in microseconds; 0 if it was not stored. */
export function placedAt(order: Order): f64 {
  return load<f64>(places.times + (slotOf(order) << 3));
}

export function setPlacedAt(order: Order, time: f64): void {
  store<f64>(places.times + (slotOf(order) << 3), time);
}

/** Address of one more than the fees in an order's first reply; see `OrderFields.keepsFirstFee`. */
export function firstFeeOf(order: Order): usize {
  return places.firstFees + (slotOf(order) << 3);
}

/** Returns the slot of a market; see market-memory.ts. */
export function marketSlotOf(id: i32): i32 {
  return id & 0xffff;
}

/** True if there is a market with this id, which may be any number. */
export function isMarket(id: i32): bool {
  const market = marketAt(id);
  return changetype<usize>(market) != 0 && market.id == id;
}

export function marketAt(id: i32): Market {
  return changetype<Market>(load<i32>(places.markets + (marketSlotOf(id) << 2)));
}

/** True if the account, whose id may be any number, exists and has memory for its orders. Its first order adds that. */
export function hasHadOrders(id: i32): bool {
  return <u32>id < <u32>turn().accountsEnd;
}

/** Principal that owns an account; 0 for account 0. */
export function ownerOf(account: i32): i32 {
  return load<i32>(places.owners + (account << 2));
}

export function isSuspended(account: i32): bool {
  return load<u8>(places.accountFlags + account) != 0;
}

/** Orders of an account. */
export function accountAt(id: i32): Account {
  return changetype<Account>(places.accounts + (id << 5));
}

/** Finds a balance as `BalanceTable` does. @returns an unused cell, which must stay zero, if it has none */
export function balanceOf(account: i32, asset: i32): Balance {
  const shift = load<i32>(LEDGER);
  const hash = asset * <i32>0x9e3779b1;
  let cell = (hash >>> shift) + account;
  while (true) {
    const balance = changetype<Balance>(places.balances + (cell & (-1 >>> shift)) * 24);
    if ((balance.asset == asset && balance.account == account) || balance.asset == 0) return balance;
    cell += (((hash ^ account) * <i32>0x85ebca6b) >>> shift) | 1;
  }
}

/** Returns the cell at which the search for a balance begins. */
export function homeBalanceOf(account: i32, asset: i32): Balance {
  const shift = load<i32>(LEDGER);
  const cell = ((asset * <i32>0x9e3779b1) >>> shift) + account;
  return changetype<Balance>(places.balances + (cell & (-1 >>> shift)) * 24);
}

export function pool(): PoolCounters {
  return changetype<PoolCounters>(POOL);
}

/** Counts up the number that orders the open orders. */
export function nextSequence(): f64 {
  const sequence = load<f64>(SEQUENCE) + 1;
  store<f64>(SEQUENCE, sequence);
  return sequence;
}

export function tradeCounters(): TradeCounters {
  return changetype<TradeCounters>(TRADE_COUNTERS);
}

export function idCounters(): IdCounters {
  return changetype<IdCounters>(CLIENT_ORDER_ID_COUNTERS);
}

export function closedCounters(): ClosedCounters {
  return changetype<ClosedCounters>(CLOSED_COUNTERS);
}

export function termsColumn(): Column {
  return changetype<Column>(TERMS_COLUMN);
}

export function requestsColumn(): Column {
  return changetype<Column>(REQUESTS_COLUMN);
}

export function closedRequestsColumn(): Column {
  return changetype<Column>(CLOSED_REQUESTS_COLUMN);
}

export function tradeAt(place: i32): Trade {
  return changetype<Trade>(places.trades + (place << 6));
}
