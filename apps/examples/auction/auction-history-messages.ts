import * as codec from "lockstep/codec";
import { auctionHistoryContract } from "./auction-history-contract.ts";

interface AuctionHistory extends codec.ContractOf<typeof auctionHistoryContract> {}
const messages: codec.ContractMessages<AuctionHistory> = new codec.ContractMessages(auctionHistoryContract);

/** A message as a plain object: `Message<"Bids">`. */
export type Message<Name extends codec.NameOf<AuctionHistory>> = codec.MessageOf<AuctionHistory, Name>;
export type Decoder<Name extends codec.NameOf<AuctionHistory>> = codec.DecoderOf<AuctionHistory, Name>;
export type Encoder<Name extends codec.NameOf<AuctionHistory>> = codec.EncoderOf<AuctionHistory, Name>;
export const decoders: codec.DecodersOf<AuctionHistory> = messages.decoders();
export const encoders: codec.EncodersOf<AuctionHistory> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<AuctionHistory> = messages.rejectionCodes();

export interface AuctionHistoryMessages extends codec.MessagesOf<AuctionHistory> {}
export const auctionHistoryCodecs: codec.Codecs<AuctionHistoryMessages> = messages.codecs();

export interface AuctionHistoryHandlers extends codec.HandlersOf<AuctionHistory> {}
export const auctionHistoryService: codec.ServiceMaker<AuctionHistoryHandlers> = codec.serviceMaker(messages);
