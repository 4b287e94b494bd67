import * as codec from "lockstep/codec";
import { templateHistoryContract } from "./template-history-contract.ts";

interface TemplateHistory extends codec.ContractOf<typeof templateHistoryContract> {}
const messages: codec.ContractMessages<TemplateHistory> = new codec.ContractMessages(templateHistoryContract);

/** A message as a plain object: `Message<"Additions">`. */
export type Message<Name extends codec.NameOf<TemplateHistory>> = codec.MessageOf<TemplateHistory, Name>;
export type Decoder<Name extends codec.NameOf<TemplateHistory>> = codec.DecoderOf<TemplateHistory, Name>;
export type Encoder<Name extends codec.NameOf<TemplateHistory>> = codec.EncoderOf<TemplateHistory, Name>;
export const decoders: codec.DecodersOf<TemplateHistory> = messages.decoders();
export const encoders: codec.EncodersOf<TemplateHistory> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<TemplateHistory> = messages.rejectionCodes();

export interface TemplateHistoryMessages extends codec.MessagesOf<TemplateHistory> {}
export const templateHistoryCodecs: codec.Codecs<TemplateHistoryMessages> = messages.codecs();

export interface TemplateHistoryHandlers extends codec.HandlersOf<TemplateHistory> {}
export const templateHistoryService: codec.ServiceMaker<TemplateHistoryHandlers> =
  codec.serviceMaker(messages);
