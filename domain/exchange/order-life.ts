// How events change an order. Clients, the feed, the protocol adapters and the history all follow orders by `evolve`.
// Browsers load it first, so it imports nothing.

/** Status of an order, as JSON names it. */
export type OrderStatusName = "open" | "waiting" | "partlyFilled" | "filled" | "cancelled" | "expired";

/** An order as its events tell it, beside its terms. Ids, kinds and reasons are texts in JSON and numbers in messages. */
export interface LivingOrder {
  readonly status: OrderStatusName;
  readonly reason?: unknown;
  readonly priceTicks?: number | undefined;
  readonly quantityLots?: number | undefined;
  readonly executedLots: number;
  readonly remainingLots: number;
  /** Sums of its fills. */
  readonly quoteAmount?: number | undefined;
  readonly feeAmount?: number | undefined;
  readonly placedAtUs?: number | undefined;
}

/** Event of the channel `exchange.orders`, with its name in JSON. */
export interface OrderEvent {
  readonly event: string;
  readonly timeUs?: number | undefined;
  readonly body: { readonly orderId?: unknown; readonly status?: unknown } & Partial<
    Omit<LivingOrder, "status">
  >;
}

/** Terms that an order can lose while it is open. */
export const PASSING_TERMS: readonly string[] = ["triggerPriceTicks", "triggerSide"];
/** Members of an event that describe it, or that `evolve` derives. All others are terms, a fork's too. */
const NO_TERMS: ReadonlySet<string> = new Set(
  "accountId marketId orderId clientOrderId clientOrderName status reason keptPriority executedLots".split(
    " ",
  ),
);

/**
 * Returns an order as it is after one of its events; the same object if the event changes nothing in it. Members that the
 * caller has added stay.
 *
 * @param order `undefined` if its acceptance is not known
 */
export function evolve<Order extends LivingOrder>(
  order: Order | undefined,
  { event, body, timeUs }: OrderEvent,
): Order | undefined {
  const { quantityLots = 0, remainingLots = 0 } = body;
  if (event === "order-accepted") {
    return changed(order, body, {
      status: body.status === undefined ? "open" : "waiting",
      executedLots: 0,
      remainingLots: quantityLots,
      quoteAmount: 0,
      feeAmount: 0,
      placedAtUs: timeUs,
    });
  }
  if (order === undefined) return undefined;
  switch (event) {
    case "order-filled":
      return changed(order, {
        status: remainingLots === 0 ? "filled" : "partlyFilled",
        executedLots: order.executedLots + quantityLots,
        remainingLots,
        quoteAmount: (order.quoteAmount ?? 0) + (body.quoteAmount ?? 0),
        feeAmount: (order.feeAmount ?? 0) + (body.feeAmount ?? 0),
      });
    case "order-amended":
      return withTerms(changed(order), body, passingIn(body));
    case "order-waits":
      return withTerms(changed(order, { status: "waiting" }), body, PASSING_TERMS);
    case "order-triggered":
      return withTerms(changed(order, { status: activeStatus(order.executedLots) }), body, passingIn(body));
    case "order-trailed":
      return withTerms(changed(order), body, ["triggerPriceTicks"]);
    case "order-cancelled":
      return changed(order, { status: "cancelled", reason: body.reason });
    case "order-expired":
      return changed(order, { status: "expired" });
    default:
      return order;
  }
}

/** Copies an order. After a spread with further members, V8 would give each copy a shape of its own. */
function changed<Order>(order: Order | undefined, ...changes: readonly object[]): Order {
  return Object.assign({}, order, ...changes) as Order;
}

/** From version 9 on, an amendment and a trigger have all terms that can change, and all quantities. */
function passingIn({ quantityLots, executedLots }: OrderEvent["body"]): readonly string[] {
  return quantityLots === undefined || executedLots === undefined ? [] : PASSING_TERMS;
}

/** Gives a copy of an order the terms of an event. @param passing terms that the order has lost if the event lacks them */
function withTerms<Order>(copy: Order, body: OrderEvent["body"], passing: readonly string[]): Order {
  const members = copy as Record<string, unknown>;
  for (const name of passing) if ((body as Record<string, unknown>)[name] === undefined) delete members[name];
  for (const [name, value] of Object.entries(body)) {
    // Two events have 0 in place of a price that the order does not have.
    const isAbsent =
      value === undefined || (value === 0 && (name === "priceTicks" || name === "triggerPriceTicks"));
    if (!isAbsent && !NO_TERMS.has(name)) members[name] = value;
  }
  return copy;
}

/** What a single event tells about its order. A member is undefined if the event is too old to tell it. */
export interface OrderProgress {
  readonly status?: OrderStatusName | undefined;
  readonly executedLots?: number | undefined;
  /** 0 once the order is closed. */
  readonly remainingLots?: number | undefined;
}

/** Event of the channel `exchange.orders` in JSON, with the members that tell the state of its order. */
export interface StatedEvent {
  readonly event: string;
  readonly body: OrderProgress & {
    readonly orderId?: unknown;
    readonly quantityLots?: number | undefined;
    readonly openLots?: number | undefined;
  };
}

/**
 * Returns the state of an order after an event, from that event alone. It is complete, except after the bust of a fill whose order
 * is closed and forgotten. Before version 7, the acceptance or amendment of a waiting order reads as open.
 */
export function stateAfter({ event, body }: StatedEvent): OrderProgress {
  const { executedLots, quantityLots = 0, remainingLots, status } = body;
  switch (event) {
    case "order-accepted":
      return { status: status ?? "open", executedLots: 0, remainingLots: quantityLots };
    case "order-filled":
      return { status: remainingLots === 0 ? "filled" : "partlyFilled", executedLots, remainingLots };
    case "order-amended": {
      const executed = quantityLots - (remainingLots ?? 0);
      return { status: status ?? activeStatus(executed), executedLots: executed, remainingLots };
    }
    case "order-waits":
    case "order-trailed":
      return { status: "waiting", executedLots, remainingLots };
    case "order-triggered":
    case "order-rejected":
      return { status: activeStatus(executedLots), executedLots, remainingLots };
    case "self-trade-prevented":
      // Its `remainingLots` anticipates the amendment or cancellation that follows.
      return { status: activeStatus(executedLots), executedLots, remainingLots: body.openLots };
    case "order-cancelled":
      return { status: "cancelled", executedLots, remainingLots: 0 };
    case "order-expired":
      return { status: "expired", executedLots, remainingLots: 0 };
    default:
      return { status, executedLots, remainingLots };
  }
}

/** Returns the status of an order that neither waits nor is closed. */
function activeStatus(executedLots: number | undefined): OrderStatusName | undefined {
  if (executedLots === undefined) return undefined;
  return executedLots > 0 ? "partlyFilled" : "open";
}

export function isClosed({ status }: LivingOrder): boolean {
  return status === "filled" || status === "cancelled" || status === "expired";
}
