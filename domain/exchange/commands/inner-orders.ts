import type { Context } from "../../contract/context.ts";
import type { Rejection } from "../../contract/rejection.ts";
import type { OrderRequest } from "../orders/order-request.ts";
import { InnerContext } from "./inner-context.ts";
import type { OrderEntry, Placement } from "./order-entry.ts";

/** Places orders inside of another command, or of a timer. Their replies reach no client. */
export class InnerOrders {
  readonly context: InnerContext = new InnerContext();

  constructor(private readonly entry: OrderEntry) {}

  /** @param principalId principal on whose behalf the order is placed; the caller by default */
  submit(request: OrderRequest, context: Context, principalId?: number): Placement | Rejection {
    return this.entry.place(request, this.context.begin(context, principalId));
  }
}
