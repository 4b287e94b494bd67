// Generated from the contract "exchange" by `npm run generate`. Do not edit.
import type { Context } from "../../contract/context.ts";
import { encoders, type Message } from "../exchange-messages.ts";

/** Result of the order's immediate execution. */
export function replyOrderPlaced(context: Context, message: Pick<Message<"OrderPlaced">, "orderId" | "clientOrderId" | "quoteAmount" | "executedLots" | "remainingLots" | "status" | "reason" | "feeAmount" | "furtherFillCount" | "fills">): void {
  if (context.version < 2) return void new encoders.OrderPlaced().reply(context).set(message as Message<"OrderPlaced">);
  const entries = message.fills ?? [];
  const output = context.replies;
  const at = output.claim(56 + 32 * entries.length);
  const { view } = output;
  view.setUint32(at, 2687020, true);
  view.setUint32(at + 4, 131074, true);
  view.setUint32(at + 8, message.orderId, true);
  view.setUint32(at + 12, message.orderId / 4294967296, true);
  view.setUint32(at + 16, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 20, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 24, message.quoteAmount, true);
  view.setUint32(at + 28, message.quoteAmount / 4294967296, true);
  view.setUint32(at + 32, message.executedLots, true);
  view.setUint32(at + 36, message.remainingLots, true);
  view.setUint8(at + 40, message.status);
  view.setUint8(at + 41, message.reason === undefined ? -1 : message.reason);
  view.setUint32(at + 42, message.feeAmount, true);
  view.setUint32(at + 46, message.feeAmount / 4294967296, true);
  view.setUint16(at + 50, message.furtherFillCount, true);
  view.setUint32(at + 52, 32 | (entries.length << 16), true);
  let entryAt = at + 56;
  for (const entry of entries) {
    view.setUint32(entryAt + 0, entry.tradeId, true);
    view.setUint32(entryAt + 4, entry.tradeId / 4294967296, true);
    view.setUint32(entryAt + 8, entry.priceTicks, true);
    view.setUint32(entryAt + 12, entry.quantityLots, true);
    view.setUint32(entryAt + 16, entry.quoteAmount, true);
    view.setUint32(entryAt + 20, entry.quoteAmount / 4294967296, true);
    view.setUint32(entryAt + 24, entry.feeAmount, true);
    view.setUint32(entryAt + 28, entry.feeAmount / 4294967296, true);
    entryAt += 32;
  }
}

/** The price or the quantity of an order has changed. */
export function publishOrderAmended(context: Context, message: Pick<Message<"OrderAmended">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "priceTicks" | "quantityLots" | "remainingLots" | "keptPriority">): void {
  const output = context.events;
  const at = output.claim(45);
  const { view } = output;
  view.setUint32(at, 4456485, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 44, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.priceTicks, true);
  view.setUint32(at + 36, message.quantityLots, true);
  view.setUint32(at + 40, message.remainingLots, true);
  view.setUint8(at + 44, message.keptPriority ? 1 : 0);
}

/** The order is cancelled. */
export function replyCancelConfirmed(context: Context, message: Pick<Message<"CancelConfirmed">, "orderId" | "cancelledLots" | "executedLots">): void {
  const output = context.replies;
  const at = output.claim(24);
  const { view } = output;
  view.setUint32(at, 2752528, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 8, message.orderId, true);
  view.setUint32(at + 12, message.orderId / 4294967296, true);
  view.setUint32(at + 16, message.cancelledLots, true);
  view.setUint32(at + 20, message.executedLots, true);
}

/** An order was accepted; the events of its immediate execution follow. */
export function publishOrderAccepted(context: Context, message: Pick<Message<"OrderAccepted">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "priceTicks" | "quantityLots" | "side" | "type" | "timeInForce" | "selfTradePrevention" | "postOnly" | "expiresAtUs">): void {
  if (context.version < 2) return void new encoders.OrderAccepted().publish(context).set(message as Message<"OrderAccepted">);
  const output = context.events;
  const at = output.claim(53);
  const { view } = output;
  view.setUint32(at, 4194349, true);
  view.setUint32(at + 4, 131074, true);
  view.setUint32(at + 52, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.priceTicks === undefined ? -1 : message.priceTicks, true);
  view.setUint32(at + 36, message.quantityLots, true);
  view.setUint8(at + 40, message.side);
  view.setUint8(at + 41, message.type);
  view.setUint8(at + 42, message.timeInForce);
  view.setUint8(at + 43, message.selfTradePrevention);
  view.setUint8(at + 44, message.postOnly ? 1 : 0);
  view.setUint32(at + 45, message.expiresAtUs === undefined ? -1 : message.expiresAtUs, true);
  view.setUint32(at + 49, message.expiresAtUs === undefined ? -1 : message.expiresAtUs / 4294967296, true);
}

