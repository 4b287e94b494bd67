import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";
import type { Message } from "../../contract/test/scenario.ts";
import { camel, kebab } from "../../contract/wire/schema/names.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { OrderStatus } from "../exchange-messages.ts";
import { WHOLE_TERMS } from "../exchange-versions.ts";
import {
  evolve,
  isClosed,
  type LivingOrder,
  type OrderEvent,
  type StatedEvent,
  stateAfter,
} from "../order-life.ts";

type Followed = LivingOrder & {
  readonly [name: string]: unknown;
  readonly accountId: number;
  readonly clientOrderId?: number;
  readonly clientOrderName?: string;
};

const events: Readonly<Record<string, { readonly channel: string }>> = exchangeContract.events;
const STATUS_NAMES = new Map<unknown, string>(
  Object.entries(OrderStatus).map(([name, value]) => [value, camel(name)]),
);
/** The hold belongs to the account's balances, and the scenario's events have no time. */
const TERM_NAMES = Object.keys(exchangeContract.replies.OrderState.fields).filter(
  (name) => !["status", "heldAmount", "placedAtUs"].includes(name),
);
const TRAIL_DELAY_US_MAX = 250_000;

/** Follows all orders by their events, and checks that each event alone, and every query, tells the same. */
export class OrderFollower {
  private readonly orders = new Map<number, Followed>();
  private readonly openIds = new Set<number>();

  /** Time since which a trailing order's trigger has been ahead of its events. */
  private readonly aheadSinceUs = new Map<number, number>();

  /** @param ask answers a query of an operator */
  constructor(
    private readonly ask: (name: string, fields: object) => Message,
    private readonly nowUs: () => number,
    private readonly version: number,
  ) {}

  /** Takes the events of one command, or of timers. */
  follow(published: readonly Message[]): void {
    const ofOrders = published.filter(({ template }) => events[template]!.channel === "orders");
    for (const event of ofOrders) this.take(event);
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

  private take({ template, ...fields }: Message): void {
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
    const { status } = order;
    if (template === "OrderTrailed") this.aheadSinceUs.delete(orderId);
    if (fields["executedAmount"] !== undefined) same(fields["executedAmount"], order.quoteAmount);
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
    if (!isClosed(order) && this.version >= WHOLE_TERMS) this.compareTerms(state, order);
  }

  /** Takes the names from the reply's definition, so that a term without an event is found. */
  private compareTerms(state: Message, order: Followed): void {
    const orderId = state["orderId"] as number;
    const differing = TERM_NAMES.filter((name) => state[name] !== order[name]);
    if (state["trailingTicks"] !== undefined && differing.includes("triggerPriceTicks")) {
      const sinceUs = this.aheadSinceUs.getOrInsert(orderId, this.nowUs());
      if (this.nowUs() - sinceUs <= TRAIL_DELAY_US_MAX) {
        differing.splice(differing.indexOf("triggerPriceTicks"), 1);
      }
    } else this.aheadSinceUs.delete(orderId);
    const termsOf = (source: Readonly<Record<string, unknown>>): unknown[] =>
      differing.map((name) => [name, source[name]]);
    same(termsOf(order), termsOf(state), "the events of an order tell other terms than its state");
  }
}

const remainingOf = (order: LivingOrder): number => (isClosed(order) ? 0 : order.remainingLots);

/** Compares like `expect(real).toEqual(expected)`, which is too slow for a hundred comparisons for each command. */
export function same(real: unknown, expected: unknown, complaint?: string): void {
  if (!isDeepStrictEqual(real, expected)) expect(real, complaint).toEqual(expected);
}
