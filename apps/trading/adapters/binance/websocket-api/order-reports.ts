import { evolve } from "@lockstep/domain/exchange/order-life";
import type { Principal } from "@lockstep/gateway/access/authenticator";
import type { OrderEvent } from "../account/account-events.ts";
import type { Exchange } from "../exchange.ts";
import { bustedFillsOf, withoutFill } from "../markets/standing-executions.ts";
import type { OrderList } from "../orders/listed-orders.ts";
import { isOpen } from "../orders/order-form.ts";
import { listBody } from "../orders/order-list-queries.ts";
import type { EventOf } from "../streams/channel-feed.ts";
import { toEventId } from "../orders/order-ids.ts";
import {
  type Execution,
  executionOf,
  executionReport,
  type PreventedMatch,
  preventionOf,
  type TrackedOrder,
} from "./execution-report.ts";

interface ReportedList {
  /** Ids of the list's orders that were reported. */
  readonly reported: Set<string>;
  /** True if the client was informed that the list is placed. */
  isTold: boolean;
}

/** Creates `executionReport` and `listStatus` from the events of an account's orders. */
export class OrderReports {
  readonly #exchange: Exchange;
  readonly #accountId: number;
  readonly #send: (event: object) => void;
  /** Open orders. */
  readonly #orders = new Map<string, TrackedOrder>();
  /** A new order that waits. It is reported with its next event, which has its conditions in every version. */
  #unreportedId: string | undefined;
  /** The last prevented match of each open order. The event of an order's end follows at once. */
  readonly #matches = new Map<string, PreventedMatch>();
  /** Busts that the orders lacked from the beginning, by order and trade. The history may be ahead of their events. */
  readonly #earlierBusts = new Set<string>();
  /** Lists with open orders, by id. */
  readonly #lists = new Map<number, ReportedList>();

  constructor(exchange: Exchange, accountId: number, send: (event: object) => void) {
    this.#exchange = exchange;
    this.#accountId = accountId;
    this.#send = send;
  }

  /** @param orders all open orders, as the exchange has them: with their busted fills */
  async begin(orders: readonly TrackedOrder[], principal: Principal): Promise<void> {
    for (const order of orders) {
      const busted = await bustedFillsOf(this.#exchange, principal, this.#accountId, order);
      for (const { tradeId } of busted) this.#earlierBusts.add(`${order.orderId} ${tradeId}`);
      this.#orders.set(order.orderId, busted.reduce<TrackedOrder>(withoutFill, order));
      const { orderListId } = order;
      if (orderListId !== undefined) this.#lists.set(orderListId, { reported: new Set(), isTold: true });
    }
  }

  /** Reports an event that is newer than the open orders of `begin`. */
  async tell(event: EventOf<"exchange.orders">): Promise<void> {
    const { orderId } = event.body;
    if (event.event === "fill-busted" && this.#earlierBusts.delete(`${orderId} ${event.body.tradeId}`)) {
      return;
    }
    if (event.event === "self-trade-prevented") return this.#reportMatch(event);
    // The prevented match has reported it, unless that was with another account of the group.
    if (event.event === "order-amended" && event.body.reason === "selfTrade" && this.#matches.has(orderId)) {
      return;
    }
    const { clientOrderIds, cancelIds } = this.#exchange;
    const numbered: OrderEvent["body"] & { readonly clientOrderId?: string } = event.body;
    const [body] = await clientOrderIds.named(this.#accountId, [numbered]);
    const execution = this.#follow({ ...event, body } as EventOf<"exchange.orders">);
    if (execution === undefined) return;
    const cancelId = cancelIds.get(orderId);
    const match = this.#matches.get(orderId);
    const known = {
      ...(cancelId === undefined ? {} : { cancelId }),
      ...(match === undefined ? {} : { match }),
    };
    await this.#report({ ...execution, ...known }, event);
    if (execution.order.status === "filled") await this.#reportFollowers(orderId, event);
    const list = clientOrderIds.lists.listOf(orderId);
    if (list !== undefined) await this.#reportList(list, orderId);
  }

  /** @returns undefined if the event has no report */
  #follow(event: EventOf<"exchange.orders">): Execution | undefined {
    const { orderId } = event.body;
    const order = evolve(this.#orders.get(orderId), event);
    if (order === undefined) return undefined;
    if (order.status !== "waiting" || event.event === "order-amended" || event.event === "fill-busted") {
      return executionOf(event, order);
    }
    this.#orders.set(orderId, order);
    const isNew = this.#unreportedId === orderId;
    this.#unreportedId = event.event === "order-accepted" ? orderId : undefined;
    return isNew ? { order, type: "NEW" } : undefined;
  }

  async #report(execution: Execution, { position, step }: EventOf<"exchange.orders">): Promise<void> {
    const { order } = execution;
    const { orderId, marketId } = order;
    const isPending = this.#isPending(order);
    const told = { ...order, isPending };
    if (isOpen(order.status)) this.#orders.set(orderId, told);
    else {
      this.#orders.delete(orderId);
      this.#matches.delete(orderId);
    }
    const symbols = await this.#exchange.symbols();
    const place = { symbol: symbols.nameOf(marketId), market: symbols.byId(marketId), position, step };
    this.#send(executionReport({ ...execution, order: told }, place, this.#exchange.nowMs()));
  }

  /** Reports the orders that a prevented match has only reduced. Others have an event for their end. */
  async #reportMatch(event: EventOf<"exchange.orders"> & { event: "self-trade-prevented" }): Promise<void> {
    const { orderId, restingOrderId, remainingLots, restingRemainingLots, ...terms } = event.body;
    const isPartial = this.#orders.get(orderId)?.selfTradePrevention === "decrement";
    for (const [id, otherOrderId, leftLots] of [
      [orderId, restingOrderId, remainingLots],
      [restingOrderId, orderId, restingRemainingLots],
    ] as const) {
      const order = this.#orders.get(id);
      if (order === undefined) continue;
      const match = { ...terms, matchId: toEventId(event), otherOrderId };
      this.#matches.set(id, match);
      if (!isPartial || leftLots === 0) continue;
      await this.#report({ ...preventionOf(order, terms.quantityLots), match }, event);
    }
  }

