import * as codec from "../contract/runtime.ts";
import { ticketingContract } from "./ticketing-contract.ts";

interface Ticketing extends codec.ContractOf<typeof ticketingContract> {}
const messages: codec.ContractMessages<Ticketing> = new codec.ContractMessages(ticketingContract);

/** A message as a plain object: `Message<"CreateChart">`. */
export type Message<Name extends codec.NameOf<Ticketing>> = codec.MessageOf<Ticketing, Name>;
export type Decoder<Name extends codec.NameOf<Ticketing>> = codec.DecoderOf<Ticketing, Name>;
export type Encoder<Name extends codec.NameOf<Ticketing>> = codec.EncoderOf<Ticketing, Name>;
export const decoders: codec.DecodersOf<Ticketing> = messages.decoders();
export const encoders: codec.EncodersOf<Ticketing> = messages.encoders();
export const effects: codec.EffectsOf<Ticketing> = messages.effects();
export type Outcome<Name extends codec.EffectNameOf<Ticketing>> = codec.OutcomeOf<Ticketing, Name>;
export const RejectionCode: codec.RejectionCodesOf<Ticketing> = messages.rejectionCodes();

export const {
  SectionKind,
  SeatState,
  SalePhase,
  SaleSwitch,
  SeatUse,
  PaymentOutcome,
  PaymentStatus,
  RefundCause,
  BankCause,
  LedgerState,
  RefundState,
  ReversalStatus,
  PaymentWay,
  AssignedAs,
  Together,
  HoldStatus,
  RefundWay,
  TicketStatus,
  OrderStep,
  SiteTopic,
  QuestionKind,
  ProductStatus,
  SeatAttributes,
}: codec.NumbersOf<Ticketing> = messages.numbers();
export type SectionKind = codec.EnumOf<Ticketing, "SectionKind">;
export type SeatState = codec.EnumOf<Ticketing, "SeatState">;
export type SalePhase = codec.EnumOf<Ticketing, "SalePhase">;
export type SaleSwitch = codec.EnumOf<Ticketing, "SaleSwitch">;
export type SeatUse = codec.EnumOf<Ticketing, "SeatUse">;
export type SiteTopic = codec.EnumOf<Ticketing, "SiteTopic">;
export type QuestionKind = codec.EnumOf<Ticketing, "QuestionKind">;
export type ProductStatus = codec.EnumOf<Ticketing, "ProductStatus">;
export type RefundCause = codec.EnumOf<Ticketing, "RefundCause">;
export type BankCause = codec.EnumOf<Ticketing, "BankCause">;
export type LedgerState = codec.EnumOf<Ticketing, "LedgerState">;
export type RefundState = codec.EnumOf<Ticketing, "RefundState">;
export type PaymentOutcome = codec.EnumOf<Ticketing, "PaymentOutcome">;
export type PaymentStatus = codec.EnumOf<Ticketing, "PaymentStatus">;
export type ReversalStatus = codec.EnumOf<Ticketing, "ReversalStatus">;
export type PaymentWay = codec.EnumOf<Ticketing, "PaymentWay">;
export type Together = codec.EnumOf<Ticketing, "Together">;
export type HoldStatus = codec.EnumOf<Ticketing, "HoldStatus">;
export type RefundWay = codec.EnumOf<Ticketing, "RefundWay">;
export type OrderStep = codec.EnumOf<Ticketing, "OrderStep">;
export type TicketStatus = codec.EnumOf<Ticketing, "TicketStatus">;

export interface TicketingMessages extends codec.MessagesOf<Ticketing> {}
export const ticketingCodecs: codec.Codecs<TicketingMessages> = messages.codecs();

export interface TicketingHandlers extends codec.HandlersOf<Ticketing> {}
export const ticketingService: codec.ServiceMaker<TicketingHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface TicketingClient extends codec.Client<TicketingMessages> {}
export const TicketingClient: new (channel: codec.ClientChannel) => TicketingClient =
  codec.typedClient(messages);
export type TicketingReply = codec.Reply<TicketingMessages>;
export const decodeTicketingReply: (message: Uint8Array) => TicketingReply = codec.replyDecoder(messages);

/** For services that call this one: requests, and handlers of their outcomes. */
export interface BoundTicketing extends codec.Bound<TicketingMessages> {}
export interface TicketingOutcomes extends codec.Outcomes<TicketingMessages> {}
export const TicketingBinding: new (caller: codec.Caller) => BoundTicketing = codec.serviceBinding(messages);
export const TicketingOutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);
export const dispatchTicketingOutcome: codec.OutcomeDispatcher<TicketingOutcomes> =
  codec.outcomeDispatcher(messages);
export const validateTicketingOutcome: codec.OutcomeValidator = codec.outcomeValidator(messages);