/** An order was partially or completely filled. */
export function publishOrderFilled(context: Context, message: Pick<Message<"OrderFilled">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "tradeId" | "quoteAmount" | "feeAmount" | "priceTicks" | "quantityLots" | "remainingLots" | "side" | "liquidity" | "timeUs">): void {
  if (context.version < 2) return void new encoders.OrderFilled().publish(context).set(message as Message<"OrderFilled">);
  const output = context.events;
  const at = output.claim(78);
  const { view } = output;
  view.setUint32(at, 4259910, true);
  view.setUint32(at + 4, 131074, true);
  view.setUint32(at + 76, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.tradeId, true);
  view.setUint32(at + 36, message.tradeId / 4294967296, true);
  view.setUint32(at + 40, message.quoteAmount, true);
  view.setUint32(at + 44, message.quoteAmount / 4294967296, true);
  view.setUint32(at + 48, message.feeAmount, true);
  view.setUint32(at + 52, message.feeAmount / 4294967296, true);
  view.setUint32(at + 56, message.priceTicks, true);
  view.setUint32(at + 60, message.quantityLots, true);
  view.setUint32(at + 64, message.remainingLots, true);
  view.setUint8(at + 68, message.side);
  view.setUint8(at + 69, message.liquidity);
  view.setUint32(at + 70, message.timeUs, true);
  view.setUint32(at + 74, message.timeUs / 4294967296, true);
}

/** The open quantity of an order was cancelled. */
export function publishOrderCancelled(context: Context, message: Pick<Message<"OrderCancelled">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "cancelledLots" | "reason">): void {
  const output = context.events;
  const at = output.claim(37);
  const { view } = output;
  view.setUint32(at, 4325405, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 36, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.cancelledLots, true);
  view.setUint8(at + 36, message.reason);
}

/** Two orders have traded. */
export function publishTradeExecuted(context: Context, message: Pick<Message<"TradeExecuted">, "marketId" | "priceTicks" | "tradeId" | "timeUs" | "quantityLots" | "takerSide">): void {
  const output = context.events;
  const at = output.claim(37);
  const { view } = output;
  view.setUint32(at, 3997725, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 36, 0, true); // Padding.
  view.setUint32(at + 8, message.marketId, true);
  view.setUint32(at + 12, message.priceTicks, true);
  view.setUint32(at + 16, message.tradeId, true);
  view.setUint32(at + 20, message.tradeId / 4294967296, true);
  view.setUint32(at + 24, message.timeUs, true);
  view.setUint32(at + 28, message.timeUs / 4294967296, true);
  view.setUint32(at + 32, message.quantityLots, true);
  view.setUint8(at + 36, message.takerSide);
}

/** New state of a price level; a quantity of 0 removes the level. */
export function publishBookLevelChanged(context: Context, message: Pick<Message<"BookLevelChanged">, "marketId" | "priceTicks" | "sequence" | "quantityLots" | "orderCount" | "side">): void {
  const output = context.events;
  const at = output.claim(37);
  const { view } = output;
  view.setUint32(at, 4063261, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 36, 0, true); // Padding.
  view.setUint32(at + 8, message.marketId, true);
  view.setUint32(at + 12, message.priceTicks, true);
  view.setUint32(at + 16, message.sequence, true);
  view.setUint32(at + 20, message.sequence / 4294967296, true);
  view.setUint32(at + 24, message.quantityLots, true);
  view.setUint32(at + 28, message.quantityLots / 4294967296, true);
  view.setUint32(at + 32, message.orderCount, true);
  view.setUint8(at + 36, message.side);
}

