import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";
import type { Message } from "../../contract/test/scenario.ts";
import { camel, kebab } from "../../contract/wire/schema/names.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { OrderStatus } from "../exchange-messages.ts";
import {
  evolve,
  isClosed,
  type LivingOrder,
  type OrderEvent,
  type StatedEvent,
  stateAfter,
} from "../order-life.ts";

type Followed = LivingOrder & {
  readonly accountId: number;
  readonly clientOrderId?: number;
  readonly clientOrderName?: string;
};

const events: Readonly<Record<string, { readonly channel: string }>> = exchangeContract.events;
const STATUS_NAMES = new Map<unknown, string>(
  Object.entries(OrderStatus).map(([name, value]) => [value, camel(name)]),
);

/** Follows all orders by their events, and checks that each event alone, and every query, tells the same. */
export class OrderFollower {
  private readonly orders = new Map<number, Followed>();
  private readonly openIds = new Set<number>();

  /** @param ask answers a query of an operator */
  constructor(private readonly ask: (name: string, fields: object) => Message) {}

  /** Takes the events of one command, or of timers. */
  follow(published: readonly Message[]): void {
    const ofOrders = published.filter(({ template }) => events[template]!.channel === "orders");
    for (const [nth, event] of ofOrders.entries()) this.take(event, ofOrders[nth + 1]);
    for (const orderId of new Set(ofOrders.map((event) => event["orderId"] as number))) {
      const state = this.ask("Order", { accountId: this.orders.get(orderId)!.accountId, orderId });
      if (state.template !== "Rejected") this.compare(state);
    }
  }

  /** Checks the orders that have had no event, too. */
  compareOpenOrders(accountIds: readonly number[]): void {
    const open = accountIds.flatMap(
      (accountId) => this.ask("OpenOrders", { accountId })["orders"] as Message[],
    );
    for (const state of open) this.compare(state);
    same(open.length, this.openIds.size);
  }

  private take({ template, ...fields }: Message, next: Message | undefined): void {
    const orderId = fields["orderId"] as number;
    const body = { ...fields, status: STATUS_NAMES.get(fields["status"]) };
    const event = { event: kebab(template), body } as OrderEvent & StatedEvent;
    const before = this.orders.get(orderId);
    if (before !== undefined && isClosed(before)) same(template, "FillBusted");
    const order = evolve(before, event)!;
    this.orders.set(orderId, order);
    if (isClosed(order)) this.openIds.delete(orderId);
    else this.openIds.add(orderId);

    const stated = stateAfter(event);
    if (template === "FillBusted" && stated.status === undefined) return same(isClosed(order), true);
    // `evolve` learns from the next event that a new order waits.
    const status =
      template === "OrderAccepted" && next?.template === "OrderWaits" && next["orderId"] === orderId
        ? "waiting"
        : order.status;
    same(stated, { status, executedLots: order.executedLots, remainingLots: remainingOf(order) });
    const { clientOrderId, clientOrderName } = before ?? order;
    same([fields["clientOrderId"], fields["clientOrderName"]], [clientOrderId, clientOrderName]);
    if (!isClosed(order) || status === "filled") {
      same(order.executedLots + remainingOf(order), order.quantityLots);
    }
  }

  private compare(state: Message): void {
    const order = this.orders.get(state["orderId"] as number)!;
    const { quantityLots, executedLots, remainingLots, clientOrderName } = state;
    same(
      [STATUS_NAMES.get(state["status"]), quantityLots, executedLots, remainingLots, clientOrderName],
      [order.status, order.quantityLots, order.executedLots, remainingOf(order), order.clientOrderName],
    );
  }
}

const remainingOf = (order: LivingOrder): number => (isClosed(order) ? 0 : order.remainingLots);

/** Compares like `expect(real).toEqual(expected)`, which is too slow for a hundred comparisons for each command. */
export function same(real: unknown, expected: unknown, complaint?: string): void {
  if (!isDeepStrictEqual(real, expected)) expect(real, complaint).toEqual(expected);
}
