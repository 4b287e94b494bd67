import * as codec from "./runtime.ts";
import { type Protocol, protocol } from "./protocol.ts";
import { rejectionsContract } from "./rejections-contract.ts";

interface Rejections extends codec.ContractOf<typeof rejectionsContract> {}
const messages: codec.ContractMessages<Rejections> = new codec.ContractMessages(rejectionsContract);

/** A message as a plain object: `Message<"RejectionList">`. */
export type Message<Name extends codec.NameOf<Rejections>> = codec.MessageOf<Rejections, Name>;
export type Decoder<Name extends codec.NameOf<Rejections>> = codec.DecoderOf<Rejections, Name>;

export interface RejectionsMessages extends codec.MessagesOf<Rejections> {}
export const rejectionsProtocol: Protocol<RejectionsMessages> = protocol(
  rejectionsContract,
  messages.codecs(),
);

export interface RejectionsHandlers extends codec.HandlersOf<Rejections> {}
export const rejectionsService: codec.ServiceMaker<RejectionsHandlers> = codec.serviceMaker(messages);
