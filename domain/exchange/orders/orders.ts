import type { ArrayCopier, Context } from "../../contract/context.ts";
import { floatsOf, lengthened } from "../../contract/values/typed-arrays.ts";
import { ClientOrderIds } from "./client-order-ids.ts";
import { ClosedOrders, type ClosedOrdersCopy } from "./closed-orders.ts";
import { ClosedRecords } from "./closed-records.ts";
import { flagsOf } from "../generated/order-storage.ts";
import type { ExchangeLimits } from "../exchange-limits.ts";
import { type KnownOrder, Order, RememberedOrder } from "./order.ts";
import type { OrderRequest } from "./order-request.ts";
import { OrderPool, type OrderPoolCopy } from "./order-pool.ts";
import { TradedOrders, type TradedOrdersCopy } from "./traded-orders.ts";
import { UnfilledOrders, type UnfilledOrdersCopy } from "./unfilled-orders.ts";
import { NAMED_ORDERS, ORDER_TIMES, REMEMBERED_BY_TIME, REMEMBERED_TRADES } from "../exchange-versions.ts";

// Words of an account in `accounts`, at (accountId << 3) + …
const FIRST = 0;
const LAST = 1;
const COUNT = 2;
/** Not 0 once the account's orders are in `clientOrderIds`. */
const INDEXED = 3;
/** Number of pages of prices that are charged to the account, in all books; see `holdPage`. */
const PAGES = 6;
/**
 * Highest client order id of the account's orders, open or closed: in `highestIds`, at (accountId << 2) + …
 */
const HIGHEST = 2;

export interface OrdersCopy {
  readonly sequence: number;
  readonly namedSinceUs: number;
  readonly pool: OrderPoolCopy;
  readonly closed: ClosedOrdersCopy;
  readonly traded: TradedOrdersCopy;
  readonly unfilled: UnfilledOrdersCopy;
}

/**
 * All orders, with two lists for each account: its open orders by priority, which are linked through the
 * pool, and records of those that were recently closed.
 *
 * Most clients count up their order ids, and name orders by the exchange's ids. An account's orders are
 * therefore indexed by client order id only from the first request for an id below the highest; until then
 * the index costs nothing.
 */
export class Orders {
  readonly pool: OrderPool = new OrderPool();
  readonly closed: ClosedOrders;
  readonly traded: TradedOrders;
  readonly unfilled: UnfilledOrders;
  /** Number of open orders that expire. */
  datedCount = 0;
  /** Cluster time from which orders remember their names. An order from before version 7 may have had one too. */
  namedSinceUs = 0;
  /** Last sequence that an order was given. */
  sequence = 0;
  readonly clientOrderIds: ClientOrderIds;
  private accounts: Int32Array = new Int32Array(64 << 3);
  /** View of `accounts` as floats. */
  private highestIds: Float64Array = floatsOf(this.accounts);

  constructor(private readonly limits: ExchangeLimits) {
    const records = new ClosedRecords();
    this.clientOrderIds = new ClientOrderIds(this.pool, records);
    this.closed = new ClosedOrders(records, this.clientOrderIds);
    this.traded = new TradedOrders(limits.rememberedUs, limits.tradedOrdersMax);
    this.unfilled = new UnfilledOrders(limits.unfilledUs);
  }

  /** True if the number of open orders has reached its bound. Version 1 also counts remembered orders. */
  isFull(context: Context): boolean {
    return (
      this.pool.used + (context.version < REMEMBERED_BY_TIME ? this.closed.count : 0) >= this.limits.ordersMax
    );
  }

  /** Upper bound of the accounts with open orders, exclusive. */
  get accountsEnd(): number {
    return this.accounts.length >> 3;
  }

  /** Number of open orders of an account, in all markets. */
  openCountOf(accountId: number): number {
    const at = accountId << 3;
    return at < this.accounts.length ? this.accounts[at + COUNT] : 0;
  }

  /** Lists the open orders of an account, the oldest first. */
  openOf(accountId: number): Order[] {
    const { pool } = this;
    const open = [];
    for (let slot = this.firstOpenOf(accountId); slot !== 0; slot = pool.accountNext(slot)) {
      open.push(new Order(pool, slot));
    }
    return open;
  }

  /** Slot of the oldest open order of an account; 0 if there is none. `accountNext` leads to the next one. */
  firstOpenOf(accountId: number): number {
    const at = accountId << 3;
    return at < this.accounts.length ? this.accounts[at + FIRST] : 0;
  }

  /** Number of pages of prices that are charged to an account. */
  pagesOf(accountId: number): number {
    const at = accountId << 3;
    return at < this.accounts.length ? this.accounts[at + PAGES] : 0;
  }

