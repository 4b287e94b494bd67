import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";

type Contract = typeof exchangeContract;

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

export interface CreateMarket extends JsonOf<Contract, "CreateMarket"> {}
export interface PlaceOrder extends JsonOf<Contract, "PlaceOrder"> {}
export interface CancelOrder extends JsonOf<Contract, "CancelOrder"> {}
export interface CancelAllOrders extends JsonOf<Contract, "CancelAllOrders"> {}
export interface AmendOrder extends JsonOf<Contract, "AmendOrder"> {}
export interface ScheduleTradingHours extends JsonOf<Contract, "ScheduleTradingHours"> {}
export interface CancelTradingHours extends JsonOf<Contract, "CancelTradingHours"> {}
export interface ClearTradingHours extends JsonOf<Contract, "ClearTradingHours"> {}
export interface HaltMarket extends JsonOf<Contract, "HaltMarket"> {}
export interface ResumeMarket extends JsonOf<Contract, "ResumeMarket"> {}
export interface SetMarketPhase extends JsonOf<Contract, "SetMarketPhase"> {}
export interface ChangeMarket extends JsonOf<Contract, "ChangeMarket"> {}
export interface CancelMarketOrders extends JsonOf<Contract, "CancelMarketOrders"> {}
export interface CancelAllAfter extends JsonOf<Contract, "CancelAllAfter"> {}
export interface CancelOnDisconnect extends JsonOf<Contract, "CancelOnDisconnect"> {}
export interface ConnectionLost extends JsonOf<Contract, "ConnectionLost"> {}
export interface BustTrade extends JsonOf<Contract, "BustTrade"> {}
export interface SetAccountTerms extends JsonOf<Contract, "SetAccountTerms"> {}
export interface HaltAccount extends JsonOf<Contract, "HaltAccount"> {}
export interface DelistMarket extends JsonOf<Contract, "DelistMarket"> {}
export interface ReplaceOrder extends JsonOf<Contract, "ReplaceOrder"> {}
export interface PlaceBracket extends JsonOf<Contract, "PlaceBracket"> {}
export interface PlaceQuote extends JsonOf<Contract, "PlaceQuote"> {}
export interface PlaceTwap extends JsonOf<Contract, "PlaceTwap"> {}
export interface PlaceLadder extends JsonOf<Contract, "PlaceLadder"> {}
export interface CancelWorkedOrder extends JsonOf<Contract, "CancelWorkedOrder"> {}

export interface Order extends JsonOf<Contract, "Order"> {}
export interface OpenOrders extends JsonOf<Contract, "OpenOrders"> {}
export interface Book extends JsonOf<Contract, "Book"> {}
export interface TopOfBook extends JsonOf<Contract, "TopOfBook"> {}
export interface Markets extends JsonOf<Contract, "Markets"> {}
export interface Market extends JsonOf<Contract, "Market"> {}
export interface TradingHours extends JsonOf<Contract, "TradingHours"> {}
export interface Auction extends JsonOf<Contract, "Auction"> {}
export interface AccountTerms extends JsonOf<Contract, "AccountTerms"> {}
export interface BookOrders extends JsonOf<Contract, "BookOrders"> {}
export interface CheckOrder extends JsonOf<Contract, "CheckOrder"> {}
export interface WorkedOrders extends JsonOf<Contract, "WorkedOrders"> {}
export interface ParentOrder extends JsonOf<Contract, "ParentOrder"> {}

