import type { EventCursor } from "@lockstep/gateway/cluster-port";

/** Ids have 53 bits, because larger numbers are not exact in JSON. */
const HALF = 2 ** 52;

/**
 * Converts the exchange's id into a bot's id: doubled, with the highest bit as the lowest. The exchange's ids do not
 * grow with time, and are often adjacent. A bot that has read orders up to one id continues with that id plus 1. Here
 * no order has that id, so `allOrders` knows where to continue.
 */
export function toBotOrderId(orderId: string): number {
  const id = Number(orderId);
  return id < HALF ? 2 * id : 2 * (id - HALF) + 1;
}

/** @param id as bots know the order; it may belong to no order */
export function toOrderId(id: number): string {
  return String(id % 2 === 0 ? id / 2 : HALF + (id - 1) / 2);
}

/** Greatest number of events of one command. */
const STEPS_MAX = 4_096;

/** Numbers an event, for the ids of executions and prevented matches. Ids grow with time. */
export const toEventId = ({ position, step }: EventCursor): number => position * STEPS_MAX + step;

export function toEventPlace(id: number): EventCursor {
  return { position: Math.floor(id / STEPS_MAX), step: id % STEPS_MAX };
}
