import type { Context } from "../../contract/context.ts";
import {
  flag,
  key,
  number,
  numbers,
  oneOf,
  since,
  StoredEntity,
  type StoredIn,
} from "../../contract/services/state/stored-entity.ts";
import { encoders, type Message, type Side } from "../exchange-messages.ts";
import { ALGO_RULES } from "../exchange-versions.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { ALGO_ORDERS_OF_ACCOUNT_MAX } from "./algo-order-messages.ts";

export const storedAlgoOrders = new StoredEntity("workedOrder", {
  workedOrderId: key,
  accountId: number,
  marketId: number,
  side: oneOf<Side>(),
  quantityLots: number,
  partCount: number,
  placedCount: number,
  /** Includes busted trades, which are not traded again. 0 for a ladder. */
  executedLots: number,
  /** Code of the last child order's rejection; 0 for none. */
  rejection: number,
  isCancelled: flag,
  /** 0 for market orders. */
  priceTicks: number,
  /** 0 for an order that is spread over time. */
  toPriceTicks: number,
  beganAtUs: number,
  /** 0 for a ladder. */
  durationUs: number,
  /** Child orders; in version 3, only those of a ladder that were open after its placement. */
  orderIds: numbers("orderId", "ordersCount"),
  bustedLots: since(ALGO_RULES, number, 0),
  /** The sender and the account's owner, as far as they could trade at the start. A TWAP ends if one no longer can. */
  principalIds: since(ALGO_RULES, numbers("principalId"), []),
});
export type AlgoOrder = StoredIn<typeof storedAlgoOrders> & {
  /** Custom fields of its child orders; snapshots have them in a part of their own. */
  customFields?: string;
};

/**
 * Algo orders: parent orders that the exchange divides into child orders, over time (TWAP) with a timer for the next
 * child, or over prices (a ladder). Cold.
 */
export class AlgoOrders {
  private readonly orders = new Map<number, AlgoOrder>();
  /** Orders of each account, the oldest first. */
  private readonly byAccount = new Map<number, readonly AlgoOrder[]>();
  private readonly partDue = new encoders.PartDue();

  constructor(
    private readonly pool: OrderPool,
    readonly max: number,
  ) {}

  get count(): number {
    return this.orders.size;
  }

  /** Number of those that cannot make room for another. Cold. */
  get runningCount(): number {
    return [...this.orders.values()].filter((order) => !this.stateOf(order).isOver).length;
  }

  get(workedOrderId: number): AlgoOrder | undefined {
    return this.orders.get(workedOrderId);
  }

  of(accountId: number): readonly AlgoOrder[] {
    return this.byAccount.get(accountId) ?? [];
  }

  /** Lists copies by number, which is their order in time. */
  all(): AlgoOrder[] {
    return Array.from(this.orders.values(), (order) => ({ ...order, orderIds: [...order.orderIds] }));
  }

  /** Makes room for one more order: it replaces the oldest one that has ended. @returns false if there is none */
  makeRoom(accountId: number): boolean {
    const isOver = (order: AlgoOrder): boolean => this.stateOf(order).isOver;
    const own = this.of(accountId);
    if (own.length >= ALGO_ORDERS_OF_ACCOUNT_MAX) return this.forget(own.find(isOver));
    return this.count < this.max || this.forget([...this.orders.values()].find(isOver));
  }

  add(order: AlgoOrder): void {
    this.orders.set(order.workedOrderId, order);
    this.byAccount.set(order.accountId, [...this.of(order.accountId), order]);
  }

  /** Plans the next child order, if there is one, and publishes the progress. */
  goOn(order: AlgoOrder, context: Context): void {
    const { beganAtUs, durationUs, partCount, placedCount, workedOrderId } = order;
    if (durationUs > 0 && !this.stateOf(order).isOver) {
      const nextAtUs = beganAtUs + Math.ceil((durationUs * placedCount) / partCount);
      this.partDue.schedule(context, nextAtUs, workedOrderId);
    }
    this.publish(order, context);
  }

  /** Lets no further child order follow. The caller cancels the open orders of a ladder. */
  end(order: AlgoOrder, context: Context): void {
    if (order.durationUs > 0) this.partDue.cancel(context, order.workedOrderId);
    order.isCancelled = true;
    this.publish(order, context);
  }

  /** Ends the orders of an account. @param marketId 0 for all markets */
  endAll(accountId: number, marketId: number, context: Context): void {
    for (const order of this.of(accountId)) {
      const isMeant = marketId === 0 || order.marketId === marketId;
      if (isMeant && !this.stateOf(order).isOver) this.end(order, context);
    }
  }

  /** Ends orders of all accounts in a market, the oldest first. @returns the number of those that still run */
  endInMarket(marketId: number, countMax: number, context: Context): number {
    const running = [...this.orders.values()].filter(
      (order) => order.marketId === marketId && !this.stateOf(order).isOver,
    );
    for (const order of running.slice(0, countMax)) this.end(order, context);
    return Math.max(0, running.length - countMax);
  }

  /** Takes a busted trade off the executed quantity of a TWAP, if the order is one of its children. */
  bust(accountId: number, orderId: number, lots: number, context: Context): void {
    const order = this.of(accountId).find(
      ({ durationUs, orderIds }) => durationUs > 0 && orderIds.includes(orderId),
    );
    if (order === undefined) return;
    order.bustedLots += lots;
    this.publish(order, context);
  }

  /** Returns the fields that clients see. */
  stateOf(order: AlgoOrder): Omit<Message<"WorkedOrderState">, "accountId"> {
    const { durationUs, executedLots, isCancelled, partCount, placedCount, priceTicks, toPriceTicks } = order;
    const isLadder = durationUs === 0;
    const leftLots = isLadder ? this.openLotsOf(order) : order.quantityLots - executedLots;
    const isOver = isCancelled || leftLots === 0 || (!isLadder && placedCount === partCount);
    return {
      ...order,
      isOver,
      remainingLots: isOver ? 0 : leftLots,
      executedLots: isLadder ? undefined : executedLots - order.bustedLots,
      priceTicks: priceTicks || undefined,
      toPriceTicks: toPriceTicks || undefined,
      durationUs: durationUs || undefined,
    };
  }

  private openLotsOf({ orderIds }: AlgoOrder): number {
    return orderIds.reduce((sum, orderId) => sum + (this.pool.byId(orderId)?.openLots ?? 0), 0);
  }

  private publish(order: AlgoOrder, context: Context): void {
    const { accountId } = order;
    new encoders.WorkedOrderChanged().publish(context).set({ accountId, ...this.stateOf(order) });
  }

  private forget(order: AlgoOrder | undefined): boolean {
    if (order === undefined) return false;
    const { accountId, workedOrderId } = order;
    this.orders.delete(workedOrderId);
    const others = this.of(accountId).filter((each) => each !== order);
    if (others.length > 0) this.byAccount.set(accountId, others);
    else this.byAccount.delete(accountId);
    return true;
  }
}