  #isPending({ orderId, status, trigger }: TrackedOrder): boolean {
    if (status !== "waiting") return false;
    const { lists } = this.#exchange.clientOrderIds;
    return trigger === undefined || this.#orders.has(lists.workingOrderOf(orderId) ?? "");
  }

  /** Reports orders that now wait for a price, because the exchange has no event for that. */
  async #reportFollowers(filledId: string, event: EventOf<"exchange.orders">): Promise<void> {
    const { lists } = this.#exchange.clientOrderIds;
    for (const order of this.#orders.values()) {
      const isNext = order.isPending === true && lists.workingOrderOf(order.orderId) === filledId;
      if (isNext && order.trigger !== undefined) await this.#report({ order, type: "NEW" }, event);
    }
  }

  /** Reports a list when its last order is placed, and when none of its orders is open any more. */
  async #reportList(list: OrderList, orderId: string): Promise<void> {
    const { orderListId, orders } = list;
    const known = this.#lists.getOrInsertComputed(orderListId, () => ({
      reported: new Set(),
      isTold: false,
    }));
    known.reported.add(orderId);
    if (!known.isTold) {
      if (known.reported.size < orders.length) return;
      known.isTold = true;
      await this.#sendList(list, true);
    }
    if (orders.some((order) => order !== undefined && this.#orders.has(order.orderId))) return;
    this.#lists.delete(orderListId);
    await this.#sendList(list, false);
  }

  async #sendList(list: OrderList, isOpen: boolean): Promise<void> {
    const body = await listBody(this.#exchange, this.#accountId, list, isOpen);
    const E = Math.floor(this.#exchange.nowMs());
    this.#send({
      e: "listStatus",
      E,
      s: body.symbol,
      g: body.orderListId,
      c: body.contingencyType,
      l: body.listStatusType,
      L: body.listOrderStatus,
      r: "NONE",
      C: body.listClientOrderId,
      T: E,
      O: body.orders.map(({ symbol, orderId, clientOrderId }) => ({
        s: symbol,
        i: orderId,
        c: clientOrderId,
      })),
    });
  }
}