export interface MarketCreated extends JsonOf<Contract, "MarketCreated"> {}
export interface OrderPlaced extends JsonOf<Contract, "OrderPlaced"> {}
export interface CancelConfirmed extends JsonOf<Contract, "CancelConfirmed"> {}
export interface CancelAllConfirmed extends JsonOf<Contract, "CancelAllConfirmed"> {}
export interface AmendConfirmed extends JsonOf<Contract, "AmendConfirmed"> {}
export interface OrderState extends JsonOf<Contract, "OrderState"> {}
export interface OpenOrderList extends JsonOf<Contract, "OpenOrderList"> {}
export interface BookImage extends JsonOf<Contract, "BookImage"> {}
export interface TopOfBookState extends JsonOf<Contract, "TopOfBookState"> {}
export interface MarketList extends JsonOf<Contract, "MarketList"> {}
export interface MarketState extends JsonOf<Contract, "MarketState"> {}
export interface TradingHoursScheduled extends JsonOf<Contract, "TradingHoursScheduled"> {}
export interface TradingHoursCancelled extends JsonOf<Contract, "TradingHoursCancelled"> {}
export interface TradingHoursList extends JsonOf<Contract, "TradingHoursList"> {}
export interface TradingHoursCleared extends JsonOf<Contract, "TradingHoursCleared"> {}
export interface MarketHalted extends JsonOf<Contract, "MarketHalted"> {}
export interface MarketResumed extends JsonOf<Contract, "MarketResumed"> {}
export interface MarketPhaseSet extends JsonOf<Contract, "MarketPhaseSet"> {}
export interface AuctionState extends JsonOf<Contract, "AuctionState"> {}
export interface MarketChanged extends JsonOf<Contract, "MarketChanged"> {}
export interface MarketOrdersCancelled extends JsonOf<Contract, "MarketOrdersCancelled"> {}
export interface OrderChecked extends JsonOf<Contract, "OrderChecked"> {}
export interface CancelAllAfterSet extends JsonOf<Contract, "CancelAllAfterSet"> {}
export interface OrderReplaced extends JsonOf<Contract, "OrderReplaced"> {}
export interface DisconnectWatched extends JsonOf<Contract, "DisconnectWatched"> {}
export interface TradeBustConfirmed extends JsonOf<Contract, "TradeBustConfirmed"> {}
export interface AccountTermsState extends JsonOf<Contract, "AccountTermsState"> {}
export interface BookOrderList extends JsonOf<Contract, "BookOrderList"> {}
export interface QuotePlaced extends JsonOf<Contract, "QuotePlaced"> {}
export interface BracketPlaced extends JsonOf<Contract, "BracketPlaced"> {}
export interface WorkedOrderState extends JsonOf<Contract, "WorkedOrderState"> {}
export interface WorkedOrderList extends JsonOf<Contract, "WorkedOrderList"> {}

export interface MarketAdded extends JsonOf<Contract, "MarketAdded"> {}
export interface TradeExecuted extends JsonOf<Contract, "TradeExecuted"> {}
export interface BookLevelChanged extends JsonOf<Contract, "BookLevelChanged"> {}
export interface TopOfBookChanged extends JsonOf<Contract, "TopOfBookChanged"> {}
export interface OrderAccepted extends JsonOf<Contract, "OrderAccepted"> {}
export interface OrderFilled extends JsonOf<Contract, "OrderFilled"> {}
export interface OrderCancelled extends JsonOf<Contract, "OrderCancelled"> {}
export interface OrderExpired extends JsonOf<Contract, "OrderExpired"> {}
export interface OrderAmended extends JsonOf<Contract, "OrderAmended"> {}
export interface SelfTradePrevented extends JsonOf<Contract, "SelfTradePrevented"> {}
export interface MarketPhaseChanged extends JsonOf<Contract, "MarketPhaseChanged"> {}
export interface MarketRulesChanged extends JsonOf<Contract, "MarketRulesChanged"> {}
export interface IndicativePriceChanged extends JsonOf<Contract, "IndicativePriceChanged"> {}
export interface MarketDelisted extends JsonOf<Contract, "MarketDelisted"> {}
export interface TradeBusted extends JsonOf<Contract, "TradeBusted"> {}
export interface FillBusted extends JsonOf<Contract, "FillBusted"> {}
export interface BalanceTraded extends JsonOf<Contract, "BalanceTraded"> {}
export interface BookOrderChanged extends JsonOf<Contract, "BookOrderChanged"> {}
export interface BookChecked extends JsonOf<Contract, "BookChecked"> {}
export interface AuctionTraded extends JsonOf<Contract, "AuctionTraded"> {}
export interface OrderWaits extends JsonOf<Contract, "OrderWaits"> {}
export interface OrderTriggered extends JsonOf<Contract, "OrderTriggered"> {}
export interface OrderTrailed extends JsonOf<Contract, "OrderTrailed"> {}
export interface OrderNamed extends JsonOf<Contract, "OrderNamed"> {}
export interface OrderNoted extends JsonOf<Contract, "OrderNoted"> {}
export interface OrderRejected extends JsonOf<Contract, "OrderRejected"> {}
export interface OrderFields extends JsonOf<Contract, "OrderFields"> {}
export interface OrderFieldList extends JsonOf<Contract, "OrderFieldList"> {}
export interface WorkedOrderChanged extends JsonOf<Contract, "WorkedOrderChanged"> {}
