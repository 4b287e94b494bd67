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
      return { ...order, status: "open" };
    case "order-cancelled":
      return { ...order, status: "cancelled", reason: body.reason };
    case "order-expired":
      return { ...order, status: "expired" };
    default:
      return order;
  }
}

export function isClosed({ status }: LivingOrder): boolean {
  return status === "filled" || status === "cancelled" || status === "expired";
}