/** New best bid and best offer, after the book change with this sequence. */
export function publishTopOfBookChanged(context: Context, message: Pick<Message<"TopOfBookChanged">, "marketId" | "sequence" | "bidPriceTicks" | "offerPriceTicks" | "bidQuantityLots" | "offerQuantityLots">): void {
  const output = context.events;
  const at = output.claim(44);
  const { view } = output;
  view.setUint32(at, 4128804, true);
  view.setUint32(at + 4, 65538, true);
  view.setUint32(at + 8, message.marketId, true);
  view.setUint32(at + 12, message.sequence, true);
  view.setUint32(at + 16, message.sequence / 4294967296, true);
  view.setUint32(at + 20, message.bidPriceTicks, true);
  view.setUint32(at + 24, message.offerPriceTicks, true);
  view.setUint32(at + 28, message.bidQuantityLots, true);
  view.setUint32(at + 32, message.bidQuantityLots / 4294967296, true);
  view.setUint32(at + 36, message.offerQuantityLots, true);
  view.setUint32(at + 40, message.offerQuantityLots / 4294967296, true);
}

/** An order was partially or completely filled. */
export function publishOrderFilledLater(context: Context, message: Pick<Message<"OrderFilled">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "tradeId" | "quoteAmount" | "feeAmount" | "priceTicks" | "quantityLots" | "remainingLots" | "side" | "liquidity" | "timeUs" | "rebateAmount" | "executedLots">): void {
  if (context.version < 7) return void new encoders.OrderFilled().publish(context).set(message as Message<"OrderFilled">);
  const output = context.events;
  const at = output.claim(98);
  const { view } = output;
  view.setUint32(at, 4259922, true);
  view.setUint32(at + 4, 458754, true);
  view.setUint32(at + 96, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.tradeId, true);
  view.setUint32(at + 36, message.tradeId / 4294967296, true);
  view.setUint32(at + 40, message.quoteAmount, true);
  view.setUint32(at + 44, message.quoteAmount / 4294967296, true);
  view.setUint32(at + 48, message.feeAmount, true);
  view.setUint32(at + 52, message.feeAmount / 4294967296, true);
  view.setUint32(at + 56, message.priceTicks, true);
  view.setUint32(at + 60, message.quantityLots, true);
  view.setUint32(at + 64, message.remainingLots, true);
  view.setUint8(at + 68, message.side);
  view.setUint8(at + 69, message.liquidity);
  view.setUint32(at + 70, message.timeUs, true);
  view.setUint32(at + 74, message.timeUs / 4294967296, true);
  view.setUint32(at + 78, message.rebateAmount === undefined ? -1 : message.rebateAmount, true);
  view.setUint32(at + 82, message.rebateAmount === undefined ? -1 : message.rebateAmount / 4294967296, true);
  view.setUint32(at + 86, message.executedLots === undefined ? -1 : message.executedLots, true);
  view.setUint32(at + 90, 0, true);
  view.setUint32(at + 94, 0, true);
}

/** The open quantity of an order was cancelled. */
export function publishOrderCancelledLater(context: Context, message: Pick<Message<"OrderCancelled">, "accountId" | "marketId" | "orderId" | "clientOrderId" | "cancelledLots" | "reason" | "executedLots">): void {
  if (context.version < 7) return void new encoders.OrderCancelled().publish(context).set(message as Message<"OrderCancelled">);
  const output = context.events;
  const at = output.claim(45);
  const { view } = output;
  view.setUint32(at, 4325409, true);
  view.setUint32(at + 4, 458754, true);
  view.setUint32(at + 44, 0, true); // Padding.
  view.setUint32(at + 8, message.accountId, true);
  view.setUint32(at + 12, message.marketId, true);
  view.setUint32(at + 16, message.orderId, true);
  view.setUint32(at + 20, message.orderId / 4294967296, true);
  view.setUint32(at + 24, message.clientOrderId === undefined ? -1 : message.clientOrderId, true);
  view.setUint32(at + 28, message.clientOrderId === undefined ? -1 : message.clientOrderId / 4294967296, true);
  view.setUint32(at + 32, message.cancelledLots, true);
  view.setUint8(at + 36, message.reason);
  view.setUint32(at + 37, message.executedLots === undefined ? -1 : message.executedLots, true);
  view.setUint32(at + 41, 0, true);
}
