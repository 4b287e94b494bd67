import type { CustomValues } from "../../contract/contract.ts";
import { customValuesOf, NO_CUSTOM_VALUES } from "../../contract/values/custom-values.ts";
import type { OrderPool } from "../orders/order-pool.ts";

/** Custom fields of the open orders that have any, as the texts that messages carry. */
export class OrderCustomFields {
  readonly byOrderId: Map<number, string> = new Map();

  constructor(private readonly pool: OrderPool) {}

  /** Empty if the order has none. Hot path. */
  textOf(slot: number): string {
    return this.byOrderId.size === 0 ? "" : (this.byOrderId.get(this.pool.idOf(slot)) ?? "");
  }

  valuesOf(slot: number): CustomValues {
    return this.byOrderId.size === 0 ? NO_CUSTOM_VALUES : customValuesOf(this.textOf(slot));
  }

  set(slot: number, text: string): void {
    if (text !== "") this.byOrderId.set(this.pool.idOf(slot), text);
  }

  delete(slot: number): void {
    if (this.byOrderId.size > 0) this.byOrderId.delete(this.pool.idOf(slot));
  }
}
