import { type exchange, type Market, writeAmount } from "@lockstep/trading/client";
import type { BinanceRequest } from "../requests/binance-request.ts";
import type { Exchange } from "../exchange.ts";
import {
  ORDER_TYPE_NAMES,
  PRICE_TICKS_MAX,
  TRAILING_DELTA_MAX,
  TRAILING_DELTA_MIN,
} from "../orders/order-entry.ts";
import { SELF_TRADE_MODES } from "../orders/order-form.ts";
import { orderLimitsOf, type RateLimit, weightLimitOf } from "../requests/usage.ts";
import { BinanceError } from "../requests/binance-error.ts";
import { isListed } from "./symbols.ts";
import { statusOf, wantedSymbols } from "./wanted-symbols.ts";
import { ORDER_LISTS } from "@lockstep/domain/exchange/exchange-versions";

/** Permission that each market requires, and each account has. */
const PERMISSION = "SPOT";

const TRAILING_DELTA_FILTER: Filter = {
  filterType: "TRAILING_DELTA",
  minTrailingAboveDelta: TRAILING_DELTA_MIN,
  maxTrailingAboveDelta: TRAILING_DELTA_MAX,
  minTrailingBelowDelta: TRAILING_DELTA_MIN,
  maxTrailingBelowDelta: TRAILING_DELTA_MAX,
};

/** `GET exchangeInfo`: all markets, or those of `symbol` or `symbols`. */
export async function exchangeInfo(request: BinanceRequest): Promise<object> {
  const { exchange, parameters } = request;
  const hasPermission = parameters.text("permissions")?.includes(PERMISSION) ?? true;
  const showsPermissions = parameters.choice("showPermissionSets", { TRUE: true, FALSE: false }) ?? true;
  const named = hasPermission ? await wantedSymbols(request) : [];
  const wanted = named.filter(([, market]) => isListed(market));
  if (wanted.length < named.length) throw new BinanceError(-1121, "Invalid symbol.");
  // @before exchange 2
  const version = await exchange.probeVersion();
  return {
    timezone: "UTC",
    serverTime: Math.floor(exchange.nowMs()),
    rateLimits: [
      weightLimitOf(exchange),
      rawLimitOf(exchange),
      ...orderLimitsOf(wanted.map(([, market]) => market)),
    ],
    exchangeFilters: [],
    symbols: await Promise.all(
      wanted.map(([symbol, market]) => describeSymbol(exchange, symbol, market, version, showsPermissions)),
    ),
  };
}

function rawLimitOf({ cluster }: Exchange): RateLimit {
  const { requestsPerSecondMax: limit } = cluster.limits;
  return { rateLimitType: "RAW_REQUESTS", interval: "SECOND", intervalNum: 1, limit };
}

async function describeSymbol(
  exchange: Exchange,
  symbol: string,
  market: Market,
  version: number,
  showsPermissions: boolean,
): Promise<object> {
  const { base, quote } = market;
  const hasLists = version >= ORDER_LISTS;
  return {
    symbol,
    status: await statusOf(exchange, market),
    baseAsset: base.code,
    baseAssetPrecision: base.decimals,
    quoteAsset: quote.code,
    quotePrecision: quote.decimals,
    quoteAssetPrecision: quote.decimals,
    baseCommissionPrecision: base.decimals,
    quoteCommissionPrecision: quote.decimals,
    orderTypes: ORDER_TYPE_NAMES,
    icebergAllowed: true,
    ocoAllowed: hasLists,
    otoAllowed: hasLists,
    opoAllowed: false,
    quoteOrderQtyMarketAllowed: true,
    allowTrailingStop: hasLists,
    cancelReplaceAllowed: true,
    amendAllowed: true,
    pegInstructionsAllowed: false,
    isSpotTradingAllowed: true,
    isMarginTradingAllowed: false,
    filters: filtersOf(market, version),
    permissions: [PERMISSION],
    permissionSets: showsPermissions ? [[PERMISSION]] : [],
    defaultSelfTradePreventionMode: "EXPIRE_MAKER",
    allowedSelfTradePreventionModes: Object.keys(SELF_TRADE_MODES),
  };
}

interface Filter {
  readonly filterType: string;
  readonly [member: string]: unknown;
}

/** `GET myFilters`: the filters that bound an account's orders in a market, and not a single order. */
export async function myFilters({ exchange, parameters }: BinanceRequest): Promise<object> {
  const market = await exchange.marketOf(parameters.required("symbol").toUpperCase());
  const symbolFilters = filtersOf(market, ORDER_LISTS).filter(({ filterType }) =>
    filterType.startsWith("MAX_"),
  );
  return { exchangeFilters: [], symbolFilters, assetFilters: [] };
}

/** Formats a market's rules, with the names that refusals use. */
function filtersOf(market: Market, version: number): readonly Filter[] {
  const { quote } = market;
  const hasLists = version >= ORDER_LISTS;
  const terms: exchange.CreateMarket = market.terms;
  const lots = {
    minQty: market.quantity(terms.minimumQuantityLots),
    maxQty: market.quantity(terms.maximumQuantityLots),
    stepSize: market.quantity(1),
  };
  const band = terms.priceBandPpm / 1_000_000;
  return [
    {
      filterType: "PRICE_FILTER",
      minPrice: market.price(1),
      maxPrice: market.price(PRICE_TICKS_MAX),
      tickSize: market.price(1),
    },
    { filterType: "LOT_SIZE", ...lots },
    { filterType: "MARKET_LOT_SIZE", ...lots },
    {
      filterType: "NOTIONAL",
      minNotional: writeAmount(quote, terms.minimumNotional),
      applyMinToMarket: hasLists,
      maxNotional: writeAmount(quote, terms.maximumNotional),
      applyMaxToMarket: true,
      avgPriceMins: 0,
    },
    ...(hasLists ? [TRAILING_DELTA_FILTER] : []),
    ...(band === 0
      ? []
      : [
          {
            filterType: "PERCENT_PRICE",
            multiplierUp: String(1 + band),
            multiplierDown: String(Math.max(0, 1 - band)),
            avgPriceMins: 0, // The price of the last trade applies.
          },
        ]),
    { filterType: "MAX_NUM_ORDERS", maxNumOrders: terms.openOrdersMax },
    ...(terms.maximumPositionLots
      ? [{ filterType: "MAX_POSITION", maxPosition: market.quantity(terms.maximumPositionLots) }]
      : []),
  ];
}
