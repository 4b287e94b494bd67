import * as codec from "lockstep/codec";
import { bettingContract } from "./betting-contract.ts";

interface Betting extends codec.ContractOf<typeof bettingContract> {}
const messages: codec.ContractMessages<Betting> = new codec.ContractMessages(bettingContract);

/** A message as a plain object: `Message<"CreateMarket">`. */
export type Message<Name extends codec.NameOf<Betting>> = codec.MessageOf<Betting, Name>;
export type Decoder<Name extends codec.NameOf<Betting>> = codec.DecoderOf<Betting, Name>;
export type Encoder<Name extends codec.NameOf<Betting>> = codec.EncoderOf<Betting, Name>;
export const decoders: codec.DecodersOf<Betting> = messages.decoders();
export const encoders: codec.EncodersOf<Betting> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Betting> = messages.rejectionCodes();

export const { Side, MarketStatus }: codec.NumbersOf<Betting> = messages.numbers();
export type Side = codec.EnumOf<Betting, "Side">;
export type MarketStatus = codec.EnumOf<Betting, "MarketStatus">;

export interface BettingMessages extends codec.MessagesOf<Betting> {}
export const bettingCodecs: codec.Codecs<BettingMessages> = messages.codecs();

export interface BettingHandlers extends codec.HandlersOf<Betting> {}
export const bettingService: codec.ServiceMaker<BettingHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface BettingClient extends codec.Client<BettingMessages> {}
export const BettingClient: new (channel: codec.ClientChannel) => BettingClient = codec.typedClient(messages);
