import type { FixedLayout } from "../../contract/wire/schema/fixed-layouts.ts";
import { encoders as exchangeEncoders } from "../exchange-messages.ts";

/**
 * First words of the headers of the most frequent messages about orders, and the second word of every header.
 * The exchange writes these messages straight from the order pool, by offset: with local variables for view
 * and offset, and with 64-bit numbers as two words, so that no number goes to the heap. Tests compare the bytes
 * with those of the ordinary encoders.
 *
 * With those encoders and the core off, an order through the client library takes 17 % more CPU time (three rounds: 14 to
 * 20 %). To measure it, run `LOCKSTEP_CORE=none npm run loadtest -- against HEAD --loads client`.
 *
 * Block lengths and versions are those of the bytes that are written, whatever the contract has added since.
 */
export const LAYOUT: {
  readonly schema: number;
  /** Second word of messages that version 2 has extended. */
  readonly schema2: number;
  readonly orderPlaced: number;
  /** First word in version 1. */
  readonly orderPlaced1: number;
  readonly cancelConfirmed: number;
  readonly orderAccepted: number;
  readonly orderAccepted1: number;
  readonly orderFilled: number;
  readonly orderFilled1: number;
  readonly orderCancelled: number;
  readonly tradeExecuted: number;
  readonly bookLevelChanged: number;
  readonly topOfBookChanged: number;
  /** Bytes of an order's fields in version 1. A command of this length has no later terms. */
  readonly placeOrderBlock1: number;
} = {
  schema: 2 | (1 << 16),
  schema2: 2 | (2 << 16),
  orderPlaced: firstWord(exchangeEncoders.OrderPlaced, 44),
  orderPlaced1: firstWord(exchangeEncoders.OrderPlaced, 33),
  cancelConfirmed: firstWord(exchangeEncoders.CancelConfirmed, 16),
  orderAccepted: firstWord(exchangeEncoders.OrderAccepted, 45),
  orderAccepted1: firstWord(exchangeEncoders.OrderAccepted, 35),
  orderFilled: firstWord(exchangeEncoders.OrderFilled, 70),
  orderFilled1: firstWord(exchangeEncoders.OrderFilled, 62),
  orderCancelled: firstWord(exchangeEncoders.OrderCancelled, 29),
  tradeExecuted: firstWord(exchangeEncoders.TradeExecuted, 29),
  bookLevelChanged: firstWord(exchangeEncoders.BookLevelChanged, 29),
  topOfBookChanged: firstWord(exchangeEncoders.TopOfBookChanged, 36),
  placeOrderBlock1: 37,
};

const core = "domain/exchange/core/assembly/core-messages.ts";
const orderEvents = ["domain/exchange/output/order-events.ts", core];
const marketData = ["domain/exchange/output/market-data.ts", core];
const order = "accountId u32, marketId u32, orderId id, clientOrderId id optional";
const reference = "accountId u32, orderId id optional, clientOrderId id optional";
const fills = `fills group since 2, fills.tradeId id, fills.priceTicks u32, fills.quantityLots u32, fills.quoteAmount u53,
  fills.feeAmount u53`;

/** Messages that the classes or the core read or write by offset. A new exchange checks them against the contract. */
export const exchangeLayouts: readonly FixedLayout[] = [
  {
    message: "PlaceOrder",
    version: 1,
    files: ["domain/exchange/commands/order-entry.ts", core],
    fields: `accountId u32, marketId u32, side u8 Side, type u8 OrderType, timeInForce u8 TimeInForce,
      selfTradePrevention u8 SelfTradePrevention, postOnly bool, clientOrderId id optional, priceTicks u32 optional,
      quantityLots u32, expiresAtUs u53 optional`,
  },
  { message: "CancelOrder", version: 1, files: [core], fields: reference },
  {
    message: "AmendOrder",
    version: 1,
    files: [core],
    fields: `${reference}, priceTicks u32 optional, quantityLots u32`,
  },
  {
    message: "OrderPlaced",
    version: 2,
    files: ["domain/exchange/output/order-answers.ts", "domain/exchange/output/recent-trades.ts", core],
    fields: `orderId id, clientOrderId id optional, quoteAmount u53, executedLots u32, remainingLots u32,
      status u8 OrderStatus, reason u8 CancelReason optional since 2, feeAmount u53 since 2,
      furtherFillCount u16 since 2, ${fills}`,
  },
  {
    message: "AmendConfirmed",
    version: 3,
    files: [core],
    fields: `orderId id, priceTicks u32, quantityLots u32, executedLots u32, remainingLots u32, status u8 OrderStatus,
      keptPriority bool, reason u8 CancelReason optional since 2, furtherFillCount u16 since 2,
      triggerPriceTicks u32 optional since 3, ${fills}`,
  },
  {
    message: "OrderAmended",
    version: 1,
    files: [core],
    fields: `${order}, priceTicks u32, quantityLots u32, remainingLots u32, keptPriority bool`,
  },
  {
    message: "CancelConfirmed",
    version: 1,
    files: ["domain/exchange/commands/order-changes.ts", core],
    fields: "orderId id, cancelledLots u32, executedLots u32",
  },
  {
    message: "OrderAccepted",
    version: 2,
    files: orderEvents,
    fields: `${order}, priceTicks u32 optional, quantityLots u32, side u8 Side, type u8 OrderType,
      timeInForce u8 TimeInForce, selfTradePrevention u8 SelfTradePrevention since 2, postOnly bool since 2,
      expiresAtUs u53 optional since 2`,
  },
  {
    message: "OrderFilled",
    version: 2,
    files: orderEvents,
    fields: `${order}, tradeId id, quoteAmount u53, feeAmount u53, priceTicks u32, quantityLots u32, remainingLots u32,
      side u8 Side, liquidity u8 Liquidity, timeUs u53 since 2`,
  },
  {
    message: "OrderCancelled",
    version: 1,
    files: orderEvents,
    fields: `${order}, cancelledLots u32, reason u8 CancelReason`,
  },
  {
    message: "TradeExecuted",
    version: 1,
    files: marketData,
    fields: "marketId u32, priceTicks u32, tradeId id, timeUs u53, quantityLots u32, takerSide u8 Side",
  },
  {
    message: "BookLevelChanged",
    version: 1,
    files: marketData,
    fields: "marketId u32, priceTicks u32, sequence u53, quantityLots u53, orderCount u32, side u8 Side",
  },
  {
    message: "TopOfBookChanged",
    version: 1,
    files: marketData,
    fields: `marketId u32, sequence u53, bidPriceTicks u32, offerPriceTicks u32, bidQuantityLots u53,
      offerQuantityLots u53`,
  },
  { message: "BookChecked", version: 2, files: [core], fields: "marketId u32, sequence u53, checksum u32" },
];

function firstWord({ templateId }: { readonly templateId: number }, blockLength: number): number {
  return blockLength | (templateId << 16);
}
