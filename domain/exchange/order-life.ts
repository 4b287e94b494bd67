/** Status of an order, as JSON names it. */
export type OrderStatusName = "open" | "waiting" | "partlyFilled" | "filled" | "cancelled" | "expired";

/** Fields of an order that its events change. Ids, kinds and reasons are texts in JSON and numbers in messages. */
export interface LivingOrder {
  readonly status: OrderStatusName;
  readonly reason?: unknown;
  readonly priceTicks?: number | undefined;
  readonly quantityLots?: number | undefined;
  readonly executedLots: number;
  readonly remainingLots: number;
}

/** Event of the channel `exchange.orders`, with its name in JSON. */
export interface OrderEvent {
  readonly event: string;
  readonly body: { readonly orderId: unknown } & Partial<Omit<LivingOrder, "status" | "executedLots">>;
}

/**
 * Returns an order as it is after one of its events; the same object if the event changes nothing in it. Clients and the history
 * follow orders by this function, so that it uses no other module.
 *
 * @param order `undefined` if its acceptance is not known
 */
export function evolve<Order extends LivingOrder>(
  order: Order | undefined,
  { event, body }: OrderEvent,
): Order | undefined {
  const { quantityLots = 0, remainingLots = 0 } = body;
  if (event === "order-accepted") {
    const begun: LivingOrder = { ...body, status: "open", executedLots: 0, remainingLots: quantityLots };
    return { ...order, ...begun } as Order;
  }
  if (order === undefined) return undefined;
  switch (event) {
    case "order-filled": {
      const status = remainingLots === 0 ? "filled" : "partlyFilled";
      return { ...order, status, executedLots: order.executedLots + quantityLots, remainingLots };
    }
    case "order-amended":
      // A waiting market order has no price, for which this event has 0.
      return { ...order, priceTicks: body.priceTicks || order.priceTicks, quantityLots, remainingLots };
    case "order-waits":
      return { ...order, ...body, status: "waiting" };
    case "order-triggered":
      return { ...order, status: order.executedLots > 0 ? "partlyFilled" : "open" };
    case "order-cancelled":
      return { ...order, status: "cancelled", reason: body.reason };
    case "order-expired":
      return { ...order, status: "expired" };
    default:
      return order;
  }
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
 * Returns the state of an order after an event, from that event alone. From version 7 of the exchange on it is complete, except
 * after the bust of a fill whose order is closed and forgotten. Before, the acceptance or amendment of a waiting order reads as open.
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
