import type { RejectionDefinition } from "../../contract/contract.ts";
import { undeclaredCustomField } from "../../contract/services/extensions/custom-field-messages.ts";

/** Rejections of the exchange, besides those of the accounts. */
export const exchangeRejections = {
  UnknownMarket: { code: 100, doc: "there is no such market; value is its id" },
  UnknownOrder: {
    code: 101,
    doc: "the account has no such order, or the order was closed and is forgotten; value is the id",
  },
  OrderClosed: { code: 102, doc: "the order is closed; value is the id" },
  BadOrderReference: {
    code: 103,
    doc: "the command must give exactly one of orderId and clientOrderId, and not 0",
  },
  BadPrice: {
    code: 104,
    doc: "a limit order needs a price from 1 to 2^31 - 2 ticks, and a market order has none; value is the price",
  },
  BadQuantity: {
    code: 105,
    doc: "the quantity is below the market's minimum or above its maximum; value is the limit",
  },
  BadNotional: {
    code: 106,
    doc: "price times quantity is below the market's minimum or above its maximum; value is the limit",
  },
  OutsidePriceBand: {
    code: 107,
    doc: "the price is too far from the last trade's; value is the nearest price allowed",
  },
  TooManyOpenOrders: {
    code: 108,
    doc: "the account has reached this market's limit of open orders; value is the limit",
  },
  PostOnlyWouldTrade: {
    code: 109,
    doc: "the order is post-only and would trade immediately; value is the price at which it would trade",
  },
  BadTimeInForce: {
    code: 110,
    doc: "the time in force is not valid for this order; value is the time in force",
  },
  BadExpiry: {
    code: 111,
    doc: "a good-till-date order needs an expiry in the future, and other orders have none; value is the current time, in microseconds",
  },
  ClientOrderIdTaken: {
    code: 112,
    doc: "the account has used this client order id for another order; value is that order's id",
  },
  BookFull: {
    code: 113,
    doc: "the exchange has no room for another order, or the book has none for another range of prices",
  },
  BadMarket: {
    code: 114,
    doc: "a field of the market is invalid; value is the number of that field in the command, from 0",
  },
  SymbolTaken: { code: 115, doc: "another market has this symbol; value is its id" },
  MarketClosed: {
    code: 117,
    doc: "the market is closed; value is the time at which it opens, in microseconds since 1970, if that is known",
  },
  BadTradingHours: {
    code: 118,
    doc: "the hours end before they begin, are over, or are shorter than their parts; value is the current time, in microseconds",
  },
  TradingHoursOverlap: {
    code: 119,
    doc: "the hours overlap with other trading hours of the market; value is the time at which those begin, in microseconds",
  },
  TooManyTradingHours: {
    code: 120,
    doc: "the market has reached its limit of scheduled trading hours; value is the limit",
  },
  UnknownTradingHours: {
    code: 121,
    doc: "the market has no trading hours that begin at this time and are not over; value is the time, in microseconds",
  },
  TooManyMarkets: { code: 116, doc: "there is no room for another market; value is the number of markets" },
  MarketHalted: { code: 122, doc: "an operator has halted the market; orders may only be cancelled" },
  OtherOrderStatus: {
    code: 123,
    doc: "the order is open, but does not meet the condition for the cancellation; value is its executed quantity, in lots",
  },
  MarketHasOrders: {
    code: 124,
    doc: "fees may rise (and, before version 4, tick size and lot size change) only while the market has no open orders; value is their number",
  },
  UnitsAreFixed: {
    code: 160,
    doc: "a market's tick size and lot size never change, because its prices and quantities are counted in them; delist the market (delist-market) and create it again with the same symbol (create-market); value is its id",
  },
  UndeclaredCustomField: { code: 161, ...undeclaredCustomField },
  BadTrigger: {
    code: 125,
    doc: "a waiting order needs a trigger, and a trigger price or distance that the last price has not reached; value is the last price",
  },
  CannotBeAmended: {
    code: 126,
    doc: "the order is untriggered or an iceberg; cancel it and place a new one; value is its id",
  },
  BadTerms: {
    code: 127,
    doc: "the terms of the order contradict each other: a quote amount is for market orders without a quantity, and visible lots are for limit orders that may rest",
  },
  BadTimeout: {
    code: 128,
    doc: "the time must be 0, or from 1 second to 1 day; value is the limit, in microseconds",
  },
  PositionTooLarge: {
    code: 133,
    doc: "with its bids, the account would own more of the base asset than this market allows; value is the limit, in lots",
  },
  UnknownTrade: {
    code: 134,
    doc: "the market has no such trade, or the trade is too old, or already busted; value is its id",
  },
  CannotBust: {
    code: 135,
    doc: "an account no longer has what it received in the trade; value is the account's id",
  },
  TooManyUnfilledOrders: {
    code: 138,
    doc: "the account has reached this market's limit of unfilled orders per ten seconds; value is the time at which it may place more, in microseconds since 1970",
  },
  BadFee: { code: 137, doc: "a fee is at most 10%; value is that limit, in millionths" },
  FeesWouldRise: {
    code: 136,
    doc: "an account's fees may rise only while it has no open order that would pay them; value is the id of such an order",
  },
  NotInThisPhase: {
    code: 130,
    doc: "the market does not accept such orders in its phase: an auction accepts orders that may rest or that are for auctions alone; value is the phase",
  },
  BadPhase: {
    code: 131,
    doc: "an operator can set pre-open, auction, halted, post-only and limit-only; value is the requested phase",
  },
  NoSuchPart: {
    code: 132,
    doc: "the market's scheduled trading hours have no such phase: no close, or no such auction",
  },
  BadLink: {
    code: 129,
    doc: "an order can be linked only to an open, unlinked order of the same account and market, and one leg of an OCO pair must have a trigger; value is the id of that order",
  },
} as const satisfies Readonly<Record<string, RejectionDefinition>>;
