import * as codec from "lockstep/codec";
import { templateContract } from "./template-contract.ts";

interface Template extends codec.ContractOf<typeof templateContract> {}
const messages: codec.ContractMessages<Template> = new codec.ContractMessages(templateContract);

/** A message as a plain object: `Message<"Add">`. */
export type Message<Name extends codec.NameOf<Template>> = codec.MessageOf<Template, Name>;
export type Decoder<Name extends codec.NameOf<Template>> = codec.DecoderOf<Template, Name>;
export type Encoder<Name extends codec.NameOf<Template>> = codec.EncoderOf<Template, Name>;
export const decoders: codec.DecodersOf<Template> = messages.decoders();
export const encoders: codec.EncodersOf<Template> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Template> = messages.rejectionCodes();

export interface TemplateMessages extends codec.MessagesOf<Template> {}
export const templateCodecs: codec.Codecs<TemplateMessages> = messages.codecs();

export interface TemplateHandlers extends codec.HandlersOf<Template> {}
export const templateService: codec.ServiceMaker<TemplateHandlers> = codec.serviceMaker(messages);
