import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { type Decoder, decoders, encoders, type Message } from "../exchange-messages.ts";
import type { OrderCause } from "../extensions/exchange-hooks.ts";
import { InnerContext } from "./inner-context.ts";
import type { OrderEntry, OrdersBehind } from "./order-entry.ts";

/** Places orders inside of another command, or of a timer. Cold. */
export class InnerOrders {
  /** Context of the last order, with the reason of its rejection. */
  readonly context: InnerContext = new InnerContext();
  private readonly buffer = new MessageBuffer();
  private readonly placed = new decoders.OrderPlaced();

  constructor(private readonly entry: OrderEntry) {}

  /**
   * @param principalId principal on whose behalf the order is placed; the caller by default
   * @returns the reply to the order; undefined if it was rejected, with the reason in `context`
   */
  place(
    cause: OrderCause,
    order: Message<"PlaceOrder">,
    context: Context,
    behind?: OrdersBehind,
    principalId?: number,
  ): Decoder<"OrderPlaced"> | undefined {
    const inner = this.context.begin(context, principalId);
    new encoders.PlaceOrder().claim(this.buffer).set(order);
    this.entry.onPlaceOrder(new decoders.PlaceOrder().wrap(this.buffer.view, 0), inner, behind, cause);
    return inner.rejection === 0 ? this.placed.wrap(inner.replies.view, 0) : undefined;
  }
}
