import type { Fields } from "../../contract/contract.ts";
import { customFields as customFieldsSince } from "../../contract/services/extensions/custom-field-messages.ts";
import {
  ascii,
  bool,
  enumOf,
  i53,
  id,
  laterFields,
  type Optional,
  optional,
  since,
  u32,
  u53,
  utf8,
} from "../../contract/fields.ts";
import { EXTENSIONS, NAMED_ORDERS } from "../exchange-versions.ts";
import { terms } from "../orders/order-terms.ts";

// Fields that several messages of the exchange share.
export const accountId = u32("the account");
export const marketId = u32("the market");
export const orderId = id("exchange's id of the order");
export const clientOrderId = optional(id("client's id of the order, unique in the account, not 0"));
export const clientOrderName = since(NAMED_ORDERS, {
  ...utf8(36, "client's name for the order, besides its id; absent if it has none"),
  omitsEmpty: true as const,
});
export const side = enumOf("Side", "buy or sell");
export const priceTicks = u32("price", "ticks");
export const quantityLots = u32("quantity", "lots");
export const executedLots = u32("executed quantity", "lots");
export const remainingLots = u32("open quantity", "lots");
export const quoteAmount = u53("price times quantity", "minor units of the quote asset");
export const feeAmount = u53("fee charged", "minor units of the quote asset");
export const rebateAmount = since(
  EXTENSIONS,
  optional(
    u53("rebate that an extension has paid; absent if there was none", "minor units of the quote asset"),
  ),
);
export const customFields = customFieldsSince(
  EXTENSIONS,
  "values of the fields that extensions add to orders",
);
export const connectionId = id("id of the connection, from the reply to CancelOnDisconnect");
export const tradeId = id("number of the trade in its market, from 1");
export const reason = enumOf("CancelReason", "reason for the cancellation");

/** Fields that name an order in a command, which gives exactly one of the two ids. */
export const orderReference = { accountId, orderId: optional(orderId), clientOrderId };

export const marketFields = {
  symbol: ascii(16, "unique name of the market, such as AAPL-USD"),
  baseAssetId: u32("asset that is traded"),
  quoteAssetId: u32("asset in which prices are paid"),
  feeAccountId: u32("account that receives the fees"),
  lotSize: u53("size of one lot", "minor units of the base asset"),
  tickSize: u53("amount that one tick adds to the price of one lot", "minor units of the quote asset"),
  referencePriceTicks: u32("middle of the price band, which then follows trades; 0 without a band", "ticks"),
  priceBandPpm: u32("greatest distance of a price from the reference price; 0 for no band", "millionths"),
  minimumQuantityLots: u32("smallest quantity of an order, at least 1", "lots"),
  maximumQuantityLots: u32("largest quantity of an order, at most 2^31 - 1", "lots"),
  minimumNotional: u53("smallest price times quantity of an order", "minor units of the quote asset"),
  maximumNotional: u53("largest price times quantity of an order", "minor units of the quote asset"),
  openOrdersMax: u32(
    "number of open orders, across all markets, at which an account may rest no more orders here",
    "orders",
  ),
  makerFeePpm: u32("maker fee, as a fraction of price times quantity", "millionths"),
  takerFeePpm: u32("taker fee, as a fraction of price times quantity", "millionths"),
};

/** Rules that only some markets have. */
export const laterMarketFields = laterFields(2, {
  interruptionUs: u53(
    "duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected",
    "microseconds",
  ),
  maximumPositionLots: u53(
    "largest amount of the base asset that an account may own, including its bids here; absent: no limit",
    "lots",
  ),
  showsOrders: bool(
    "true to publish individual orders with their ids; absent: only price levels are published",
  ),
  unfilledOrdersMax: u32(
    "orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit",
    "orders",
  ),
});

/** Terms of an account, in place of the markets' rules. */
export const accountTerms = allOptional({
  groupId: u32(
    "group of accounts whose orders do not trade with each other, like those of one account; absent: none",
  ),
  makerFeePpm: u32(
    "maker fee, as a fraction of price times quantity; absent: the market's fee",
    "millionths",
  ),
  takerFeePpm: u32(
    "taker fee, as a fraction of price times quantity; absent: the market's fee",
    "millionths",
  ),
  tellsBalances: bool(
    "true to publish the account's balances to its owner after each command in which it trades; absent: only fills are published",
  ),
});

