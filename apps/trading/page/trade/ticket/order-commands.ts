import type { LockstepClient, LockstepError } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";

/** Reason for the refusal of the last change or cancellation. */
export const orderComplaint: Signal<string | undefined> = signal();
/** Sends the amendment that `orderComplaint` questions. */
export const confirmChange: Signal<(() => void) | undefined> = signal();

export interface OrderChange {
  /** Undefined for an order at market. */
  readonly priceTicks?: number | undefined;
  /** Trigger price of an order that waits; a trailing one has a distance instead. */
  readonly triggerPriceTicks?: number | undefined;
  readonly trailingTicks?: number | undefined;
  /** Total quantity, including the executed part. */
  readonly quantityLots: number;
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

export async function attempt(
  send: (from: LockstepClient, account: { readonly accountId: number }) => Promise<unknown>,
  explain: (error: LockstepError) => string = ({ message }) => message,
): Promise<boolean> {
  confirmChange.value = undefined;
  try {
    await send(client.peek()!, { accountId: accountId.peek() });
    orderComplaint.value = undefined;
    return true;
  } catch (error) {
    orderComplaint.value = explain(error as LockstepError);
    return false;
  }
}
