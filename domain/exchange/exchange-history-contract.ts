import { assetFields } from "../accounts/accounts-contract.ts";
import { accountsRejections } from "../accounts/accounts-rejections.ts";
import { defineContract } from "../contract/define-contract.ts";
import {
  bool,
  enumOf,
  enumeration,
  group,
  i32,
  id,
  laterFields,
  optional,
  since,
  u32,
  u53,
} from "../contract/fields.ts";
import {
  clockRejections,
  completeSinceUs,
  cursor,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
  timeUs,
  timeZone as timeZoneField,
} from "../contract/history-page.ts";
import { exchangeContract } from "./exchange-contract.ts";
import {
  accountId,
  addedTerms,
  clientOrderId,
  clientOrderName,
  conditions,
  customFields,
  rebateAmount,
  laterConditions,
  executedLots,
  feeAmount,
  marketFields,
  marketId,
  orderFields,
  orderId,
  priceTicks,
  quantityLots,
  quoteAmount,
  remainingLots,
  side,
  top,
  tradeId,
} from "./messages/exchange-fields.ts";

/** Position of the command that made the row, at which the state before and after it can be inspected. */
const position = since(2, optional(u53("position of its command in the log")));
/** Time at which an operator busted a trade. */
const bustedAtUs = since(
  2,
  optional(u53("time at which the trade was busted; absent if it stands", "microseconds since 1970")),
);

/** Exact terms of a trade from before a change of its market's units, which versions 2 and 3 allowed. */
const tradedAs = laterFields(4, {
  tradedTickSize: u53(
    "tick size at the time of the trade; absent if it is the market's present one, as is the lot size",
  ),
  tradedLotSize: u53("lot size at the time of the trade; absent in the same case"),
  tradedTickCount: u32(
    "exact price, in the ticks of that time; `priceTicks` is the nearest in the present ones",
  ),
  tradedLotCount: u32(
    "exact quantity, in the lots of that time; `quantityLots` is the nearest in the present ones",
  ),
});

/** Place of the event that made the row. */
const place = {
  position: u53("position of its command in the log"),
  step: u32("number of its event among those of the command"),
};

const fromTradeId = since(
  2,
  optional(id("first trade of the list, which then begins with the oldest; absent: the newest comes first")),
);

