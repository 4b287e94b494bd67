import type { exchange } from "@lockstep/trading/client";

export type ContingencyType = "OCO" | "OTO";
export type ListedOrder = Pick<exchange.OrderNoted, "orderId" | "marketId" | "clientOrderId">;

/** A list of orders that were placed together. */
export interface OrderList {
  /** Ids grow with time. */
  readonly orderListId: number;
  readonly contingencyType: ContingencyType;
  /** The client's id of the list. */
  readonly listClientOrderId: string;
  /** Orders in the sequence of the request; undefined before an order is placed, and after its refusal. */
  readonly orders: (ListedOrder | undefined)[];
}

/**
 * Ids begin with the milliseconds since this year, because some clients take numbers of more than 15 digits for text.
 */
const BEGIN_MS = Date.UTC(2020);
const IDS_OF_MS = 1_000;
/** Number of lists that an account keeps; the oldest are dropped. */
export const LISTS_MAX = 10_000;
const NOTE = /^(OCO|OTO) (\d{1,16}) (\d)\/(\d) (\S+)$/;

export const isWhole = ({ orders }: OrderList): boolean => !orders.includes(undefined);

export const timeOfList = ({ orderListId }: Pick<OrderList, "orderListId">): number =>
  BEGIN_MS + Math.floor(orderListId / IDS_OF_MS);

/** Formats the note that each order of a list has in the log. The notes are the only record of the list. */
export const noteOf = (
  { contingencyType, orderListId, listClientOrderId, orders }: OrderList,
  place: number,
): string => `${contingencyType} ${orderListId} ${place}/${orders.length} ${listClientOrderId}`;

/** Order lists that this node knows. */
export class ListedOrders {
  readonly #accounts = new Map<number, Map<number, OrderList>>();
  readonly #byOrder = new Map<string, OrderList>();
  readonly #lastDroppedIds = new Map<number, number>();
  #lastId = 0;

  constructor(private readonly onDropped: (list: OrderList) => void = () => {}) {}

  begin(
    contingencyType: ContingencyType,
    listClientOrderId: string,
    orderCount: number,
    nowMs: number,
  ): OrderList {
    // The random part avoids equal ids of lists that two nodes begin in the same millisecond.
    const random = Math.floor(Math.random() * IDS_OF_MS);
    this.#lastId = Math.max(this.#lastId + 1, (Math.floor(nowMs) - BEGIN_MS) * IDS_OF_MS + random);
    const orderListId = this.#lastId;
    return { orderListId, contingencyType, listClientOrderId, orders: noneOf(orderCount) };
  }

  /** Adds an order to its list; repeating an event changes nothing. */
  add({ accountId, orderId, marketId, clientOrderId, note }: exchange.OrderNoted): void {
    const match = NOTE.exec(note);
    if (match === null) return; // Another program wrote the note.
    const [, contingencyType, id, place, orderCount, listClientOrderId] = match as unknown as string[];
    const orderListId = Number(id);
    const lists = this.of(accountId);
    let list = lists.get(orderListId);
    if (list === undefined) {
      list = {
        orderListId,
        contingencyType: contingencyType as ContingencyType,
        listClientOrderId: listClientOrderId!,
        orders: noneOf(Number(orderCount)),
      };
      lists.set(orderListId, list);
      this.#forgetOldest(accountId);
    }
    const order = { orderId, marketId };
    list.orders[Number(place)] = clientOrderId === undefined ? order : { ...order, clientOrderId };
    this.#byOrder.set(orderId, list);
  }

  /** Returns an account's lists by id. */
  of(accountId: number): Map<number, OrderList> {
    const lists = this.#accounts.getOrInsertComputed(accountId, () => new Map());
    return lists;
  }

  /** Returns the highest id of the account's dropped lists; 0 if there is none. */
  lastDroppedId(accountId: number): number {
    return this.#lastDroppedIds.get(accountId) ?? 0;
  }

  /** Keeps a dropped list again, as the newest. */
  restore(accountId: number, list: OrderList): void {
    this.of(accountId).set(list.orderListId, list);
    for (const order of list.orders) this.#byOrder.set(order!.orderId, list);
    this.#forgetOldest(accountId);
  }

  /** @returns undefined for an order without a list */
  listOf(orderId: string): OrderList | undefined {
    return this.#byOrder.get(orderId);
  }

  /** @returns the order that must be filled before this one becomes active; undefined if there is none */
  workingOrderOf(orderId: string): string | undefined {
    const list = this.#byOrder.get(orderId);
    if (list?.contingencyType !== "OTO") return undefined;
    const [working] = list.orders;
    return working?.orderId === orderId ? undefined : working?.orderId;
  }

  clear(): void {
    this.#accounts.clear();
    this.#byOrder.clear();
    this.#lastDroppedIds.clear();
  }

  #forgetOldest(accountId: number): void {
    const lists = this.of(accountId);
    if (lists.size <= LISTS_MAX) return;
    const [oldest] = lists.values();
    lists.delete(oldest!.orderListId);
    for (const order of oldest!.orders) this.#byOrder.delete(order?.orderId ?? "");
    this.#lastDroppedIds.set(accountId, Math.max(this.lastDroppedId(accountId), oldest!.orderListId));
    this.onDropped(oldest!);
  }
}

const noneOf = (count: number): undefined[] => Array.from({ length: count });
