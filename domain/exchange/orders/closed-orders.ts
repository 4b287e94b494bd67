import type { ArrayCopier } from "../../contract/context.ts";
import { lengthened } from "../../contract/values/typed-arrays.ts";
import { type ClientOrderIds, hashIn } from "./client-order-ids.ts";
import type { ClosedRecords, ClosedRecordsCopy } from "./closed-records.ts";
import type { Order } from "./order.ts";
import type { OrderPool } from "./order-pool.ts";

// Words of an account in `accounts`, at (accountId << 2) + …
/** First record of the account's ring. */
const RING = 0;
/** Number of records in the ring, a power of two; 0 without a ring. */
const SIZE = 1;
/** Place in the ring of the order that was closed first. */
const OLDEST = 2;
const COUNT = 3;

const RING_SIZE_MIN = 4;
/**
 * The next size, which is where most accounts stay (`closedOrdersMax`). With the sizes between, accounts that grow together
 * would leave behind nearly as many records as they use.
 */
const RING_SIZE_USUAL = 32;

export interface ClosedOrdersCopy {
  readonly records: ClosedRecordsCopy;
  readonly accounts: Int32Array;
}

/**
 * Closed orders that had a client order id, from which the exchange answers clients that repeat a command.
 * They are copies, written once and seldom read, so that the slot of a closed order is free for the next one
 * while it is in the cache.
 *
 * Each account has a ring of adjacent records, which grows to remember more. Hot path: it allocates only to grow.
 */
export class ClosedOrders {
  /** Number of closed orders of all accounts. */
  count = 0;
  private accounts: Int32Array = new Int32Array(64 << 2);
  /** Rings that accounts have returned, by size. */
  private readonly freeRings = new Map<number, number[]>();
  /** First record that was never used. Record 0 stands for none. */
  private unusedRecord = RING_SIZE_MIN;

  /** @param ids told of each record that comes, moves or goes */
  constructor(
    readonly records: ClosedRecords,
    private readonly ids: ClientOrderIds,
  ) {}

  countOf(accountId: number): number {
    const at = accountId << 2;
    return at < this.accounts.length ? this.accounts[at + COUNT] : 0;
  }

  /** Returns the record of the order that was closed first; the account must have one. */
  oldestOf(accountId: number): number {
    const at = accountId << 2;
    return this.accounts[at + RING] + this.accounts[at + OLDEST];
  }

  /** Lists the records of an account, the oldest first. Cold. */
  of(accountId: number): number[] {
    return Array.from({ length: this.countOf(accountId) }, (_, nth) => this.recordAt(accountId, nth));
  }

  /** Searches the account's ring, from the newest record: most requests are about an order that has just closed. @returns 0 for none */
  withId(accountId: number, orderId: number): number {
    for (let nth = this.countOf(accountId) - 1; nth >= 0; nth--) {
      const record = this.recordAt(accountId, nth);
      if (this.records.idOf(record) === orderId) return record;
    }
    return 0;
  }

  /** Lists the records of all accounts. Cold. */
  all(): Int32Array {
    const all = new Int32Array(this.count);
    let at = 0;
    for (let accountId = 0; accountId < this.accounts.length >> 2; accountId++) {
      const count = this.countOf(accountId);
      for (let nth = 0; nth < count; nth++) all[at++] = this.recordAt(accountId, nth);
    }
    return all;
  }

  /** Copies an order that is being closed, and has nothing open or held. */
  remember(pool: OrderPool, order: Order, closedAtUs: number): void {
    const { records } = this;
    const { slot } = order;
    const record = this.add(order.accountId);
    records.copy(record, pool, slot);
    records.setOpenSlot(record, slot);
    records.setClosedAt(record, closedAtUs);
    records.setAskedHash(record, order.retryHash);
    this.ids.move(hashIn(pool, slot), slot, -record);
  }

  /** @returns a new record behind all others of the account, which the caller writes */
  add(accountId: number): number {
    const at = accountId << 2;
    if (at >= this.accounts.length) this.accounts = lengthened(this.accounts, 2 * at);
    if (this.accounts[at + COUNT] === this.accounts[at + SIZE]) this.growRing(accountId);
    this.count++;
    return this.recordAt(accountId, this.accounts[at + COUNT]++);
  }

  forgetOldest(accountId: number): void {
    const { accounts } = this;
    const oldest = this.oldestOf(accountId);
    this.ids.remove(hashIn(this.records, oldest), -oldest);
    const at = accountId << 2;
    accounts[at + OLDEST] = (accounts[at + OLDEST] + 1) & (accounts[at + SIZE] - 1);
    accounts[at + COUNT]--;
    this.count--;
  }

  copyState(copy: ArrayCopier): ClosedOrdersCopy {
    return { records: this.records.copyState(copy, this.unusedRecord), accounts: copy(this.accounts) };
  }

  /** Adopts copied orders for reading only; they cannot be found by client order id. Cold. */
  adoptState({ records, accounts }: ClosedOrdersCopy): void {
    this.records.adoptState(records);
    this.accounts = accounts;
    this.count = 0;
    for (let at = COUNT; at < accounts.length; at += 4) this.count += accounts[at];
  }

  /** @param nth number from the oldest, which is 0 */
  private recordAt(accountId: number, nth: number): number {
    const { accounts } = this;
    const at = accountId << 2;
    return accounts[at + RING] + ((accounts[at + OLDEST] + nth) & (accounts[at + SIZE] - 1));
  }

  /** Moves the records of an account to a larger ring. */
  private growRing(accountId: number): void {
    const { accounts, records } = this;
    const at = accountId << 2;
    const ring = accounts[at + RING];
    const size = accounts[at + SIZE];
    const ordered = this.of(accountId);
    accounts[at + SIZE] = size === 0 ? RING_SIZE_MIN : Math.max(RING_SIZE_USUAL, 2 * size);
    accounts[at + RING] = this.takeRing(accounts[at + SIZE]);
    accounts[at + OLDEST] = accounts[at + COUNT] = 0;
    this.count -= ordered.length;
    for (const record of ordered) {
      const moved = this.add(accountId);
      records.copy(moved, records, record);
      this.ids.move(hashIn(records, record), -record, -moved);
    }
    if (size > 0) this.freeRings.get(size)!.push(ring);
  }

  /** @returns the first record of a ring */
  private takeRing(size: number): number {
    let free = this.freeRings.get(size);
    if (free === undefined) this.freeRings.set(size, (free = []));
    const ring = free.pop();
    if (ring !== undefined) return ring;
    const { records, unusedRecord } = this;
    this.unusedRecord += size;
    records.reserve(this.unusedRecord);
    return unusedRecord;
  }
}
