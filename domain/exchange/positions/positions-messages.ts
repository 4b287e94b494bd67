import * as codec from "../../contract/runtime.ts";
import { positionsContract } from "./positions-contract.ts";

interface Positions extends codec.ContractOf<typeof positionsContract> {}
const messages: codec.ContractMessages<Positions> = new codec.ContractMessages(positionsContract);

/** A message as a plain object: `Message<"PositionList">`. */
export type Message<Name extends codec.NameOf<Positions>> = codec.MessageOf<Positions, Name>;
export type Decoder<Name extends codec.NameOf<Positions>> = codec.DecoderOf<Positions, Name>;
export type Encoder<Name extends codec.NameOf<Positions>> = codec.EncoderOf<Positions, Name>;
export const decoders: codec.DecodersOf<Positions> = messages.decoders();
export const encoders: codec.EncodersOf<Positions> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Positions> = messages.rejectionCodes();

export const { WorthInterval }: codec.NumbersOf<Positions> = messages.numbers();
export type WorthInterval = codec.EnumOf<Positions, "WorthInterval">;

export interface PositionsMessages extends codec.MessagesOf<Positions> {}
export const positionsCodecs: codec.Codecs<PositionsMessages> = messages.codecs();

export interface PositionsHandlers extends codec.HandlersOf<Positions> {}
export const positionsService: codec.ServiceMaker<PositionsHandlers> = codec.serviceMaker(messages);
