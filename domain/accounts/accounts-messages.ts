import * as codec from "../contract/runtime.ts";
import { accountsContract } from "./accounts-contract.ts";

interface Accounts extends codec.ContractOf<typeof accountsContract> {}
const messages: codec.ContractMessages<Accounts> = new codec.ContractMessages(accountsContract);

/** A message as a plain object: `Message<"CreateAsset">`. */
export type Message<Name extends codec.NameOf<Accounts>> = codec.MessageOf<Accounts, Name>;
export type Decoder<Name extends codec.NameOf<Accounts>> = codec.DecoderOf<Accounts, Name>;
export type Encoder<Name extends codec.NameOf<Accounts>> = codec.EncoderOf<Accounts, Name>;
export const decoders: codec.DecodersOf<Accounts> = messages.decoders();
export const encoders: codec.EncodersOf<Accounts> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Accounts> = messages.rejectionCodes();

export const effects: codec.EffectsOf<Accounts> = messages.effects();
export type Outcome<Name extends codec.EffectNameOf<Accounts>> = codec.OutcomeOf<Accounts, Name>;

export const { BalanceReason, WithdrawalStatus }: codec.NumbersOf<Accounts> = messages.numbers();
export type BalanceReason = codec.EnumOf<Accounts, "BalanceReason">;
export type WithdrawalStatus = codec.EnumOf<Accounts, "WithdrawalStatus">;

export interface AccountsMessages extends codec.MessagesOf<Accounts> {}
export const accountsCodecs: codec.Codecs<AccountsMessages> = messages.codecs();

export interface AccountsHandlers extends codec.HandlersOf<Accounts> {}
export const accountsService: codec.ServiceMaker<AccountsHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface AccountsClient extends codec.Client<AccountsMessages> {}
export const AccountsClient: new (channel: codec.ClientChannel) => AccountsClient =
  codec.typedClient(messages);
export type AccountsReply = codec.Reply<AccountsMessages>;
export const decodeAccountsReply: (message: Uint8Array) => AccountsReply = codec.replyDecoder(messages);

/** For services that call this one: requests, and handlers of their outcomes. */
export interface BoundAccounts extends codec.Bound<AccountsMessages> {}
export interface AccountsOutcomes extends codec.Outcomes<AccountsMessages> {}
export const AccountsBinding: new (caller: codec.Caller) => BoundAccounts = codec.serviceBinding(messages);
export const AccountsOutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);
export const dispatchAccountsOutcome: codec.OutcomeDispatcher<AccountsOutcomes> =
  codec.outcomeDispatcher(messages);
export const validateAccountsOutcome: codec.OutcomeValidator = codec.outcomeValidator(messages);
