import type { CustomValues } from "../../contract/contract.ts";
import { customValuesOf, NO_CUSTOM_VALUES } from "../../contract/values/custom-values.ts";
import type { Order } from "../orders/order.ts";

/** Custom fields of the open orders that have any, as the texts that messages carry. */
export class OrderCustomFields {
  readonly byOrderId: Map<number, string> = new Map();

  /** Empty if the order has none. */
  textOf(order: Order): string {
    return this.byOrderId.size === 0 ? "" : (this.byOrderId.get(order.id) ?? "");
  }

  valuesOf(order: Order): CustomValues {
    return this.byOrderId.size === 0 ? NO_CUSTOM_VALUES : customValuesOf(this.textOf(order));
  }

  set(order: Order, text: string): void {
    if (text !== "") this.byOrderId.set(order.id, text);
  }

  delete(order: Order): void {
    if (this.byOrderId.size > 0) this.byOrderId.delete(order.id);
  }
}
