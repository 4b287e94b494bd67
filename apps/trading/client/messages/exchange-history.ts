import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";

type Contract = typeof exchangeHistoryContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export type Side = JsonNamesOf<Contract, "Side">;
export type OrderType = JsonNamesOf<Contract, "OrderType">;
export type TimeInForce = JsonNamesOf<Contract, "TimeInForce">;
export type Trigger = JsonNamesOf<Contract, "Trigger">;
export type Validity = JsonNamesOf<Contract, "Validity">;
export type SelfTradePrevention = JsonNamesOf<Contract, "SelfTradePrevention">;
export type OrderStatus = JsonNamesOf<Contract, "OrderStatus">;
export type CancelReason = JsonNamesOf<Contract, "CancelReason">;
export type IfCancelFails = JsonNamesOf<Contract, "IfCancelFails">;
export type CancelCondition = JsonNamesOf<Contract, "CancelCondition">;
export type MarketPhase = JsonNamesOf<Contract, "MarketPhase">;
export type Liquidity = JsonNamesOf<Contract, "Liquidity">;
export type CandleInterval = JsonNamesOf<Contract, "CandleInterval">;

export interface Trades extends JsonOf<Contract, "Trades"> {}
export interface Fills extends JsonOf<Contract, "Fills"> {}
export interface ClosedOrders extends JsonOf<Contract, "ClosedOrders"> {}
export interface PlacedOrders extends JsonOf<Contract, "PlacedOrders"> {}
export interface Candles extends JsonOf<Contract, "Candles"> {}
export interface Tickers extends JsonOf<Contract, "Tickers"> {}
export interface FormerMarkets extends JsonOf<Contract, "FormerMarkets"> {}
export interface OrderTerms extends JsonOf<Contract, "OrderTerms"> {}
export interface PreventedTrades extends JsonOf<Contract, "PreventedTrades"> {}

export interface TradeList extends JsonOf<Contract, "TradeList"> {}
export interface FillList extends JsonOf<Contract, "FillList"> {}
export interface ClosedOrderList extends JsonOf<Contract, "ClosedOrderList"> {}
export interface PlacedOrderList extends JsonOf<Contract, "PlacedOrderList"> {}
export interface CandleList extends JsonOf<Contract, "CandleList"> {}
export interface TickerList extends JsonOf<Contract, "TickerList"> {}
export interface FormerMarketList extends JsonOf<Contract, "FormerMarketList"> {}
export interface OrderTermsList extends JsonOf<Contract, "OrderTermsList"> {}
export interface PreventedTradeList extends JsonOf<Contract, "PreventedTradeList"> {}
