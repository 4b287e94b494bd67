import type { MessageDefinition } from "../../contract/contract.ts";
import { bool, enumOf, group, i53, id, optional, since, u16, u32, u53 } from "../../contract/fields.ts";
import { customFieldList } from "../../contract/services/extensions/custom-field-messages.ts";
import { EXTENSIONS, WHOLE_REPLIES } from "../exchange-versions.ts";
import { BOOK_LEVELS_MAX } from "../exchange-limits.ts";
import {
  accountId,
  addedTerms,
  accountTerms,
  checksum,
  connectionId,
  fillFields,
  side,
  tradeId,
  marketId,
  orderId,
  clientOrderId,
  clientOrderName,
  priceTicks,
  quantityLots,
  executedLots,
  remainingLots,
  quoteAmount,
  feeAmount,
  marketFields,
  laterConditions,
  customFields,
  orderFields,
  hours,
  hoursParts,
  laterMarketFields,
  auctionFields,
  level,
  top,
  sequence,
} from "./exchange-fields.ts";
import { ID_PAGE_ROWS } from "../../contract/values/id-pages.ts";

const fills = group(
  1_000,
  "first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them",
  fillFields,
);
const furtherFillCount = u16("number of trades that are not listed in the fills");
const rejectionValue = since(
  WHOLE_REPLIES,
  optional(i53("number that explains that rejection; absent if it has none")),
);

