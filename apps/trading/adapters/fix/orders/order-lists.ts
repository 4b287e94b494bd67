import { orderNumberOf } from "@lockstep/trading/adapters/order-numbers";
import { RecentValues } from "@lockstep/trading/adapters/recent-values";
import { isClosed } from "@lockstep/domain/exchange/order-life";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, Fields } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType, OrdStatus } from "../dictionary/values.ts";
import type { SessionOutbox } from "../session/outbox.ts";
import type { OrderReference } from "./order-terms.ts";
import type { Refusal } from "./refusals.ts";
import { averagePrice, ordStatusOf, type ReportedOrder } from "./reported-order.ts";

/** Orders that a client has placed together. */
interface OrderList {
  /** Client ids of the orders without a report. */
  readonly unreported: Set<string>;
  /** Reported orders by the exchange's ids. */
  readonly orders: Map<string, ReportedOrder>;
}

/** Values of ListStatusType and ListOrderStatus. */
const RESPONSE = "2";
const STARTED = "4";
const ALL_DONE = "5";
const EXECUTING = "3";
const DONE = "6";
const REJECTED = "7";

/** Orders of the longest list. */
const ORDERS_MAX = 3;
const LISTS_KNOWN_MIN = 1_000;

/** Lists of a session. Reports of the orders carry the list's id, from which the next gateway restores the lists. */
export class OrderLists {
  readonly #outbox: SessionOutbox;
  readonly #nowMs: () => number;
  readonly #lists = new RecentValues<OrderList>(LISTS_KNOWN_MIN);
  /** Ids of lists by their orders' first client ids. */
  readonly #listIds = new RecentValues<string>(3 * LISTS_KNOWN_MIN);

  constructor(outbox: SessionOutbox, nowMs: () => number) {
    this.#outbox = outbox;
    this.#nowMs = nowMs;
  }

  /** Notes a list before its orders are sent, so that their reports name it. */
  begin(listId: string, clientIds: readonly string[]): void {
    const { orders, unreported } = this.#listOf(listId);
    const reported = new Set([...orders.values()].map(({ clientId }) => clientId));
    for (const clientId of clientIds) {
      this.#listIds.set(clientId, listId);
      if (!reported.has(clientId)) unreported.add(clientId);
    }
  }

  /** Expects no reports of orders that the exchange has refused. */
  forget(listId: string, refused: readonly Fields[]): void {
    for (const order of refused) this.#listOf(listId).unreported.delete(order.get(Tag.ClOrdID)!);
  }

  /** Returns the id of the list that has an order; undefined if none has it. */
  idOf(clientId: string | undefined): string | undefined {
    return clientId === undefined ? undefined : this.#listIds.get(clientId);
  }

  isKnown(listId: string): boolean {
    return this.#lists.get(listId) !== undefined;
  }

  /** Names the orders of a list that may be open. */
  openOrders(listId: string): OrderReference[] {
    const { orders, unreported } = this.#listOf(listId);
    const open = [...orders.values()].filter((order) => !isClosed(order));
    return [
      ...open.map(({ orderId }) => ({ orderId })),
      ...Array.from(unreported, (clientId) => ({ clientOrderId: orderNumberOf(clientId) })),
    ];
  }

  /** Takes the state of an order that another gateway has reported. */
  restore(order: ReportedOrder): void {
    const { clientId, listId, orderId } = order;
    if (listId === undefined) return;
    this.#listOf(listId).orders.set(orderId, order);
    if (clientId !== undefined) this.#listIds.set(clientId, listId);
  }

  /** Takes the state of an order that was just reported. Sends the list's when all orders are placed, or closed. */
  note(order: ReportedOrder): void {
    const { clientId, listId, orderId } = order;
    if (listId === undefined) return;
    const { orders, unreported } = this.#listOf(listId);
    const before = orders.get(orderId);
    orders.set(orderId, order);
    const isNew = unreported.delete(clientId ?? "");
    if (isNew && unreported.size === 0) this.#send(listId, STARTED);
    const hasEnded = isClosed(order) && before !== undefined && !isClosed(before);
    if (hasEnded && this.openOrders(listId).length === 0) this.#send(listId, ALL_DONE);
  }

  /** Sends the present state of a list. */
  tell(listId: string): void {
    this.#send(listId, RESPONSE);
  }

  /** Reports that a list was refused. @param orders as the client has sent them */
  refuse(listId: string, orders: readonly Fields[], { reason, text }: Refusal): void {
    const entries = orders.slice(0, ORDERS_MAX).map((order): Field[] => [
      [Tag.ClOrdID, order.get(Tag.ClOrdID)!],
      [Tag.CumQty, "0"],
      [Tag.OrdStatus, OrdStatus.Rejected],
      [Tag.LeavesQty, "0"],
      [Tag.CxlQty, "0"],
      [Tag.AvgPx, "0"],
      [Tag.OrdRejReason, String(reason)],
    ]);
    this.#write(listId, RESPONSE, REJECTED, entries, [[Tag.ListStatusText, text]]);
  }

  #listOf(listId: string): OrderList {
    const known = this.#lists.get(listId);
    if (known !== undefined) return known;
    const list = { unreported: new Set<string>(), orders: new Map<string, ReportedOrder>() };
    this.#lists.set(listId, list);
    return list;
  }

  #send(listId: string, type: string): void {
    const status = this.openOrders(listId).length === 0 ? DONE : EXECUTING;
    const orders = [...this.#listOf(listId).orders.values()];
    this.#write(listId, type, status, orders.map(stateFields));
  }

  #write(
    listId: string,
    type: string,
    status: string,
    entries: readonly Field[][],
    more: readonly Field[] = [],
  ): void {
    this.#outbox.send(
      MsgType.ListStatus,
      [
        [Tag.ListID, listId],
        [Tag.ListStatusType, type],
        [Tag.NoRpts, "1"],
        [Tag.ListOrderStatus, status],
        [Tag.RptSeq, "1"],
        ...more,
        [Tag.TransactTime, writeTime(this.#nowMs())],
        [Tag.TotNoOrders, String(entries.length)],
        [Tag.NoOrders, String(entries.length)],
        ...entries.flat(),
      ],
      {},
    );
  }
}

/** Describes an order as an entry of ListStatus. */
function stateFields(order: ReportedOrder): Field[] {
  const { clientId, executedLots, market, orderId, quantityLots, remainingLots } = order;
  const cancelledLots = quantityLots - executedLots - (isClosed(order) ? 0 : remainingLots);
  return [
    [Tag.ClOrdID, clientId ?? orderId],
    [Tag.CumQty, market.quantity(executedLots)],
    [Tag.OrdStatus, ordStatusOf(order)],
    [Tag.LeavesQty, market.quantity(isClosed(order) ? 0 : remainingLots)],
    [Tag.CxlQty, market.quantity(Math.max(0, cancelledLots))],
    [Tag.AvgPx, averagePrice(order)],
  ];
}
