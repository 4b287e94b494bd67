import type { Context } from "../../contract/context.ts";
import { OrderType } from "../exchange-messages.ts";
import { STANDING_PRICE } from "../exchange-versions.ts";
import type { Order } from "../orders/order.ts";
import { storeTerms } from "../orders/requested-terms.ts";
import type { Trading } from "../trading/trading.ts";
import type { Admission } from "./order-admission.ts";
import { link } from "./order-links.ts";

/**
 * Turns an admitted request into an order, and publishes it. Nothing rejects it from here on. An order that waits is complete;
 * the caller executes any other.
 *
 * @param held amount that the account already holds for it
 */
export function acceptOrder(trading: Trading, admission: Admission, held: number, context: Context): Order {
  const { events, hooks, lifecycle, orders } = trading;
  const { customFields, links, market, quantity, request, triggerPrice, validUntil, waits } = admission;
  const order = orders.create(request, quantity, held, context);
  hooks.customFields.set(order, customFields);
  orders.unfilled.onPlaced(order.accountId, market.rules, context.now);
  if (request.hasTerms) storeTerms(order, request);
  orders.noteRequest(order, request, context);
  if (validUntil > 0) {
    order.expiresAt = validUntil;
    order.isExpiryMoved = true;
    // It rests in the auction, at the end of the price band.
    if (!waits && order.type === OrderType.Market) order.price = admission.cost.limit;
  }
  link(trading, order, links, market);
  events.names(order, request, context);
  if (waits) order.triggerPriceTicks = triggerPrice;
  events.accepted(order, context, waits);
  if (waits) {
    if (context.version >= STANDING_PRICE) order.waitsFrom = market.tradeId;
    lifecycle.wait(order, market, context);
  }
  return order;
}
