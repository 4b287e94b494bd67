import * as codec from "../contract/runtime.ts";
import { accessContract } from "./access-contract.ts";

interface Access extends codec.ContractOf<typeof accessContract> {}
const messages: codec.ContractMessages<Access> = new codec.ContractMessages(accessContract);

/** A message as a plain object: `Message<"CreatePrincipal">`. */
export type Message<Name extends codec.NameOf<Access>> = codec.MessageOf<Access, Name>;
export type Decoder<Name extends codec.NameOf<Access>> = codec.DecoderOf<Access, Name>;
export type Encoder<Name extends codec.NameOf<Access>> = codec.EncoderOf<Access, Name>;
export const decoders: codec.DecodersOf<Access> = messages.decoders();
export const encoders: codec.EncodersOf<Access> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Access> = messages.rejectionCodes();

export const { IdentityKind, KeyRights, Roles }: codec.NumbersOf<Access> = messages.numbers();
export type IdentityKind = codec.EnumOf<Access, "IdentityKind">;

export interface AccessMessages extends codec.MessagesOf<Access> {}
export const accessCodecs: codec.Codecs<AccessMessages> = messages.codecs();

export interface AccessHandlers extends codec.HandlersOf<Access> {}
export const accessService: codec.ServiceMaker<AccessHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface AccessClient extends codec.Client<AccessMessages> {}
export const AccessClient: new (channel: codec.ClientChannel) => AccessClient = codec.typedClient(messages);

/** For services that call this one: requests, and handlers of their outcomes. */
export interface BoundAccess extends codec.Bound<AccessMessages> {}
export interface AccessOutcomes extends codec.Outcomes<AccessMessages> {}
export const AccessBinding: new (caller: codec.Caller) => BoundAccess = codec.serviceBinding(messages);
export const AccessOutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);
export const dispatchAccessOutcome: codec.OutcomeDispatcher<AccessOutcomes> =
  codec.outcomeDispatcher(messages);
export const validateAccessOutcome: codec.OutcomeValidator = codec.outcomeValidator(messages);
