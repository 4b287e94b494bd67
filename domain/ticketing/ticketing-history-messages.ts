import * as codec from "../contract/runtime.ts";
import { ticketingHistoryContract } from "./ticketing-history-contract.ts";

interface TicketingHistory extends codec.ContractOf<typeof ticketingHistoryContract> {}
const messages: codec.ContractMessages<TicketingHistory> = new codec.ContractMessages(
  ticketingHistoryContract,
);

/** A message as a plain object: `Message<"SoldTickets">`. */
export type Message<Name extends codec.NameOf<TicketingHistory>> = codec.MessageOf<TicketingHistory, Name>;
export type Decoder<Name extends codec.NameOf<TicketingHistory>> = codec.DecoderOf<TicketingHistory, Name>;
export type Encoder<Name extends codec.NameOf<TicketingHistory>> = codec.EncoderOf<TicketingHistory, Name>;
export const decoders: codec.DecodersOf<TicketingHistory> = messages.decoders();
export const encoders: codec.EncodersOf<TicketingHistory> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<TicketingHistory> = messages.rejectionCodes();

export const { TicketStatus, PaymentWay, OrderStep }: codec.NumbersOf<TicketingHistory> = messages.numbers();
export type TicketStatus = codec.EnumOf<TicketingHistory, "TicketStatus">;
export type OrderStep = codec.EnumOf<TicketingHistory, "OrderStep">;
export type PaymentWay = codec.EnumOf<TicketingHistory, "PaymentWay">;

export interface TicketingHistoryMessages extends codec.MessagesOf<TicketingHistory> {}
export const ticketingHistoryCodecs: codec.Codecs<TicketingHistoryMessages> = messages.codecs();

export interface TicketingHistoryHandlers extends codec.HandlersOf<TicketingHistory> {}
export const ticketingHistoryService: codec.ServiceMaker<TicketingHistoryHandlers> =
  codec.serviceMaker(messages);