  /**
   * Charges a page of prices, which costs memory, to the account of this order. Each page of a book is
   * charged to one of its orders, so that an account with orders at far prices uses its own share, and not
   * the room of others.
   */
  holdPage(order: Order): void {
    const at = order.accountId << 3;
    if (at >= this.accounts.length) this.grow(at);
    this.accounts[at + PAGES]++;
    order.holdsPage = true;
  }

  /** Passes the charge for a page on to another order of that page, if there is one. */
  leavePage(order: Order, heir: Order | undefined): void {
    this.accounts[(order.accountId << 3) + PAGES]--;
    order.holdsPage = false;
    if (heir !== undefined) this.holdPage(heir);
  }

  /** Makes an order, without its terms, that is in no list yet. The caller has checked `isFull`. */
  create(request: OrderRequest, quantity: number, held: number, context: Context): Order {
    const { pool } = this;
    const { accountId, clientOrderId = 0, expiresAtUs, marketId, priceTicks = 0 } = request;
    const slot = pool.take();
    pool.place(slot, accountId, marketId, flagsOf(request), priceTicks, quantity, clientOrderId, held);
    pool.setPlacedAt(slot, context.version < ORDER_TIMES ? 0 : context.now);
    if (clientOrderId !== 0) this.noteClientOrderId(slot, accountId, clientOrderId);
    const order = new Order(pool, slot);
    if (expiresAtUs !== undefined) order.expiresAt = expiresAtUs;
    return order;
  }

  /** Lets a new order, which has its terms by now, remember more of its request. That counts only beside a client order id. */
  noteRequest(
    order: Order,
    { clientOrderName, replaced }: Pick<OrderRequest, "clientOrderName" | "replaced">,
    { version }: Context,
  ): void {
    if (order.clientOrderId === 0 || version < NAMED_ORDERS) return;
    if (clientOrderName !== undefined) this.pool.setName(order.slot, clientOrderName);
    if (replaced !== undefined) this.pool.setReplaced(order.slot, replaced);
  }

  /** Puts an order that begins to rest behind the open ones of its account. */
  open(order: Order): void {
    order.sequence = ++this.sequence;
    this.append(order.slot);
  }

  /** Removes an order from the open ones, because it is closed, or opened again with another priority. */
  unlink({ slot }: Order): void {
    const { pool } = this;
    const at = pool.account(slot) << 3;
    const { accounts } = this;
    const next = pool.accountNext(slot);
    const previous = pool.accountPrevious(slot);
    if (previous === 0) accounts[at + FIRST] = next;
    else pool.setAccountNext(previous, next);
    if (next === 0) accounts[at + LAST] = previous;
    else pool.setAccountPrevious(next, previous);
    accounts[at + COUNT]--;
  }

  /** Finds an open or remembered order of an account. */
  byId(accountId: number, orderId: number): KnownOrder | undefined {
    const order = this.pool.byId(orderId) ?? this.findClosed(accountId, orderId);
    return order?.accountId === accountId ? order : undefined;
  }

  byClientOrderId(accountId: number, clientOrderId: number, context: Context): KnownOrder | undefined {
    if (!this.hasHadIdsFrom(accountId, clientOrderId)) return undefined;
    if (this.accounts[(accountId << 3) + INDEXED] === 0) this.index(accountId);
    const place = this.clientOrderIds.find(accountId, clientOrderId);
    if (place > 0) return new Order(this.pool, place);
    if (place === 0) return this.traded.find(accountId, clientOrderId, context.now);
    return this.isOver(-place, context) ? undefined : new RememberedOrder(this.closed.records, -place);
  }

  /** Notes the client order id of a new order. No other open order of its account has it. */
  noteClientOrderId(slot: number, accountId: number, clientOrderId: number): void {
    this.noteHighest(accountId, clientOrderId);
    if (this.accounts[(accountId << 3) + INDEXED] !== 0) {
      this.clientOrderIds.put(slot, accountId, clientOrderId);
    }
  }

  /** Notes that an order of the account, open or closed, has this client order id. */
  noteHighest(accountId: number, clientOrderId: number): void {
    const at = (accountId << 2) + HIGHEST;
    if (at >= this.highestIds.length) this.grow(accountId << 3);
    if (clientOrderId > this.highestIds[at]) this.highestIds[at] = clientOrderId;
  }

  /** Closes an order that is not among the open ones, and remembers it if it has a client order id. */
  close(order: Order, context: Context): void {
    const { pool } = this;
    const { slot } = order;
    if (pool.clientOrderId(slot) !== 0) {
      const accountId = pool.account(slot);
      pool.setSequence(slot, ++this.sequence);
      const closedAtUs = context.version < ORDER_TIMES ? 0 : context.now;
      if (!this.mayRememberMore(accountId, context)) this.makeRoom(accountId, context);
      this.closed.remember(pool, order, closedAtUs);
    }
    pool.give(slot);
  }

