import * as codec from "lockstep/codec";
import { auctionContract } from "./auction-contract.ts";

interface Auction extends codec.ContractOf<typeof auctionContract> {}
const messages: codec.ContractMessages<Auction> = new codec.ContractMessages(auctionContract);

/** A message as a plain object: `Message<"PlaceBid">`. */
export type Message<Name extends codec.NameOf<Auction>> = codec.MessageOf<Auction, Name>;
export type Decoder<Name extends codec.NameOf<Auction>> = codec.DecoderOf<Auction, Name>;
export type Encoder<Name extends codec.NameOf<Auction>> = codec.EncoderOf<Auction, Name>;
export const decoders: codec.DecodersOf<Auction> = messages.decoders();
export const encoders: codec.EncodersOf<Auction> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Auction> = messages.rejectionCodes();

export interface AuctionMessages extends codec.MessagesOf<Auction> {}
export const auctionCodecs: codec.Codecs<AuctionMessages> = messages.codecs();

export interface AuctionHandlers extends codec.HandlersOf<Auction> {}
export const auctionService: codec.ServiceMaker<AuctionHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface AuctionClient extends codec.Client<AuctionMessages> {}
export const AuctionClient: new (channel: codec.ClientChannel) => AuctionClient = codec.typedClient(messages);
