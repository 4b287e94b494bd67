import type { LockstepClient, LockstepError, OpenOrder } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { refusalText } from "@lockstep/web/page/session/answered.ts";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { markets } from "../../markets.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { orderRefusal } from "./order-refusal.ts";

/** Reason for the refusal of the last change or cancellation. */
export const orderComplaint: Signal<string | undefined> = signal();

export interface OrderChange {
  /** Undefined for an order at market. */
  readonly priceTicks?: number | undefined;
  /** Trigger price of an order that waits; a trailing one has a distance instead. */
  readonly triggerPriceTicks?: number | undefined;
  readonly trailingTicks?: number | undefined;
  /** Total quantity, including the executed part. */
  readonly quantityLots: number;
}

/** @returns true if the exchange accepted the change */
export function amendOrder(order: OpenOrder, change: OrderChange): Promise<boolean> {
  const market = markets.peek().find(({ marketId }) => marketId === order.marketId)!;
  return attempt(
    (from, account) =>
      from.command("exchange.amend-order", {
        ...account,
        orderId: order.orderId,
        quantityLots: change.quantityLots,
        ...changed("priceTicks", order, change),
        ...changed("triggerPriceTicks", order, change),
        ...changed("trailingTicks", order, change),
      }),
    (error) => orderRefusal(error, market, order.side),
  );
}

/** Leaves out a field that keeps its value. */
function changed(
  name: "priceTicks" | "triggerPriceTicks" | "trailingTicks",
  order: OpenOrder,
  change: OrderChange,
): Partial<OrderChange> {
  return change[name] === undefined || change[name] === order[name] ? {} : { [name]: change[name] };
}

export function cancelOrder(orderId: string): Promise<boolean> {
  return attempt((from, account) => from.command("exchange.cancel-order", { ...account, orderId }));
}

export function cancelAlgoOrder(workedOrderId: string): Promise<boolean> {
  return attempt((from, account) =>
    from.command("exchange.cancel-worked-order", { ...account, workedOrderId }),
  );
}

export function cancelAllOrders(): Promise<boolean> {
  return attempt((from, account) => from.command("exchange.cancel-all-orders", account));
}

async function attempt(
  send: (from: LockstepClient, account: { readonly accountId: number }) => Promise<unknown>,
  explain: (error: LockstepError) => string = refusalText,
): Promise<boolean> {
  try {
    await send(client.peek()!, { accountId: accountId.peek() });
    orderComplaint.value = undefined;
    return true;
  } catch (error) {
    orderComplaint.value = explain(error as LockstepError);
    return false;
  }
}