  /**
   * Takes the record of a closed order of a snapshot, which has them in the order of their sequence. Cold.
   */
  restoreClosed(accountId: number, clientOrderId: number): number {
    this.noteHighest(accountId, clientOrderId);
    return this.closed.add(accountId);
  }

  /** Restores an open order of a snapshot, which has them in the order of their sequence. Cold. */
  restore(slot: number): void {
    const { pool } = this;
    this.noteHighest(pool.account(slot), pool.clientOrderId(slot));
    if (pool.expiresAt(slot) !== 0) this.datedCount++;
    this.append(slot);
    if (pool.holdsPage(slot)) this.accounts[(pool.account(slot) << 3) + PAGES]++;
  }

  copyState(copy: ArrayCopier): OrdersCopy {
    const { closed, namedSinceUs, pool, sequence, traded, unfilled } = this;
    return {
      sequence,
      namedSinceUs,
      pool: pool.copyState(copy),
      closed: closed.copyState(copy),
      traded: traded.copyState(copy),
      unfilled: unfilled.copyState(),
    };
  }

  /** Adopts copied orders for reading by slot. Cold. */
  adoptState({ sequence, namedSinceUs, pool, closed, traded, unfilled }: OrdersCopy): void {
    this.namedSinceUs = namedSinceUs;
    this.sequence = sequence;
    this.pool.adoptState(pool);
    this.closed.adoptState(closed);
    this.traded.adoptState(traded);
    this.unfilled.adoptState(unfilled);
  }

  private hasHadIdsFrom(accountId: number, clientOrderId: number): boolean {
    const at = (accountId << 2) + HIGHEST;
    return at < this.highestIds.length && clientOrderId <= this.highestIds[at];
  }

  /**
   * True if one more closed order is remembered besides all others of the account; if not, it replaces the
   * oldest one.
   */
  private mayRememberMore(accountId: number, context: Context): boolean {
    const { closed, limits } = this;
    const count = closed.countOf(accountId);
    if (count < limits.closedOrdersMax) return true;
    return (
      context.version >= REMEMBERED_BY_TIME &&
      closed.count < limits.rememberedMax &&
      count < limits.rememberedOfAccountMax &&
      !this.isOver(closed.oldestOf(accountId), context)
    );
  }

  /** Takes the oldest order out of the account's ring. */
  private makeRoom(accountId: number, context: Context): void {
    const { records } = this.closed;
    const oldest = this.closed.oldestOf(accountId);
    if (
      context.version >= REMEMBERED_TRADES &&
      records.executed(oldest) > 0 &&
      !this.isOver(oldest, context)
    ) {
      this.traded.add((kept, record) => kept.copy(record, records, oldest));
    }
    this.closed.forgetOldest(accountId);
  }

  private findClosed(accountId: number, orderId: number): RememberedOrder | undefined {
    const { records } = this.closed;
    const record = this.closed.withId(accountId, orderId);
    return record === 0 ? undefined : new RememberedOrder(records, record);
  }

  /** True if a closed order is no longer remembered. */
  private isOver(record: number, context: Context): boolean {
    if (context.version < REMEMBERED_BY_TIME) return false;
    return context.now - this.closed.records.closedAt(record) >= this.limits.rememberedUs;
  }

  /**
   * Indexes the orders of an account by client order id, the oldest first. This happens once for each account, and its
   * markets bound the number of orders.
   */
  private index(accountId: number): void {
    const { clientOrderIds, closed, pool } = this;
    for (const record of closed.of(accountId)) {
      clientOrderIds.put(-record, accountId, closed.records.clientOrderId(record));
    }
    for (let slot = this.firstOpenOf(accountId); slot !== 0; slot = pool.accountNext(slot)) {
      if (pool.clientOrderId(slot) !== 0) clientOrderIds.put(slot, accountId, pool.clientOrderId(slot));
    }
    this.accounts[(accountId << 3) + INDEXED] = 1;
  }

  private append(slot: number): void {
    const { pool } = this;
    const at = pool.account(slot) << 3;
    if (at >= this.accounts.length) this.grow(at);
    const { accounts } = this;
    const last = accounts[at + LAST];
    pool.setAccountPrevious(slot, last);
    pool.setAccountNext(slot, 0);
    if (last === 0) accounts[at + FIRST] = slot;
    else pool.setAccountNext(last, slot);
    accounts[at + LAST] = slot;
    accounts[at + COUNT]++;
  }

  private grow(index: number): void {
    let length = this.accounts.length;
    while (length <= index) length *= 2;
    this.accounts = lengthened(this.accounts, length);
    this.highestIds = floatsOf(this.accounts);
  }
}
