import * as codec from "lockstep/codec";
import { cacheContract } from "./cache-contract.ts";

interface Cache extends codec.ContractOf<typeof cacheContract> {}
const messages: codec.ContractMessages<Cache> = new codec.ContractMessages(cacheContract);

/** A message as a plain object: `Message<"Put">`. */
export type Message<Name extends codec.NameOf<Cache>> = codec.MessageOf<Cache, Name>;
export type Decoder<Name extends codec.NameOf<Cache>> = codec.DecoderOf<Cache, Name>;
export type Encoder<Name extends codec.NameOf<Cache>> = codec.EncoderOf<Cache, Name>;
export const decoders: codec.DecodersOf<Cache> = messages.decoders();
export const encoders: codec.EncodersOf<Cache> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Cache> = messages.rejectionCodes();

export const { Removal }: codec.NumbersOf<Cache> = messages.numbers();
export type Removal = codec.EnumOf<Cache, "Removal">;

export interface CacheMessages extends codec.MessagesOf<Cache> {}
export const cacheCodecs: codec.Codecs<CacheMessages> = messages.codecs();

export interface CacheHandlers extends codec.HandlersOf<Cache> {}
export const cacheService: codec.ServiceMaker<CacheHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface CacheClient extends codec.Client<CacheMessages> {}
export const CacheClient: new (channel: codec.ClientChannel) => CacheClient = codec.typedClient(messages);