export const exchangeReplies = {
  MarketCreated: { id: 40, doc: "The market was opened.", fields: { marketId } },
  OrderPlaced: {
    id: 41,
    doc: "Result of the order's immediate execution.",
    fields: {
      orderId,
      clientOrderId,
      quoteAmount,
      executedLots,
      remainingLots,
      status: enumOf("OrderStatus", "status after matching"),
      reason: since(
        2,
        optional(enumOf("CancelReason", "reason for an immediate cancellation; absent if there was none")),
      ),
      feeAmount: since(2, feeAmount, 0),
      furtherFillCount: since(2, furtherFillCount, 0),
      fills: since(2, fills),
      clientOrderName,
    },
  },
  CancelConfirmed: {
    id: 42,
    doc: "The order is cancelled.",
    fields: { orderId, cancelledLots: u32("cancelled quantity", "lots"), executedLots },
  },
  CancelAllConfirmed: {
    id: 43,
    doc: "The orders are cancelled.",
    fields: { accountId, orderCount: u32("number of cancelled orders") },
  },
  AmendConfirmed: {
    id: 44,
    doc: "New state of the order.",
    fields: {
      orderId,
      priceTicks,
      quantityLots,
      executedLots,
      remainingLots,
      status: enumOf("OrderStatus", "status after matching"),
      keptPriority: bool("true if the order kept its priority"),
      reason: since(
        2,
        optional(enumOf("CancelReason", "reason for the cancellation; absent if there was none")),
      ),
      furtherFillCount: since(2, furtherFillCount, 0),
      triggerPriceTicks: since(
        3,
        optional(u32("trigger price of an untriggered order; absent for others", "ticks")),
      ),
      fills: since(2, fills),
    },
  },
  OrderState: {
    id: 45,
    doc: "State of an order.",
    fields: {
      ...orderFields,
      reason: since(
        2,
        optional(enumOf("CancelReason", "reason for the cancellation; absent if there was none")),
      ),
      ...laterConditions,
      ...addedTerms,
      customFields,
      clientOrderName,
    },
  },
  OpenOrderList: {
    id: 46,
    doc: "Open orders of an account.",
    fields: {
      accountId,
      orders: group(10_000, "orders, oldest first; one that has lost its priority counts as new", {
        ...orderFields,
        ...laterConditions,
        ...addedTerms,
        customFields,
        clientOrderName,
      }),
    },
  },
  OrderFieldList: { id: 132, since: EXTENSIONS, ...customFieldList },
  BookImage: {
    id: 47,
    doc: "Snapshot of a market's book; changes with a higher sequence follow it.",
    fields: {
      marketId,
      sequence,
      isCut: since(2, bool("true if levels are left out: each side shows the best 20,000"), false),
      checksum: since(2, checksum, 0),
      bids: group(BOOK_LEVELS_MAX, "bids, best first", level),
      offers: group(BOOK_LEVELS_MAX, "offers, best first", level),
    },
  },
  TopOfBookState: {
    id: 48,
    doc: "Best bid and best offer of a market.",
    fields: { marketId, sequence, ...top },
  },
  MarketList: {
    id: 49,
    doc: "All markets.",
    fields: {
      markets: group(ID_PAGE_ROWS, "markets, by id", {
        marketId,
        ...marketFields,
        ...laterMarketFields,
      }),
    },
  },
  MarketState: {
    id: 50,
    doc: "Rules and state of a market.",
    fields: {
      marketId,
      ...marketFields,
      lastPriceTicks: u32("price of the last trade; 0 before the first", "ticks"),
      tradeCount: u53("number of trades"),
      openOrderCount: u32("number of open orders"),
      phase: enumOf("MarketPhase", "current phase"),
      ...laterMarketFields,
    },
  },
  TradingHoursScheduled: {
    id: 51,
    doc: "The market trades in these hours.",
    fields: {
      marketId,
      ...hours,
      isNew: bool("false if these hours were already scheduled, and nothing has changed"),
      ...hoursParts,
    },
  },
  TradingHoursCancelled: {
    id: 52,
    doc: "The market no longer trades in these hours.",
    fields: { marketId, ...hours, ...hoursParts },
  },
  TradingHoursList: {
    id: 53,
    doc: "Trading hours of a market; none for one that is always open or stays closed.",
    fields: {
      marketId,
      phase: enumOf("MarketPhase", "current phase"),
      hours: group(1_000, "trading hours in order; the first may have begun", { ...hours, ...hoursParts }),
    },
  },
  TradingHoursCleared: {
    id: 54,
    since: 2,
    doc: "The market no longer has trading hours.",
    fields: { marketId, phase: enumOf("MarketPhase", "current phase") },
  },
  MarketHalted: { id: 55, since: 2, doc: "The market is halted.", fields: { marketId } },
  MarketResumed: {
    id: 56,
    since: 2,
    doc: "The market is no longer halted.",
    fields: { marketId, phase: enumOf("MarketPhase", "current phase") },
  },
  MarketPhaseSet: {
    id: 94,
    since: 2,
    doc: "Current phase of the market. Outside the trading hours, and in their auctions, the requested phase has no effect.",
    fields: { marketId, phase: enumOf("MarketPhase", "current phase") },
  },
  AuctionState: {
    id: 95,
    since: 2,
    doc: "Result that a market's auction would have if it ended now.",
    fields: { ...auctionFields, phase: enumOf("MarketPhase", "current phase") },
  },
  MarketChanged: {
    id: 57,
    since: 2,
    doc: "New rules of the market.",
    fields: { marketId, ...marketFields, ...laterMarketFields },
  },
  MarketOrdersCancelled: {
    id: 58,
    since: 2,
    doc: "Orders of the market are cancelled.",
    fields: {
      marketId,
      orderCount: u32("number of cancelled orders"),
      openOrderCount: u32("number of orders that are still open"),
    },
  },
  OrderChecked: {
    id: 59,
    since: 2,
    doc: "The order would be accepted.",
    fields: {
      heldAmount: u53(
        "amount that would be held: of the quote asset for a buy, of the base asset for a sell",
        "minor units",
      ),
      executedLots: u32("quantity that would be executed at once", "lots"),
      quoteAmount,
      feeAmount,
    },
  },
  CancelAllAfterSet: {
    id: 90,
    since: 2,
    doc: "Time at which the account's orders will be cancelled.",
    fields: {
      accountId,
      cancelsAtUs: optional(
        u53("time of the cancellation; absent if it is disabled", "microseconds since 1970"),
      ),
    },
  },
  OrderReplaced: {
    id: 91,
    since: 2,
    doc: "Results of the cancellation and of the new order.",
    fields: {
      cancelledLots: u32("cancelled quantity; 0 if the order was no longer open", "lots"),
      placedRejection: u16("code of the new order's rejection; 0 if it was accepted"),
      orderId: optional(orderId),
      clientOrderId,
      quoteAmount,
      executedLots,
      remainingLots,
      status: optional(enumOf("OrderStatus", "status of the new order after matching")),
      reason: optional(
        enumOf("CancelReason", "reason for an immediate cancellation; absent if there was none"),
      ),
      feeAmount,
      furtherFillCount,
      fills,
      placedRejectionValue: rejectionValue,
      clientOrderName,
    },
  },
  DisconnectWatched: {
    id: 96,
    since: 2,
    doc: "The connection is watched.",
    fields: { accountId, connectionId },
  },
  TradeBustConfirmed: {
    id: 97,
    since: 2,
    doc: "The trade is busted.",
    fields: { marketId, tradeId, priceTicks, quantityLots, quoteAmount },
  },
  AccountTermsState: {
    id: 98,
    since: 2,
    doc: "Terms of the account.",
    fields: { accountId, ...accountTerms },
  },
  BookOrderList: {
    id: 99,
    since: 2,
    doc: "Individual orders of a book: bids, then offers, each in price-time priority; at most 10,000 per side.",
    fields: {
      marketId,
      orders: group(20_000, "orders, in order of priority", {
        orderId,
        priceTicks,
        quantityLots: u32("visible quantity", "lots"),
        side,
      }),
    },
  },
  QuotePlaced: {
    id: 92,
    since: 2,
    doc: "Result of the quote. A rejected side has the code of its rejection.",
    fields: {
      marketId,
      bidOrderId: optional(id("the bid")),
      bidRejection: u16("code of the bid's rejection; 0 if there was none"),
      offerOrderId: optional(id("the offer")),
      offerRejection: u16("code of the offer's rejection; 0 if there was none"),
      bidRejectionValue: rejectionValue,
      offerRejectionValue: rejectionValue,
    },
  },
  BracketPlaced: {
    id: 93,
    since: 2,
    doc: "The entry order and its two legs; the legs are absent if the entry was cancelled immediately.",
    fields: {
      orderId,
      takeProfitOrderId: optional(id("the take-profit leg")),
      takeProfitRejection: u16("code of that order's rejection; 0 if there was none"),
      stopOrderId: optional(id("the stop-loss leg")),
      stopRejection: u16("code of that order's rejection; 0 if there was none"),
      executedLots,
      quoteAmount,
      feeAmount,
      status: enumOf("OrderStatus", "status of the entry order after matching"),
      furtherFillCount,
      fills,
      takeProfitRejectionValue: rejectionValue,
      stopRejectionValue: rejectionValue,
    },
  },
} as const satisfies Readonly<Record<string, MessageDefinition>>;
