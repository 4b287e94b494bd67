import {
  key,
  number,
  numbers,
  StoredEntity,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { ORDERS } from "../ticketing-versions.ts";
import { isEncrypted, personOf } from "../../contract/values/personal.ts";

const storedOrders = new StoredEntity("order", {
  orderId: key,
  accountId: number,
  name: text,
  mail: text,
  /** Language of the buyer's emails; empty if unknown. */
  language: text,
  /** Latest payment or invoice for the order's seats; 0 without one. */
  paymentId: number,
  /** Shows for which the order has or had seats. It leaves memory with the last of them. */
  showIds: numbers("showId", "showCount"),
});
export type Order = Unchanged<StoredIn<typeof storedOrders>>;
export type Buyer = Pick<Order, "name" | "mail">;

/** Most stored orders. The oldest makes room for a new one, and its tickets have no buyer in memory from then on. */
const ordersMax = 1_000_000;

/** Returns the same text for two addresses of one mailbox. */
export const addressKey = (mail: string): string => (isEncrypted(mail) ? personOf(mail) : mail.toLowerCase());

/**
 * Orders whose shows are in memory; the history has all orders, and their timelines.
 *
 * Tickets, holds, payments and emails name their order. An anonymous purchase is only that number in its tickets and has
 * no entry here, so that it allocates nothing.
 */
export class OrderBook {
  lastId = 0;
  readonly byId: Map<number, Order> = new Map();
  private readonly byAddress = new Map<string, Set<number>>();
  private readonly byAccount = new Map<number, Set<number>>();
  /** No stored order has a lower id. Only saves time: snapshots change the order of a map. */
  private lowestId = Infinity;

  constructor(private readonly max: number = ordersMax) {}

  get(orderId: number): Order | undefined {
    return this.byId.get(orderId);
  }

  set(order: Order): void {
    const { orderId, accountId, mail } = order;
    this.unlist(orderId);
    this.byId.set(orderId, order);
    this.lowestId = Math.min(this.lowestId, orderId);
    this.byAccount.set(accountId, (this.byAccount.get(accountId) ?? new Set<number>()).add(orderId));
    if (mail !== "") {
      const address = addressKey(mail);
      this.byAddress.set(address, (this.byAddress.get(address) ?? new Set<number>()).add(orderId));
    }
    if (this.byId.size > this.max) this.delete(this.oldestId());
  }

  /** Keeps an order in memory as long as a show. */
  keepWith(orderId: number, showId: number): void {
    const order = this.byId.get(orderId);
    if (order === undefined || order.showIds.includes(showId)) return;
    this.byId.set(orderId, { ...order, showIds: [...order.showIds, showId] });
  }

  /** Lists the orders of an email address, the newest first. */
  withAddress(mail: string): number[] {
    return [...(this.byAddress.get(addressKey(mail)) ?? [])].sort((a, b) => b - a);
  }

  /** Lists the orders of an account, the oldest first. */
  ofAccount(accountId: number): Order[] {
    return [...(this.byAccount.get(accountId) ?? [])]
      .sort((a, b) => a - b)
      .map((each) => this.byId.get(each)!);
  }

  /** Lists orders in the order of their ids. Reads all of them. */
  filter(isWanted: (order: Order) => boolean): Order[] {
    return [...this.byId.values()].filter(isWanted).sort((a, b) => a.orderId - b.orderId);
  }

  /** Forgets the orders whose shows have all left memory. @returns them */
  forgetWithout(shows: ReadonlyMap<number, unknown>): Order[] {
    const gone = this.filter(({ showIds }) => !showIds.some((showId) => shows.has(showId)));
    for (const { orderId } of gone) this.delete(orderId);
    return gone;
  }

  private delete(orderId: number): void {
    this.unlist(orderId);
    this.byId.delete(orderId);
  }

  private unlist(orderId: number): void {
    const order = this.byId.get(orderId);
    if (order === undefined) return;
    removeFrom(this.byAddress, addressKey(order.mail), orderId);
    removeFrom(this.byAccount, order.accountId, orderId);
  }

  private oldestId(): number {
    // The oldest usually follows the one before it closely, but a restore leaves a gap that is too wide to count through.
    for (const end = this.lowestId + 1_000; this.lowestId < end; this.lowestId++) {
      if (this.byId.has(this.lowestId)) return this.lowestId;
    }
    this.lowestId = Infinity;
    for (const orderId of this.byId.keys()) this.lowestId = Math.min(this.lowestId, orderId);
    return this.lowestId;
  }
}

function removeFrom<Key>(index: Map<Key, Set<number>>, key: Key, orderId: number): void {
  const orderIds = index.get(key);
  if (orderIds?.delete(orderId) === true && orderIds.size === 0) index.delete(key);
}

export const orderParts: readonly StatePart<TicketingState>[] = [
  partOf(
    new StoredEntity("orderBook", { lastId: number }),
    ({ office: { orders } }) => (orders.lastId === 0 ? [] : [{ lastId: orders.lastId }]),
    ({ office }, { lastId }) => {
      office.orders.lastId = lastId;
    },
    { since: ORDERS },
  ),
  partOf(
    storedOrders,
    ({ office }) => office.orders.byId.values(),
    ({ office }, order) => office.orders.set(order),
    { since: ORDERS },
  ),
];
