import type { KeptEvent } from "../../contract/projection.ts";
import { pascal } from "../../contract/wire/schema/names.ts";
import { type CancelReason, type Message, OrderStatus } from "../exchange-messages.ts";
import { evolve, isClosed, type LivingOrder } from "../order-life.ts";
import { decoderOf, toOrderEvent } from "./order-event-kinds.ts";
import type { OrderIndex } from "./order-index.ts";

type Terms = Omit<Message<"OrderAccepted">, "orderId" | keyof LivingOrder>;

/** An order as its events tell it. Terms are absent if the history begins after its acceptance. */
interface Followed extends LivingOrder, Partial<Terms> {
  readonly orderId: number;
  readonly reason?: CancelReason;
  readonly quoteAmount: number;
  readonly feeAmount: number;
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

/** Place of the version in a message header; before version 2, the first event of an order lacks some terms. */
const VERSION_AT = 6;

/** Follows orders of an account to their present states. @returns them in the sequence of `orderIds` */
export function followOrders(
  index: OrderIndex,
  accountId: number,
  orderIds: readonly number[],
): FollowedOrder[] {
  const orders = new Map<number, Followed>(
    orderIds.map((orderId) => [orderId, { orderId, status: "open", ...NOTHING }]),
  );
  const open = new Set(orderIds);
  for (const event of index.ofOrders(accountId, orderIds, "last").oldest(accountId)) {
    if (open.size === 0) break;
    const { orderId } = decoderOf(event);
    if (!open.has(orderId)) continue;
    const order = after(orders.get(orderId)!, event);
    orders.set(orderId, order);
    if (isClosed(order)) open.delete(orderId);
  }
  return [...orders.values()].map((order) => ({
    ...order,
    status: OrderStatus[pascal(order.status) as keyof typeof OrderStatus] as OrderStatus,
  }));
}

function after(order: Followed, kept: KeptEvent): Followed {
  const told = toOrderEvent(kept);
  const next = evolve(order, told)!;
  if (next === order) return order;
  next.changedAtUs = kept.timeUs;
  next.position = kept.position;
  if (told.event === "order-filled") next.side = (told.body as Message<"OrderFilled">).side;
  if (told.event === "order-accepted" && kept.view.getUint16(kept.offset + VERSION_AT, true) < 2) {
    delete next.selfTradePrevention;
    delete next.postOnly;
  }
  return next;
}