/** History of the exchange, which every node answers from its rows. */
export const exchangeHistoryContract = defineContract({
  name: "exchange-history",
  partOf: "exchange",
  schemaId: 12,
  version: exchangeContract.version,
  doc: "History of the exchange: trades, fills, orders, candles and tickers.",
  enums: {
    ...exchangeContract.enums,
    CandleInterval: enumeration("u8", {
      Second: 1,
      Minute: 2,
      FiveMinutes: 3,
      FifteenMinutes: 4,
      Hour: 5,
      FourHours: 6,
      Day: 7,
      Week: [8, "begins on Monday"],
      Month: 9,
    }),
  },
  queries: {
    Trades: {
      id: 1,
      doc: "Trades of a market, newest first; with `fromTradeId`, oldest first.",
      reply: "TradeList",
      fields: { marketId, ...pageFields, fromTradeId },
    },
    Fills: {
      id: 2,
      doc: "Fills of an account's orders, newest first; with `fromTradeId`, oldest first.",
      reply: "FillList",
      fields: {
        accountId,
        ...pageFields,
        marketId: optional(u32("only fills in this market; absent for all")),
        orderId: optional(id("only fills of this order; absent for all")),
        fromTradeId,
      },
    },
    ClosedOrders: {
      id: 5,
      doc: "Filled, cancelled and expired orders of an account, the last closed first.",
      reply: "ClosedOrderList",
      fields: {
        accountId,
        ...pageFields,
        marketId: optional(u32("only orders in this market; absent for all")),
        orderId: optional(id("only this order; absent for all")),
        clientOrderId,
      },
    },
    PlacedOrders: {
      id: 6,
      since: 2,
      doc: "Open and closed orders of an account in a market, the last placed first; with `fromUs`, oldest first.",
      reply: "PlacedOrderList",
      fields: { accountId, marketId, ...pageFields },
    },
    Candles: {
      id: 3,
      doc: "Candles (OHLCV) of a market, newest first. A period without trades has no candle.",
      reply: "CandleList",
      fields: {
        marketId,
        pageSize: pageFields.pageSize,
        interval: enumOf("CandleInterval", "length of each candle"),
        utcOffsetMinutes: optional(
          i32(
            "offset from UTC at which days, weeks and months begin, a multiple of 15: 60 for Central European Time",
          ),
        ),
        timeZone: timeZoneField,
        fromUs: optional(u53("earliest beginning of a candle, inclusive", "microseconds since 1970")),
        toUs: optional(u53("latest beginning of a candle, exclusive", "microseconds since 1970")),
      },
    },
    Tickers: {
      id: 4,
      doc: "Prices and volume of each market in the last 24 hours, to the minute.",
      reply: "TickerList",
      fields: {
        marketId: optional(u32("only this market; absent for the first 1,000 that are not delisted")),
        afterId: since(5, optional(u32("lists the markets after the one with this id"))),
      },
    },
    FormerMarkets: {
      id: 7,
      since: 3,
      doc: "The last 1,000 delisted markets by id, with the units of their trades.",
      reply: "FormerMarketList",
      fields: laterFields(5, { beforeId: u32("lists the markets before the one with this id") }),
    },
    OrderTerms: {
      id: 8,
      since: 3,
      doc: "Price and quantity of an order as it was placed, and after each amendment, newest first.",
      reply: "OrderTermsList",
      fields: { accountId, orderId, ...pageFields },
    },
    PreventedTrades: {
      id: 9,
      since: 3,
      doc: "Matches between an account's own orders that self-trade prevention blocked, newest first.",
      reply: "PreventedTradeList",
      fields: {
        accountId,
        marketId,
        ...pageFields,
        orderId: optional(id("only trades that this order would have made; absent for all")),
      },
    },
  },
  replies: {
    TradeList: {
      id: 40,
      doc: "Page of a market's trades.",
      fields: {
        marketId,
        cursor,
        completeSinceUs,
        trades: group(PAGE_ROWS_MAX, "trades, in the order of the query", {
          tradeId,
          timeUs,
          priceTicks,
          quantityLots,
          takerSide: enumOf("Side", "side of the incoming order"),
          position,
          bustedAtUs,
          ...tradedAs,
        }),
      },
    },
    FillList: {
      id: 41,
      doc: "Page of an account's fills.",
      fields: {
        accountId,
        cursor,
        completeSinceUs,
        fills: group(PAGE_ROWS_MAX, "fills, in the order of the query", {
          marketId,
          orderId,
          clientOrderId,
          tradeId,
          timeUs,
          side,
          liquidity: enumOf("Liquidity", "maker or taker"),
          priceTicks,
          quantityLots,
          remainingLots,
          quoteAmount,
          feeAmount,
          position,
          bustedAtUs,
          ...tradedAs,
          rebateAmount,
          customFields,
          clientOrderName,
        }),
      },
    },
    ClosedOrderList: {
      id: 44,
      doc: "Page of an account's closed orders.",
      fields: {
        accountId,
        cursor,
        completeSinceUs,
        orders: group(PAGE_ROWS_MAX, "orders, the last closed first", {
          orderId,
          clientOrderId,
          marketId,
          side: optional(side),
          type: optional(enumOf("OrderType", "limit or market")),
          timeInForce: optional(enumOf("TimeInForce", "time in force")),
          selfTradePrevention: optional(
            enumOf(
              "SelfTradePrevention",
              "self-trade prevention mode; absent for orders from before version 2",
            ),
          ),
          expiresAtUs: orderFields.expiresAtUs,
          status: enumOf("OrderStatus", "final status"),
          reason: optional(enumOf("CancelReason", "reason for the cancellation; absent if there was none")),
          placedAtUs: optional(
            u53("time of acceptance; absent if the history begins after it", "microseconds since 1970"),
          ),
          closedAtUs: u53("time at which the order closed", "microseconds since 1970"),
          priceTicks: optional(priceTicks),
          quantityLots: optional(quantityLots),
          executedLots,
          quoteAmount,
          feeAmount,
          postOnly: since(
            2,
            optional(bool("true if the order may only be a maker; absent for orders from before version 2")),
          ),
          ...conditions,
          ...laterConditions,
          ...addedTerms,
          customFields,
          clientOrderName,
        }),
      },
    },
    PlacedOrderList: {
      id: 47,
      since: 2,
      doc: "Page of an account's orders in a market, by the time of their acceptance.",
      fields: {
        accountId,
        marketId,
        cursor,
        completeSinceUs,
        orders: group(PAGE_ROWS_MAX, "orders in their current state", {
          orderId,
          clientOrderId,
          side,
          type: enumOf("OrderType", "limit or market"),
          timeInForce: enumOf("TimeInForce", "time in force"),
          selfTradePrevention: enumOf("SelfTradePrevention", "self-trade prevention mode"),
          postOnly: bool("true if the order may only be a maker"),
          status: enumOf("OrderStatus", "current status"),
          reason: optional(enumOf("CancelReason", "reason for the cancellation; absent if there was none")),
          placedAtUs: u53("time of acceptance", "microseconds since 1970"),
          changedAtUs: u53("time of the last change", "microseconds since 1970"),
          priceTicks: optional(priceTicks),
          quantityLots,
          executedLots,
          quoteAmount,
          feeAmount,
          trigger: conditions.trigger,
          triggerPriceTicks: conditions.triggerPriceTicks,
          visibleLots: conditions.visibleLots,
          ...laterConditions,
          ...addedTerms,
          customFields,
          clientOrderName,
        }),
      },
    },
    CandleList: {
      id: 42,
      doc: "Candles of a market, newest first.",
      fields: {
        marketId,
        completeSinceUs,
        candles: group(PAGE_ROWS_MAX, "candles, newest first", {
          beginsUs: u53("beginning of the candle", "microseconds since 1970"),
          openTicks: u32("price of the first trade", "ticks"),
          highTicks: u32("highest price", "ticks"),
          lowTicks: u32("lowest price", "ticks"),
          closeTicks: u32("price of the last trade", "ticks"),
          volumeLots: u53("traded quantity", "lots"),
          quoteAmount: u53("sum of price times quantity", "minor units of the quote asset"),
          tradeCount: u32("number of trades"),
          boughtLots: since(
            2,
            optional(
              u53("quantity that takers bought; absent if it was not counted for the whole period", "lots"),
            ),
          ),
          boughtAmount: since(
            2,
            optional(
              u53(
                "amount that takers paid for it; absent in the same case",
                "minor units of the quote asset",
              ),
            ),
          ),
        }),
      },
    },
    TickerList: {
      id: 43,
      doc: "Tickers of the markets, by market id.",
      fields: {
        tickers: group(PAGE_ROWS_MAX, "tickers, by market id", {
          marketId,
          lastTicks: u32("price of the last trade; 0 before the first", "ticks"),
          openTicks: u32(
            "price of the last trade before the 24 hours, or of the first trade in them",
            "ticks",
          ),
          highTicks: u32("highest price; 0 without a trade", "ticks"),
          lowTicks: u32("lowest price; 0 without a trade", "ticks"),
          volumeLots: u53("traded quantity", "lots"),
          quoteAmount: u53("sum of price times quantity", "minor units of the quote asset"),
          tradeCount: u32("number of trades"),
          ...top,
        }),
      },
    },
    FormerMarketList: {
      id: 48,
      since: 3,
      doc: "Delisted markets, by id.",
      fields: {
        markets: group(PAGE_ROWS_MAX, "markets, by id", {
          marketId,
          symbol: marketFields.symbol,
          baseAssetId: marketFields.baseAssetId,
          quoteAssetId: marketFields.quoteAssetId,
          lotSize: marketFields.lotSize,
          tickSize: marketFields.tickSize,
        }),
        retiredAssets: since(
          5,
          group(2 * PAGE_ROWS_MAX, "assets of these markets that no longer exist", assetFields),
        ),
      },
    },
    OrderTermsList: {
      id: 49,
      since: 3,
      doc: "Page of an order's terms over time.",
      fields: {
        accountId,
        orderId,
        cursor,
        completeSinceUs,
        terms: group(PAGE_ROWS_MAX, "terms, newest first", {
          timeUs,
          position: place.position,
          step: place.step,
          marketId,
          isAmendment: bool("false for the terms with which the order was placed"),
          priceTicks: optional(priceTicks),
          quantityLots,
        }),
      },
    },
    PreventedTradeList: {
      id: 50,
      since: 3,
      doc: "Page of an account's prevented trades in a market.",
      fields: {
        accountId,
        marketId,
        cursor,
        completeSinceUs,
        trades: group(PAGE_ROWS_MAX, "prevented trades, newest first", {
          timeUs,
          position: place.position,
          step: place.step,
          orderId: id("the incoming order"),
          restingOrderId: id("the resting order"),
          priceTicks,
          quantityLots: u32("quantity that would have traded", "lots"),
          remainingLots: u32("open quantity of the incoming order afterwards", "lots"),
          restingRemainingLots: u32("open quantity of the resting order afterwards", "lots"),
        }),
      },
    },
  },
  rejections: {
    ...accountsRejections,
    ...pageRejections,
    ...clockRejections,
    UnknownMarket: { code: 111, doc: "[Market {value}|The market] does not exist." },
    BadUtcOffset: {
      code: 110,
      doc: "The UTC offset must be a multiple of 15 minutes, and at most 14 hours.",
      valueDoc: "the offset",
    },
  },
});
