import * as codec from "lockstep/codec";
import { pointsContract } from "./points-contract.ts";

interface Points extends codec.ContractOf<typeof pointsContract> {}
const messages: codec.ContractMessages<Points> = new codec.ContractMessages(pointsContract);

/** A message as a plain object: `Message<"Buy">`. */
export type Message<Name extends codec.NameOf<Points>> = codec.MessageOf<Points, Name>;
export type Decoder<Name extends codec.NameOf<Points>> = codec.DecoderOf<Points, Name>;
export type Encoder<Name extends codec.NameOf<Points>> = codec.EncoderOf<Points, Name>;
export const decoders: codec.DecodersOf<Points> = messages.decoders();
export const encoders: codec.EncodersOf<Points> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Points> = messages.rejectionCodes();

export interface PointsMessages extends codec.MessagesOf<Points> {}
export const pointsCodecs: codec.Codecs<PointsMessages> = messages.codecs();

export interface PointsHandlers extends codec.HandlersOf<Points> {}
export const pointsService: codec.ServiceMaker<PointsHandlers> = codec.serviceMaker(messages);
