import * as codec from "lockstep/codec";
import { accountContract } from "./account-contract.ts";

interface Account extends codec.ContractOf<typeof accountContract> {}
const messages: codec.ContractMessages<Account> = new codec.ContractMessages(accountContract);

/** A message as a plain object: `Message<"Deposit">`. */
export type Message<Name extends codec.NameOf<Account>> = codec.MessageOf<Account, Name>;
export type Decoder<Name extends codec.NameOf<Account>> = codec.DecoderOf<Account, Name>;
export type Encoder<Name extends codec.NameOf<Account>> = codec.EncoderOf<Account, Name>;
export const decoders: codec.DecodersOf<Account> = messages.decoders();
export const encoders: codec.EncodersOf<Account> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Account> = messages.rejectionCodes();

export interface AccountMessages extends codec.MessagesOf<Account> {}
export const accountCodecs: codec.Codecs<AccountMessages> = messages.codecs();

export interface AccountHandlers extends codec.HandlersOf<Account> {}
export const accountService: codec.ServiceMaker<AccountHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface AccountClient extends codec.Client<AccountMessages> {}
export const AccountClient: new (channel: codec.ClientChannel) => AccountClient = codec.typedClient(messages);

/** For services that call this one: requests, and handlers of their outcomes. */
export interface BoundAccount extends codec.Bound<AccountMessages> {}
export interface AccountOutcomes extends codec.Outcomes<AccountMessages> {}
export const AccountBinding: new (caller: codec.Caller) => BoundAccount = codec.serviceBinding(messages);