/** Fields of one trade of an order. */
export const fillFields = {
  tradeId,
  priceTicks,
  quantityLots,
  quoteAmount,
  feeAmount,
};

const {
  symbol: _symbol,
  baseAssetId: _baseAssetId,
  quoteAssetId: _quoteAssetId,
  ...changeable
} = { ...marketFields, ...laterMarketFields };
/** Rules that an operator may change later. */
export const changeableFields = allOptional(changeable);

// The terms of orders/order-terms.ts, by their places in messages: newer fields follow older ones.
export const conditions = terms.fieldsOf(2);
export const laterConditions = terms.fieldsOf(3);
export const addedTerms = terms.addedFields();

export const orderFields = {
  orderId,
  accountId,
  marketId,
  clientOrderId,
  side,
  type: enumOf("OrderType", "limit or market"),
  timeInForce: enumOf("TimeInForce", "time in force"),
  selfTradePrevention: enumOf("SelfTradePrevention", "self-trade prevention mode"),
  postOnly: bool("true if the order may only be a maker"),
  status: enumOf("OrderStatus", "current status"),
  priceTicks: optional(priceTicks),
  quantityLots,
  executedLots,
  remainingLots,
  quoteAmount,
  feeAmount,
  heldAmount: u53("amount held: of the quote asset for a buy, of the base asset for a sell", "minor units"),
  expiresAtUs: optional(u53("expiry of the order", "microseconds since 1970")),
  placedAtUs: since(
    2,
    optional(u53("time of acceptance; absent if version 2 was not active yet", "microseconds since 1970")),
  ),
  ...conditions,
};

/** Trading hours of a market. */
export const opensAtUs = u53("beginning of the trading hours", "microseconds since 1970");
export const closesAtUs = u53("end of the trading hours", "microseconds since 1970");
export const hours = { opensAtUs, closesAtUs };
/** Lengths of the parts of trading hours. */
export const hoursParts = laterFields(2, {
  preOpenUs: u53("length of the pre-open phase, which comes first; absent for none", "microseconds"),
  openingAuctionUs: u53("length of the opening auction, which follows it; absent for none", "microseconds"),
  closingAuctionUs: u53("length of the closing auction, which comes last; absent for none", "microseconds"),
});

/** Result that an auction would have if it ended now. */
export const auctionFields = {
  marketId,
  priceTicks: u32("price at which the largest quantity would trade; 0 if nothing would", "ticks"),
  quantityLots: u53("quantity that would trade", "lots"),
  surplusLots: i53("imbalance at this price: positive to buy, negative to sell", "lots"),
};

export const levelQuantityLots = u53("lots of all orders at this price", "lots");
export const orderCount = u32("number of orders at this price");
export const level = { priceTicks, quantityLots: levelQuantityLots, orderCount };

export const top = {
  bidPriceTicks: u32("best bid; 0 if there is none", "ticks"),
  offerPriceTicks: u32("best offer; 0 if there is none", "ticks"),
  bidQuantityLots: u53("quantity at the best bid", "lots"),
  offerQuantityLots: u53("quantity at the best offer", "lots"),
};

export const checksum = u32(
  "CRC-32 of the ten best levels of both sides, as text: bid:lots:offer:lots:bid:lots…",
);

export const sequence = u53("number of the last book change in the market, from 1", "changes");

/** Sorts fields by their versions, for a message in which added terms may be older or newer than another field. */
export function oldestFirst<const Given extends Fields>(fields: Given): Given {
  const entries = Object.entries(fields).toSorted(([, one], [, other]) => one.since! - other.since!);
  return Object.fromEntries(entries) as Given;
}

function allOptional<Given extends Fields>(
  fields: Given,
): { readonly [Name in keyof Given]: Optional<Given[Name]> } {
  const entries = Object.entries(fields).map(([name, field]) => [name, optional(field)]);
  return Object.fromEntries(entries) as { readonly [Name in keyof Given]: Optional<Given[Name]> };
}
