import type { FixedLayout } from "../../contract/wire/schema/fixed-layouts.ts";
import { RELEASE_7 } from "../exchange-versions.ts";

/** Bytes of the fields that `PlaceOrder` has in version 1. A command of this length has no terms. */
export const PLAIN_ORDER_BYTES = 37;

/**
 * The classes write the most frequent messages with generated functions. With the ordinary encoders and the core off, an order
 * through the client library takes 17 % more CPU time (three rounds: 14 to 20 %). To measure it, run
 * `LOCKSTEP_CORE=none npm run loadtest -- against HEAD --loads client`.
 */
export const MESSAGE_WRITERS = "domain/exchange/generated/message-writers.ts";
const core = "domain/exchange/core/assembly/core-messages.ts";
const both = [MESSAGE_WRITERS, core];
const name = `clientOrderName utf8 since ${RELEASE_7}`;
const order = "accountId u32, marketId u32, orderId id, clientOrderId id optional";
const reference = "accountId u32, orderId id optional, clientOrderId id optional";
const fills = `fills group since 2, fills.tradeId id, fills.priceTicks u32, fills.quantityLots u32, fills.quoteAmount u53,
  fills.feeAmount u53`;

const placement = `accountId u32, marketId u32, side u8 Side, type u8 OrderType, timeInForce u8 TimeInForce,
  selfTradePrevention u8 SelfTradePrevention, postOnly bool, clientOrderId id optional, priceTicks u32 optional,
  quantityLots u32, expiresAtUs u53 optional`;
const accepted = `${order}, priceTicks u32 optional, quantityLots u32, side u8 Side, type u8 OrderType,
  timeInForce u8 TimeInForce, selfTradePrevention u8 SelfTradePrevention since 2, postOnly bool since 2,
  expiresAtUs u53 optional since 2`;
const amendment = `${reference}, priceTicks u32 optional, quantityLots u32`;
const placed = `orderId id, clientOrderId id optional, quoteAmount u53, executedLots u32, remainingLots u32,
  status u8 OrderStatus, reason u8 CancelReason optional since 2, feeAmount u53 since 2,
  furtherFillCount u16 since 2, ${fills}`;
const amended = `${order}, priceTicks u32, quantityLots u32, remainingLots u32, keptPriority bool`;
const filled = `${order}, tradeId id, quoteAmount u53, feeAmount u53, priceTicks u32, quantityLots u32, remainingLots u32,
  side u8 Side, liquidity u8 Liquidity, timeUs u53 since 2`;
const cancelled = `${order}, cancelledLots u32, reason u8 CancelReason`;

/**
 * Messages that generated code reads or writes by offset. A new exchange checks them against the contract. The code for a
 * message's second layout has a name such as `OrderFilledLater`.
 */
export const exchangeLayouts: readonly FixedLayout[] = [
  {
    message: "PlaceOrder",
    version: 1,
    files: ["domain/exchange/orders/order-request.ts", core],
    fields: placement,
  },
  { message: "CancelOrder", version: 1, files: [core], fields: reference },
  {
    message: "AmendOrder",
    version: 1,
    files: [core],
    fields: amendment,
  },
  {
    message: "OrderPlaced",
    version: 2,
    files: both,
    fields: placed,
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
    files: both,
    fields: amended,
  },
  {
    message: "CancelConfirmed",
    version: 1,
    files: both,
    fields: "orderId id, cancelledLots u32, executedLots u32",
  },
  {
    message: "OrderAccepted",
    version: 2,
    files: both,
    fields: accepted,
  },
  {
    message: "OrderFilled",
    version: 2,
    files: both,
    fields: filled,
  },
  {
    message: "OrderCancelled",
    version: 1,
    files: both,
    fields: cancelled,
  },
  {
    message: "TradeExecuted",
    version: 1,
    files: both,
    fields: "marketId u32, priceTicks u32, tradeId id, timeUs u53, quantityLots u32, takerSide u8 Side",
  },
  {
    message: "BookLevelChanged",
    version: 1,
    files: both,
    fields: "marketId u32, priceTicks u32, sequence u53, quantityLots u53, orderCount u32, side u8 Side",
  },
  {
    message: "TopOfBookChanged",
    version: 1,
    files: both,
    fields: `marketId u32, sequence u53, bidPriceTicks u32, offerPriceTicks u32, bidQuantityLots u53,
      offerQuantityLots u53`,
  },
  { message: "BookChecked", version: 2, files: [core], fields: "marketId u32, sequence u53, checksum u32" },
  {
    message: "OrderNamed",
    version: 2,
    files: [core],
    fields: "accountId u32, clientOrderId id, name ascii 36",
  },
  { message: "OrderNoted", version: 2, files: [core], fields: `${order}, note ascii 64` },
  {
    message: "PlaceOrder",
    version: RELEASE_7,
    files: [core],
    fields: `${placement}, trigger u8 Trigger optional since 2, triggerPriceTicks u32 optional since 2,
      trailingTicks u32 optional since 2, visibleLots u32 optional since 2, validFor u8 Validity optional since 2,
      quoteAmount u53 optional since 2, insteadOfOrderId id optional since 2, afterOrderId id optional since 2,
      clientOrderName ascii 36 optional since 2, clientOrderNote ascii 64 optional since 2,
      reusesClientOrderId bool optional since 2, trailsFromPriceTicks u32 optional since 3,
      triggerSide u8 Side optional since 3, customFields utf8 since 4`,
  },
  {
    message: "OrderAccepted",
    version: RELEASE_7,
    files: [core],
    fields: `${accepted}, status u8 OrderStatus optional since ${RELEASE_7}, customFields utf8 since 4, ${name}`,
  },
  {
    message: "CancelOrder",
    version: RELEASE_7,
    files: [core],
    fields: `${reference}, onlyWhen u8 CancelCondition optional since 2, marketId u32 optional since ${RELEASE_7}`,
  },
  {
    message: "AmendOrder",
    version: RELEASE_7,
    files: [core],
    fields: `${amendment}, expiresAtUs u53 optional since 2, triggerPriceTicks u32 optional since 3,
      trailingTicks u32 optional since 3, trailsFromPriceTicks u32 optional since 3, marketId u32 optional since ${RELEASE_7}`,
  },
  { message: "OrderPlaced", version: RELEASE_7, files: [core], fields: `${placed}, ${name}` },
  {
    message: "OrderAmended",
    version: RELEASE_7,
    files: [core],
    fields: `${amended}, status u8 OrderStatus optional since ${RELEASE_7}, reason u8 CancelReason optional since ${RELEASE_7}, ${name}`,
  },
  {
    message: "OrderFilled",
    version: RELEASE_7,
    files: both,
    fields: `${filled}, rebateAmount u53 optional since 4, executedLots u32 optional since ${RELEASE_7}, customFields utf8 since 4, ${name}`,
  },
  {
    message: "OrderCancelled",
    version: RELEASE_7,
    files: both,
    fields: `${cancelled}, executedLots u32 optional since ${RELEASE_7}, ${name}`,
  },
];
