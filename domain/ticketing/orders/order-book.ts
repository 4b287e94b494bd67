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
import { hasPlain } from "../customers/plain-texts.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { ORDERS } from "../ticketing-versions.ts";
import { IdIndex } from "../../contract/values/id-index.ts";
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

/** Stands for the shows of an order that has none. */
const NO_SHOW = -1;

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
  /** Orders whose buyers are not encrypted yet. */
  readonly plainIds: Set<number> = new Set();
  /** By `personOf`. */
  private readonly byAddress = new IdIndex<string>();
  private readonly byName = new IdIndex<string>();
  private readonly byAccount = new IdIndex<number>();
  private readonly byShow = new IdIndex<number>();
  /** No stored order has a lower id. Only saves time: snapshots change the order of a map. */
  private lowestId = Infinity;

  constructor(private readonly max: number = ordersMax) {}

  get(orderId: number): Order | undefined {
    return this.byId.get(orderId);
  }

  set(order: Order): void {
    const { orderId } = order;
    this.index(this.byId.get(orderId), "delete");
    this.byId.set(orderId, order);
    this.index(order, "add");
    this.lowestId = Math.min(this.lowestId, orderId);
    if (this.byId.size > this.max) this.delete(this.oldestId());
  }

  /** Keeps an order in memory as long as a show. */
  keepWith(orderId: number, showId: number): void {
    const order = this.byId.get(orderId);
    if (order === undefined || order.showIds.includes(showId)) return;
    this.set({ ...order, showIds: [...order.showIds, showId] });
  }

  /** Lists the orders of an email address, the newest first. */
  withAddress(mail: string): number[] {
    const wanted = addressKey(mail);
    const found = this.sorted(this.byAddress.of(personOf(mail))).filter(
      (each) => addressKey(each.mail) === wanted,
    );
    return found.map(({ orderId }) => orderId).toReversed();
  }

  /** Lists the orders whose buyer has that person's name, the oldest first. */
  withName(name: string): Order[] {
    return this.sorted(this.byName.of(personOf(name)));
  }

  /** True if an order has that person's name or address. */
  names(value: string): boolean {
    const person = personOf(value);
    return this.byName.of(person).length > 0 || this.byAddress.of(person).length > 0;
  }

  /** Lists the orders of an account, the oldest first. */
  ofAccount(accountId: number): Order[] {
    return this.sorted(this.byAccount.of(accountId));
  }

  /** Forgets the orders whose shows have all left memory. @returns them, the oldest first */
  forgetWithout(shows: ReadonlyMap<number, unknown>): Order[] {
    const left = [...this.byShow.keys()].filter((showId) => !shows.has(showId));
    const affected = this.sorted([...new Set(left.flatMap((showId) => this.byShow.of(showId)))]);
    const gone = affected.filter(({ showIds }) => !showIds.some((showId) => shows.has(showId)));
    for (const { orderId } of gone) this.delete(orderId);
    return gone;
  }

  private sorted(orderIds: number[]): Order[] {
    return orderIds.sort((a, b) => a - b).map((each) => this.byId.get(each)!);
  }

  private delete(orderId: number): void {
    this.index(this.byId.get(orderId), "delete");
    this.byId.delete(orderId);
  }

  private index(order: Order | undefined, change: "add" | "delete"): void {
    if (order === undefined) return;
    const { orderId, accountId, name, mail, showIds } = order;
    this.byAccount[change](accountId, orderId);
    if (hasPlain(order)) this.plainIds[change](orderId);
    if (name !== "") this.byName[change](personOf(name), orderId);
    if (mail !== "") this.byAddress[change](personOf(mail), orderId);
    for (const showId of showIds.length === 0 ? [NO_SHOW] : showIds) this.byShow[change](showId, orderId);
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
