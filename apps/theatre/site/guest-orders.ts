import { RejectedError } from "@lockstep/gateway/problem";
import type { ticketing } from "../client/index.ts";
import type { Office } from "./office.ts";
import { wholeOrder } from "../client/whole-lists.ts";

/** An order with all its tickets. */
export type Order = ticketing.OrderDetails;

/** @returns undefined if the order has left memory, or a restore has lost it */
export async function readOrder(office: Office, orderId: string): Promise<Order | undefined> {
  try {
    return await wholeOrder(office, orderId);
  } catch (error) {
    if (error instanceof RejectedError && error.code === "UNKNOWN_ORDER") return undefined;
    throw error;
  }
}

export async function readOrders(
  office: Office,
  orderIds: readonly (string | undefined)[],
): Promise<Order[]> {
  const known = [...new Set(orderIds)].filter((orderId) => orderId !== undefined);
  const orders = await Promise.all(known.map((orderId) => readOrder(office, orderId)));
  return orders.filter((order) => order !== undefined);
}

/** Lists the orders with the email address of an order, the newest first. @param staff requests of an operator */
export async function ordersOfBuyer(staff: Office, orderId: string): Promise<Order[]> {
  const { orders } = await staff.query("ticketing.buyer-orders", { orderId });
  return readOrders(
    staff,
    orders.map((order) => order.orderId),
  );
}
