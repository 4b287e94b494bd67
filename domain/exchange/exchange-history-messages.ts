import * as codec from "../contract/runtime.ts";
import { exchangeHistoryContract } from "./exchange-history-contract.ts";

interface ExchangeHistory extends codec.ContractOf<typeof exchangeHistoryContract> {}
const messages: codec.ContractMessages<ExchangeHistory> = new codec.ContractMessages(exchangeHistoryContract);

/** A message as a plain object: `Message<"Trades">`. */
export type Message<Name extends codec.NameOf<ExchangeHistory>> = codec.MessageOf<ExchangeHistory, Name>;
export type Decoder<Name extends codec.NameOf<ExchangeHistory>> = codec.DecoderOf<ExchangeHistory, Name>;
export type Encoder<Name extends codec.NameOf<ExchangeHistory>> = codec.EncoderOf<ExchangeHistory, Name>;
export const decoders: codec.DecodersOf<ExchangeHistory> = messages.decoders();
export const encoders: codec.EncodersOf<ExchangeHistory> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<ExchangeHistory> = messages.rejectionCodes();

export const {
  Side,
  OrderType,
  TimeInForce,
  Trigger,
  Validity,
  SelfTradePrevention,
  OrderStatus,
  CancelReason,
  IfCancelFails,
  CancelCondition,
  MarketPhase,
  Liquidity,
  CandleInterval,
}: codec.NumbersOf<ExchangeHistory> = messages.numbers();
export type Side = codec.EnumOf<ExchangeHistory, "Side">;
export type OrderType = codec.EnumOf<ExchangeHistory, "OrderType">;
export type TimeInForce = codec.EnumOf<ExchangeHistory, "TimeInForce">;
export type Trigger = codec.EnumOf<ExchangeHistory, "Trigger">;
export type Validity = codec.EnumOf<ExchangeHistory, "Validity">;
export type SelfTradePrevention = codec.EnumOf<ExchangeHistory, "SelfTradePrevention">;
export type OrderStatus = codec.EnumOf<ExchangeHistory, "OrderStatus">;
export type CancelReason = codec.EnumOf<ExchangeHistory, "CancelReason">;
export type IfCancelFails = codec.EnumOf<ExchangeHistory, "IfCancelFails">;
export type CancelCondition = codec.EnumOf<ExchangeHistory, "CancelCondition">;
export type MarketPhase = codec.EnumOf<ExchangeHistory, "MarketPhase">;
export type Liquidity = codec.EnumOf<ExchangeHistory, "Liquidity">;
export type CandleInterval = codec.EnumOf<ExchangeHistory, "CandleInterval">;

export interface ExchangeHistoryMessages extends codec.MessagesOf<ExchangeHistory> {}
export const exchangeHistoryCodecs: codec.Codecs<ExchangeHistoryMessages> = messages.codecs();

export interface ExchangeHistoryHandlers extends codec.HandlersOf<ExchangeHistory> {}
export const exchangeHistoryService: codec.ServiceMaker<ExchangeHistoryHandlers> =
  codec.serviceMaker(messages);
