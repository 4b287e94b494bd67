import type { ChannelEvents, EventCursor, KeptEvent } from "../../contract/projection.ts";
import { pascal } from "../../contract/wire/schema/names.ts";
import { type CancelReason, decoders, type Message, OrderStatus } from "../exchange-messages.ts";
import { evolve, isClosed, type LivingOrder, type OrderEvent } from "../order-life.ts";

type Terms = Omit<Message<"OrderAccepted"> & Message<"OrderWaits">, "orderId" | keyof LivingOrder>;

/** An order as its events tell it. Terms are absent if the events that were read do not have them. */
interface Followed extends LivingOrder, Partial<Terms> {
  readonly orderId: number;
  readonly reason?: CancelReason;
  placedAtUs?: number;
  quoteAmount: number;
  feeAmount: number;
  changedAtUs: number;
  /** Position of the last change. No order outlives a change of its market's units. */
  position: number;
}
export type FollowedOrder = Omit<Followed, "status"> & { readonly status: OrderStatus };

const NOTHING = {
  executedLots: 0,
  remainingLots: 0,
  quoteAmount: 0,
  feeAmount: 0,
  changedAtUs: 0,
  position: 0,
};

const KINDS = new Map(
  (
    [
      ["order-accepted", decoders.OrderAccepted],
      ["order-filled", decoders.OrderFilled],
      ["order-amended", decoders.OrderAmended],
      ["order-waits", decoders.OrderWaits],
      ["order-triggered", decoders.OrderTriggered],
      ["order-cancelled", decoders.OrderCancelled],
      ["order-expired", decoders.OrderExpired],
    ] as const
  ).map(([event, Decoder]) => [Decoder.templateId, { event, decoder: new Decoder() }]),
);

/** Place of the version in a message header; before version 2, the first event of an order lacks some terms. */
const VERSION_AT = 6;

/**
 * Reads the events of an account forwards, and follows some of its orders until all are closed.
 *
 * @param from first event that is read
 * @param eventsMax bound on the events that are read
 * @returns the orders in the sequence of `orderIds`
 */
export function followOrders(
  events: ChannelEvents,
  accountId: number,
  orderIds: readonly number[],
  from: EventCursor,
  eventsMax: number,
): FollowedOrder[] {
  const orders = new Map<number, Followed>(
    orderIds.map((orderId) => [orderId, { orderId, status: "open", ...NOTHING }]),
  );
  const open = new Set(orderIds);
  let readCount = 0;
  for (const event of events.oldest(accountId, { position: from.position, step: from.step - 1 })) {
    if (open.size === 0 || readCount++ === eventsMax) break;
    const kind = KINDS.get(event.templateId);
    const orderId = kind?.decoder.wrap(event.view, event.offset).orderId ?? 0;
    if (kind === undefined || !open.has(orderId)) continue;
    const told = { event: kind.event, body: kind.decoder.toObject() } as OrderEvent;
    const order = after(orders.get(orderId)!, told, event);
    orders.set(orderId, order);
    if (isClosed(order)) open.delete(orderId);
  }
  return [...orders.values()].map((order) => ({
    ...order,
    status: OrderStatus[pascal(order.status) as keyof typeof OrderStatus] as OrderStatus,
  }));
}

function after(order: Followed, told: OrderEvent, { view, offset, timeUs, position }: KeptEvent): Followed {
  const next = { ...evolve(order, told)!, changedAtUs: timeUs, position };
  if (told.event === "order-filled") {
    const { side, quoteAmount, feeAmount } = told.body as Message<"OrderFilled">;
    next.side = side;
    next.quoteAmount += quoteAmount;
    next.feeAmount += feeAmount;
  } else if (told.event === "order-accepted") {
    next.placedAtUs = timeUs;
    if (view.getUint16(offset + VERSION_AT, true) < 2) {
      delete next.selfTradePrevention;
      delete next.postOnly;
    }
  }
  return next;
}
