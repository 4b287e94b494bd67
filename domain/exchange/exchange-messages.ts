import * as codec from "../contract/runtime.ts";
import { exchangeContract } from "./exchange-contract.ts";

interface Exchange extends codec.ContractOf<typeof exchangeContract> {}
const messages: codec.ContractMessages<Exchange> = new codec.ContractMessages(exchangeContract);

/** A message as a plain object: `Message<"CreateMarket">`. */
export type Message<Name extends codec.NameOf<Exchange>> = codec.MessageOf<Exchange, Name>;
export type Decoder<Name extends codec.NameOf<Exchange>> = codec.DecoderOf<Exchange, Name>;
export type Encoder<Name extends codec.NameOf<Exchange>> = codec.EncoderOf<Exchange, Name>;
export const decoders: codec.DecodersOf<Exchange> = messages.decoders();
export const encoders: codec.EncodersOf<Exchange> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Exchange> = messages.rejectionCodes();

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
}: codec.NumbersOf<Exchange> = messages.numbers();
export type Side = codec.EnumOf<Exchange, "Side">;
export type OrderType = codec.EnumOf<Exchange, "OrderType">;
export type TimeInForce = codec.EnumOf<Exchange, "TimeInForce">;
export type Trigger = codec.EnumOf<Exchange, "Trigger">;
export type Validity = codec.EnumOf<Exchange, "Validity">;
export type SelfTradePrevention = codec.EnumOf<Exchange, "SelfTradePrevention">;
export type OrderStatus = codec.EnumOf<Exchange, "OrderStatus">;
export type CancelReason = codec.EnumOf<Exchange, "CancelReason">;
export type IfCancelFails = codec.EnumOf<Exchange, "IfCancelFails">;
export type CancelCondition = codec.EnumOf<Exchange, "CancelCondition">;
export type MarketPhase = codec.EnumOf<Exchange, "MarketPhase">;
export type Liquidity = codec.EnumOf<Exchange, "Liquidity">;

export interface ExchangeMessages extends codec.MessagesOf<Exchange> {}
export const exchangeCodecs: codec.Codecs<ExchangeMessages> = messages.codecs();

export interface ExchangeHandlers extends codec.HandlersOf<Exchange> {}
export const exchangeService: codec.ServiceMaker<ExchangeHandlers> = codec.serviceMaker(messages);

/** Sends requests to the service through a session: a method for each command and query. */
export interface ExchangeClient extends codec.Client<ExchangeMessages> {}
export const ExchangeClient: new (channel: codec.ClientChannel) => ExchangeClient =
  codec.typedClient(messages);
export type ExchangeReply = codec.Reply<ExchangeMessages>;
export const decodeExchangeReply: (message: Uint8Array) => ExchangeReply = codec.replyDecoder(messages);

/** Interface for services that call this one: requests, and handlers of their outcomes. */
export interface BoundExchange extends codec.Bound<ExchangeMessages> {}
export interface ExchangeOutcomes extends codec.Outcomes<ExchangeMessages> {}
export const ExchangeBinding: new (caller: codec.Caller) => BoundExchange = codec.serviceBinding(messages);
export const ExchangeOutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);
export const dispatchExchangeOutcome: codec.OutcomeDispatcher<ExchangeOutcomes> =
  codec.outcomeDispatcher(messages);
export const validateExchangeOutcome: codec.OutcomeValidator = codec.outcomeValidator(messages);
